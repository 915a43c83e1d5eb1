#include "core/sim/activity/recovery.h"

#include <algorithm>
#include <memory>
#include <optional>

#include "core/base/assert.h"
#include "core/run/design_info.h"
#include "core/run/faults/fault_entries.h"
#include "core/run/faulty_property.h"
#include "core/sim/activity/activity.h"
#include "core/sim/activity/repetition.h"
#include "core/sim/world_base.h"

namespace netsplit::check {
namespace {

constexpr int rounds_wanted = 8;
constexpr int rounds_min = 3;  // when the steps or the time run out first
constexpr std::uint64_t steps_per_interrupt_check = 64;
constexpr std::uint64_t recovery_spare_steps = 200'000;

// A deadline that is stored as data sets no timer, so a forecast leaps ahead until this time.
constexpr Time forecast_horizon_us = hours(400 * 24);
constexpr Time forecast_end_us = time_max_us / 8;
constexpr Time leap_factor = 3;  // a leap is this many times as long as the forecast so far
constexpr std::uint64_t forecast_steps_max = 10'000;
// An inexact forecast of a recovery is checked by simulation if that takes at most so many steps.
constexpr Time confirmation_steps_max = 10'000;
// The states of an exact loop repeat, but its latencies and its phase against other loops do not.
constexpr std::uint64_t exact_loop_steps_max = 1'000;

struct PendingTimes {
  Time first_us = never_us;
  Time last_us = 0;
};

// The times of the timers, messages, work and restarts that lie after `now_us`.
PendingTimes pending_times(const WorldBase& world, Time now_us) {
  PendingTimes pending;
  const auto note = [&](Time due_us) {
    if (due_us <= now_us) return;
    pending = {std::min(pending.first_us, due_us), std::max(pending.last_us, due_us)};
  };
  for (NodeId node{0}; node.value < world.topology().node_count(); ++node.value) {
    note(world.node(node).busy_until_us);
    world.each_timer(node,
                     [&](const WorldBase::TimerRecord& timer, const void*) { note(timer.due_us); });
  }
  world.each_message([&](const WorldBase::MessageRecord& message, const void*) {
    if (message.status == MessageStatus::in_flight) note(message.due_us);
  });
  for (const auto& [node, restart_us] : world.failed_nodes()) {
    if (restart_us != never_us) note(restart_us);
  }
  return pending;
}

// Whether a timer of the script's own code is due within this period. Those of parts do not count.
bool has_task_between(const Session& run, Time from_us, Time to_us) {
  const DesignInfo* design = run.protocol().design;
  const std::vector<TimerView> timers = run.timers();
  return std::any_of(timers.begin(), timers.end(), [&](const TimerView& timer) {
    return timer.due_us > from_us && timer.due_us <= to_us &&
           (design == nullptr || design->part_of(run.node_role(timer.node)) == nullptr);
  });
}

class RecoveryWait {
 public:
  RecoveryWait(Session& run, std::size_t property, Patience patience,
               const std::function<bool()>& should_stop)
      : run_(run),
        property_(property),
        should_stop_(should_stop),
        first_end_us_(run.setup().until_us),
        first_steps_(run.steps()),
        steps_min_(std::max(static_cast<std::uint64_t>(patience), 3 * first_steps_)) {
    // Simulating the loops of a compiled protocol is cheaper than watching them.
    if (run.setup().protocol == script_protocol) repetition_.emplace();
  }

  Recovery decide() {
    int rounds = -1;
    Time round_end_us = 0;
    for (Time end_us = first_end_us_;;) {
      const PendingTimes pending = pending_times(run_.current_world(), end_us);
      if (end_us >= round_end_us) {
        ++rounds;
        round_end_us = pending.last_us;
      }
      if (is_stall_forecast_) rounds = rounds_wanted;
      if (rounds >= rounds_wanted && steps() >= steps_min_) return Recovery::stalled;
      // Only NTP is pending if there is no time. The property is evaluated ever more rarely.
      const Time next_us = pending.first_us == never_us ? 2 * end_us : pending.first_us;
      end_us = std::max(next_us, end_us + (end_us - first_end_us_) / 4);
      if (end_us > search_end_max_us) {
        if (recovers_beyond_searches()) return Recovery::recovered;
        return rounds >= rounds_min ? Recovery::stalled : Recovery::too_late;
      }
      if (const std::optional<Recovery> decided = simulate_until(end_us)) return *decided;
      if (run_.ending() == Ending::running || run_.ending() == Ending::too_many_steps)
        return rounds >= rounds_min ? Recovery::stalled : Recovery::too_many_steps;
      if (!is_violated(run_)) return Recovery::recovered;
      if (run_.ending() == Ending::quiet) return Recovery::stalled;
    }
  }

 private:
  struct Forecast {
    Recovery recovery{};
    bool is_exact = true;  // every skipped loop was exact
  };

  std::uint64_t steps() const { return run_.steps() - first_steps_; }
  bool is_violated(const Session& run) const {
    return run.properties()[property_].standing == PropertyStatus::violated;
  }

  std::optional<Recovery> reason_to_stop(const Session& run) const {
    if (handler_error(run.properties()) != nullptr) return Recovery::failed;
    if (run.steps() % steps_per_interrupt_check == 0 && should_stop_ && should_stop_())
      return Recovery::interrupted;
    return std::nullopt;
  }

  std::optional<Recovery> simulate_until(Time end_us) {
    run_.set_until(end_us);
    while (steps() < steps_min_ + recovery_spare_steps && run_.step_unrecorded()) {
      std::optional<Recovery> decided = reason_to_stop(run_);
      if (!decided && repetition_ && repetition_->observe(run_)) {
        decided = consult_forecast(*repetition_);
        repetition_.reset();
      }
      if (decided) return decided;
    }
    return std::nullopt;
  }

  // A nightly task reaches the end of the searched time in a few steps, but its deadline may be
  // weeks away.
  bool recovers_beyond_searches() const {
    if (run_.setup().protocol != script_protocol || is_stall_forecast_) return false;
    const std::unique_ptr<Session> ahead = run_.clone();
    ahead->set_until(forecast_horizon_us);
    while (ahead->step_unrecorded()) {
      if (reason_to_stop(*ahead)) return false;
      if (ahead->steps() > run_.steps() + forecast_steps_max) ahead->set_until(ahead->now_us());
    }
    return ahead->properties()[property_].standing == PropertyStatus::holds;
  }

  // Only an exact forecast, whose skipped states repeat, can decide that the run recovers. Only the
  // ordinary run decides that it has stalled.
  std::optional<Recovery> consult_forecast(const Repetition& repetition) {
    const std::unique_ptr<Session> ahead = run_.clone();
    const auto [recovery, is_exact] = forecast(*ahead, repetition);
    if (recovery == Recovery::interrupted || recovery == Recovery::too_late) return recovery;
    const Time us_per_step =
        std::max<Time>(run_.now_us() - first_end_us_, 0) / static_cast<Time>(steps()) + 1;
    // A task may depend on what the skipped loops would have done just before it. The forecast then
    // decides nothing, and the ordinary run cannot reach the task.
    const Time reach_us = run_.now_us() + us_per_step * static_cast<Time>(Patience::verdict);
    if (!is_exact && has_task_between(run_, reach_us, ahead->now_us()))
      return Recovery::too_many_steps;
    if (recovery == Recovery::recovered) {
      if (is_exact) return recovery;
      const Time wait_us = ahead->now_us() - run_.now_us();
      if (wait_us / us_per_step <= confirmation_steps_max) {
        steps_min_ =
            std::max(steps_min_, steps() + static_cast<std::uint64_t>(wait_us / us_per_step));
      } else if (recovers_in_short_leaps(repetition, wait_us)) {
        return Recovery::too_many_steps;
      }
    }
    is_stall_forecast_ = recovery == Recovery::stalled;
    if (is_stall_forecast_ && is_exact) steps_min_ = std::min(steps_min_, exact_loop_steps_max);
    return std::nullopt;
  }

  // A leap can expire a stored deadline that the ordinary run keeps renewing.
  // The first forecast recovered after `wait_us`. Its earlier leaps were harmless, and these are
  // shorter still, so they expire no renewed deadline. They do reach a fixed deadline.
  bool recovers_in_short_leaps(const Repetition& repetition, Time wait_us) const {
    constexpr Time short_leaps = 16;
    const Time end_us = std::min(run_.now_us() + 2 * wait_us, forecast_end_us);
    return forecast(*run_.clone(), repetition, wait_us / short_leaps, end_us).recovery ==
           Recovery::recovered;
  }

  // Continues `ahead` and skips its repetitions.
  Forecast forecast(Session& ahead, Repetition repetition, Time leap_max_us = never_us,
                    Time end_us = forecast_end_us) const {
    bool is_exact = true;
    for (int leaps = 0;;) {
      const Time now_us = ahead.now_us();
      if (ahead.ending() == Ending::running) {
        ahead.set_until(now_us);  // liveness is evaluated at the end of a run
        ahead.step_unrecorded();
      } else if (ahead.ending() != Ending::quiet) {
        return {Recovery::too_many_steps};
      }
      if (!is_violated(ahead)) return {Recovery::recovered, is_exact};
      if (ahead.ending() == Ending::quiet) return {Recovery::stalled, is_exact};
      is_exact = is_exact && repetition.is_exact();
      Time to_us = repetition.next_change_us(ahead);
      if (to_us == never_us) {
        if (now_us >= forecast_horizon_us && (is_exact || leaps >= rounds_wanted))
          return {Recovery::stalled, is_exact};
        to_us = std::max(now_us, forecast_horizon_us);
        ++leaps;
      }
      if (to_us > forecast_end_us || now_us > end_us) return {Recovery::too_late};
      const Time leap_us = std::clamp<Time>(leap_factor * (now_us - first_end_us_), 0, leap_max_us);
      if (!repetition.is_exact()) to_us = std::min(to_us, now_us + leap_us);
      ahead.set_until(forecast_end_us);
      repetition.skip_to(ahead, to_us);
      while (ahead.step_unrecorded()) {
        if (const std::optional<Recovery> reason = reason_to_stop(ahead)) return {*reason};
        if (ahead.steps() > run_.steps() + forecast_steps_max) return {Recovery::too_many_steps};
        if (repetition.observe(ahead)) break;
      }
    }
  }

  Session& run_;
  std::size_t property_;
  const std::function<bool()>& should_stop_;
  Time first_end_us_;
  std::uint64_t first_steps_;
  std::uint64_t steps_min_;
  std::optional<Repetition> repetition_;  // until the forecast has been made
  bool is_stall_forecast_ = false;
};

}  // namespace

Time end_of_round_us(const Session& run) {
  return std::max(run.now_us(), pending_times(run.current_world(), run.now_us()).last_us);
}

Recovery await_recovery(Session& run, std::size_t property, Patience patience,
                        const std::function<bool()>& should_stop) {
  NETSPLIT_ASSERT(run.ending() != Ending::running &&
                  run.properties()[property].standing == PropertyStatus::violated);
  if (handler_error(run.properties()) != nullptr) return Recovery::failed;
  if (run.setup().manual || run.ending() == Ending::quiet) return Recovery::stalled;
  run.set_script(without_late_entries(run.setup()).script, run.script_applied());
  return RecoveryWait(run, property, patience, should_stop).decide();
}

bool run_to_verdict(Session& run, std::size_t property, const std::function<bool()>& should_stop) {
  constexpr std::uint64_t steps_per_check = 16;
  const auto is_violated_for_good = [&] {
    const PropertyState& state = run.properties()[property];
    return state.kind == PropertyKind::always && state.standing == PropertyStatus::violated;
  };
  while (!is_violated_for_good() && run.ending() == Ending::running && run.step_unrecorded()) {
    if (run.steps() % steps_per_check == 0 && should_stop()) return false;
  }
  return true;
}

RunOutcome judge_run(Session& run, std::size_t property, const std::function<bool()>& should_stop,
                     Patience patience) {
  if (!run_to_verdict(run, property, should_stop)) return RunOutcome::unfinished;
  const PropertyState& state = run.properties()[property];
  if (state.standing == PropertyStatus::open) return RunOutcome::undecided;
  if (state.standing == PropertyStatus::holds) return RunOutcome::satisfied;
  if (state.kind != PropertyKind::finally) return RunOutcome::violated;
  switch (await_recovery(run, property, patience, should_stop)) {
    case Recovery::recovered:
      return RunOutcome::satisfied;
    case Recovery::stalled:
      return RunOutcome::violated;
    case Recovery::failed:
    case Recovery::too_many_steps:
      return RunOutcome::undecided;
    case Recovery::too_late:
    case Recovery::interrupted:
      break;
  }
  return RunOutcome::unfinished;
}

std::size_t place_of_property(const Session& run, std::string_view name) {
  const std::vector<PropertyState>& states = run.properties();
  const auto found = std::find_if(states.begin(), states.end(),
                                  [&](const PropertyState& one) { return one.name == name; });
  NETSPLIT_ASSERT(found != states.end());
  return static_cast<std::size_t>(found - states.begin());
}

}  // namespace netsplit::check
