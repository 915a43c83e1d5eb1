// The compact form, for nodes that do not fit as cards: the shape of the node's role with its name,
// tinted by its state.
#include <algorithm>
#include <cmath>
#include <cstddef>
#include <string>
#include <vector>

#include "ui/diagrams/network/card_drawing.h"
#include "ui/diagrams/network/drawing.h"
#include "ui/toolkit/cells.h"
#include "ui/toolkit/symbols.h"

namespace netsplit::ui {
namespace {

viz::Status status_of_shape(const Scene& scene, NodeId node) {
  if (const viz::Card* card = scene.views.card_of(node)) return gravest_status(*card);
  const viz::Cell* state = scene.views.state_of(node);
  return state != nullptr ? state->status : viz::Status::plain;
}

}  // namespace

// Inside the node if all names fit there. Otherwise it is on the side that faces away from the
// middle, where the fewest links are.
Rect NetworkDrawing::name_place(const Scene& scene, std::size_t index) const {
  const ImVec2 center = scene.network.nodes[index];
  const ImVec2 size{draw::text_width(Type::small, scene.moment.nodes[index].name) + 1, px(14)};
  const Rect inside{center.x - size.x / 2, center.y - size.y / 2, size.x, size.y};
  if (are_names_inside_ && scene.moment.nodes[index].condition == Condition::up) return inside;
  const ImVec2 away = center - (area_.center() + pan_);
  const ImVec2 out = length(away) < px(1) ? ImVec2(0, 1) : unit(away);
  const float gap = scene.network.node_radius + px(3);
  const float reach = 1 / std::max(std::abs(out.x), std::abs(out.y));
  const float x = inside.x + out.x * reach * (gap + size.x / 2);
  return {std::max(whole_.x, std::min(x, whole_.right() - size.x)),
          inside.y + out.y * reach * (gap + size.y / 2), size.x, size.y};
}

void NetworkDrawing::draw_shape(const Scene& scene, std::size_t index) {
  const Palette& p = palette();
  const NodeShown& node = scene.moment.nodes[index];
  const NodeId id{static_cast<std::int32_t>(index)};
  const ImVec2 center = scene.network.nodes[index];
  const float radius = scene.network.node_radius;
  const auto outline = [&](float margin_css) {
    return symbols::outline(node.shape, center, radius + px(margin_css));
  };
  if (scene.selected_node == id) surface_.polygon(outline(9), with_alpha(p.sky, 0.2f));
  symbols::node(surface_, node.shape, node.condition, center, radius, px(1.6f));
  const bool is_up = node.condition == Condition::up;
  const bool is_leader = is_up && scene.views.is_leader(id);
  const viz::Status status = status_of_shape(scene, id);
  if (is_leader) {
    symbols::leader(surface_, node.shape, center, radius);
  } else if (is_up && cells::sign(status) != Icon::none) {
    surface_.polygon(outline(0), with_alpha(cells::ink(status, 0), 0.12f));
    surface_.outline(outline(0), cells::ink(status, 0), px(2.6f));
  }
  if (radius > px(6))
    symbols::condition(surface_, node.condition, center, std::min(radius, px(16)));
  if (std::count(scene.marked.begin(), scene.marked.end(), id) > 0)
    draw::dashed(surface_, draw::Path::closed, outline(6), p.vermilion, px(2), px(4), px(3));
  if (gesture_.over.node == id) surface_.outline(outline(4), with_alpha(p.text, 0.8f), px(1.4f));
  if (!scene.moment.detailed()) return;
  if (has_violation_mark(scene, index))
    symbols::violation(surface_, node.shape, node.condition, center, radius);
  if (node.card.token != 0) {
    symbols::token(surface_, center + ImVec2(radius, -radius), std::to_string(node.card.token),
                   scene.stage.are_tokens_checked);
  }
  const Rect name = name_place(scene, index);
  const bool is_on_fill = is_leader && are_names_inside_;
  draw::text_in(surface_, name, Type::small, is_on_fill ? p.on_fill : p.text, node.name);
  taken_.insert(taken_.end(), {name, scene.network.bounds_of_node(index)});
  draw_clock(scene, index);
}

}  // namespace netsplit::ui
