// The lines that describe the bounds of a timed check in a report.
#pragma once

#include <vector>

#include "core/report/check_report.h"

namespace netsplit {

// "Timing", "Faults" and, if the search needed one, "Sampling". Requires: options.timed is set.
std::vector<CoverageLine> timed_bounds_lines(const Scenario& scenario,
                                             const check::CheckOptions& options,
                                             const check::CheckReport& report);

}  // namespace netsplit
