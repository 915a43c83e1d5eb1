#include "core/verify/drivers/check_search.h"

#include <algorithm>
#include <utility>

#include "core/base/lists.h"
#include "core/run/clock.h"
#include "core/run/faults/fault_entries.h"
#include "core/scenario/node_names.h"
#include "core/scenario/registry.h"
#include "core/scenario/unhandled_failures.h"
#include "core/search/check/fault_bounds.h"
#include "core/sim/activity/activity.h"
#include "core/verify/drivers/checking_setup.h"
#include "core/verify/findings/found_scenario.h"
#include "core/verify/findings/model_gate.h"

namespace netsplit {
namespace {

Status validate_bounds(const CheckRequest& request, bool timed) {
  for (const CheckBound& bound : check_bounds()) {
    const CheckRequest::Bound& value = request.*bound.value;
    const std::string option = std::string("--") + bound.option;
    if (!value) continue;
    if (bound.needs_timed && !timed) return Error{option + " requires --timed"};
    if (*value < bound.low || *value > bound.high) return Error{option + " is out of range"};
  }
  if (timed && (request.repeats || request.symmetry)) {
    return Error{std::string(request.repeats ? "--repeats" : "--symmetry") +
                 " cannot be combined with --timed"};
  }
  return Done{};
}

template <class Number>
void override_with(const CheckRequest::Bound& bound, Number& value) {
  if (bound) value = static_cast<Number>(*bound);
}

void override_timed_bounds(const CheckRequest& request, check::CheckOptions& options) {
  check::TimedBounds& bounds = *options.timed;
  std::int64_t requested =
      request.drops.value_or(0) + request.duplicates.value_or(0) + request.crashes.value_or(0);
  // A size without a count asks for at least one such fault.
  const auto set = [&](const CheckRequest::Bound& count, const CheckRequest::Bound& size_us,
                       std::uint32_t& own_count, Time& own_size_us) {
    if (size_us) own_count = std::max(own_count, 1U);
    override_with(count, own_count);
    override_with(size_us, own_size_us);
    if (count || size_us) requested += own_count;
  };
  set(request.pauses, request.max_pause_us, bounds.pauses, bounds.max_pause_us);
  set(request.delays, request.max_latency_us, bounds.delays, bounds.max_latency_us);
  set(request.clock_steps, request.clock_step_us, bounds.clock_steps, bounds.clock_step_us);
  override_with(request.drift_ppm, bounds.drift_ppm);
  override_with(request.grid_us, bounds.grid_us);
  if (request.drift_ppm.value_or(0) > 0) requested += 2;  // one fast and one slow clock
  options.faults_in_total = static_cast<std::uint32_t>(
      std::clamp<std::int64_t>(requested, options.faults_in_total, check::faults_max));
}

// Crashes that the model excludes altogether may strike any node when an option asks for them.
void relax_crash_limits(check::CheckOptions& options, const Setup& setup) {
  if (options.faults.crashes == 0 ||
      std::ssize(options.never_crash) == NodeIndex(setup.nodes).count())
    options.never_crash.clear();
  if (options.down_at_once >= options.faults.crashes) options.down_at_once = check::faults_max;
}

// One untimed search covers all properties, so it ignores a model that only some of them need.
bool applies_to_check(const Scenario& scenario, bool timed) {
  return scenario.fault_model && (timed || scenario.fault_model->applies_to.empty());
}

check::CheckOptions unrelaxed_options_of(const Scenario& scenario, bool timed) {
  check::CheckOptions options;
  options.expected_violations = expected_violations(scenario);
  options.widening = !timed;
  if (timed) options.timed.emplace();
  for (const Expectation& expectation : scenario.expect) {
    if (expectation.in_time && !timed) options.hold_in_time.push_back(expectation.property);
  }
  // Without a model, a check injects only what the schedule and the links do by themselves.
  const check::FaultModel model =
      applies_to_check(scenario, timed) ? *scenario.fault_model : check::FaultModel{};
  check::allow_faults(options, check::FaultRules(model, scenario.setup), scenario.setup);
  if (!applies_to_check(scenario, timed)) options.never_crash.clear();
  return options;
}

// The window's requests spell out the default bounds.
bool replaces_fault_bounds(const CheckRequest& request, const CheckRequest& defaults) {
  using R = CheckRequest;
  const auto bounds = {&R::drops,          &R::duplicates,   &R::crashes,   &R::pauses,
                       &R::delays,         &R::clock_steps,  &R::drift_ppm, &R::max_pause_us,
                       &R::max_latency_us, &R::clock_step_us};
  return std::any_of(bounds.begin(), bounds.end(), [&](CheckRequest::Bound R::*bound) {
    return request.*bound && request.*bound != defaults.*bound;
  });
}

// What the model gate says about the property's counterexample, if it has one.
PathAdmission admission_of(const CheckPlan& plan, const check::CheckedProperty& property) {
  if (!plan.model || !property.way || property.standing != PropertyStatus::violated) return {};
  if (!plan.model->covers(property.name)) return {};
  return admit_path(*plan.model, plan.scenario.setup, *property.way, property.kind,
                    plan.options.timed.has_value());
}

// With "holds in time", a scenario has asked to see the runs that need other delays than its own.
bool needs_timed_confirmation(const CheckPlan& plan, const check::CheckedProperty& property) {
  return admission_of(plan, property).has_doubtful_delay &&
         !std::ranges::contains(plan.options.hold_in_time, property.name);
}

// The timed check applies the whole model. Its violations take the place of the untimed check's
// doubtful ones, and decide the properties that the untimed check has left open by stopping.
void adopt_timed_violations(const CheckPlan& untimed, check::CheckReport& report,
                            const SearchControl& control) {
  constexpr std::int64_t states_max = 200'000;
  CheckRequest request;
  request.timed = true;
  request.states = states_max;
  request.stops_at_violation = untimed.options.limits.stop_at_violation;
  const Result<CheckPlan> plan = plan_check(untimed.scenario, request);
  if (!plan) return;
  const Result<check::CheckReport> timed = run_check_plan(plan.value(), control);
  if (!timed) return;
  for (check::CheckedProperty& property : report.properties) {
    const check::CheckedProperty* found = find_named(timed.value().properties, property.name);
    if (found == nullptr || found->standing != PropertyStatus::violated || !found->way) continue;
    if (property.standing == PropertyStatus::open || needs_timed_confirmation(untimed, property))
      property = *found;
  }
}

void leave_undecided(check::CheckReport& report, check::CheckedProperty& property,
                     const Phrase& reason) {
  report.limits.push_back(
      phrase("{} is undecided, because {}.", {supplied(property.name), reason}));
  property.standing = PropertyStatus::open;
  property.way.reset();
  property.witness = {};
  property.violated_in_own_run = false;
}

}  // namespace

std::span<const CheckBound> check_bounds() {
  constexpr std::int64_t most = check::faults_max;
  static constexpr CheckBound bounds[] = {
      {"drops", &CheckRequest::drops, 0, most, false, false,
       "Maximum number of lost messages [default: from the scenario]"},
      {"duplicates", &CheckRequest::duplicates, 0, most, false, false,
       "Maximum number of duplicated messages [default: from the scenario]"},
      {"crashes", &CheckRequest::crashes, 0, most, false, false,
       "Maximum number of crashes [default: from the scenario]"},
      {"repeats", &CheckRequest::repeats, 0, check::repeats_unbounded, false, false,
       "Maximum number of firings of each timer, or \"unbounded\" [default: 2]"},
      {"pauses", &CheckRequest::pauses, 0, most, false, true,
       "With --timed: maximum number of pauses [default: from the fault model]"},
      {"max-pause", &CheckRequest::max_pause_us, 1, time_max_us, true, true,
       "With --timed: maximum length of a pause [default: from the fault model, or no limit]"},
      {"delays", &CheckRequest::delays, 0, most, false, true,
       "With --timed: maximum number of messages that exceed their link's latency [default: from "
       "the fault model]"},
      {"max-latency", &CheckRequest::max_latency_us, 1, time_max_us, true, true,
       "With --timed: maximum latency of a delayed message [default: from the fault model, or no "
       "limit]"},
      {"clock-steps", &CheckRequest::clock_steps, 0, most, false, true,
       "With --timed: maximum number of wall clock steps [default: from the fault model]"},
      {"clock-step", &CheckRequest::clock_step_us, 1, time_max_us, true, true,
       "With --timed: size of a clock step, forward or back [default: from the fault model, or the "
       "length of the run]"},
      {"drift", &CheckRequest::drift_ppm, 0, drift_max_ppm, false, true,
       "With --timed: each clock can run this much fast or slow [default: from the fault model]"},
      {"grid", &CheckRequest::grid_us, 1, time_max_us, true, true,
       "With --timed: also run handlers that read a clock at each multiple of DURATION [default: "
       "none]"},
      {"states", &CheckRequest::states, 1, 1'000'000'000'000, false, false,
       "Stop once the search has found more than N states. The limit is tested only after each "
       "batch of up to 4,096 states is expanded, so the final count can be far above N [default: "
       "no limit]"},
      {"depth", &CheckRequest::depth, 1, 1'000'000'000, false, false,
       "Stop after N levels of the breadth-first search [default: no limit]"},
  };
  return bounds;
}

check::CheckOptions timed_check_options_of(const Scenario& scenario) {
  return unrelaxed_options_of(scenario, true);
}

CheckRequest default_check_request(const Scenario& scenario, bool timed) {
  const check::CheckOptions options = unrelaxed_options_of(scenario, timed);
  CheckRequest request;
  request.timed = timed;
  request.drops = options.faults.drops;
  request.duplicates = options.faults.duplicates;
  request.crashes = options.faults.crashes;
  if (options.timed) {
    request.pauses = options.timed->pauses;
    request.clock_steps = options.timed->clock_steps;
  } else {
    request.repeats = options.repeats;
  }
  return request;
}

Result<CheckPlan> plan_check(Scenario scenario, const CheckRequest& request) {
  CheckPlan plan;
  bool timed = request.timed;
  CheckRequest::Bound small_repeats;
  if (request.small) {
    Result<CheckingSetup> small = checking_setup_of(scenario);
    if (!small) return Error{"--small: " + small.error_phrase()};
    plan.small_setup = small.value().description();
    plan.overridden = std::move(small.value().overridden);
    scenario = std::move(small.value().scenario);
    timed = timed || small.value().timed;
    small_repeats = small.value().repeats;
  }
  if (const Status valid = validate_bounds(request, timed); !valid) return valid.failure();
  if (request.ignores_model) scenario = without_model(std::move(scenario));
  scenario = with_crashing_failures(std::move(scenario));
  // The default end of a run says nothing about the protocol's timers. A grid is chosen for it.
  if (timed && !request.small && !request.grid_us && !scenario.setup.manual &&
      scenario.setup.until_us == Setup().until_us) {
    const Result<std::unique_ptr<Session>> initial = make_session(scenario.setup);
    if (!initial) return initial.failure();
    const Time end_us = check::end_of_pending_work_us(*initial.value());
    scenario.setup = check::without_late_entries(std::move(scenario.setup));
    scenario.setup.until_us = end_us;
  }
  check::CheckOptions& options = plan.options;
  options = unrelaxed_options_of(scenario, timed);
  options.symmetry = request.symmetry;
  options.limits.stop_at_violation = request.stops_at_violation;
  override_with(request.drops, options.faults.drops);
  override_with(request.duplicates, options.faults.duplicates);
  override_with(request.crashes, options.faults.crashes);
  override_with(request.repeats ? request.repeats : small_repeats, options.repeats);
  override_with(request.states, options.limits.states_max);
  override_with(request.depth, options.limits.depth_max);
  if (timed) {
    override_timed_bounds(request, options);
  } else {
    relax_crash_limits(options, scenario.setup);
  }
  if (applies_to_check(scenario, timed) &&
      !replaces_fault_bounds(request, default_check_request(scenario, timed)))
    plan.model = scenario.fault_model;
  plan.scenario = std::move(scenario);
  return plan;
}

Result<check::CheckReport> run_check_plan(const CheckPlan& plan, const SearchControl& control,
                                          const check::ReportProgress& on_progress) {
  check::CheckOptions options = plan.options;
  options.on_found = [&](const check::CheckedProperty& found) {
    if (plan.options.on_found && !admission_of(plan, found).breach &&
        !needs_timed_confirmation(plan, found))
      plan.options.on_found(found);
  };
  Result<check::CheckReport> made =
      explore_setup(plan.scenario.setup, options, control, on_progress);
  if (!made) return made;
  check::CheckReport& report = made.value();
  for (check::CheckedProperty& property : report.properties) {
    if (const std::optional<check::ModelBreach> breach = admission_of(plan, property).breach)
      leave_undecided(report, property, outside_model_phrase(*breach));
  }
  const auto is_doubtful = [&](const check::CheckedProperty& property) {
    return needs_timed_confirmation(plan, property);
  };
  if (std::ranges::any_of(report.properties, is_doubtful))
    adopt_timed_violations(plan, report, control);
  for (check::CheckedProperty& property : report.properties) {
    if (!is_doubtful(property)) continue;
    leave_undecided(
        report, property,
        phrase("the search stopped at a violation that needs an unusual delay, and a "
               "short timed check did not confirm it inside the fault model. A full timed "
               "check (--timed) can decide it"));
  }
  return made;
}

check::FaultSet faults_left_out(const Scenario& scenario, const check::CheckOptions& options) {
  if (!applies_to_check(scenario, options.timed.has_value())) return 0;
  return check::kinds_allowed_by(*scenario.fault_model) & ~check::injected_kinds(options);
}

}  // namespace netsplit
