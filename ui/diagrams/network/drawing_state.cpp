// The state that a protocol wants drawn in a node: a word with a tint, votes, or a clock reading.
#include <algorithm>
#include <string>

#include "ui/diagrams/network/drawing.h"
#include "ui/toolkit/cells.h"
#include "ui/toolkit/symbols.h"

namespace netsplit::ui {

const viz::Cell* NetworkDrawing::state_of(const Scene& scene, std::size_t index) {
  if (scene.moment.nodes[index].is_gone()) return nullptr;
  return scene.views.state_of({static_cast<std::int32_t>(index)});
}

std::string NetworkDrawing::inside_text(const Scene& scene, std::size_t index) {
  const viz::Cell* state = state_of(scene, index);
  if (state == nullptr) return scene.moment.nodes[index].inside;
  const Time elapsed_us = scene.elapsed_us();
  const std::string text = cell_text(*state, elapsed_us);
  if (state->kind != viz::Cell::Kind::clock) return text;
  // Minutes, seconds and tenths are what fits into a node.
  const std::size_t minutes = text.find(':') + 1;
  return text.substr(minutes, text.size() - minutes - 2);
}

ImU32 NetworkDrawing::inside_ink(const Scene& scene, std::size_t index) {
  if (is_filled(scene, index)) return palette().on_fill;
  const viz::Cell* state = state_of(scene, index);
  return state == nullptr ? palette().muted : cells::ink(state->status, palette().text);
}

void NetworkDrawing::tint_by_state(const Scene& scene, std::size_t index) const {
  const viz::Cell* state = state_of(scene, index);
  const NodeShown& node = scene.moment.nodes[index];
  if (state == nullptr || cells::sign(state->status) == Icon::none) return;
  if (node.condition != Condition::up || is_filled(scene, index)) return;
  const ImU32 color = cells::ink(state->status, 0);
  const std::vector<ImVec2> outline =
      symbols::outline(node.shape, scene.network.nodes[index], scene.network.node_radius);
  surface_.polygon(outline, with_alpha(color, 0.12f));
  surface_.outline(outline, color, px(2.6f));
}

// A filled dot for each vote that the node has, and a ring for each that it lacks.
void NetworkDrawing::draw_votes(const Scene& scene, std::size_t index) const {
  constexpr std::int64_t voters_max = 9;
  const viz::Cell* state = state_of(scene, index);
  if (state == nullptr || state->kind != viz::Cell::Kind::bar || state->total > voters_max) return;
  const float radius = scene.network.node_radius;
  const float pitch = std::min(px(9), radius * 1.5f / static_cast<float>(state->total));
  const ImU32 color = cells::ink(state->status, palette().text);
  ImVec2 at = scene.network.nodes[index] +
              ImVec2(-pitch * static_cast<float>(state->total - 1) / 2, radius * 0.92f - px(7));
  for (std::int64_t voter = 0; voter < state->total; ++voter, at.x += pitch) {
    if (voter < state->value) surface_.disc(at, pitch * 0.36f, color);
    surface_.ring(at, pitch * 0.33f, color, px(1));
  }
}

}  // namespace netsplit::ui
