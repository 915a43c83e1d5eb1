// How the elements of a set or the messages of a broadcast spread. The terms are those of Jepsen's
// set-full checker.
#pragma once

#include <cstdint>
#include <vector>

#include "core/programs/maelstrom/journal.h"

namespace netsplit::maelstrom {

// An element that was acknowledged or read, and that a final read or the last read misses.
struct LostElement {
  std::int64_t element = 0;
  std::size_t addition = 0;         // an operation
  std::vector<std::size_t> misses;  // those reads
};

struct SetStatistics {
  std::int64_t attempt_count = 0, stale_count = 0, never_read_count = 0;
  std::vector<LostElement> lost;
  // For each element that is not lost: the time from its acknowledgement or first read to the
  // invocation of the last read that missed it. In ascending order.
  std::vector<Time> stable_latencies_us;
};

SetStatistics set_statistics(const Journal& journal);

// Requires: `sorted` is not empty.
Time quantile_of(const std::vector<Time>& sorted, std::int64_t percent);

}  // namespace netsplit::maelstrom
