#include "ui/diagrams/space_time/stamp_row.h"

#include <algorithm>
#include <cstddef>
#include <limits>

namespace netsplit::ui {
namespace {

// Timestamps that touch each other, and therefore move together.
struct StampCluster {
  std::size_t count = 0;
  float width = 0;
  float left_sum = 0;  // of the cluster's left edge, as each member would prefer it
  float left = 0;
};

// A timestamp takes its preferred side if it fits there, and otherwise the side with more room.
void choose_stamp_sides(std::span<const StampRequest> requests, float left, StampRow& row) {
  float above_end = left;
  float below_end = left;
  for (std::size_t i = 0; i < requests.size(); ++i) {
    const StampRequest& request = requests[i];
    const float wanted = std::max(left, request.preferred_left);
    const bool fits = (request.prefers_below ? below_end : above_end) <= wanted;
    const bool is_below = fits ? request.prefers_below : below_end < above_end;
    row.places[i].is_below = is_below;
    float& end = is_below ? below_end : above_end;
    end = std::max(end, wanted) + request.width;
  }
}

// Pools adjacent violators, which minimises the squared distances from the preferred places.
// Returns false if the timestamps of this side are wider than the line.
bool spread_stamps(std::span<const StampRequest> requests, bool is_below, float left, float right,
                   StampRow& row) {
  std::vector<std::size_t> members;
  std::vector<StampCluster> clusters;
  for (std::size_t i = 0; i < requests.size(); ++i) {
    if (row.places[i].is_below != is_below) continue;
    members.push_back(i);
    StampCluster cluster{1, requests[i].width, requests[i].preferred_left};
    while (true) {
      if (right - cluster.width < left) return false;
      const auto count = static_cast<float>(cluster.count);
      cluster.left = std::clamp(cluster.left_sum / count, left, right - cluster.width);
      if (clusters.empty() || clusters.back().left + clusters.back().width <= cluster.left) break;
      const StampCluster before = clusters.back();
      clusters.pop_back();
      cluster = {before.count + cluster.count, before.width + cluster.width,
                 before.left_sum + cluster.left_sum - count * before.width};
    }
    clusters.push_back(cluster);
  }
  auto member = members.begin();
  for (const StampCluster& cluster : clusters) {
    float x = cluster.left;
    for (std::size_t i = 0; i < cluster.count; ++i, ++member) {
      row.places[*member].left = x;
      x += requests[*member].width;
    }
  }
  return true;
}

}  // namespace

StampRow place_stamp_row(std::span<const StampRequest> requests, float left, float right,
                         bool has_two_sides) {
  constexpr float infinity = std::numeric_limits<float>::infinity();
  StampRow row{std::vector<StampPlace>(requests.size()), infinity};
  if (has_two_sides) choose_stamp_sides(requests, left, row);
  if (!spread_stamps(requests, false, left, right, row) ||
      !spread_stamps(requests, true, left, right, row))
    return row;
  row.overhang = -infinity;
  for (std::size_t i = 0; i < requests.size(); ++i) {
    const float offset = requests[i].event_x - row.places[i].left;
    row.overhang = std::max({row.overhang, -offset, offset - requests[i].width});
  }
  return row;
}

}  // namespace netsplit::ui
