// Finds a size at which all nodes fit as cards. The size depends on the room that each card has
// reserved and not on its items, so nothing moves while the run plays.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "ui/workspace/scene.h"

namespace netsplit::ui {

struct CardLayout {
  float zoom = 1;             // of all lengths and type
  Rect area;                  // the nodes' places refer to this rectangle
  std::vector<ImVec2> sizes;  // of each node, in pixels
};

// `places` are the middles of the nodes, in thousandths. Returns nothing if the run has no cards,
// or if they would overlap even at their smallest.
std::optional<CardLayout> lay_out_cards(const Scene& scene, std::span<const ImVec2> places,
                                        const Rect& room, float zoom_max);

// The node's card. A node without one gets its caption, or on a simplified stage only its name.
viz::Card card_of(const Scene& scene, NodeId node);

}  // namespace netsplit::ui
