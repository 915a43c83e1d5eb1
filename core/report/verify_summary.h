// The short form of a verification's report: the line that says whether any work remains, and the
// few lines that qualify it.
#pragma once

#include <cstddef>
#include <vector>

#include "core/report/check_report.h"
#include "core/verify/verify.h"

namespace netsplit {

// "Done: proved for every run with up to 2 faults", without a full stop.
Phrase verify_headline(const VerifyReport& report);

// The property's verdict, without repeating a reason that the headline gives.
Phrase verdict_below_headline(const VerifyReport& report, const VerifiedProperty& property);

// Whether more time would turn an unfinished verification into a finished one.
bool can_finish(const VerifyReport& report);

inline constexpr std::size_t brief_lines_max = 3;

// The few lines about what a pass relies on and what it has left out.
std::vector<CoverageLine> brief_coverage(const Scenario& scenario, const VerifyReport& report);

}  // namespace netsplit
