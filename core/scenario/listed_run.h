// The searches read a run's requests and faults from its schedule, and change them there.
#pragma once

#include "core/base/result.h"
#include "core/scenario/scenario.h"

namespace netsplit {

// Replaces the scenario's Traffic and Chaos switches by the requests and faults that they generate.
// The clients' history and the verdicts stay the same. A scenario without switches is not changed.
// Errors: the setup cannot run, or it generates more inputs than a search can work with.
Status list_generated_inputs(Scenario& scenario);

}  // namespace netsplit
