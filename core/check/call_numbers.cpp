#include "core/check/call_numbers.h"

#include <algorithm>
#include <optional>
#include <string_view>
#include <utility>

#include "core/base/packed.h"

namespace netsplit::check {
namespace {

// The hidden fields are those of core/script/interpreter/prelude.js and async_runtime.js.

PackedTree* member_of(PackedTree& group, std::string_view name) {
  const auto found = std::find(group.names.begin(), group.names.end(), name);
  if (found == group.names.end()) return nullptr;
  return &group.parts[static_cast<std::size_t>(found - group.names.begin())];
}

// The number of an awaited call is hidden.
PackedTree* call_number_in(PackedTree& group) {
  PackedTree* hidden = member_of(group, "_#call");
  return hidden != nullptr ? hidden : member_of(group, "call");
}

void erase_member(PackedTree& group, std::string_view name) {
  const auto found = std::find(group.names.begin(), group.names.end(), name);
  if (found == group.names.end()) return;
  group.parts.erase(group.parts.begin() + (found - group.names.begin()));
  group.names.erase(found);
}

NodeId node_in(const PackedTree* tree) {
  if (tree == nullptr || tree->kind != PackedKind::node) return nobody;
  return NodeId{static_cast<std::int32_t>(tree->number)};
}

class Blanker {
 public:
  explicit Blanker(bool blanks_slots) : blanks_slots_(blanks_slots) {}

  void blank(PackedTree& tree) {
    if (member_of(tree, "_#numbers") != nullptr) ++call_tables;
    erase_member(tree, "_#numbers");
    if (const PackedTree* pending = member_of(tree, "_#pending"); pending && pending->parts.empty())
      erase_member(tree, "_#pending");
    if (const PackedTree* route = member_of(tree, "_#route"); route && route->parts.size() == 2) {
      take(call_number_in(tree), {false, node_in(route->parts.data()), node_in(&route->parts[1])});
    } else if (const PackedTree* callee = member_of(tree, "_#callee")) {
      take(call_number_in(tree), {false, nobody, node_in(callee)});
    }
    if (blanks_slots_)
      take(member_of(tree, "_#slot"), {true, nobody, node_in(member_of(tree, "to"))});
    for (std::size_t i = 0; i < tree.parts.size(); ++i) {
      if (i < tree.names.size() && tree.names[i] == "_#pending") {
        blank_pending(tree.parts[i]);
      } else {
        blank(tree.parts[i]);
      }
    }
  }

  std::vector<CallReference> references;
  int call_tables = 0;

 private:
  void take(PackedTree* number, CallReference reference) {
    if (number == nullptr) return;
    reference.number = std::exchange(number->number, 0);
    references.push_back(reference);
  }

  // The order of a callee's pending calls has no effect, so they are sorted by their content.
  void blank_pending(PackedTree& by_callee) {
    struct Entry {
      std::string bytes;
      PackedTree tree;
      std::vector<CallReference> references;
    };
    for (std::size_t i = 0; i + 1 < by_callee.parts.size(); i += 2) {
      std::vector<PackedTree>& calls = by_callee.parts[i + 1].parts;
      std::vector<Entry> entries;
      for (PackedTree& call : calls) {
        Blanker own(blanks_slots_);
        own.take(member_of(call, "call"), {false, nobody, node_in(&by_callee.parts[i])});
        own.blank(call);
        call_tables += own.call_tables;
        std::string bytes = packed_of(call).bytes;
        entries.push_back({std::move(bytes), std::move(call), std::move(own.references)});
      }
      std::stable_sort(entries.begin(), entries.end(),
                       [](const Entry& a, const Entry& b) { return a.bytes < b.bytes; });
      calls.clear();
      for (Entry& entry : entries) {
        calls.push_back(std::move(entry.tree));
        references.insert(references.end(), entry.references.begin(), entry.references.end());
      }
    }
  }

  bool blanks_slots_;
};

void reverse_numbers(PackedTree& tree) {
  constexpr std::int64_t large_number = 1'000'003;
  PackedTree* number = member_of(tree, "_#route") != nullptr ? call_number_in(tree) : nullptr;
  if (number != nullptr) number->number = large_number - number->number;
  for (PackedTree& part : tree.parts) reverse_numbers(part);
}

// A script's value, or nothing if its bytes do not contain the marker.
std::optional<PackedTree> tree_with_marker(const ValueType& type, const void* value,
                                           std::string_view marker) {
  const auto held = held_by(*type.schema, value);
  if (held.schema->kind != Schema::Kind::packed) return std::nullopt;
  const std::string& bytes = static_cast<const Packed*>(held.value)->bytes;
  if (bytes.find(marker) == std::string::npos) return std::nullopt;
  return packed_tree(bytes);
}

// A changed copy of a script's value, or null if its bytes do not contain the marker.
template <class Change>
Content changed_value(const ValueType& type, const void* value, std::string_view marker,
                      Change change) {
  std::optional<PackedTree> tree = tree_with_marker(type, value, marker);
  if (!tree) return nullptr;
  change(*tree);
  const auto copy = copy_value(type, value);
  *static_cast<Packed*>(held_by(*type.schema, copy.get()).value) = packed_of(std::move(*tree));
  return copy;
}

}  // namespace

BlankedValue without_call_numbers(const ValueType& type, const void* value, bool blanks_slots) {
  Blanker blanker(blanks_slots);
  Content content =
      changed_value(type, value, "_#", [&](PackedTree& tree) { blanker.blank(tree); });
  return {std::move(content), std::move(blanker.references), blanker.call_tables};
}

CallRole call_role(const ValueType& type, const void* message) {
  std::optional<PackedTree> tree = tree_with_marker(type, message, "_#");
  if (!tree) return CallRole::none;
  if (member_of(*tree, "_#route") != nullptr) return CallRole::request;
  return member_of(*tree, "_#callee") != nullptr ? CallRole::response : CallRole::none;
}

CallMessage awaited_call_of(const Session& run, MessageId id) {
  const WorldBase& world = run.current_world();
  const ValueType& type = world.types().message;
  CallMessage call;
  world.each_message([&](const WorldBase::MessageRecord& message, const void* content) {
    if (message.id != id) return;
    std::optional<PackedTree> tree = tree_with_marker(type, content, "_#call");
    const PackedTree* number = tree ? member_of(*tree, "_#call") : nullptr;
    if (number != nullptr) call = {call_role(type, content), number->number};
  });
  return call;
}

Content with_other_call_numbers(const ValueType& type, const void* value) {
  return changed_value(type, value, "_#route", reverse_numbers);
}

std::uint32_t CallRenaming::peek(const CallReference& reference, NodeId holder) const {
  const NodeId caller = reference.caller == nobody ? holder : reference.caller;
  const auto found = std::find_if(known_.begin(), known_.end(), [&](const CallReference& known) {
    return known.number == reference.number && known.is_slot == reference.is_slot &&
           known.caller == caller && known.callee == reference.callee;
  });
  return static_cast<std::uint32_t>(found - known_.begin());
}

std::uint32_t CallRenaming::rename(const CallReference& reference, NodeId holder) {
  const std::uint32_t number = peek(reference, holder);
  if (number < known_.size()) return number;
  known_.push_back(reference);
  if (reference.caller == nobody) known_.back().caller = holder;
  return number;
}

}  // namespace netsplit::check
