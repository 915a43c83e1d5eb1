// What a verification has found out about the things that a design leaves unsaid.
#pragma once

#include <vector>

#include "core/report/check_report.h"
#include "core/report/report_json.h"
#include "core/verify/verify.h"

namespace netsplit {

// The failed variations with this consequence. Empty if the design as written has not passed.
std::vector<const TriedVariation*> failed_variations(const VerifyReport& report,
                                                     Variation::Consequence consequence);

// "holds only if the clocks agree". Requires: the variation has failed.
Phrase variation_verdict(const TriedVariation& variation);
// How the author can fix or accept that failure.
Phrase variation_advice(const TriedVariation& variation);

// Which start times a pass covers; empty for a scenario without a design's clients.
Phrase start_times_phrase(const VerifyReport& report);
// The variations that changed nothing or did not apply, in one line each.
std::vector<CoverageLine> variation_lines(const VerifyReport& report);
// Whether the variation was not searched, or not to its end.
bool is_untried(const TriedVariation& variation);
std::vector<Gap> untried_variations(const VerifyReport& report);

Json variation_json(const TriedVariation& variation);

}  // namespace netsplit
