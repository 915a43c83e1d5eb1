// Searches for the shortest solution of a break-it challenge by random play: first without moves,
// then with one move, and so on. The result is an upper bound, not a proven minimum.
#pragma once

#include <cstdint>
#include <optional>

#include "core/scenario/challenges/challenge.h"

namespace netsplit::challenge {

// The bound for a search that somebody is waiting for.
inline constexpr std::uint64_t solver_steps_max = 1'000'000;

struct MoveSearch {
  std::optional<ChallengeSolution> solution;
  // The random attempts with as many moves as the solution, and how many of them succeeded.
  std::int64_t attempts = 0;
  std::int64_t successes = 0;
};

// Makes the challenge's number of `runs` for each number of moves, with a fixed seed, and stops
// early after `steps_max` simulation steps. Requires: the break-it challenge is valid.
MoveSearch search_moves(const Scenario& reference, std::uint64_t steps_max = UINT64_MAX);

}  // namespace netsplit::challenge
