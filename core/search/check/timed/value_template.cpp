#include "core/search/check/timed/value_template.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "core/base/call_fields.h"

namespace netsplit::check {
namespace {

// A handler reaches its limit on steps long before it has issued half as many numbers.
constexpr std::int64_t given_numbers = transaction_ids / 2;

std::optional<PackedTree> unpacked(const ValueType& type, const Content& value) {
  return packed_tree(static_cast<const Packed*>(held_by(*type.schema, value.get()).value)->bytes);
}

Content repacked(const ValueType& type, const Content& value, PackedTree tree) {
  const auto copy = copy_value(type, value.get());
  *static_cast<Packed*>(held_by(*type.schema, copy.get()).value) = packed_of(std::move(tree));
  return copy;
}

template <class Change>
void change_transaction_ids(PackedTree& tree, const Change& change) {
  if (tree.kind == PackedKind::integer && tree.number > first_transaction_id &&
      tree.number < first_transaction_id + transaction_ids)
    tree.number = first_transaction_id + change(tree.number - first_transaction_id);
  for (PackedTree& part : tree.parts) change_transaction_ids(part, change);
}

// The runtime keeps a node's other tables only while the node has the table of numbers.
void reset_call_counters(PackedTree& state) {
  if (PackedTree* numbers = member_of(state, call_fields::numbers)) numbers->parts.clear();
  const PackedTree* pending = member_of(state, call_fields::pending);
  if ((pending == nullptr || pending->parts.empty()) &&
      member_of(state, call_fields::memories) == nullptr) {
    erase_member(state, call_fields::numbers);
    erase_member(state, call_fields::pending);
  }
}

// Sorts a Database's open transactions, whose order has no effect, and returns the ids of those
// that equal their predecessor. A suspended handler refers to objects by their position, and may
// hold any transaction, such as the one that blocks it. A state with such a handler therefore keeps
// its order.
std::vector<std::int64_t> sort_idle_transactions(PackedTree& state, const DesignInfo::Part& part,
                                                 bool ignores_handlers) {
  PackedTree* open = member_of(state, part.open_transactions);
  if (open == nullptr || open->parts.size() < 2) return {};
  if (!ignores_handlers && member_of(state, call_fields::suspended) != nullptr) return {};
  std::vector<std::int64_t> mentions;
  change_transaction_ids(state, [&](std::int64_t id) { return mentions.emplace_back(id); });
  std::multimap<std::string, PackedTree> idle;
  const auto id_of = [](PackedTree& one) {
    const PackedTree* id = member_of(one, "id");
    return id != nullptr && id->number > 0 ? id->number - first_transaction_id : 0;
  };
  while (!open->parts.empty() &&
         std::count(mentions.begin(), mentions.end(), id_of(open->parts.back())) == 1) {
    PackedTree anonymous = open->parts.back();
    erase_member(anonymous, "id");
    std::string bytes = packed_of(std::move(anonymous)).bytes;
    const auto place = idle.lower_bound(bytes);
    idle.emplace_hint(place, std::move(bytes), std::move(open->parts.back()));
    open->parts.pop_back();
  }
  std::vector<std::int64_t> repeated;
  for (auto one = idle.begin(); one != idle.end(); ++one) {
    if (one != idle.lower_bound(one->first)) repeated.push_back(id_of(one->second));
    open->parts.push_back(std::move(one->second));
  }
  return repeated;
}

// Returns what sort_idle_transactions() does.
std::vector<std::int64_t> normalize_transactions(PackedTree& state, NodeId holder,
                                                 const ReductionPlan& plan) {
  const DesignInfo::Part* part =
      holder != nobody ? plan.declarations[static_cast<std::size_t>(holder.value)] : nullptr;
  PackedTree* disk = member_of(state, "disk");
  if (part == nullptr || disk == nullptr || !plan.has(Reduction::renamed_transactions)) return {};
  PackedTree* counter = member_of(*disk, part->transaction_counter);
  if (part->transaction_counter.empty() || counter == nullptr) return {};
  counter->number = first_transaction_id;
  return sort_idle_transactions(state, *part,
                                (plan.reductions.forced & Reduction::renamed_transactions) != 0);
}

std::uint64_t parts_that_only_read(std::string_view name, PackedTree& request,
                                   const ReductionPlan& plan) {
  const auto is_given = [&](const std::string& field) {
    return member_of(request, field) != nullptr;
  };
  std::uint64_t nodes = 0;
  for (NodeId id{0}; id.value < std::ssize(plan.declarations); ++id.value) {
    const DesignInfo::Part* part = plan.declarations[static_cast<std::size_t>(id.value)];
    if (part == nullptr) continue;
    const bool is_forced = (plan.reductions.forced & Reduction::abandoned_reads) != 0;
    if (is_forced ||
        (std::count(part->reads.begin(), part->reads.end(), name) != 0 &&
         std::none_of(part->locking_fields.begin(), part->locking_fields.end(), is_given)))
      nodes |= bit_of(id);
  }
  return nodes;
}

// Returns whether the value mentions an instance.
bool merge_instances(PackedTree& tree, const ReductionPlan& plan) {
  bool has_instance = false;
  if (tree.kind == PackedKind::node && tree.number >= 0 &&
      tree.number < std::ssize(plan.first_instance)) {
    has_instance = has_bit(plan.instances, NodeId{static_cast<std::int32_t>(tree.number)});
    tree.number = plan.first_instance[static_cast<std::size_t>(tree.number)].value;
  }
  for (PackedTree& part : tree.parts) has_instance = merge_instances(part, plan) || has_instance;
  return has_instance;
}

}  // namespace

std::int64_t Numbering::number_of(std::size_t name) const {
  const auto offset = static_cast<std::int64_t>(name);
  return is_reversed_ ? given_numbers + 1 - offset : given_numbers + offset;
}

std::size_t Numbering::name_of(std::int64_t number, std::uint64_t counter) {
  for (std::size_t name = 1; name <= given_; ++name) {
    if (number_of(name) == number) return name;
  }
  const auto index = static_cast<std::size_t>(
      std::find(issued_.begin(), issued_.end(), std::pair(number, counter)) - issued_.begin());
  if (index == issued_.size()) issued_.emplace_back(number, counter);
  return given_ + index + 1;
}

Content instantiate(const ValueType& type, const StoredValue& stored, const Names& names,
                    const Numbering& numbering) {
  const auto renumbered = [&](std::int64_t number) {
    return numbering.number_of(names[static_cast<std::size_t>(number - given_numbers - 1)]);
  };
  bool changes = false;
  for (std::int64_t i = 1; i <= std::ssize(names); ++i)
    changes = changes || renumbered(given_numbers + i) != given_numbers + i;
  if (!changes) return stored.content;
  PackedTree tree = *unpacked(type, stored.content);
  visit_call_numbers(
      tree, [&](const CallReference&, std::int64_t& number) { number = renumbered(number); });
  change_transaction_ids(tree, renumbered);
  return repacked(type, stored.content, std::move(tree));
}

TemplateMaker::TemplateMaker(const ValueType& type, Content content, NodeId holder,
                             const ReductionPlan& plan, Numbering& numbering)
    : type_(type), plan_(plan) {
  std::optional<PackedTree> tree;
  if (plan.has(Reduction::renamed_calls)) tree = unpacked(type, content);
  if (tree) {
    reset_call_counters(*tree);
    const Numbering own(Names::capacity);
    const auto rename = [&](const CallReference& call, std::int64_t& number) {
      Hasher counter;
      encode(counter, call.is_slot);
      encode(counter, call.caller == nobody ? holder : call.caller);
      encode(counter, call.callee);
      const std::size_t index = index_of(numbering.name_of(number, counter.digest()));
      if (call.caller == nobody) stored_.awaited |= static_cast<std::uint16_t>(1U << index);
      number = own.number_of(index + 1);
    };
    stored_.shows_numbers = visit_call_numbers(*tree, rename);
    const std::vector<std::int64_t> repeated = normalize_transactions(*tree, holder, plan);
    change_transaction_ids(*tree, [&](std::int64_t id) {
      const std::size_t index = index_of(numbering.name_of(id, 0));
      if (std::find(repeated.begin(), repeated.end(), id) != repeated.end())
        stored_.swappable |= static_cast<std::uint16_t>(1U << index);
      return own.number_of(index + 1);
    });
    content = repacked(type, content, std::move(*tree));
  }
  stored_.content_hash = hash_of(*type.schema, content.get());
  stored_.content = std::move(content);
}

std::size_t TemplateMaker::index_of(std::size_t name) {
  const std::size_t index = names_.index_of(static_cast<Name>(name));
  if (name > UINT8_MAX || index == Names::capacity) {
    is_faithful_ = false;
    return 0;
  }
  if (index == names_.size()) names_.push_back(static_cast<Name>(name));
  return index;
}

StoredValue TemplateMaker::describe(bool is_node_state) {
  stored_.bytes = type_.size + bytes_elsewhere(*type_.schema, stored_.content.get());
  stored_.symmetric_hash = stored_.fields_hash = stored_.content_hash;
  std::optional<PackedTree> tree;
  if (plan_.has(Reduction::renamed_calls)) tree = unpacked(type_, stored_.content);
  if (!tree) return std::move(stored_);
  const auto hash_with = [&](PackedTree other) {
    return hash_of(*type_.schema, repacked(type_, stored_.content, std::move(other)).get());
  };
  if (plan_.instances != 0) {
    PackedTree merged = *tree;
    if (merge_instances(merged, plan_)) stored_.symmetric_hash = hash_with(std::move(merged));
  }
  if (!is_node_state) {
    stored_.role = call_role(*tree);
    const std::string_view name = held_by(*type_.schema, stored_.content.get()).schema->name;
    if (stored_.role == CallRole::request)
      stored_.is_read_at = parts_that_only_read(name, *tree, plan_);
    stored_.ends_wait = member_of(*tree, call_fields::wait) != nullptr;
    erase_member(*tree, call_fields::route);
    erase_member(*tree, call_fields::callee);
    stored_.fields_name_instance = merge_instances(*tree, plan_);
    return std::move(stored_);
  }
  stored_.is_suspended = member_of(*tree, call_fields::suspended) != nullptr;
  erase_member(*tree, call_fields::suspended);
  erase_member(*tree, call_fields::lines);
  stored_.has_objects =
      std::any_of(tree->parts.begin(), tree->parts.end(),
                  [](const PackedTree& one) { return one.kind >= PackedKind::lock; });
  if (stored_.is_suspended) stored_.fields_hash = hash_with(*tree);
  stored_.fields_name_instance = merge_instances(*tree, plan_);
  return std::move(stored_);
}

}  // namespace netsplit::check
