// Queues into which each element is put once: who took what is known, and no search is needed
// (Henzinger, Sezgin and Vafeiadis, "Aspect-oriented linearizability proofs", CONCUR 2013).
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/history/linearizability/linearizability.h"

namespace netsplit::check {

// The same ruling, to the last misfit, as the search's; none when the part is of another kind, or
// when only the search can tell. Requires: a queue's part, sorted by invocation. Cost: n log n.
std::optional<PartRuling> judge_unique_elements(const History& history,
                                                const std::vector<std::int32_t>& part);

}  // namespace netsplit::check
