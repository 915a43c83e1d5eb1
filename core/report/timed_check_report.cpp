#include "core/report/timed_check_report.h"

#include "core/base/names.h"

namespace netsplit {
namespace {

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
  Phrase text = phrase("those in the schedule, and in addition {}", {joined(faults, ", ")});
  if (options.faults_in_total < check::faults_max && faults.size() > 1)
    text += phrase("; at most {} of these in one run", {options.faults_in_total});
  return text;
}

}  // namespace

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

}  // namespace netsplit
