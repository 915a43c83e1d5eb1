#include "core/report/timed_check_report.h"

#include <algorithm>

#include "core/base/names.h"

namespace netsplit {
namespace {

using check::FaultKind;

std::int64_t count_in_schedule(const Setup& setup, Action action) {
  std::int64_t count = 0;
  for (const Input& input : setup.script) {
    if (input.action == action) count += input.groups.empty() ? 1 : std::ssize(input.groups[0]);
  }
  return count;
}

std::set<NodeId> nodes_outside(const check::FaultBounds& bounds, const Setup& setup) {
  const std::vector<bool> within = check::nodes_within(bounds, setup.nodes);
  std::set<NodeId> outside;
  for (NodeId id{0}; id.value < std::ssize(within); ++id.value) {
    if (!within[static_cast<std::size_t>(id.value)]) outside.insert(id);
  }
  return outside;
}

std::uint32_t as_count(std::int64_t count) {
  return static_cast<std::uint32_t>(std::clamp<std::int64_t>(count, 0, check::faults_max));
}

void apply_model(check::CheckOptions& options, const check::FaultModel& model, const Setup& setup) {
  const auto budget = [&](FaultKind kind, Action action) -> std::uint32_t {
    const auto& listed = model.kinds[static_cast<std::size_t>(kind)];
    if (!listed || !listed->allowed) return 0;
    return listed->max_count ? as_count(*listed->max_count - count_in_schedule(setup, action))
                             : as_count(listed->max_at_once.value_or(1));
  };
  const check::FaultBounds& crash = model.bounds(FaultKind::crash);
  const check::FaultBounds& pause = model.bounds(FaultKind::pause);
  const check::FaultBounds& step = model.bounds(FaultKind::clock_step);
  const check::FaultBounds& drift = model.bounds(FaultKind::clock_drift);
  check::FaultBudget& faults = options.faults;
  faults.drops = std::max(faults.drops, budget(FaultKind::loss, Action::drop));
  faults.duplicates = std::max(faults.duplicates, budget(FaultKind::duplicate, Action::duplicate));
  faults.crashes = budget(FaultKind::crash, Action::crash);
  options.never_crash = nodes_outside(crash, setup);
  options.down_at_once = as_count(crash.max_at_once.value_or(check::faults_max));
  check::TimedBounds& bounds = *options.timed;
  bounds.max_downtime_us = crash.max_duration_us.value_or(never_us);
  bounds.delays = budget(FaultKind::reorder, Action::delay);
  bounds.max_latency_us = model.bounds(FaultKind::reorder).max_duration_us.value_or(never_us);
  bounds.pauses = budget(FaultKind::pause, Action::pause);
  bounds.paused_at_once = as_count(pause.max_at_once.value_or(check::faults_max));
  bounds.max_pause_us = pause.max_duration_us.value_or(never_us);
  bounds.never_pause = nodes_outside(pause, setup);
  bounds.clock_steps = budget(FaultKind::clock_step, Action::clock_step);
  bounds.clock_step_us = step.max_duration_us.value_or(never_us);
  bounds.never_step = nodes_outside(step, setup);
  bounds.drift_ppm = std::min(drift.max_ppm.value_or(0), drift_max_ppm);
  bounds.never_drift = nodes_outside(drift, setup);
}

Phrase lasting(Time most_us) {
  return most_us == never_us ? phrase(" of any length")
                             : phrase(" of up to {}", {format_duration(most_us)});
}

Phrase faults_phrase(const Scenario& scenario, const check::CheckOptions& options) {
  const check::FaultBudget& most = options.faults;
  const check::TimedBounds& bounds = *options.timed;
  std::vector<Phrase> faults;
  if (most.drops > 0)
    faults.push_back(plural(most.drops, "at most {} lost message", "at most {} lost messages"));
  if (most.duplicates > 0)
    faults.push_back(plural(most.duplicates, "at most {} duplicate", "at most {} duplicates"));
  if (bounds.delays > 0) {
    faults.push_back(plural(bounds.delays, "at most {} message with a latency",
                            "at most {} messages with a latency") +
                     lasting(bounds.max_latency_us));
  }
  if (most.crashes > 0) {
    faults.push_back(plural(most.crashes, "at most {} crash with a downtime",
                            "at most {} crashes with a downtime") +
                     lasting(bounds.max_downtime_us));
  }
  if (bounds.pauses > 0) {
    faults.push_back(plural(bounds.pauses, "at most {} pause", "at most {} pauses") +
                     lasting(bounds.max_pause_us));
  }
  if (bounds.clock_steps > 0) {
    const Time size_us = bounds.clock_step_size_us(scenario.setup.until_us);
    faults.push_back(plural(bounds.clock_steps, "at most {} clock step of exactly ±{}",
                            "at most {} clock steps of exactly ±{}", {format_duration(size_us)}));
  }
  if (bounds.drift_ppm > 0) {
    faults.push_back(phrase("clocks that keep their own rate or drift by exactly ±{} ppm",
                            {count_phrase(static_cast<std::uint64_t>(bounds.drift_ppm))}));
  }
  if (faults.empty()) return phrase("only those in the schedule");
  return phrase("those in the schedule, and in addition {}", {joined(faults, ", ")});
}

}  // namespace

check::CheckOptions timed_check_options_of(const Scenario& scenario) {
  check::CheckOptions options;
  options.expected_violations = expected_violations(scenario);
  options.timed.emplace();
  Setup links_only = scenario.setup;
  links_only.script.clear();
  for (const Input& input : scenario.setup.script) {
    if (input.action == Action::link) links_only.links.emplace_back().link = input.link;
  }
  options.faults = check::faults_of(links_only);
  if (scenario.fault_model) apply_model(options, *scenario.fault_model, scenario.setup);
  return options;
}

std::vector<CoverageLine> timed_bounds_lines(const Scenario& scenario,
                                             const check::CheckOptions& options,
                                             const check::CheckReport& report) {
  std::vector<CoverageLine> lines{
      {phrase("Timing"),
       phrase("the check covers the first {} of each run. It explores the orders of events that "
              "the network's latencies and the timers' durations allow",
              {format_duration(scenario.setup.until_us)})},
      {phrase("Faults"), faults_phrase(scenario, options)}};
  if (!report.uses_grid) return lines;
  Phrase grid = phrase(
      "if a handler reads the clock, the checker tries only selected times for that handler. These "
      "are the earliest possible time, the latest possible time, and the times just before and "
      "after each deadline that the checker detects, such as the expiry of a lease");
  if (const Time grid_us = options.timed->grid_us; grid_us > 0)
    grid += phrase(". Such a handler also runs at each multiple of {}", {format_duration(grid_us)});
  lines.push_back({phrase("Sampling"), grid});
  return lines;
}

Phrase faults_not_injected(const Scenario& scenario, const check::CheckOptions& options) {
  if (!scenario.fault_model) return {};
  const check::TimedBounds& bounds = *options.timed;
  std::array<bool, check::fault_kinds> injected{};
  const auto note = [&](FaultKind kind, std::int64_t amount) {
    injected[static_cast<std::size_t>(kind)] = amount > 0;
  };
  note(FaultKind::loss, options.faults.drops);
  note(FaultKind::duplicate, options.faults.duplicates);
  note(FaultKind::crash, options.faults.crashes);
  note(FaultKind::reorder, bounds.delays);
  note(FaultKind::pause, bounds.pauses);
  note(FaultKind::clock_step, bounds.clock_steps);
  note(FaultKind::clock_drift, bounds.drift_ppm);
  std::vector<Phrase> names;
  for (std::size_t i = 0; i < injected.size(); ++i) {
    const auto kind = static_cast<FaultKind>(i);
    if (!injected[i] && scenario.fault_model->allows(kind))
      names.emplace_back(enumerator_name_of(kind));
  }
  if (names.empty()) return {};
  return phrase("The fault model also allows these faults, which this check did not inject: {}.",
                {joined(names, ", ")});
}

}  // namespace netsplit
