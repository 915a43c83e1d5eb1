#include "ui/diagrams/network/wall.h"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <utility>

namespace netsplit::ui {
namespace {

// The direction of a shorter stroke is mostly chance, as when a click slips.
constexpr float wall_length_min_css = 40;

using NodePair = std::pair<NodeId, NodeId>;

// The nodes on the two sides of the line through `from` and `to`, the smaller side first.
std::pair<std::vector<NodeId>, std::vector<NodeId>> sides_of_line(const Scene& scene, ImVec2 from,
                                                                  ImVec2 to) {
  const ImVec2 along = to - from;
  std::vector<NodeId> left;
  std::vector<NodeId> right;
  for (std::size_t i = 0; i < scene.network.nodes.size(); ++i) {
    const ImVec2 offset = scene.network.nodes[i] - from;
    const bool is_right = along.x * offset.y > along.y * offset.x;
    (is_right ? right : left).push_back({static_cast<std::int32_t>(i)});
  }
  if (right.size() < left.size()) return {right, left};
  return {left, right};
}

std::ptrdiff_t crossed_open_links(const Scene& scene, const NetworkDrawing& network, ImVec2 from,
                                  ImVec2 to) {
  const auto is_crossed_and_open = [&](const LinkShown& link) {
    return !link.cut_ab && !link.cut_ba && network.shows_link(scene, link) &&
           network.route_between(scene, link.a, link.b).crosses(from, to);
  };
  return std::count_if(scene.moment.links.begin(), scene.moment.links.end(), is_crossed_and_open);
}

// A second stroke is seldom parallel to the first, so it heals the partition that it has crossed.
std::optional<Wall> crossed_wall(const Scene& scene, const std::vector<NodePair>& cut_pairs) {
  for (const Island& island : scene.moment.islands) {
    Wall around{.inside = island.nodes, .heals = true};
    const auto leaves = [&](const NodePair& pair) {
      return around.separates(pair.first, pair.second);
    };
    if (std::any_of(cut_pairs.begin(), cut_pairs.end(), leaves)) return around;
  }
  return std::nullopt;
}

}  // namespace

bool Wall::separates(NodeId a, NodeId b) const {
  return std::count(inside.begin(), inside.end(), a) != std::count(inside.begin(), inside.end(), b);
}

Input Wall::input(const Session& session) const {
  std::vector<NodeId> outside;
  for (NodeId node{0}; node.value < session.node_count(); ++node.value) {
    if (separates(inside.front(), node)) outside.push_back(node);
  }
  const bool is_one_link = inside.size() == 1 && outside.size() == 1;
  if (!heals && !is_one_link) return on_nodes(Action::partition, 0, inside);
  Input change = on_nodes(heals ? Action::heal : Action::cut, 0, inside);
  change.groups.push_back(std::move(outside));
  return change;
}

std::optional<Wall> wall_of_stroke(const Scene& scene, const NetworkDrawing& network, ImVec2 from,
                                   ImVec2 to) {
  if (length(to - from) < px(wall_length_min_css)) return std::nullopt;
  const Session& session = scene.session();
  const auto [inside, outside] = sides_of_line(scene, from, to);
  bool passes_between = false;
  std::vector<NodePair> cut_pairs;
  for (const NodeId a : inside) {
    for (const NodeId b : outside) {
      if (!network.route_between(scene, a, b).crosses(from, to)) continue;
      passes_between = true;
      if (session.link(a, b) == LinkState::cut || session.link(b, a) == LinkState::cut)
        cut_pairs.emplace_back(a, b);
    }
  }
  if (!passes_between) return std::nullopt;
  if (std::ssize(cut_pairs) > crossed_open_links(scene, network, from, to))
    return crossed_wall(scene, cut_pairs);
  return Wall{.inside = inside};
}

void draw_wall(const Scene& scene, Surface surface, ImVec2 from, ImVec2 to, ImU32 color) {
  const ImVec2 along = unit(to - from);
  float first = 0;
  float last = length(to - from);
  for (const ImVec2 node : scene.network.nodes) {
    const float position = (node.x - from.x) * along.x + (node.y - from.y) * along.y;
    first = std::min(first, position - scene.network.node_radius);
    last = std::max(last, position + scene.network.node_radius);
  }
  draw::dashed(surface, from + along * first, from + along * last, color, px(1.8f), px(6), px(4));
}

}  // namespace netsplit::ui
