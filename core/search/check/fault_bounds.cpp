#include "core/search/check/fault_bounds.h"

#include <algorithm>
#include <array>

#include "core/run/clock.h"

namespace netsplit::check {
namespace {

class BoundsOfModel {
 public:
  BoundsOfModel(const FaultRules& rules, const Setup& setup, std::optional<std::uint32_t> total)
      : rules_(rules), setup_(setup), total_(total) {}

  // The timed check injects its faults in addition to the schedule's.
  void set_timed(CheckOptions& options) const {
    using enum FaultKind;
    options.faults = {timed(loss), timed(duplicate), timed(crash)};
    TimedBounds& bounds = *options.timed;
    const FaultAllowance crashes = rules_.allowance(crash);
    options.never_crash = crashes.spared;
    options.down_at_once = std::min(crashes.at_once.value_or(faults_max), faults_max);
    bounds.max_downtime_us = crashes.longest_us;
    bounds.delays = timed(reorder);
    bounds.max_latency_us = rules_.allowance(reorder).longest_us;
    const FaultAllowance pauses = rules_.allowance(pause);
    bounds.pauses = timed(pause);
    bounds.paused_at_once = std::min(pauses.at_once.value_or(faults_max), faults_max);
    bounds.max_pause_us = pauses.longest_us;
    bounds.never_pause = pauses.spared;
    const FaultAllowance steps = rules_.allowance(clock_step);
    bounds.clock_steps = timed(clock_step);
    bounds.clock_step_us = steps.longest_us;
    bounds.never_step = steps.spared;
    // The check tries only the two extreme rates, so it needs a limit on them.
    const FaultAllowance drift = rules_.allowance(clock_drift);
    bounds.drift_ppm = std::min(drift.max_ppm.value_or(0), drift_max_ppm);
    bounds.never_drift = drift.spared;
    options.never_restart = never_restarting();
    options.faults_in_total = total_ ? *total_ : injects_others() ? 1 : faults_max;
  }

  // The untimed check places the schedule's faults too, so its bounds include them.
  void set_untimed(CheckOptions& options) const {
    using enum FaultKind;
    options.faults = {in_all(loss), in_all(duplicate), in_all(crash)};
    const FaultBudget own = faults_of(setup_.script);
    if (total_)
      options.faults_in_total =
          std::min(own.drops + own.duplicates + own.crashes + *total_, faults_max);
    const FaultAllowance crashes = rules_.allowance(crash);
    options.never_crash = rules_.model().allows(crash) ? crashes.spared : all_nodes();
    options.never_restart = never_restarting();
    for (const Input& entry : setup_.script) {
      if (!takes_node_down(entry.action) && entry.action != Action::restart) continue;
      for (const NodeId node : entry.groups.front())
        (entry.action == Action::restart ? options.never_restart : options.never_crash).erase(node);
    }
    options.down_at_once = std::min(crashes.at_once.value_or(faults_max), faults_max);
  }

 private:
  std::uint32_t added(FaultKind kind) const {
    const FaultAllowance allowed = rules_.allowance(kind);
    const std::uint32_t unlimited = total_ ? *total_ : allowed.at_once.value_or(1);
    const std::uint32_t by_chance = rules_.happens_by_chance(kind) ? total_.value_or(1) : 0;
    return std::min(std::max(allowed.count.value_or(unlimited), by_chance), faults_max);
  }

  std::uint32_t in_all(FaultKind kind) const {
    const std::uint32_t scheduled = count_in_schedule(setup_.script, kind);
    const std::optional<std::uint32_t> count = rules_.allowance(kind).count;
    // Without a total, the schedule's faults use up the default number.
    const std::uint32_t all =
        total_ ? scheduled + added(kind) : std::max(scheduled + count.value_or(0), added(kind));
    return std::min(all, faults_max);
  }

  bool is_listed(FaultKind kind) const {
    return rules_.model().kinds[static_cast<std::size_t>(kind)].has_value();
  }

  // One fault of every kind would make most timed checks too large. So without a total, the kinds
  // that only `others` allows are injected only if no listed kind is, and they share one fault.
  bool injects_others() const {
    using enum FaultKind;
    constexpr std::array counted{loss, duplicate, reorder, crash, pause, clock_step};
    return rules_.model().others && rules_.allowance(clock_drift).max_ppm.value_or(0) == 0 &&
           std::none_of(counted.begin(), counted.end(),
                        [&](FaultKind kind) { return is_listed(kind) && added(kind) > 0; });
  }

  std::uint32_t timed(FaultKind kind) const {
    if (total_ || is_listed(kind) || injects_others()) return added(kind);
    return rules_.happens_by_chance(kind) ? 1 : 0;
  }

  std::set<NodeId> all_nodes() const {
    std::set<NodeId> nodes;
    for (const NodeGroup& group : setup_.nodes) {
      for (std::int32_t i = 0; i < group.count; ++i)
        nodes.insert(nodes.end(), NodeId{static_cast<std::int32_t>(nodes.size())});
    }
    return nodes;
  }

  std::set<NodeId> never_restarting() const {
    return rules_.crashes_are_permanent() ? all_nodes() : std::set<NodeId>();
  }

  const FaultRules& rules_;
  const Setup& setup_;
  std::optional<std::uint32_t> total_;
};

}  // namespace

void allow_faults(CheckOptions& options, const FaultRules& rules, const Setup& setup,
                  std::optional<std::uint32_t> total) {
  const BoundsOfModel bounds(rules, setup, total);
  if (options.timed) {
    bounds.set_timed(options);
  } else {
    bounds.set_untimed(options);
  }
}

FaultSet injected_kinds(const CheckOptions& options) {
  using enum FaultKind;
  FaultSet kinds = 0;
  const auto add_if = [&](std::int64_t amount, FaultKind kind) {
    if (amount > 0) kinds |= set_of(kind);
  };
  add_if(options.faults.drops, loss);
  add_if(options.faults.duplicates, duplicate);
  add_if(options.faults.crashes, crash);
  // In the untimed check, any step can be arbitrarily late.
  if (!options.timed) return kinds | set_of(pause, reorder);
  add_if(options.timed->delays, reorder);
  add_if(options.timed->pauses, pause);
  add_if(options.timed->clock_steps, clock_step);
  add_if(options.timed->drift_ppm, clock_drift);
  return kinds;
}

}  // namespace netsplit::check
