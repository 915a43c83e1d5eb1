// The part of a verification's report that says what was and was not tried.
#pragma once

#include <vector>

#include "core/report/check_report.h"
#include "core/report/report_json.h"
#include "core/search/verify.h"

namespace netsplit {

// Only the gaps. There are none to report if the design has already failed.
std::vector<CoverageLine> gap_lines(const VerifyReport& report);
// Adds every call with all its outcomes, and the gaps.
void add_gaps(Json& json, const VerifyReport& report);

}  // namespace netsplit
