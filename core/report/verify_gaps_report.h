// The part of a verification's report that says what was and was not tried.
#pragma once

#include <vector>

#include "core/report/check_report.h"
#include "core/report/report_json.h"
#include "core/verify/verify.h"

namespace netsplit {

// Nothing awaits the rollback of a failed transaction, so the reports do not list it as a call.
bool is_implicit_rollback(const TriedCall& call);

// There are no gaps to report if the design has already failed.
std::vector<Gap> gaps_of(const VerifyReport& report);
// What kind of process ran a project's code, and what Netsplit has assumed about the project.
std::vector<CoverageLine> remark_lines(const VerifyReport& report);
// Adds every call with all its outcomes, and the gaps.
void add_gaps(Json& json, const VerifyReport& report);

}  // namespace netsplit
