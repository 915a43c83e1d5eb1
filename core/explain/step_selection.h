// Chooses the steps that explain a run. A short run keeps all its causes. In a long run, rare steps
// beat repeated ones, and steps that change state beat routine exchanges such as heartbeats.
#pragma once

#include <cstddef>
#include <vector>

#include "core/explain/run_steps.h"

namespace netsplit::explain {

inline constexpr std::size_t listed_steps_max = 40;
inline constexpr std::size_t listed_nodes_max = 10;

// Returns indexes in ascending order. The steps before `first_inspected` have no `changes`, so only
// the faults and the evidence among them are candidates.
std::vector<std::size_t> select_steps(const std::vector<RunStep>& steps, const Trace& trace,
                                      std::size_t first_inspected);

}  // namespace netsplit::explain
