// Says how the calls and the defaults of a counterexample differ from those of its design.
#pragma once

#include "core/base/phrase.h"
#include "core/scenario/scenario.h"

namespace netsplit {

// Whether the run has a request that `own` lacks, or makes one at another time.
bool has_other_requests(const Setup& run, const Setup& own);

// Sentences such as "user makes a second call at 0.101 s." Empty if there is no difference.
// Requires: the run is valid.
Phrase run_differences(const Scenario& design, const Setup& run);

}  // namespace netsplit
