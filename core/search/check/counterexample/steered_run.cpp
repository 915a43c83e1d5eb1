#include "core/search/check/counterexample/steered_run.h"

#include <algorithm>
#include <deque>
#include <map>
#include <memory>
#include <tuple>
#include <utility>
#include <vector>

#include "core/run/faults/fault_entries.h"
#include "core/run/input_options.h"
#include "core/search/check/counterexample/step_inputs.h"

namespace netsplit::check {
namespace {

using Fate = TimedStep::Fate;

// A run that has left the path may loop without any time passing. These bound its steps.
constexpr std::uint64_t spare_steps = 10'000;
constexpr std::uint64_t steps_for_a_path_step = 20;

void remove_randomness(LinkSpec& link) {
  link.latency = {LatencyModel::fixed, link.latency.base_us, 0};
  link.duplicate_ppm = 0;
  if (link.loss_ppm < 1'000'000) link.loss_ppm = 0;  // a certain loss is not random
}

bool applies_entry(const ConcreteStep& one) { return one.after.position != one.before.position; }

bool is_gone(Condition condition) {
  return condition == Condition::down || condition == Condition::absent;
}

bool restarts_by_itself(const ConcreteStep& one) {
  return one.step.kind == TimedStep::Kind::restart && one.before.node(one.step.node).has_failed;
}

// The inputs for the faults of nodes and clocks that the step injects, in order.
std::vector<Input> injected_inputs(const TimedModel& model, const ConcreteStep& one) {
  const TimedStep& step = one.step;
  std::vector<Input> inputs;
  const auto add = [&](Action action) -> Input& {
    return inputs.emplace_back(on_nodes(action, one.at_us, {step.node}));
  };
  if (step.kind == TimedStep::Kind::start) {
    const std::int64_t drift_ppm = one.after.node(step.node).drift_ppm;
    if (drift_ppm != model.timetable().drift_ppm(step.node))
      add(Action::clock_drift).ppm = drift_ppm;
  }
  if (step.pauses) add(Action::pause);
  if (step.clock_step_us != 0) add(Action::clock_step).duration_us = step.clock_step_us;
  if (step.kind == TimedStep::Kind::resume) add(Action::resume);
  if (step.kind == TimedStep::Kind::crash) add(Action::crash);
  if (step.kind == TimedStep::Kind::restart) add(Action::restart).choices = step.choices;
  return inputs;
}

// Simulates the run, and writes each input into the schedule as it applies the input.
class SteeredRun {
 public:
  SteeredRun(const TimedModel& model, Setup scenario, std::span<const ConcreteStep> path,
             const std::set<Time>& prescribed)
      : model_(model),
        entries_(model.timetable().entries()),
        path_(path),
        prescribed_(prescribed),
        setup_(std::move(scenario)) {
    setup_.workload.clear();
    setup_.script.clear();
    setup_.until_us = std::max<Time>(path.back().at_us, 1);  // a run cannot end at time 0
    remove_randomness(setup_.network.link);
    for (LinkException& exception : setup_.links) remove_randomness(exception.link);
    for (const ConcreteStep& one : path) plan(one);
    world_ = model.protocol().world(std::make_shared<const Topology>(model.topology()),
                                    model.handlers().params(), setup_);
  }

  std::optional<Setup> run() {
    for (std::span<const ConcreteStep> rest = path_; is_valid_ && !rest.empty();) {
      const Time at_us = rest.front().at_us;
      std::size_t count = 1;
      while (count < rest.size() && rest[count].at_us == at_us) ++count;
      run_until(at_us - 1);
      world_->advance_to(at_us);
      if (prescribed_.contains(at_us)) {
        for (const ConcreteStep& one : rest.first(count)) prescribe(one);
      } else {
        leave_to_simulator(rest.first(count));
      }
      rest = rest.subspan(count);
    }
    if (!is_valid_) return std::nullopt;
    return std::move(setup_);
  }

 private:
  using MessageRecord = WorldBase::MessageRecord;
  using TimerRecord = WorldBase::TimerRecord;
  // The sender, the receiver and the content hash.
  using MessageKey = std::tuple<NodeId, NodeId, std::uint64_t>;
  // The node, the time at which it set the timer, and the content hash.
  using TimerKey = std::tuple<NodeId, Time, std::uint64_t>;
  struct MessagePlan {
    Fate fate;
    Time extra_latency_us;
    const Input* entry;  // a schedule entry that has to act on the message, or null
  };

  MessageKey key_of(const MessageRecord& message, const void* content) const {
    return {message.from, message.to, hash_of(*world_->types().message.schema, content)};
  }
  TimerKey key_of(const TimerRecord& timer, const void* content) const {
    return {timer.node, timer.set_us, hash_of(*world_->types().timer.schema, content)};
  }
  NodeGroup& group_of(NodeId node) {
    auto group = setup_.nodes.begin();
    for (std::int32_t end = group->count; end <= node.value; end += group->count) ++group;
    return *group;
  }

  void plan(const ConcreteStep& one) {
    const TimedStep& step = one.step;
    for (std::size_t i = 0; i < step.sends.size(); ++i) {
      const TimedStep::Send& send = step.sends[i];
      const Input* entry = send.armed_entry ? &entries_[*send.armed_entry].input : nullptr;
      const bool is_armed = entry != nullptr && !prescribed_.contains(entry->at_us);
      if (is_armed && entry->action == Action::drop) continue;
      messages_[{step.node, send.to, send.content.key}].push_back(
          {send.fate, one.extra_latency_us[i],
           is_armed || send.fate == Fate::dropped ? nullptr : entry});
    }
    plan_timers(one);
    if (!prescribed_.contains(one.at_us)) return;
    // Only a `join` entry can give choices to a start handler.
    if (step.kind == TimedStep::Kind::start && !step.choices.empty())
      group_of(step.node).joins_later = true;
    if (step.kind == TimedStep::Kind::handle && step.event.kind == PendingEvent::Kind::request &&
        !applies_entry(one))
      deferred_.insert(step.event.content.key);
  }

  // If a node sets the same timer twice at one instant, the last call of this function counts.
  void plan_timers(const ConcreteStep& one) {
    const TimedStep& step = one.step;
    for (std::size_t i = 0; i < step.timers.size(); ++i)
      timers_[{step.node, one.at_us, step.timers[i].content.key}] = one.deadlines[i];
  }

  // Inputs and steps.

  // Counts the steps only if the input must precede other events of the same instant.
  void add_input(Input input) {
    input.at_us = world_->now_us();
    input.after_step =
        world_->next_due_us() <= input.at_us ? static_cast<std::int64_t>(world_->steps()) : -1;
    if (input.action == Action::link) remove_randomness(input.link);
    world_->apply(input, nullptr);
    setup_.script.push_back(std::move(input));
  }

  // For an input that may run a handler or change the rate of a clock.
  void perform(Input input) {
    add_input(std::move(input));
    steer();
  }

  void run_until(Time until_us) {
    while (is_valid_ && world_->next_due_us() <= until_us) {
      world_->step(nullptr);
      steer();
      is_valid_ = world_->steps() < spare_steps + steps_for_a_path_step * path_.size();
    }
  }

  // An instant that is not prescribed: the injected faults come first, and the scenario's own
  // entries come after everything that is due.
  void leave_to_simulator(std::span<const ConcreteStep> steps) {
    for (const ConcreteStep& one : steps) {
      if (restarts_by_itself(one)) continue;
      for (Input& input : injected_inputs(model_, one)) perform(std::move(input));
    }
    for (const ConcreteStep& one : steps) {
      std::size_t index = one.before.position;
      if (!applies_entry(one) || entries_[index].continues) continue;
      Input input = entries_[index].input;
      do {  // the timetable has one entry for each node of an input
        const Timetable::Entry& entry = entries_[index];
        if (deferred_.contains(index)) {
          std::erase(input.groups[0], entry.input.groups[0][0]);
        } else if (entry.continues) {
          input.groups[0].push_back(entry.input.groups[0][0]);
        }
      } while (++index < entries_.size() && entries_[index].continues);
      run_until(one.at_us);
      if (input.groups.empty() || !input.groups[0].empty()) perform(std::move(input));
    }
    run_until(world_->now_us());
  }

  // Prescribed instants. An event that merely enters an inbox needs no input: the simulator queues
  // the event after the prescribed steps, unless one of those steps has handled it.

  void prescribe(const ConcreteStep& one) {
    const TimedStep& step = one.step;
    if (applies_entry(one) && !entries_[one.before.position].continues) run_until(one.at_us);
    std::optional<Input> handler;
    if (step.kind == TimedStep::Kind::handle && !applies_entry(one)) {
      handler = handler_input(step.event);
      is_valid_ = is_valid_ && handler && is_available(step.node);
    }
    if (!is_valid_) return;
    const std::vector<MessageId> lost = lost_on_arrival(one);
    plan_timers(one);
    for (Input& input : injected_inputs(model_, one)) add_input(std::move(input));
    for (const MessageId id : lost) add_input(made_immediate(on_message(Action::deliver, 0, id)));
    if (step.kind == TimedStep::Kind::start) start_node(step);
    if (applies_entry(one)) apply_entry(one);
    if (handler) {
      handler->choices = step.choices;
      add_input(std::move(*handler));
    }
    steer();
  }

  bool is_available(NodeId id) const {
    const WorldBase::NodeRecord& node = world_->node(id);
    return node.condition == Condition::up && node.busy_until_us <= world_->now_us();
  }

  // The messages that the step loses at a node that is down, but that the simulator still has in
  // flight. They must arrive now, because the node may restart at this same instant.
  std::vector<MessageId> lost_on_arrival(const ConcreteStep& one) const {
    const TimedStep& step = one.step;
    std::vector<PendingEvent> events;
    if (step.kind == TimedStep::Kind::crash) events = one.before.inbox;
    if (step.kind == TimedStep::Kind::internal && step.event.node != nobody &&
        is_gone(one.before.node(step.node).condition))
      events = {step.event};
    std::set<MessageId> taken;
    std::vector<MessageId> lost;
    for (const PendingEvent& event : events) {
      if (event.kind != PendingEvent::Kind::message || event.node != step.node) continue;
      const MessageRecord* message = find_due_message(event, taken);
      if (message == nullptr) continue;
      taken.insert(message->id);
      if (message->status == MessageStatus::in_flight) lost.push_back(message->id);
    }
    return lost;
  }

  // The message with the event's content that has been due the longest, or null.
  const MessageRecord* find_due_message(const PendingEvent& event,
                                        const std::set<MessageId>& excluded = {}) const {
    const MessageKey key{event.from, event.node, event.content.key};
    const auto rank = [](const MessageRecord& message) {
      return std::tuple(message.due_us, message.status == MessageStatus::in_flight, message.id);
    };
    const MessageRecord* found = nullptr;
    world_->each_message([&](const MessageRecord& message, const void* content) {
      if (message.status == MessageStatus::held || message.doom != LossReason::none ||
          message.due_us > world_->now_us() || excluded.contains(message.id) ||
          key_of(message, content) != key)
        return;
      if (found == nullptr || rank(message) < rank(*found)) found = &message;
    });
    return found;
  }

  // The simulator starts the nodes in order, as the model does, and before any other event.
  void start_node(const TimedStep& step) {
    if (model_.timetable().joins_later(step.node)) return;
    if (!group_of(step.node).joins_later) {
      world_->step(nullptr);
      return;
    }
    Input join = on_nodes(Action::join, 0, {step.node});
    join.choices = step.choices;
    add_input(std::move(join));
  }

  void apply_entry(const ConcreteStep& one) {
    // An entry that waits for a message is applied when that message is sent.
    if (deferred_.contains(one.before.position) || one.after.armed.size() > one.before.armed.size())
      return;
    Input input = entries_[one.before.position].input;
    input.choices = one.step.choices;
    if (targets_message(input.action)) input.message = target_of(one, input);
    add_input(std::move(input));
  }

  // An injected duplicate gets a later number than a duplicate that the link makes, so the entry's
  // filter may select another message than on the path.
  MessageChoice target_of(const ConcreteStep& one, const Input& entry) const {
    const PendingEvent& event = one.step.event;
    const MessageKey key{event.from, event.node, event.content.key};
    const MessageRecord* target = nullptr;
    world_->each_message([&](const MessageRecord& message, const void* content) {
      const bool is_in_place = event.at == no_variable ? message.status == MessageStatus::waiting
                                                       : message.due_us == one.target_due_us;
      if (is_in_place && key_of(message, content) == key) target = &message;
    });
    return target == nullptr ? entry.message
                             : message_input(*world_, entry.action, *target).message;
  }

  // The input that handles the event now, or nothing if no such event is due.
  std::optional<Input> handler_input(const PendingEvent& event) const {
    if (event.kind == PendingEvent::Kind::request)
      return made_immediate(entries_[static_cast<std::size_t>(event.content.key)].input);
    if (event.kind == PendingEvent::Kind::message) {
      const MessageRecord* message = find_due_message(event);
      if (message == nullptr) return std::nullopt;
      return made_immediate(message_input(*world_, Action::deliver, *message));
    }
    const Time now_us = world_->now_us();
    std::optional<Input> input;
    world_->each_timer(event.node, [&](const TimerRecord& timer, const void* content) {
      const TimerKey key = key_of(timer, content);
      const auto plan = timers_.find(key);
      if (plan == timers_.end() || std::get<2>(key) != event.content.key) return;
      if (plan->second.at_us <= now_us) input = timer_input(*world_, event.node, content);
    });
    return input;
  }

  // The durations of messages and timers.

  void steer() {
    for (NodeId node{0}; node.value < world_->topology().node_count(); ++node.value)
      steer_timers(node);
    // A duplicate has the send event of its original, and so does not count as a new message.
    std::map<EventIndex, std::pair<MessageId, MessageKey>> sent;
    world_->each_message([&](const MessageRecord& message, const void* content) {
      if (message.send_event < first_unseen_event_ || message.doom != LossReason::none) return;
      const std::pair entry{message.id, key_of(message, content)};
      const auto known = sent.emplace(message.send_event, entry).first;
      known->second = std::min(known->second, entry);
    });
    first_unseen_event_ = world_->events();
    for (const auto& [event, message] : sent)
      steer_message(message.first, messages_[message.second]);
  }

  void steer_timers(NodeId node) {
    const Time now_us = world_->now_us();
    std::vector<Input> inputs;
    world_->each_timer(node, [&](const TimerRecord& timer, const void* content) {
      const auto plan = timers_.find(key_of(timer, content));
      if (plan == timers_.end() || timer.waiting) return;
      const auto [at_us, is_reached] = plan->second;
      const bool is_right =
          is_reached ? timer.due_us == at_us : timer.due_us >= std::min(at_us, setup_.until_us + 1);
      if (is_right || at_us <= now_us || changes_rate_before(node, std::min(at_us, timer.due_us)))
        return;
      inputs.emplace_back(timer_input(*world_, node, content)).duration_us = at_us - now_us;
    });
    for (Input& input : inputs) add_input(std::move(input));
  }

  // A new rate moves the node's timers, so they are steered only after the last such change.
  bool changes_rate_before(NodeId node, Time end_us) const {
    return std::any_of(entries_.begin(), entries_.end(), [&](const Timetable::Entry& entry) {
      const Input& input = entry.input;
      return input.action == Action::clock_drift && input.groups[0][0] == node &&
             input.at_us > world_->now_us() && input.at_us < end_us;
    });
  }

  // `plans` are those of all messages with this content, in the order of sending.
  void steer_message(MessageId id, std::deque<MessagePlan>& plans) {
    if (plans.empty()) return;
    const MessagePlan plan = plans.front();
    plans.pop_front();
    while (!plans.empty() && plans.front().fate == Fate::duplicate) {
      set_latency(duplicate(id, has_fifo_links(setup_)), plans.front());
      plans.pop_front();
    }
    if (plan.fate == Fate::dropped) return add_input(on_message(Action::drop, 0, id));
    const bool is_delayed = plan.entry != nullptr && plan.entry->action == Action::delay;
    set_latency(id, plan);
    if (is_delayed) delay(id, plan.entry->duration_us, plan.entry->in_order);
    if (plan.entry != nullptr && !is_delayed) duplicate(id, plan.entry->in_order);
  }

  void set_latency(MessageId id, const MessagePlan& plan) {
    delay(id, plan.extra_latency_us, has_fifo_links(setup_));
  }

  void delay(MessageId id, Time by_us, bool in_order) {
    if (by_us <= 0) return;
    Input input = on_message(Action::delay, 0, id);
    input.duration_us = by_us;
    input.in_order = in_order;
    add_input(std::move(input));
  }

  // Returns the number of the copy, which is the newest message.
  MessageId duplicate(MessageId id, bool in_order) {
    Input input = on_message(Action::duplicate, 0, id);
    input.in_order = in_order;
    add_input(std::move(input));
    world_->each_message(
        [&](const MessageRecord& message, const void*) { id = std::max(id, message.id); });
    return id;
  }

  const TimedModel& model_;
  const std::vector<Timetable::Entry>& entries_;
  std::span<const ConcreteStep> path_;
  const std::set<Time>& prescribed_;
  Setup setup_;
  std::unique_ptr<WorldBase> world_;
  std::map<MessageKey, std::deque<MessagePlan>> messages_;
  std::map<TimerKey, TimerDeadline> timers_;
  // The entries whose request waits in an inbox until a prescribed instant. The schedule issues
  // such a request at that instant, which makes no difference to the trace.
  std::set<std::uint64_t> deferred_;
  EventIndex first_unseen_event_ = 0;
  bool is_valid_ = true;
};

}  // namespace

std::optional<Setup> steered_setup(const TimedModel& model, const Setup& scenario,
                                   std::span<const ConcreteStep> path,
                                   const std::set<Time>& prescribed) {
  return SteeredRun(model, scenario, path, prescribed).run();
}

}  // namespace netsplit::check
