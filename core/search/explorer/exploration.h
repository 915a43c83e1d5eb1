// The limits, progress and result of a state space search, without the search (explorer.h).
#pragma once

#include <cstdint>
#include <functional>
#include <string_view>
#include <vector>

#include "core/run/property.h"

namespace netsplit::check {

class CheckpointStore;  // core/search/explorer/checkpoint.h

// Calls work(0) .. work(count - 1), in any order, perhaps at the same time, and returns when all
// are done. The core starts no threads itself.
using Executor =
    std::function<void(std::int32_t count, const std::function<void(std::int32_t)>& work)>;

inline void run_in_order(std::int32_t count, const std::function<void(std::int32_t)>& work) {
  for (std::int32_t i = 0; i < count; ++i) work(i);
}

struct ExploreLimits {
  std::uint64_t states_max = UINT64_MAX;
  std::uint32_t depth_max = UINT32_MAX;
  std::int64_t bytes_max = std::int64_t{4} << 30;
  bool stop_at_violation = true;
};

// Why the exploration ended. Only `complete` says that everything was seen.
enum class Stop : std::uint8_t { complete, violation, states, depth, memory, cancelled };

struct Finding {
  std::string_view name;
  PropertyKind kind{};
  PropertyStatus standing = PropertyStatus::open;
  std::uint32_t depth = 0;           // of the state that decided it
  std::vector<std::uint32_t> steps;  // actions from the initial state number steps[0] to it
};

struct Exploration {
  std::uint64_t distinct = 0;
  std::uint64_t generated = 0;  // initial states included
  std::uint32_t depth = 0;      // levels, the initial one included
  std::uint64_t frontier = 0;   // states found but not expanded
  std::uint64_t held_back = 0;  // states in which the model's own bounds left something out
  std::int64_t bytes = 0;
  Stop stop = Stop::complete;
  // The chance that two states shared a fingerprint, or two of a model's parts a hash, and one was
  // taken for the other; in parts per billion, by the birthday bound; 0 when nothing can.
  std::uint64_t collision_ppb = 0;
  std::vector<Finding> findings;
};

struct Progress {
  std::uint64_t distinct;
  std::uint64_t generated;
  std::uint64_t frontier;
  std::uint32_t depth;
};
// Asked after each slice of work; false cancels.
using OnProgress = std::function<bool(const Progress&)>;

}  // namespace netsplit::check
