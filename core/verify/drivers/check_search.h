// How a model check is requested, planned and judged. The command line, the window and the grader
// all go through these functions. docs/checking.md describes the options.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/fields.h"
#include "core/scenario/registry.h"
#include "core/scenario/scenario.h"
#include "core/search/check/check.h"
#include "core/verify/drivers/headless_run.h"

namespace netsplit {

// A bound that is absent gets its default from the scenario.
struct CheckRequest {
  using Bound = std::optional<std::int64_t>;
  bool timed = false;
  bool small = false;  // checks the protocol's small setup instead
  bool symmetry = false;
  bool ignores_model = false;
  bool stops_at_violation = true;
  Bound drops, duplicates, crashes, repeats, pauses, delays, clock_steps, drift_ppm;
  Bound max_pause_us, max_latency_us, clock_step_us, grid_us;
  Bound states, depth;
  FIELDS(timed, small, symmetry, ignores_model, stops_at_violation, drops, duplicates, crashes,
         repeats, pauses, delays, clock_steps, drift_ppm, max_pause_us, max_latency_us,
         clock_step_us, grid_us, states, depth)
};

// A bound of a request. The command line and the window derive their options from these rows.
struct CheckBound {
  const char* option;  // without the dashes
  CheckRequest::Bound CheckRequest::*value;
  std::int64_t low;
  std::int64_t high;
  bool is_duration;
  bool needs_timed;
  const char* help;
};
std::span<const CheckBound> check_bounds();

// A request that spells out the scenario's default numbers of faults and of timer firings.
CheckRequest default_check_request(const Scenario& scenario, bool timed);

struct CheckPlan {
  Scenario scenario;  // the small setup, or with a later end, if the request calls for that
  check::CheckOptions options;
  Phrase small_setup;                   // its description; empty without `small`
  std::vector<std::string> overridden;  // the parameters that the small setup changes
  // The faults that a counterexample may have. There is no such model if the check ignores the
  // scenario's, or if an option has replaced one of its bounds.
  std::optional<check::FaultModel> model;
};
// Errors: a bound is out of range or belongs to the other kind of check; there is no small setup.
Result<CheckPlan> plan_check(Scenario scenario, const CheckRequest& request);

// Runs the check. A property whose counterexample is outside the plan's model stays undecided.
// Errors: those of explore_setup.
Result<check::CheckReport> run_check_plan(const CheckPlan& plan, const SearchControl& control,
                                          const check::ReportProgress& on_progress = {});

// The default options of the timed check, for the scenario with its end unchanged.
check::CheckOptions timed_check_options_of(const Scenario& scenario);

// The kinds of fault that the scenario's model allows, but that the check does not inject.
check::FaultSet faults_left_out(const Scenario& scenario, const check::CheckOptions& options);

// What the scenario's `expect` says of a property, if anything.
std::optional<PropertyStatus> expected_of(const Scenario& scenario, std::string_view property);
// The properties that the scenario allows to be violated: they do not end a check.
std::vector<std::string> expected_violations(const Scenario& scenario);
// Whether the scenario says that only other timings than its own violate the property.
bool holds_in_time(const Scenario& scenario, std::string_view property);
// The scenario says so of a violated property, and no run with its timing contradicts it.
bool is_excused_by_timing(const Scenario& scenario, const check::CheckedProperty& property);
// False when a violation was found that the scenario does not expect.
bool is_as_expected(const Scenario& scenario, const check::CheckedProperty& property);
// Why the check has no verdict on the property, whatever its limits; empty when it has one.
Phrase why_not_checked(const check::CheckedProperty& property);
// Whether the protocol takes requests, but the schedule has none.
bool lacks_requests(const Setup& setup);

// The outcome of a whole check. The pointers refer to the report.
struct CheckVerdict {
  enum class Gap : std::uint8_t {
    none,
    limit,            // a limit left a property open
    nothing_checked,  // the model checker can decide none of the protocol's own properties
    no_request,       // so nothing happened
  };
  RunVerdict outcome{};
  Gap gap{};  // why the outcome is undecided, unless there is an unexpected violation
  bool is_exhaustive = false;
  std::vector<std::string> unexpected;  // violated
  std::vector<std::string> unchecked;
  std::uint64_t expected = 0;   // violated
  std::uint64_t unclaimed = 0;  // violated
  // The first unexpected violation, or else the first violation.
  const check::CheckedProperty* worst = nullptr;
  // The same among the properties that have a path, or else the first one that was reached.
  const check::CheckedProperty* shown = nullptr;
};
CheckVerdict check_verdict_of(const Scenario& scenario, const check::CheckReport& report);

// The property's path as a scenario that expects what happens in it. Requires: there is a path.
Scenario scenario_of(const Scenario& checked, const check::CheckedProperty& property);

}  // namespace netsplit
