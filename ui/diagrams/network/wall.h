// A wall is a straight stroke between two nodes, extended in both directions. It partitions the
// nodes on its two sides, so it also cuts the links that are not drawn.
#pragma once

#include <optional>
#include <vector>

#include "ui/diagrams/network/drawing.h"

namespace netsplit::ui {

struct Wall {
  std::vector<NodeId> inside;  // one side of the wall; all other nodes are on the other side
  bool heals = false;          // the stroke has crossed mostly cut links, and removes the wall

  bool separates(NodeId a, NodeId b) const;
  Input input(const Session& session) const;
};

// Empty if the stroke is short, passes between no two nodes, or crosses cut links that are not part
// of a partition. Requires: `network` has arranged the scene.
std::optional<Wall> wall_of_stroke(const Scene& scene, const NetworkDrawing& network, ImVec2 from,
                                   ImVec2 to);

// The stroke's extension across the whole network.
void draw_wall(const Scene& scene, Surface surface, ImVec2 from, ImVec2 to, ImU32 color);

}  // namespace netsplit::ui
