// Checks liveness properties by searching for lassos: a prefix, and then a fair loop through a
// state that does not satisfy the property. docs/checking.md describes the fairness conditions.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "core/search/check/model/world_model.h"
#include "core/search/explorer/search_control.h"

namespace netsplit::check {

struct Lasso {
  std::size_t property = 0;
  std::vector<WorldModel::State> states;
  std::vector<std::uint32_t> transitions;  // the number of each among those of its state
  std::optional<std::size_t> loop_start;   // absent if the run simply ends
};

struct LivenessResult {
  std::vector<Lasso> lassos;
  std::uint64_t states = 0;
  std::uint64_t proved = 0;  // a bit for each property that has no lasso in the whole state space
  std::uint64_t needs_frozen_clock = 0;  // likewise: every loop that was found reads a clock
};

// Stops when every property has a lasso, at a limit, or when `on_progress` returns false.
// In a loop, no message takes longer than `latency_us`.
// Requires: the model has timers_fire_when_idle and no symmetry.
std::unique_ptr<StepwiseSearch<LivenessResult>> start_lasso_search(
    const WorldModel& model, std::span<const std::size_t> properties, Time latency_us,
    const ExploreLimits& limits, const SearchControl& control, OnProgress on_progress);

}  // namespace netsplit::check
