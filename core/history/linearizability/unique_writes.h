// Registers whose values are each written once: who read what is known, and no search is needed
// (Gibbons and Korach, "Testing shared memories", SIAM J. Comput. 26(4), 1997).
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/history/linearizability/linearizability.h"
#include "core/history/linearizability/sequential_object.h"

namespace netsplit::check {

// The same ruling, to the last misfit, as the search's; none when the part is of another kind.
// `part` is sorted by invocation, and `object` made from it. Cost: n log n.
std::optional<PartRuling> judge_unique_writes(const History& history,
                                              const std::vector<std::int32_t>& part,
                                              const SequentialObject& object);

}  // namespace netsplit::check
