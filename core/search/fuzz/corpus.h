// The abstract states that the fuzzer has seen, and snapshots of the runs that reached them first.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <vector>

#include "core/run/session.h"
#include "core/search/check/model/intern_table.h"

namespace netsplit::fuzz {

// How much a run had used up when it reached a state. Both numbers are coarse.
struct Cost {
  static constexpr std::uint8_t time_levels = 20;
  static constexpr std::uint8_t fault_levels = 6;
  std::uint8_t time = time_levels;
  std::uint8_t faults = fault_levels;
};

struct Snapshot {
  std::shared_ptr<const Session> session;
  std::uint32_t arena = 0;   // the fuzzer's number for the limits of the run
  std::uint64_t policy = 0;  // of the nemesis that led here
  NodeId node;               // the node that reached the state
  Cost cost;
};

class Corpus {
 public:
  // Lowers the number of states and snapshots that the corpus keeps, if they need more than this.
  void limit_memory(std::int64_t bytes);

  std::size_t state_count() const { return states_.size(); }
  bool empty() const { return weight_ == 0; }

  // Whether a run should take a snapshot: the state is new, or no run has reached it as early or
  // with as few faults. May be called from several threads.
  bool wants(std::uint64_t state, Cost cost) const;

  // Counts one more run that reached the state.
  void count_visit(std::uint64_t state);
  // Requires: the visit has been counted.
  void add(std::uint64_t state, Snapshot snapshot);

  // Draws a cost, and then a snapshot of that cost whose state few runs have reached or started
  // from. Drawing the cost first keeps the many late and battered states from crowding out the few
  // early ones. The result is valid until the next call of add(). Requires: !empty().
  const Snapshot& choose(Rng& rng);

 private:
  struct State {
    std::uint32_t visits = 0;
    Cost lowest;
  };
  struct Entry {
    Snapshot snapshot;
    const State* state = nullptr;
    std::uint32_t branches = 0;

    std::uint64_t uses() const { return std::uint64_t{state->visits} + branches; }
  };

  void halve_largest_group();

  check::InternTable<State> states_;
  std::array<std::vector<Entry>, std::size_t{Cost::time_levels} * Cost::fault_levels> groups_;
  std::int64_t weight_ = 0;
  std::int64_t weight_max_ = std::int64_t{64} << 20;
  std::uint64_t states_max_ = 1 << 21;
};

}  // namespace netsplit::fuzz
