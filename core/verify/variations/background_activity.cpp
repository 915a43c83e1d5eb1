#include "core/verify/variations/background_activity.h"

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <map>
#include <memory>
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

std::set<Time> step_times_us(const Session& initial, Setup setup, Time end_us,
                             const SearchControl& control) {
  constexpr std::uint64_t steps_max = 2'000;
  setup.until_us = end_us;
  const std::unique_ptr<Session> run = fuzz::continued_with(initial, std::move(setup));
  std::set<Time> times_us;
  while (run->steps() < steps_max && !control.should_stop_at(run->steps()) &&
         handler_error(run->properties()) == nullptr && run->step_unrecorded())
    times_us.insert(run->now_us());
  return times_us;
}

// What a round does depends on the data, so this allows for any chain of messages.
std::vector<Time> round_from(Time begin_us, Time latency_us) {
  std::vector<Time> steps_us;
  for (Time hop = 0; hop <= latencies_per_round; ++hop)
    steps_us.push_back(begin_us + hop * latency_us);
  return steps_us;
}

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

Setup without_requests_to(Setup setup, const std::set<NodeId>& nodes) {
  for (Input& entry : setup.script) {
    if (entry.action == Action::request && nodes.contains(entry.groups.front().front()))
      entry.at_us = check::search_end_max_us;
  }
  std::stable_sort(setup.script.begin(), setup.script.end(),
                   [](const Input& a, const Input& b) { return a.at_us < b.at_us; });
  setup.until_us = check::search_end_max_us;
  return setup;
}

BackgroundActivity background_activity(const Session& initial, const Setup& setup,
                                       const check::Activity& activity,
                                       const SearchControl& control) {
  // Timers of one kind count as the same if their lengths are similar.
  using Timer = std::tuple<int, NodeId, std::uint16_t>;
  std::map<Timer, std::set<Time>, std::greater<>> due_times_us;
  const Time reach_us = activity.goes_idle ? check::search_end_max_us / 16
                                           : activity.affordable_us(background_steps_max);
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
  const auto add_round = [&](Time begin_us) {
    if (begins_us.insert(begin_us).second)
      found.rounds_us.push_back(round_from(begin_us, latency_us));
  };
  for (const auto& [key, times_us] : due_times_us) {
    if (begins_us.size() >= background_timers_max * rounds_per_timer) break;
    std::for_each(times_us.begin(), times_us.end(), add_round);
  }
  for (const Time sent_us : new_messages.times_us()) {
    const auto earlier = begins_us.lower_bound(sent_us - latencies_per_round * latency_us);
    const bool is_known = earlier != begins_us.end() && *earlier <= sent_us;
    if (is_known || sent_us <= settling_us) continue;
    add_round(sent_us);
    std::rotate(found.rounds_us.begin(), found.rounds_us.end() - 1, found.rounds_us.end());
  }
  for (const Input& entry : setup.script) {
    if (entry.at_us < reach_us && begins_us.size() < 2 * background_timers_max * rounds_per_timer)
      add_round(entry.at_us);
  }
  if (run->counters().sent > 0) add_round(0);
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

std::vector<Time> steps_beyond_us(const Session& initial, const Setup& setup,
                                  const Setup& background, Time end_us,
                                  const SearchControl& control) {
  const std::set<Time> idle_us = step_times_us(initial, background, end_us, control);
  const std::set<Time> own_us = step_times_us(initial, setup, end_us, control);
  std::vector<Time> steps_us;
  std::set_difference(own_us.begin(), own_us.end(), idle_us.begin(), idle_us.end(),
                      std::back_inserter(steps_us));
  steps_us.resize(std::min(steps_us.size(), request_steps_max));
  return steps_us;
}

bool is_passive(const Session& initial, Setup background, const SearchControl& control) {
  std::vector<NodeId> nodes;
  for (NodeId node{0}; node.value < initial.node_count(); ++node.value) nodes.push_back(node);
  for (Input& entry : check::entries_of({check::FaultKind::crash, nodes, 0, 0}, background.nodes))
    check::insert_by_time(background.script, std::move(entry));
  const std::set<Time> times_us =
      step_times_us(initial, std::move(background), check::search_end_max_us - 1, control);
  return !control.should_stop() && times_us.upper_bound(0) == times_us.end();
}

}  // namespace netsplit
