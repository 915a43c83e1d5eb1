// Registers with few values and long histories, such as those of Maelstrom's lin-kv workload.
//
// A depth-first search proves a violation only by backtracking through the whole history before it,
// once for each set of indeterminate writes that it may have used up. This sweep visits each
// response once and carries along every configuration that no other one dominates.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/history/linearizability/linearizability.h"
#include "core/history/linearizability/sequential_object.h"

namespace netsplit::check {

// Whether the part is a register with at most 16 observed values.
bool suits_sweep(const SequentialObject& object);

// The same non-linearizable operations as the search finds. None if a limit stopped the sweep
// before it found any, or if more than 64 operations are concurrent or indeterminate.
// Requires: suits_sweep(object); `part` is sorted by invocation, and `object` is made from it.
std::optional<PartRuling> sweep_register(const History& history,
                                         const std::vector<std::int32_t>& part,
                                         SequentialObject& object, const JudgeLimits& limits,
                                         std::uint64_t& configurations);

}  // namespace netsplit::check
