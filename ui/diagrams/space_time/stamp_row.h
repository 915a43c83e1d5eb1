// Places the timestamps of one node's line above and below the line, so that no two overlap. This
// is only geometry, in pixels along the line.
#pragma once

#include <span>
#include <vector>

namespace netsplit::ui {

struct StampRequest {
  float event_x = 0;
  float preferred_left = 0;
  float width = 0;  // including the gap to a neighbour
  bool prefers_below = false;
};

struct StampPlace {
  float left = 0;
  bool is_below = false;
};

struct StampRow {
  std::vector<StampPlace> places;  // in the order of the requests
  // The largest distance along the line from an event to its timestamp. It is negative if each
  // timestamp reaches across its event, and infinite if the line is too short for all of them.
  float overhang = 0;
};

// The timestamps on each side keep their order, and lie between `left` and `right`.
// Requires: the requests are sorted by `event_x`.
StampRow place_stamp_row(std::span<const StampRequest> requests, float left, float right,
                         bool has_two_sides);

}  // namespace netsplit::ui
