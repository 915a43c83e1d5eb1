// Moves that wait for their moment in a live run: for a time to pass, or for a node's state.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "core/run/timeline.h"
#include "core/scenario/playgrounds/playground.h"

namespace netsplit {

class MovePlan {
 public:
  struct Due {
    std::vector<Input> inputs;
    Time for_us = 0;  // as in Timeline::push
  };

  MovePlan() = default;
  MovePlan(std::vector<PlannedMove> moves, Time now_us);

  std::size_t size() const { return moves_.size(); }
  // Whether the next move is the playground's suggestion of this index.
  bool awaits(std::size_t suggestion) const;
  // The time after the cursor at which a wait ends, or never_us.
  Time next_stop_us(const Timeline& timeline) const;
  // A player must ask after every step, because a state can mark a single moment.
  bool is_due(const Timeline& timeline) const;
  // Removes the next move if it is due at the cursor.
  std::optional<Due> take_due(const Timeline& timeline);

 private:
  std::vector<PlannedMove> moves_;
  Time previous_us_ = 0;  // when the previous move was made
};

// Requires: the playground has this suggestion.
PlannedMove listed_move(const Playground& playground, std::size_t index);

}  // namespace netsplit
