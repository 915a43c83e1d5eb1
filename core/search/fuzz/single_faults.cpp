#include "core/search/fuzz/single_faults.h"

#include <algorithm>
#include <map>
#include <memory>
#include <tuple>
#include <utility>

#include "core/base/encode.h"
#include "core/base/hash.h"
#include "core/run/faults/fault_entries.h"
#include "core/run/faulty_property.h"
#include "core/search/check/call_numbers.h"
#include "core/sim/activity/repetition.h"
#include "core/sim/world_base.h"

namespace netsplit::fuzz {
namespace {

using check::FaultKind;

constexpr std::uint64_t listed_steps_max = 1'000;
constexpr std::size_t listed_faults_max = 10'000;
// A fault without a bound lasts for about this many steps, or for three of the longest timeout.
constexpr std::int64_t unbounded_fault_steps = 300;
constexpr std::uint32_t shorter_at_receiver_max = 12;
constexpr std::uint32_t shorter_elsewhere_max = 8;

std::uint64_t hash_without_calls(NodeId node, const ValueType& type, const void* value) {
  const check::BlankedValue blanked = check::without_call_numbers(type, value, true);
  return hash_of(*type.schema, blanked.content != nullptr ? blanked.content.get() : value) +
         mix64(static_cast<std::uint64_t>(node.value));
}

std::uint64_t node_state_hash(const WorldBase& world, NodeId node) {
  return hash_without_calls(node, world.types().node, world.state(node));
}

class SingleFaultLister {
 public:
  SingleFaultLister(const check::FaultRules& rules, const check::Activity& activity,
                    std::vector<SingleFault>& faults)
      : rules_(rules), activity_(activity), faults_(faults) {}

  void add_for_message(SingleFault fault) {
    const std::uint32_t earlier = messages_[{fault.sender, fault.node, fault.message.label}]++;
    fault.priority = earlier / 2;
    add(fault, FaultKind::loss, 0);
    add(fault, FaultKind::duplicate, 1);
    SingleFault delay = fault;
    delay.length_us = std::min(longest_us(FaultKind::reorder),
                               check::longest_delay_us(rules_.model().bounds(FaultKind::reorder),
                                                       fault.begin_us - fault.at_us));
    if (delay.length_us > 0) add(delay, FaultKind::reorder, 1);
    if (earlier > 0) return;
    fault.outage = SingleFault::Outage::inbound;
    add(fault, FaultKind::loss, 1);
    fault.outage = SingleFault::Outage::outbound;
    add(fault, FaultKind::loss, 2);
    fault.outage = SingleFault::Outage::none;
    fault.begin_us = fault.at_us;
    add(lasting(fault, FaultKind::cut), FaultKind::cut, 3);
  }

  void add_for_node(const WorldBase& world, NodeId node) {
    constexpr std::uint32_t steps_per_priority = 16;
    SingleFault fault{{}, node};
    fault.at_us = fault.begin_us = std::max(world.now_us(), world.node(node).busy_until_us);
    const std::uint32_t earlier = node_steps_[node]++;
    fault.priority = earlier / steps_per_priority + states_[node_state_hash(world, node)]++;
    fault.length_us = std::min(milliseconds(1), longest_us(FaultKind::crash));
    add(fault, FaultKind::crash, 1);
    add(fault, FaultKind::lost_disk, 1);
    if (!rules_.crashes_are_permanent()) add(lasting(fault, FaultKind::crash), FaultKind::crash, 2);
    for (const FaultKind kind : {FaultKind::pause, FaultKind::unsynced_writes, FaultKind::one_way})
      add(lasting(fault, kind), kind, 2);
    // A partition that separates one node is the same fault as its isolation.
    const FaultKind alone = allows(FaultKind::isolate) ? FaultKind::isolate : FaultKind::partition;
    add(lasting(fault, alone), alone, 2);
    for (const std::int64_t sign : {1, -1}) {
      fault.amount = sign * longest_us(FaultKind::clock_step);
      add(fault, FaultKind::clock_step, 3);
      const check::FaultBounds& drift = rules_.model().bounds(FaultKind::clock_drift);
      fault.amount = sign * std::min(drift.max_ppm.value_or(drift_max_ppm), drift_max_ppm);
      if (earlier == 0) add(lasting(fault, FaultKind::clock_drift), FaultKind::clock_drift, 3);
    }
  }

 private:
  bool allows(FaultKind kind) const { return rules_.model().allows(kind); }

  Time longest_us(FaultKind kind) const {
    const Time wait_us = std::min(activity_.near_wait_us, check::fault_length_max_us);
    const Time unbounded_us = std::max(3 * wait_us, activity_.affordable_us(unbounded_fault_steps));
    return std::min(rules_.model().bounds(kind).max_duration_us.value_or(unbounded_us),
                    affordable_fault_us(activity_));
  }

  SingleFault lasting(SingleFault fault, FaultKind kind) const {
    fault.length_us = longest_us(kind);
    return fault;
  }

  void add(SingleFault fault, FaultKind kind, std::uint32_t lower_priority) {
    if (!allows(kind) || !rules_.may_strike(kind, fault.node)) return;
    fault.kind = kind;
    fault.priority += lower_priority;
    faults_.push_back(std::move(fault));
  }

  const check::FaultRules& rules_;
  const check::Activity& activity_;
  std::vector<SingleFault>& faults_;
  // These counts lower the priority of whatever a run does repeatedly.
  std::map<std::tuple<NodeId, NodeId, std::string>, std::uint32_t> messages_;
  std::map<NodeId, std::uint32_t> node_steps_;
  std::map<std::uint64_t, std::uint32_t> states_;
};

Input message_entry(const SingleFault& fault, Action action) {
  Input entry = on_message(action, fault.at_us, fault.message.id);
  if (fault.message.id == 0) entry.message = fault.message;
  entry.in_order = fault.in_order && action != Action::drop;
  entry.duration_us = fault.length_us;
  return entry;
}

}  // namespace

Time affordable_fault_us(const check::Activity& activity) {
  constexpr std::int64_t fault_steps_max = 10'000;
  return activity.affordable_us(fault_steps_max);
}

std::vector<SingleFault> losses_of_new_messages(const Session& run, MessageId& latest) {
  std::vector<SingleFault> losses;
  std::set<std::tuple<NodeId, NodeId, std::uint16_t>> seen;
  for (const MessageView& message : run.messages()) {
    if (message.doomed) continue;
    const bool is_first = seen.emplace(message.from, message.to, message.kind).second;
    if (message.id <= latest) continue;
    latest = message.id;
    if (message.from == message.to || message.status != MessageStatus::in_flight) continue;
    SingleFault& loss = losses.emplace_back(
        SingleFault{FaultKind::loss, message.to, message.from, run.now_us(), message.due_us});
    // The number changes when the run is shrunk, so it is used only where the route is ambiguous.
    loss.message = {is_first ? 0 : message.id, message.from, message.to,
                    run.protocol().messages[message.kind].name};
    loss.in_order = run.link_spec(message.from, message.to).fifo;
  }
  return losses;
}

SingleFaults list_single_faults(const Session& initial, const check::FaultRules& rules,
                                const check::Activity& activity, const SearchControl& control) {
  SingleFaults list;
  SingleFaultLister lister(rules, activity, list.faults);
  const std::unique_ptr<Session> run = initial.clone();
  run->set_until(std::max(run->setup().until_us, activity.end_us));
  const WorldBase& world = run->current_world();
  check::Repetition repetition;
  std::set<NodeId> active;
  MessageId latest = 0;
  while (run->step_unrecorded() && handler_error(run->properties()) == nullptr) {
    list.is_truncated = ++list.steps > listed_steps_max || list.faults.size() > listed_faults_max ||
                        control.should_stop_at(list.steps);
    if (list.is_truncated) break;
    if (!activity.goes_idle && repetition.observe(*run) && repetition.repeats_forever(*run)) break;
    for (const NodeId node : world.changes().nodes)
      list.course = mix64(list.course + static_cast<std::uint64_t>(run->now_us())) +
                    static_cast<std::uint64_t>(node.value);
    active.insert(world.changes().nodes.begin(), world.changes().nodes.end());
    if (run->next_due_us() == run->now_us()) continue;  // an entry applies after the whole instant
    for (SingleFault& loss : losses_of_new_messages(*run, latest))
      lister.add_for_message(std::move(loss));
    for (const NodeId node : std::exchange(active, {})) {
      if (run->node_condition(node) == Condition::up) lister.add_for_node(world, node);
    }
  }
  return list;
}

std::vector<Input> entries_of(const SingleFault& fault, const Setup& setup,
                              const check::FaultRules& rules) {
  Input cut = on_nodes(Action::partition, fault.at_us, {fault.node});
  switch (fault.kind) {
    case FaultKind::loss:
      return {message_entry(fault, Action::drop)};
    case FaultKind::duplicate:
      return {message_entry(fault, Action::duplicate)};
    case FaultKind::reorder:
      return {message_entry(fault, Action::delay)};
    case FaultKind::partition:
      break;
    case FaultKind::one_way:
      cut.one_way = true;
      break;
    case FaultKind::isolate:
      cut.action = Action::isolate;
      break;
    case FaultKind::cut:
      cut = on_link(Action::cut, fault.at_us, fault.sender, fault.node);
      break;
    default:
      return check::entries_of({fault.kind,
                                {fault.node},
                                fault.at_us,
                                fault.end_us(),
                                fault.amount,
                                rules.crashes_are_permanent()},
                               setup.nodes);
  }
  return {cut, check::heal_entry(cut, fault.end_us())};
}

void ShorterFaults::observe(const Session& run) {
  const Time now_us = run.now_us();
  const bool has_variants = fault_.kind == FaultKind::reorder || fault_.kind == FaultKind::pause ||
                            fault_.kind == FaultKind::unsynced_writes;
  if (!has_variants || fault_.is_shortened || now_us < fault_.begin_us || now_us >= fault_.end_us())
    return;
  const WorldBase& world = run.current_world();
  // A millisecond keeps the times of a counterexample readable.
  const Time margin_us = now_us % milliseconds(10) == 0 ? milliseconds(1) : 1;
  for (const NodeId node : world.changes().nodes) {
    const bool is_receiver = node == fault_.node;
    std::uint32_t& count = is_receiver ? at_receiver_ : elsewhere_;
    if (count == (is_receiver ? shorter_at_receiver_max : shorter_elsewhere_max) ||
        !known_states_.insert(node_state_hash(world, node) + world.last_handled().label).second)
      continue;
    const std::uint32_t lower_priority = (is_receiver ? 1 : 3) + count++ / 3;
    add(now_us + margin_us, lower_priority);
    // A response that just beats its timeout is as stale as a response can be.
    if (is_receiver && world.last_handled().kind == Happening::Kind::timer)
      add(now_us - margin_us, lower_priority);
  }
}

void ShorterFaults::add(Time end_us, std::uint32_t lower_priority) {
  if (end_us <= fault_.begin_us || end_us >= fault_.end_us() || !ends_us_.insert(end_us).second)
    return;
  SingleFault& shorter = faults_.emplace_back(fault_);
  shorter.length_us = end_us - fault_.begin_us;
  shorter.is_shortened = true;
  shorter.priority += lower_priority;
}

}  // namespace netsplit::fuzz
