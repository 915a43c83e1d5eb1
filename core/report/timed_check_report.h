// The options that a scenario gives a timed check, and the lines that describe them in a report.
#pragma once

#include <vector>

#include "core/report/check_report.h"

namespace netsplit {

// Injects the faults that the scenario's fault model lists, as far as the schedule has not used
// them up, and one lost or duplicated message if a link has such a rate.
check::CheckOptions timed_check_options_of(const Scenario& scenario);

// "Timing", "Faults" and, if the search needed one, "Sampling". Requires: options.timed is set.
std::vector<CoverageLine> timed_bounds_lines(const Scenario& scenario,
                                             const check::CheckOptions& options,
                                             const check::CheckReport& report);

// A sentence that names the faults of the scenario's model that were not injected, or nothing.
Phrase faults_not_injected(const Scenario& scenario, const check::CheckOptions& options);

}  // namespace netsplit
