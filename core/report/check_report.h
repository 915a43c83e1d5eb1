// What a check found, as scenarios to run and as a document for other programs.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/check/check.h"
#include "core/report/run_verdict.h"
#include "core/scenario/scenario.h"

namespace netsplit {

// What the scenario's `expect` says of a property, if anything.
std::optional<PropertyStatus> expected_of(const Scenario& scenario, std::string_view property);

// The properties that the scenario allows to be violated: they do not end a check.
std::vector<std::string> expected_violations(const Scenario& scenario);

// The options that follow from the scenario: its faults, its model and what it expects.
check::CheckOptions check_options_of(const Scenario& scenario);
// Replaces the numbers of faults. Crashes that the model excludes altogether may strike any node.
void set_faults(check::CheckOptions& options, const Scenario& scenario,
                const check::FaultBudget& faults);

// Does the scenario say that only other times than its own violate it?
bool holds_in_time(const Scenario& scenario, std::string_view property);
// The scenario says so of a violated property, and no run with its times contradicts it.
bool is_excused_by_timing(const Scenario& scenario, const check::CheckedProperty& property);

// Why the check has no verdict on the property, whatever its limits; empty when it has one.
std::string why_not_checked(const check::CheckedProperty& property);

// The outcome of the whole check. It is undecided when a limit left a property open, or stopped
// the search before any was decided.
RunVerdict verdict_on(const Scenario& scenario, const check::CheckReport& report);
// The outcome as a line for people. `stop` is as for check_coverage.
std::string check_result(const Scenario& scenario, const check::CheckReport& report,
                         const std::string& stop);

// False when a violation was found that the scenario does not expect.
bool is_as_expected(const Scenario& scenario, const check::CheckedProperty& property);

// The way that was found as a scenario of its own, in manual mode. Run to its end it is as
// expected. Requires: the property has a way.
Scenario scenario_of(const Scenario& checked, const check::CheckedProperty& property);

// How far a check got and what it left out, for people: "Explored", then a sentence.
struct CoverageLine {
  std::string label;
  std::string text;
};
// `stop` is the name of exploration.stop or, for one that was cancelled, "time" or "interrupted".
std::vector<CoverageLine> check_coverage(const Scenario& scenario,
                                         const check::CheckOptions& options,
                                         const check::CheckReport& report, const std::string& stop,
                                         std::int64_t taken_ms);

// "holds within the bounds", "violated, as expected", "not checked: why".
std::string check_verdict(const Scenario& scenario, const check::CheckedProperty& property,
                          const check::CheckReport& report);

// What stands above the steps of a way: how short it is.
std::string way_heading(const check::Path& way);

// The one worth keeping: what was not expected, else the first violation, else what was seen. Null
// when nothing has a way.
const check::CheckedProperty* worth_showing(const Scenario& scenario,
                                            const check::CheckReport& report);

// The whole report as one JSON document. docs/formats.md. `stop` says why it ended, since only the
// caller knows why it cancelled.
std::string check_json(const Scenario& scenario, const check::CheckOptions& options,
                       const check::CheckReport& report, const std::string& stop);

}  // namespace netsplit
