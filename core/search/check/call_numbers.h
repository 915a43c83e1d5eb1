// A script's ctx.call() numbers its calls, and gives each pending call a slot for its timer. These
// numbers depend on the order and the count of all earlier calls, but only their equality matters.
// Two states that differ by a renaming of the numbers therefore have the same future.
#pragma once

#include <cstdint>
#include <functional>
#include <string_view>
#include <vector>

#include "core/base/packed.h"
#include "core/base/value_type.h"
#include "core/search/check/checked_protocol.h"

namespace netsplit::check {

// One place at which a value holds a call's number or slot.
struct CallReference {
  bool is_slot = false;
  NodeId caller;  // nobody for the node that holds or receives the value
  NodeId callee;
  std::int64_t number = 0;
};

struct BlankedValue {
  Content content;  // without the numbers; null if the value has no trace of calls
  std::vector<CallReference> references;
};

enum class CallRole : std::uint8_t { none, request, response };

// Only the message's own fields count, and not those of a value that it carries.
CallRole call_role(PackedTree& message);
CallRole call_role(const ValueType& type, const void* message);

struct CallMessage {
  CallRole role = CallRole::none;
  std::int64_t number = 0;
};
// The awaited call to which a message in flight belongs, if any.
CallMessage awaited_call_of(const Session& run, MessageId id);

// `value` is a node's state, a message or a timer.
BlankedValue without_call_numbers(const ValueType& type, const void* value, bool blanks_slots);

// Visits each number and slot in the value, and may change it. The order does not depend on the
// numbers, so this first sorts the pending calls. A call's slot directly follows its number, unless
// the call has callbacks. Returns whether there is such a call, whose number is not hidden.
using VisitCallNumber = std::function<void(const CallReference&, std::int64_t& number)>;
bool visit_call_numbers(PackedTree& value, const VisitCallNumber& visit);

// Null if the group has no such member.
PackedTree* member_of(PackedTree& group, std::string_view name);
void erase_member(PackedTree& group, std::string_view name);

// Numbers the calls of one state in the order in which they are first mentioned.
class CallRenaming {
 public:
  void clear() { known_.clear(); }
  // The call's new number, or the next free number if the call has none yet.
  std::uint32_t peek(const CallReference& reference, NodeId holder) const;
  std::uint32_t rename(const CallReference& reference, NodeId holder);

 private:
  std::vector<CallReference> known_;
};

}  // namespace netsplit::check
