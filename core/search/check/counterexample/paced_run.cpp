#include "core/search/check/counterexample/paced_run.h"

#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <utility>
#include <vector>

#include "core/base/encode.h"
#include "core/base/names.h"
#include "core/run/faults/fault_entries.h"
#include "core/run/faults/latency_bound.h"
#include "core/sim/activity/activity.h"

namespace netsplit::check {
namespace {

using PacedMessage = WorldBase::MessageRecord;

constexpr std::uint64_t paced_steps_max = 20'000;
constexpr std::size_t held_messages_max = 400;

// A step of the path. A message is identified by its content, because its number changes.
struct PathStep {
  Input input;
  PacedMessage message;
  std::uint64_t content = 0;
};

std::uint64_t content_of(const WorldBase& world, const void* message) {
  return hash_of(*world.types().message.schema, message);
}

std::vector<PathStep> steps_of(const CheckedProtocol& protocol, const Setup& path) {
  const std::unique_ptr<Session> run = protocol.session(path).value();
  const WorldBase& world = run->current_world();
  std::vector<PathStep> steps;
  for (const Input& input : path.script) {
    PathStep step{input, {}, 0};
    const MessageChoice& choice = input.message;
    // The start handlers run before the first input.
    for (const auto applied = run->script_applied(); run->script_applied() == applied;) {
      step.message = {};
      world.each_message([&](const PacedMessage& message, const void* content) {
        const bool fits = choice.id != 0
                              ? message.id == choice.id
                              : message.from == choice.from && message.to == choice.to &&
                                    protocol.info->messages[message.label].name == choice.label;
        if (!fits || (step.message.id != 0 && step.message.id < message.id)) return;
        step.message = message;
        step.content = content_of(world, content);
      });
      if (!run->step_unrecorded()) return steps;
    }
    steps.push_back(std::move(step));
  }
  return steps;
}

// Holds every message by a delay without end, and releases the message with a `deliver` entry. The
// finished schedule has one exact delay instead of the two entries.
class Pacer {
 public:
  Pacer(const CheckedProtocol& protocol, Setup scenario)
      : setup_(std::move(scenario)), gap_us_(std::max<Time>(latency_bound(setup_) / 10, 1)) {
    Setup endless = setup_;
    endless.until_us = std::max(setup_.until_us, search_end_max_us);
    run_ = protocol.session(endless).value();
    advance_to(0);
  }

  void take(const PathStep& step) {
    const Input& input = step.input;
    const NodeId node = input.groups.empty() ? nobody : input.groups.front().front();
    switch (input.action) {
      case Action::deliver:
      case Action::drop:
      case Action::duplicate:
        return act_on_message(step);
      case Action::fire:
        return await_timer(node, input.name);
      case Action::request:
        return await_request(node);
      case Action::restart:
        if (const auto failed = world().failed_nodes().find(node);
            failed != world().failed_nodes().end())
          return advance_to(failed->second == never_us ? now_us_ : failed->second);
        [[fallthrough]];
      case Action::crash:
        advance_to(now_us_ + gap_us_);
        down_.erase(node);
        if (input.action == Action::crash) down_.insert(node);
        return inject(on_nodes(input.action, now_us_, {node}));
      default:
        return;  // joins, departures and cuts happen as the scenario says
    }
  }

  Setup finish(bool restarts) {
    advance_to(now_us_ + gap_us_);
    is_holding_ = false;
    for (const NodeId node : restarts ? down_ : std::set<NodeId>())
      inject(on_nodes(Action::restart, now_us_, {node}));
    for (const auto& [id, held] : held_) {
      if (held.released_us == never_us && held.due_us < now_us_) release(id);
    }
    Setup made = setup_;
    made.until_us = std::max(setup_.until_us, now_us_ + latency_bound(setup_));
    made.script.clear();
    for (Input entry : run_->setup().script) {
      const auto held = held_.find(entry.message.id);
      if (held != held_.end() && entry.action == Action::deliver) continue;
      if (held != held_.end() && entry.action == Action::delay && entry.duration_us == hold_us) {
        const Held& times = held->second;
        const Time due_us = times.original == 0 ? times.due_us : held_[times.original].released_us;
        if (times.released_us == never_us || times.released_us <= due_us) continue;
        entry.duration_us = times.released_us - due_us;
      }
      made.script.push_back(std::move(entry));
    }
    return made;
  }

 private:
  static constexpr Time hold_us = search_end_max_us;
  struct Held {
    Time due_us = 0;  // without a delay
    Time released_us = never_us;
    MessageId original = 0;  // of a duplicate
  };

  const WorldBase& world() const { return run_->current_world(); }

  void add_entry(Input entry) {
    if (entry.action == Action::delay || entry.action == Action::duplicate)
      entry.in_order = has_fifo_links(setup_);
    std::vector<Input> script = run_->setup().script;
    insert_by_time(script, std::move(entry));
    run_->set_script(std::move(script), run_->script_applied());
  }

  void inject(Input entry) {
    add_entry(std::move(entry));
    advance_to(now_us_);
  }

  void advance_to(Time at_us) {
    now_us_ = std::max(now_us_, std::min(at_us, search_end_max_us / 2));
    while (run_->next_due_us() <= now_us_ && run_->steps() < paced_steps_max &&
           run_->step_unrecorded())
      hold_new_messages();
  }

  void hold_new_messages() {
    std::map<MessageId, Time> sent;
    world().each_message([&](const PacedMessage& message, const void*) {
      if (is_holding_ && held_.size() < held_messages_max && !held_.contains(message.id) &&
          message.status == MessageStatus::in_flight && message.doom == LossReason::none &&
          message.from != message.to && message.due_us > run_->now_us() && message.due_us < hold_us)
        sent[message.id] = message.due_us;
    });
    for (const auto& [id, due_us] : sent) hold(id, {due_us}, run_->now_us());
  }

  void hold(MessageId id, const Held& times, Time at_us) {
    held_[id] = times;
    Input delay = on_message(Action::delay, at_us, id);
    delay.duration_us = hold_us;
    add_entry(std::move(delay));
  }

  void release(MessageId id) {
    held_[id].released_us = now_us_;
    inject(on_message(Action::deliver, now_us_, id));
  }

  // The oldest held message with the step's content, or else the oldest of its kind on its link.
  MessageId find_message(const PathStep& step) const {
    std::pair<bool, MessageId> best{true, 0};
    world().each_message([&](const PacedMessage& message, const void* content) {
      if (message.from != step.message.from || message.to != step.message.to ||
          message.label != step.message.label || !held_.contains(message.id))
        return;
      const std::pair rank{content_of(world(), content) != step.content, message.id};
      if (best.second == 0 || rank < best) best = rank;
    });
    return best.second;
  }

  void act_on_message(const PathStep& step) {
    const MessageId id = find_message(step);
    if (id == 0) return;
    if (step.input.action == Action::deliver) {
      advance_to(std::max(held_[id].due_us, now_us_ + gap_us_));
      return release(id);
    }
    if (step.input.action == Action::drop) {
      held_[id].released_us = std::max(held_[id].due_us, now_us_ + gap_us_);
      return inject(on_message(Action::drop, now_us_, id));
    }
    duplicate(id);
  }

  // A copy is due when its original is. In the finished schedule that is the time of the original's
  // release, and the copy gets a delay of its own if it is released later.
  void duplicate(MessageId id) {
    inject(on_message(Action::duplicate, now_us_, id));
    MessageId copy = id;
    world().each_message(
        [&](const PacedMessage& message, const void*) { copy = std::max(copy, message.id); });
    if (copy != id) hold(copy, {held_[id].due_us, never_us, id}, now_us_);
    advance_to(now_us_);
  }

  void await_timer(NodeId node, const std::string& name) {
    Time due_us = never_us;
    world().each_timer(node, [&](const WorldBase::TimerRecord& timer, const void*) {
      if (snake_case(run_->protocol().timers[timer.label].name) == name)
        due_us = std::min(due_us, timer.due_us);
    });
    if (due_us != never_us) advance_to(due_us);
  }

  void await_request(NodeId node) {
    int skipped = requests_[node]++;
    for (const Input& entry : setup_.script) {
      if (entry.action != Action::request) continue;
      const std::vector<NodeId>& nodes = entry.groups.front();
      if (std::find(nodes.begin(), nodes.end(), node) != nodes.end() && skipped-- == 0)
        return advance_to(entry.at_us);
    }
  }

  Setup setup_;
  Time gap_us_;  // between two steps that the simulator would otherwise order by itself
  std::unique_ptr<Session> run_;
  Time now_us_ = 0;
  bool is_holding_ = true;
  std::map<MessageId, Held> held_;
  std::map<NodeId, int> requests_;  // that the path has made
  std::set<NodeId> down_;
};

}  // namespace

Setup paced_setup(const CheckedProtocol& protocol, const Setup& scenario, const Setup& path,
                  bool restarts, std::uint64_t seed) {
  Setup setup = without_late_entries(scenario);
  setup.workload.clear();
  setup.seed = seed;
  Pacer pacer(protocol, std::move(setup));
  for (const PathStep& step : steps_of(protocol, path)) pacer.take(step);
  return pacer.finish(restarts);
}

}  // namespace netsplit::check
