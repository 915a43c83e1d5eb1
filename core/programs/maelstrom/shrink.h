// Reduces a failing run to few operations and faults, by delta debugging (Zeller and Hildebrandt,
// 2002): a part of the plan is removed whenever the run still shows the same anomaly without it.
#pragma once

#include <functional>
#include <optional>

#include "core/programs/maelstrom/results.h"

namespace netsplit::maelstrom {

struct CheckedRun {
  Journal journal;
  Results results;
};

// Runs and checks a plan. Returns nothing when shrinking must stop.
using RunCandidate = std::function<std::optional<CheckedRun>(const Plan&)>;

// Whether a smaller run would say more, and can be found at a reasonable cost.
bool is_worth_shrinking(const CheckedRun& run);

// The smallest run found that has the first anomaly of `failing`; nothing if none is smaller.
// Requires: is_worth_shrinking(failing).
std::optional<CheckedRun> shrink_run(const CheckedRun& failing, const RunCandidate& run);

}  // namespace netsplit::maelstrom
