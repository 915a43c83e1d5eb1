// Abstract states, the fuzzer's measure of coverage. An abstract state keeps what usually steers a
// protocol (enums, flags, whether a list is empty, which of two terms is higher) and drops the
// values that differ in every run. It is derived from the fields' types alone.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/hinted.h"
#include "core/base/ids.h"

namespace netsplit {
class WorldBase;
}

namespace netsplit::fuzz {

// A number that matters only in comparison with other numbers.
struct OrderedField {
  std::uint64_t path = 0;  // a hash of the field's path
  Hint type = Hint::none;  // epoch, token or log_index; none for a plain number
  std::int64_t value = 0;
  friend bool operator==(const OrderedField&, const OrderedField&) = default;
};

struct NodeSummary {
  std::int32_t role = 0;
  std::uint64_t mode = 0;   // a hash of the role, the condition and the enums
  std::uint64_t shape = 0;  // a hash of the mode and everything else that is not an ordered field
  std::uint64_t disk = 0;   // a hash of the summarized fields under `disk`
  std::vector<OrderedField> ordered;
  friend bool operator==(const NodeSummary&, const NodeSummary&) = default;
};

// Overwrites `summary`, whose storage is reused.
void summarize(const WorldBase& world, NodeId node, NodeSummary& summary);

// The abstract state of two nodes: their modes, and how their ordered fields compare.
std::uint64_t pair_state(const NodeSummary& a, const NodeSummary& b);

}  // namespace netsplit::fuzz
