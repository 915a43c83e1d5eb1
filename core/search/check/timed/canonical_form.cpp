#include "core/search/check/timed/canonical_form.h"

#include <algorithm>
#include <bit>

#include "core/search/check/timed/open_calls.h"
#include "core/search/check/timed/state_bytes.h"
#include "core/search/check/timed/step_order.h"

namespace netsplit::check {
namespace {

template <class... Numbers>
std::uint64_t hash_of_numbers(Numbers... numbers) {
  Hasher hasher;
  (hasher.integer(static_cast<std::uint64_t>(numbers)), ...);
  return hasher.digest();
}

}  // namespace

std::uint64_t CanonicalForm::hash_of_value(const NamedValue& value) const {
  if (system_.plan.instances == 0) return value.key;
  return system_.handlers.value(value, tables_).symmetric_hash;
}

std::uint64_t CanonicalForm::label(NodeId node) const {
  return node == nobody ? 0 : scratch_.labels[static_cast<std::size_t>(node.value)];
}

// The sender of a request matters only as the node of the task that waits, to which a name leads.
std::uint64_t CanonicalForm::hash_of_event(const PendingEvent& event) const {
  const NodeId from = has_bit(system_.plan.instances, event.from) && event.from != event.node
                          ? system_.plan.first_instance[static_cast<std::size_t>(event.from.value)]
                          : event.from;
  const bool is_local = event.from == event.node;
  const int flags = int{event.at == no_variable} | int{event.is_delayed} << 1 |
                    int{event.is_unordered} << 2 | static_cast<int>(event.kind) << 3;
  const std::uint64_t hash =
      hash_of_numbers(event.has_value() ? hash_of_value(event.content) : event.content.key,
                      (is_local ? 0 : from.value + 2) << 8 | flags, event.work_after_us,
                      std::uint64_t{event.instant_causes} << 32 | event.send_order);
  return event.parked_us > 0 ? hash_of_numbers(hash, event.parked_us) : hash;
}

// A call that is still open has a timer or a response, so nothing can wake such a client.
bool CanonicalForm::is_finished_client(NodeId node) const {
  const auto is_own = [&](const PendingEvent& event) { return event.node == node; };
  return has_bit(system_.plan.clients, node) &&
         !system_.timetable.addresses(node, state_.position) &&
         std::none_of(state_.pending.begin(), state_.pending.end(), is_own) &&
         std::none_of(state_.inbox.begin(), state_.inbox.end(), is_own);
}

// The order does not matter if the node handles all the events at once, each in another task.
bool CanonicalForm::has_ordered_inbox(NodeId node) const {
  if (!system_.plan.has(Reduction::atomic_calls) || !has_bit(system_.plan.stateless, node) ||
      !is_undisturbed(system_, state_, node))
    return true;
  return std::any_of(state_.tasks.begin(), state_.tasks.end(), [&](const Task& task) {
    return std::count_if(state_.inbox.begin(), state_.inbox.end(), [&](const PendingEvent& event) {
             return event.node == node && task.node == node &&
                    task.state.names.contains(event.content.names[0]);
           }) > 1;
  });
}

// An instance's label is its rank among the instances of its service. Those that will run without
// interruption share a label, because it makes no difference on which of them a task runs.
void CanonicalForm::label_nodes() {
  const ReductionPlan& plan = system_.plan;
  std::vector<std::uint64_t>& labels = scratch_.labels;
  labels.resize(state_.nodes.size());
  for (std::size_t i = 0; i < labels.size(); ++i) labels[i] = i + 1;
  if (plan.instances == 0 || state_.started < std::ssize(labels)) return;
  std::array<std::uint64_t, 64> loads{};
  const auto load = [&](NodeId node) -> std::uint64_t& {
    return loads[static_cast<std::size_t>(std::int64_t{node.value} + 1)];
  };
  for (const Item& item : scratch_.tasks) load(state_.tasks[item.index].node) += item.hash;
  for (const Item& item : scratch_.pending) load(state_.pending[item.index].node) += item.hash;
  std::uint64_t distinct = 0;
  for (const PendingEvent& event : state_.inbox) distinct |= bit_of(event.node);
  for (NodeId id{0}; id.value < std::ssize(labels); ++id.value) {
    if (state_.node(id).condition != Condition::up || !is_undisturbed(system_, state_, id))
      distinct |= bit_of(id);
  }
  for (NodeId id{0}; id.value < std::ssize(labels); ++id.value) {
    const auto first_of = [&](NodeId node) {
      return plan.first_instance[static_cast<std::size_t>(node.value)];
    };
    if (!has_bit(plan.instances, id)) continue;
    std::uint64_t rank = 0;
    for (NodeId other{0}; has_bit(distinct, id) && other.value < std::ssize(labels);
         ++other.value) {
      if (first_of(other) == first_of(id) && has_bit(distinct, other) &&
          std::pair(load(other), other.value) <= std::pair(load(id), id.value))
        ++rank;
    }
    labels[static_cast<std::size_t>(id.value)] =
        rank << 8 | static_cast<std::uint64_t>(first_of(id).value + 1);
  }
}

void CanonicalForm::list_items() {
  auto& [tasks, pending, inbox, loose, events, labels, colours] = scratch_;
  loose.clear();
  tasks.clear();
  pending.clear();
  inbox.clear();
  for (const Task& task : state_.tasks)
    tasks.push_back({hash_of_value(task.state), task.state.names, 0, tasks.size()});
  for (PendingEvent& event : state_.pending) {
    const bool keeps_order = system_.keeps_order(state_, event);
    if (!keeps_order) event.is_delayed = event.is_unordered = false;
    pending.push_back({hash_of_event(event), event.content.names, keeps_order, pending.size()});
  }
  label_nodes();
  for (Item& item : tasks) item.hash = mix64(item.hash + label(state_.tasks[item.index].node));
  for (Item& item : pending) {
    const PendingEvent& event = state_.pending[item.index];
    item.hash = mix64(item.hash + label(event.node));
    if (item.queue != 0) item.queue = label(event.node) << 32 | label(event.from);
  }
  for (const PendingEvent& event : state_.inbox) {
    const std::uint64_t queue = has_ordered_inbox(event.node) ? label(event.node) : 0;
    inbox.push_back({hash_of_numbers(hash_of_event(event), label(event.node), queue),
                     event.content.names, queue, inbox.size()});
  }
}

void CanonicalForm::add_colours(std::uint64_t hash, const Names& names) {
  names.for_each([&](Name name) { scratch_.colours[name] += hash = std::rotl(hash, 7); });
}

void CanonicalForm::hash_names(const Names& names) {
  Names others;
  names.for_each([&](Name name) {
    if (renamed_[name] == 0) renamed_[name] = ++renamed_count_;
    others.push_back(renamed_[name]);
    scratch_.colours[name] = 0;
  });
  if (others.low != 0) hasher_.integer(others.low);
  if (others.high != 0) hasher_.integer(others.high);
}

// Instances are stateless, so they have no names, and their order makes no difference to the sum.
void CanonicalForm::hash_nodes() {
  std::uint64_t sum = 0;
  for (NodeId id{0}; id.value < std::ssize(state_.nodes); ++id.value) {
    const TimedNode& node = state_.node(id);
    const bool is_finished = is_finished_client(id);
    const std::uint64_t flags = std::uint64_t{node.has_failed} << 3 |
                                static_cast<std::uint64_t>(node.condition) << 1 | node.has_run;
    sum += hash_of_numbers(is_finished ? 0 : hash_of_value(node.state),
                           std::uint64_t{node.operations} << 32 | label(id) << 8 | flags,
                           node.drift_ppm, node.wall_step_us);
    if (is_finished || node.state.names.low == 0) continue;
    // A name that can change places counts as an item of its own.
    const unsigned swappable = system_.handlers.value(node.state, tables_).swappable;
    Names fixed;
    for (std::size_t i = 0, first = 0; i < node.state.names.size(); ++i) {
      if ((swappable >> i & 1) == 0) first = i;
      if ((swappable >> i & 3) == 0) {
        fixed.push_back(node.state.names[i]);
        continue;
      }
      scratch_.loose.push_back({hash_of_numbers(id.value, first), {node.state.names[i]}});
      add_colours(scratch_.loose.back().hash, scratch_.loose.back().names);
    }
    hash_names(fixed);
  }
  hasher_.integer(sum);
}

void CanonicalForm::hash_items(std::vector<Item>& items) {
  for (Item& item : items) {
    if (item.queue != 0) continue;
    item.rank = item.hash;
    item.names.for_each(
        [&](Name name) { item.rank = mix64(item.rank + scratch_.colours[name] + renamed_[name]); });
  }
  std::sort(items.begin(), items.end(), [](const Item& a, const Item& b) {
    return std::tie(a.queue, a.rank, a.index) < std::tie(b.queue, b.rank, b.index);
  });
  hasher_.integer(items.size());
  for (const Item& item : items) {
    hasher_.integer(item.hash);
    hash_names(item.names);
  }
}

std::uint64_t CanonicalForm::sort_and_hash() {
  list_items();
  for (const std::vector<Item>* items : {&scratch_.tasks, &scratch_.pending, &scratch_.inbox}) {
    for (const Item& item : *items) add_colours(item.hash, item.names);
  }
  hash_nodes();
  hash_items(scratch_.tasks);
  hash_items(scratch_.inbox);
  hash_items(scratch_.pending);
  hash_items(scratch_.loose);
  scratch_.events = state_.pending;
  for (std::size_t i = 0; i < scratch_.pending.size(); ++i)
    state_.pending[i] = scratch_.events[scratch_.pending[i].index];
  write_fields(hasher_, state_.armed);
  hasher_.integer(
      hash_of_numbers(state_.history, state_.position, state_.started, state_.has_ended));
  return hasher_.digest();
}

}  // namespace netsplit::check
