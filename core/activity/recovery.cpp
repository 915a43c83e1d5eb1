#include "core/activity/recovery.h"

#include <algorithm>

#include "core/activity/activity.h"
#include "core/base/assert.h"
#include "core/faults/fault_entries.h"
#include "core/run/faulty_property.h"
#include "core/sim/world_base.h"

namespace netsplit::check {
namespace {

constexpr int rounds_wanted = 8;
constexpr int rounds_min = 3;  // when the steps or the time run out first
constexpr std::uint64_t steps_per_interrupt_check = 64;
constexpr std::uint64_t recovery_spare_steps = 200'000;

struct PendingTimes {
  Time first_us = never_us;
  Time last_us = 0;
};

// The times of the timers, messages and work that lie after `now_us`.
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
  return pending;
}

}  // namespace

Time end_of_round_us(const Session& run) {
  return std::max(run.now_us(), pending_times(run.current_world(), run.now_us()).last_us);
}

Recovery await_recovery(Session& run, std::size_t property, Patience patience,
                        const std::function<bool()>& should_stop) {
  const auto is_violated = [&] {
    return run.properties()[property].standing == PropertyStatus::violated;
  };
  NETSPLIT_ASSERT(run.ending() != Ending::running && is_violated());
  const auto has_failed = [&] { return handler_error(run.properties()) != nullptr; };
  if (has_failed()) return Recovery::failed;
  if (run.setup().manual || run.ending() == Ending::quiet) return Recovery::stalled;
  const Time first_end_us = run.setup().until_us;
  const std::uint64_t first_steps = run.steps();
  const std::uint64_t steps_min = std::max(static_cast<std::uint64_t>(patience), 3 * first_steps);
  run.set_script(without_late_entries(run.setup()).script, run.script_applied());
  int rounds = -1;
  Time round_end_us = 0;
  for (Time end_us = first_end_us;;) {
    const PendingTimes pending = pending_times(run.current_world(), end_us);
    if (end_us >= round_end_us) {
      ++rounds;
      round_end_us = pending.last_us;
    }
    if (rounds >= rounds_wanted && run.steps() - first_steps >= steps_min) return Recovery::stalled;
    // Only NTP is pending if there is no time. The property is evaluated ever more rarely.
    const Time next_us = pending.first_us == never_us ? 2 * end_us : pending.first_us;
    end_us = std::max(next_us, end_us + (end_us - first_end_us) / 4);
    if (end_us > search_end_max_us)
      return rounds >= rounds_min ? Recovery::stalled : Recovery::too_late;
    run.set_until(end_us);
    while (run.steps() - first_steps < steps_min + recovery_spare_steps && run.step_unrecorded()) {
      if (has_failed()) return Recovery::failed;
      if (run.steps() % steps_per_interrupt_check == 0 && should_stop && should_stop())
        return Recovery::interrupted;
    }
    if (run.ending() == Ending::running || run.ending() == Ending::too_many_steps)
      return rounds >= rounds_min ? Recovery::stalled : Recovery::too_many_steps;
    if (!is_violated()) return Recovery::recovered;
    if (run.ending() == Ending::quiet) return Recovery::stalled;
  }
}

}  // namespace netsplit::check
