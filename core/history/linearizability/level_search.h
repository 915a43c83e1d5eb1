// The bookkeeping that the two depth-first searches for a linearization share.
//
// A *level* is the number of responses that the search has passed. An operation is *open* from its
// invocation until its response is passed. A *free* operation has no response to explain, so it
// stays open forever and need not be *put*, that is, linearized.
#pragma once

#include <cstdint>
#include <vector>

#include "core/history/linearizability/sequential_object.h"
#include "core/history/linearizability/visited_configurations.h"

namespace netsplit::check {

class LevelSearch {
 protected:
  struct Operation {
    StepOperation step;
    std::int32_t level = -1;  // of its response; -1 if the operation is free
    std::int32_t begun = -1;  // the first level at which it is open; -1 if there is none
    std::int32_t bit = 0;     // in put_ while it is open, or in free_put_
    std::int32_t alike = 0;   // equal for operations that have the same effect
    bool only_looks = false;
  };

  // `part` is sorted by invocation, and `object` is made from it. `answers` are the operations
  // whose responses the search must explain, by completion. The operations in `left_out` never
  // happened.
  LevelSearch(const History& history, const std::vector<std::int32_t>& part,
              SequentialObject& object, std::vector<std::int32_t> answers,
              const std::vector<bool>& left_out);

  const Operation& operation(std::int32_t i) const {
    return operations_[static_cast<std::size_t>(i)];
  }
  std::int32_t levels() const { return static_cast<std::int32_t>(answers_.size()); }
  static bool has(const BitWords& set, std::int32_t bit) {
    return (set[static_cast<std::size_t>(bit) / 64] >> (bit % 64) & 1) != 0;
  }
  static void toggle(BitWords& set, std::int32_t bit) {
    set[static_cast<std::size_t>(bit) / 64] ^= std::uint64_t{1} << (bit % 64);
  }
  bool is_put(const Operation& one) const { return has(one.level < 0 ? free_put_ : put_, one.bit); }

  // Opens the operations that are invoked before the current level's response.
  void open_level();
  // Undoes open_level().
  void close_level();
  // Records the configuration. Returns false if the search has tried it before.
  bool visit(std::int64_t state, std::uint64_t place);

  SequentialObject& object_;
  std::vector<Operation> operations_;
  std::vector<std::int32_t> answers_;
  std::vector<std::uint32_t> alike_listed_;  // by `alike`: the last listing of moves that had one
  VisitedConfigurations tried_{0};

  std::int32_t level_ = 0;
  BitWords put_;
  BitWords free_put_;
  std::vector<std::int32_t> open_;       // by their responses, the next one last
  std::vector<std::int32_t> open_free_;  // without those that change nothing

 private:
  std::vector<std::int32_t> begun_until_{0};  // how many operations precede each level's new ones
};

}  // namespace netsplit::check
