#include "core/verify/variations/background_activity.h"

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <map>
#include <memory>
#include <optional>
#include <tuple>
#include <utility>

#include "core/run/faults/fault_entries.h"
#include "core/run/faulty_property.h"
#include "core/search/fuzz/single_fault_stage.h"
#include "core/search/sweep/fault_injection.h"

namespace netsplit {
namespace {

constexpr std::int64_t background_steps_max = 40'000;
constexpr std::size_t background_timers_max = 8;
constexpr std::size_t rounds_per_timer = 2;  // the first round may find the initial data
constexpr Time latencies_per_round = 12;
constexpr std::size_t request_steps_max = 40;
constexpr std::uint64_t rare_round_steps = 2'000;

// A task may do its work only in every tenth round, or at one hour of the day. Such a round sends
// a kind of message that no earlier round has sent.
class NewMessageFinder {
 public:
  void observe(const Session& run) {
    if (std::exchange(sent_, run.counters().sent) == run.counters().sent) return;
    for (const MessageView& message : run.messages()) {
      if (kinds_.emplace(message.from, message.to, message.kind).second)
        times_us_.insert(message.sent_us);
    }
  }
  const std::set<Time>& times_us() const { return times_us_; }

 private:
  std::uint64_t sent_ = 0;
  std::set<std::tuple<NodeId, NodeId, std::uint16_t>> kinds_;
  std::set<Time> times_us_;
};

}  // namespace

Time reachable_us(const check::Activity& activity, std::int64_t steps) {
  constexpr Time last_start_us = start_time_max_us - hours(24);
  return std::min(activity.us_per_step, last_start_us / steps) * steps;
}

Deadline deadline_at(Time begin_us, const Setup& setup, NodeId node, Time length_us) {
  const Time latency_us = std::max<Time>(check::slowest_link_us(setup), 1);
  Deadline deadline{{}, node, length_us};
  for (Time hop = 0; hop <= latencies_per_round; ++hop)
    deadline.steps_us.push_back(begin_us + hop * latency_us);
  return deadline;
}

BackgroundActivity background_activity(const Session& initial, const Setup& setup,
                                       const check::Activity& activity,
                                       const SearchControl& control) {
  // Timers of one kind count as the same if their lengths are similar.
  using Timer = std::tuple<int, NodeId, std::uint16_t>;
  std::map<Timer, std::set<Time>, std::greater<>> due_times_us;
  std::map<Timer, Time> lengths_us;
  const Time reach_us = activity.goes_idle ? check::search_end_max_us / 16
                                           : reachable_us(activity, background_steps_max);
  BackgroundActivity found;
  const std::unique_ptr<Session> run = fuzz::continued_with(initial, setup);
  // A timer's next round is known once the timer is set again, which may follow a few calls.
  const Time settling_us = std::max(initial.setup().until_us, seconds(10));
  Time end_us = settling_us;
  NewMessageFinder new_messages;
  const auto step_until = [&](Time limit_us, std::uint64_t steps_max) {
    if (run->next_due_us() > limit_us || run->steps() >= steps_max ||
        control.should_stop_at(run->steps()) || handler_error(run->properties()) != nullptr ||
        !run->step_unrecorded())
      return false;
    new_messages.observe(*run);
    return true;
  };
  while (step_until(end_us, background_steps_max)) {
    for (const TimerView& timer : run->timers()) {
      if (timer.set_us != run->now_us()) continue;
      const Time length_us = timer.due_us - timer.set_us;
      const Timer key{static_cast<int>(std::bit_width(static_cast<std::uint64_t>(length_us))),
                      timer.node, timer.kind};
      const auto known = due_times_us.find(key);
      if (timer.due_us > reach_us) {
        if (known == due_times_us.end()) found.unreached_timer_us = length_us;
      } else if (known != due_times_us.end() ? known->second.size() < rounds_per_timer
                                             : due_times_us.size() < 2 * background_timers_max) {
        due_times_us[key].insert(timer.due_us);
        lengths_us[key] = length_us;
        if (due_times_us[key].size() < rounds_per_timer)
          end_us = std::max(end_us, timer.due_us + settling_us);
      }
    }
    // A timer that was cancelled, such as the timeout of a call, begins no round.
    const std::vector<TimerView> pending = run->timers();
    for (auto& [key, times_us] : due_times_us) {
      std::erase_if(times_us, [&](Time due_us) {
        return due_us > run->now_us() &&
               std::none_of(pending.begin(), pending.end(),
                            [&](const TimerView& one) { return one.due_us == due_us; });
      });
    }
  }
  const std::uint64_t steps_max = run->steps() + rare_round_steps;
  while (step_until(std::min(reach_us, start_time_max_us), steps_max)) {
  }
  const Time latency_us = std::max<Time>(check::slowest_link_us(setup), 1);
  std::set<Time> begins_us;
  std::vector<Deadline>& deadlines = found.deadlines;
  for (const auto& [key, times_us] : due_times_us) {
    if (begins_us.size() >= background_timers_max * rounds_per_timer) break;
    for (const Time due_us : times_us) {
      if (begins_us.insert(due_us).second)
        deadlines.push_back(deadline_at(due_us, setup, std::get<NodeId>(key), lengths_us[key]));
    }
  }
  for (const Time sent_us : new_messages.times_us()) {
    const auto earlier = begins_us.lower_bound(sent_us - latencies_per_round * latency_us);
    const bool is_known = earlier != begins_us.end() && *earlier <= sent_us;
    if (is_known || sent_us <= settling_us) continue;
    begins_us.insert(sent_us);
    deadlines.insert(deadlines.begin(), deadline_at(sent_us, setup));
  }
  const auto add_scheduled = [&](Time begin_us) {
    if (begins_us.insert(begin_us).second)
      deadlines.emplace_back(deadline_at(begin_us, setup)).is_scheduled = true;
  };
  for (const Input& entry : setup.script) {
    if (entry.at_us < reach_us && begins_us.size() < 2 * background_timers_max * rounds_per_timer)
      add_scheduled(entry.at_us);
  }
  if (run->counters().sent > 0) add_scheduled(0);
  return found;
}

std::set<Time> new_message_times_us(const Session& initial, const SearchControl& control) {
  Setup endless = initial.setup();
  endless.until_us = check::search_end_max_us;
  const std::unique_ptr<Session> run = fuzz::continued_with(initial, std::move(endless));
  NewMessageFinder new_messages;
  while (run->steps() < rare_round_steps && !control.should_stop_at(run->steps()) &&
         handler_error(run->properties()) == nullptr && run->step_unrecorded())
    new_messages.observe(*run);
  return new_messages.times_us();
}

std::set<Time> step_times_us(const Session& run, Setup setup, StepWindow window,
                             const SearchControl& control, fuzz::ScriptCoverage* reached) {
  setup.until_us = window.end_us;
  const std::unique_ptr<Session> next = fuzz::continued_with(run, std::move(setup));
  std::optional<fuzz::RunProbe> probe;
  if (reached != nullptr) probe.emplace(*next, *reached);
  std::set<Time> times_us;
  while (next->steps() < run.steps() + window.steps_max && !control.should_stop_at(next->steps()) &&
         handler_error(next->properties()) == nullptr && next->step_unrecorded())
    times_us.insert(next->now_us());
  return times_us;
}

std::vector<Time> steps_beyond_us(const Session& run, const Setup& setup, const Setup& background,
                                  StepWindow window, const SearchControl& control) {
  const std::set<Time> idle_us = step_times_us(run, background, window, control);
  const std::set<Time> own_us = step_times_us(run, setup, window, control);
  std::vector<Time> steps_us;
  std::set_difference(own_us.begin(), own_us.end(), idle_us.begin(), idle_us.end(),
                      std::back_inserter(steps_us));
  steps_us.resize(std::min(steps_us.size(), request_steps_max));
  return steps_us;
}

}  // namespace netsplit
