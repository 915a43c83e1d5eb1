// Bands on the time axis: faults across the whole plot, and notable states along a node's line.
#include <algorithm>
#include <string>

#include "ui/diagrams/space_time/drawing.h"
#include "ui/text/translation.h"

namespace netsplit::ui {

// The diagram draws pauses and crashes on the nodes' lines, so it asks for the network's faults
// only.
void SpaceTimeDrawing::draw_fault_bands(const Scene& scene, bool of_nodes) {
  if (view_->axis != Axis::real) return;
  const Palette& p = palette();
  const double known = std::max(known_at(scene), cursor_at(scene));
  float covered_x = plot_.x;
  for (const FaultSpan& span : scene.views.faults()) {
    const bool is_of_node =
        span.kind == FaultSpan::Kind::pause || span.kind == FaultSpan::Kind::crash;
    if (is_of_node && !of_nodes) continue;
    const float left = std::max(plot_.x, x_of(static_cast<double>(span.from_us)));
    const float right =
        std::min(plot_.right(), x_of(std::min(known, static_cast<double>(span.to_us))));
    if (right <= left) continue;
    const ImU32 color = span.kind == FaultSpan::Kind::pause ? p.muted : p.vermilion;
    const float fill_x = std::max(left, covered_x);
    if (right > fill_x)
      draw::fill(surface_, {fill_x, plot_.y, right - fill_x, plot_.h},
                 with_alpha(color, is_excerpt_ ? 0.05f : 0.11f));
    covered_x = std::max(covered_x, right);
    draw::line(surface_, {left, plot_.y}, {left, plot_.bottom()}, with_alpha(color, 0.5f), px(1));
    if (right - left < px(12)) continue;
    const std::string label = fault_span_label(scene.session(), span);
    if (!of_nodes && pitch_ < px(22)) continue;
    // Faults that begin close together have their labels on separate lines.
    for (int line = 0; line < (of_nodes ? 3 : 1); ++line) {
      const Rect area{left + px(4), plot_.y + px(14) * static_cast<float>(line),
                      draw::text_width(Type::small, label) + px(18), px(13)};
      if (area.right() - px(14) > plot_.right() || !claim(area)) continue;
      draw::text_in(surface_, area, Type::small, color, label);
      break;
    }
  }
}

void SpaceTimeDrawing::draw_state_bands(const Scene& scene) {
  constexpr std::size_t state_names_max = 60;
  if (view_->axis != Axis::real || scene.stage.is_simplified || pitch_ < px(15)) return;
  const Palette& p = palette();
  const double known = std::max(known_at(scene), cursor_at(scene));
  const float height = std::clamp(pitch_ * 0.6f, px(8), px(16));
  for (const StateSpan& span : scene.feed.state_spans()) {
    const float left = std::max(plot_.x, x_of(static_cast<double>(span.from_us)));
    const float right =
        std::min(plot_.right(), x_of(std::min(known, static_cast<double>(span.to_us))));
    if (right - left < px(1) || !shown(span.node) || has_bars(scene, span.node)) continue;
    if (scene.feed.is_routine(scene.session(), span.node, span.state)) continue;
    const ImU32 color = span.state == "leader" ? p.sky : p.orange;
    const Rect bar{left, y_of(span.node) - height / 2, right - left, height};
    draw::fill(surface_, bar, with_alpha(color, span.from_us > now_us_ ? 0.1f : 0.22f), px(4));
    if (height < px(12) || names_.size() >= state_names_max) continue;
    names_.push_back({bar, y_of(span.node), false, translated_name(span.state), color,
                      mix(p.panel, color, 0.14f), Icon::none});
  }
}

}  // namespace netsplit::ui
