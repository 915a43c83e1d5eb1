// The model checker's report for people, in the command line and in the window.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/explain/explanation.h"
#include "core/report/check_report.h"

namespace netsplit {

// `stop` is the name of exploration.stop or, when the check was cancelled, "time" or "interrupted".

// Each step on a line, with the fields that it changed below it.
std::string explained_steps_text(const Explanation& explanation);

// Why the check is undecided.
Phrase gap_phrase(const CheckVerdict& verdict, const check::CheckReport& report,
                  const std::string& stop);

// The outcome of the whole check on one line.
std::string check_result(const Scenario& scenario, const check::CheckOptions& options,
                         const check::CheckReport& report, const std::string& stop);

struct PropertyVerdict {
  Phrase status;  // "holds within the bounds", "violated, as expected", "not checked"
  Phrase reason;  // may be empty
};
PropertyVerdict check_verdict(const Scenario& scenario, const check::CheckedProperty& property,
                              const check::CheckReport& report);

// Each property that has a counterexample in detail, then the others grouped by verdict.
std::string check_properties_text(const Scenario& scenario, const check::CheckReport& report);

// The size of the explored state space, its bounds, and what the check omitted.
std::vector<CoverageLine> check_coverage(const Scenario& scenario,
                                         const check::CheckOptions& options,
                                         const check::CheckReport& report, const std::string& stop,
                                         std::int64_t taken_ms);

// "in 0.3 s"
Phrase elapsed_phrase(std::int64_t ms);

}  // namespace netsplit
