// Subsumption for the timed model. A state covers another one if it has the same nodes and pending
// events, has used no more faults of any kind, and has a zone that includes the other's. Every run
// from the covered state is then also a run from the covering state, so the search can skip it.
//
// Once the schedule is over, absolute time only limits how long a run lasts, provided that no
// handler reads a clock. A zone then also covers the zones that are the same but later.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "core/check/model/intern_table.h"
#include "core/check/timed/timed_state.h"

namespace netsplit::check {

struct ZoneCover {
  std::uint64_t group = 0;  // the hash of the state without its faults and its zone
  std::uint64_t state = 0;  // the state's key
  InjectedFaults faults;
  std::vector<Time> bounds;  // the zone's matrix

  // With `ignores_shift`, the matrix has no upper bounds on absolute times.
  void set_bounds(const Zone& zone, std::span<const Variable> kept, bool ignores_shift);
};

// Threads may call the const functions, while no thread calls add().
class ZoneCovers {
 public:
  // Comparing larger zones costs more than it saves.
  static constexpr std::size_t variables_max = 16;

  // The key of a known state that covers the candidate.
  std::optional<std::uint64_t> covering(const ZoneCover& candidate) const;
  // Whether a state that was added is covered by another one.
  bool is_covered(std::uint64_t state) const { return covered_.find(state) != nullptr; }
  void add(ZoneCover cover);
  std::int64_t bytes_held() const { return bytes_ + numbers_.bytes_held() + covered_.bytes_held(); }

 private:
  InternTable<std::uint32_t> numbers_;          // of the groups
  std::vector<std::vector<ZoneCover>> groups_;  // no member covers another member
  InternTable<bool> covered_;
  std::int64_t bytes_ = 0;
};

}  // namespace netsplit::check
