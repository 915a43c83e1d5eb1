// What a protocol points out in the diagram: bars along a node's line, and marks at its events.
// Also the tokens that messages carry, and the regions before and after a selected event.
#include <algorithm>
#include <string>
#include <vector>

#include "ui/analysis/message_label.h"
#include "ui/diagrams/space_time/drawing.h"
#include "ui/text/translation.h"
#include "ui/toolkit/cells.h"
#include "ui/toolkit/symbols.h"

namespace netsplit::ui {

bool SpaceTimeDrawing::has_bars(const Scene& scene, NodeId node) const {
  const std::vector<viz::Bar>& bars = scene.views.shown().bars;
  return view_->axis == Axis::real &&
         std::any_of(bars.begin(), bars.end(), [&](const auto& bar) { return bar.node == node; });
}

void SpaceTimeDrawing::draw_bars(const Scene& scene) {
  if (view_->axis != Axis::real || pitch_ < px(8)) return;
  const Palette& p = palette();
  const float height = std::clamp(pitch_ * 0.6f, px(4), px(20));
  std::vector<viz::Bar> bars = scene.views.shown().bars;
  if (is_excerpt_ && !scene.is_live()) {
    for (const HeldLock& lock : locks_.held) {
      if (has_bars(scene, lock.node)) continue;
      bars.push_back({lock.node,
                      lock.from.us,
                      lock.over ? lock.to.us : never_us,
                      viz::Status::muted,
                      std::string(t("locked")),
                      {}});
    }
  }
  for (const viz::Bar& bar : bars) {
    if (bar.node == nobody || bar.node.value >= view_->node_count || !shown(bar.node)) continue;
    const auto x_at = [&](Time at_us) {
      return x_of(static_cast<double>(std::min(at_us, now_us_)) + clock_offset(scene, bar.node));
    };
    const float left = std::max(x_at(bar.from_us), plot_.x - px(8));
    const float right = std::min(x_at(bar.to_us), plot_.right() + px(8)) - px(1);
    if (right <= left) continue;
    const Rect area{left, y_of(bar.node) - height / 2, right - left, height};
    const ImU32 border = cells::ink(bar.status, p.sky);
    const ImU32 plate = mix(p.panel, border, 0.18f);
    draw::card(surface_, area, border, plate, px(4));
    thin_bars_.push_back(area);
    if (height < px(14)) continue;
    const ImU32 ink = bar.status == viz::Status::muted ? p.muted : p.text;
    names_.push_back(
        {area, area.center().y, false, bar.label, ink, plate, cells::sign(bar.status)});
  }
}

viz::Status SpaceTimeDrawing::outcome_of(const Scene& scene, const Flight& flight) {
  const Trace& trace = scene.timeline->trace();
  if (flight.lost || flight.end < trace.first()) return viz::Status::plain;
  for (const viz::Mark& mark : scene.views.shown().marks) {
    if (is_verdict(mark) && mark.event >= trace.first() && mark.event < trace.size() &&
        trace[mark.event].step == trace[flight.end].step)
      return mark.status;
  }
  return viz::Status::plain;
}

// Later and graver marks get their room first. A mark with a status may cover a message's line.
void SpaceTimeDrawing::draw_marks(const Scene& scene) {
  if (pitch_ < px(22)) return;
  const Palette& p = palette();
  const Trace& trace = scene.timeline->trace();
  const auto place = [&](const viz::Mark& mark, bool may_cover_lines) {
    const NodeId node = trace[mark.event].node;
    if (node == nobody || !shown(node)) return true;
    const ImVec2 at{x_of(index_.place(trace, mark.event)), y_of(node)};
    if (at.x < plot_.x || at.x > plot_.right()) return true;
    const Icon sign = cells::sign(mark.status);
    const float indent = sign == Icon::none ? px(3) : px(17);
    const float width = draw::text_width(Type::caption_strong, mark.label) + indent + px(3);
    const float height = px(15);
    const float clearance = px(has_bars(scene, node) ? 11 : 5);
    const float x_max = std::min(words_end_x_, plot_.right() + px(5)) - width;
    const float beyond_stamps = stamp_areas_.empty() ? clearance : px(38);
    for (const float y : {at.y + clearance, at.y - clearance - height, at.y + beyond_stamps,
                          at.y - beyond_stamps - height}) {
      if (std::abs(y + height / 2 - at.y) > std::max(pitch_ / 2, px(24))) continue;
      for (const float x : {at.x - width / 2, at.x + px(2), at.x - width - px(2)}) {
        const Rect area{std::clamp(x, plot_.x, std::max(plot_.x, x_max)), y, width, height};
        if (area.y < whole_.y || area.bottom() > plot_.bottom() + px(4)) continue;
        if ((!may_cover_lines && crosses_a_line(area)) || !claim(area)) continue;
        const ImU32 ink = cells::ink(mark.status, p.text);
        draw::fill(surface_, area, with_alpha(p.panel, 0.9f), px(4));
        draw_icon(surface_, sign, {area.x + px(8), area.center().y}, px(10), ink);
        draw::text_in(surface_, {area.x + indent, area.y, area.w - indent, area.h},
                      Type::caption_strong, ink, mark.label);
        surface_.disc(at, px(3.4f), ink);
        return true;
      }
    }
    return false;
  };
  const std::vector<viz::Mark>& marks = scene.views.shown().marks;
  const viz::Mark* previous = nullptr;
  for (const bool verdicts : {true, false}) {
    for (auto mark = marks.rbegin(); mark != marks.rend(); ++mark) {
      if (is_verdict(*mark) != verdicts || mark->event < trace.first() ||
          mark->event >= trace.size())
        continue;
      // The colour of its message is enough for a mark that repeats its neighbour.
      if (verdicts && previous != nullptr && previous->label == mark->label &&
          trace[previous->event].node == trace[mark->event].node)
        continue;
      previous = &*mark;
      if (!place(*mark, false) && mark->status != viz::Status::plain) place(*mark, true);
    }
  }
}

// A message whose token is drawn needs no name.
void SpaceTimeDrawing::draw_tokens(const Scene& scene) {
  constexpr std::size_t tokens_max = 24;
  if (!is_excerpt_ || pitch_ < px(26) || spans_.size() > tokens_max) return;
  const Trace& trace = scene.timeline->trace();
  const Zoom zoom(0.85f);
  std::stable_partition(spans_.begin(), spans_.end(),
                        [](const Span& span) { return span.is_marked; });
  for (Span& span : spans_) {
    if (span.send < trace.first() || span.send >= trace.size()) continue;
    const Row content = scene.session().describe_payload(trace[span.send]);
    const std::int64_t token = describe_message({}, content).token;
    if (token <= 0) continue;
    span.labelled = false;
    const std::string number = std::to_string(token);
    // Between two rows, as near to the receiver as there is room, and clear of other messages.
    const float row = std::min(1.f, pitch_ / std::abs(span.b.y - span.a.y));
    for (float part = 1 - row / 2; part > 0; part -= row) {
      const ImVec2 at = lerp(span.a, span.b, part);
      const Rect area = Rect{at.x, at.y, 0, 0}.grown(symbols::token_radius(number));
      const auto is_on_marked_line = [&](const Span& other) {
        return other.is_marked && &other != &span && segment_crosses(other.a, other.b, area);
      };
      if (area.x < plot_.x || std::any_of(spans_.begin(), spans_.end(), is_on_marked_line) ||
          !claim(area))
        continue;
      symbols::token(surface_, at, number, scene.stage.are_tokens_checked);
      break;
    }
  }
}

// The region lies between the edge of the plot and a line through one point of each row.
void SpaceTimeDrawing::shade_region(const std::vector<ImVec2>& points, float edge_x, ImU32 shade) {
  for (std::size_t i = 1; i < points.size(); ++i) {
    const ImVec2 a = points[i - 1];
    const ImVec2 b = points[i];
    const bool is_a_nearer = std::abs(a.x - edge_x) < std::abs(b.x - edge_x);
    const float inner = is_a_nearer ? a.x : b.x;
    draw::fill(surface_, {std::min(inner, edge_x), a.y, std::abs(inner - edge_x), b.y - a.y},
               shade);
    if (a.x != b.x) draw::triangle(surface_, a, b, {inner, is_a_nearer ? b.y : a.y}, shade);
  }
}

void SpaceTimeDrawing::draw_cone(const Scene& scene) {
  const std::vector<viz::Stamp>& stamps = scene.views.shown().stamps;
  if (cone_->chosen() == no_event || stamps.empty() || view_->order.empty()) return;
  const Trace& trace = scene.timeline->trace();
  for (const Tense tense : {Tense::past, Tense::future}) {
    const bool is_past = tense == Tense::past;
    if (!is_past && cone_->chosen() != scene.selected_event) continue;  // a lesson's causal past
    const float edge_x = is_past ? plot_.x : plot_.right();
    std::vector<ImVec2> points;
    points.reserve(view_->order.size());
    for (const NodeId node : view_->order) points.emplace_back(edge_x, y_of(node));
    for (const viz::Stamp& stamp : stamps) {
      const Tense own = cone_->tense(stamp.event);
      if ((own != tense && own != Tense::self) || stamp.event < trace.first()) continue;
      const NodeId node = trace[stamp.event].node;
      if (node == nobody || !shown(node)) continue;
      const float x = std::clamp(x_of(index_.place(trace, stamp.event)), plot_.x, plot_.right());
      ImVec2& point =
          points[static_cast<std::size_t>(line_of_[static_cast<std::size_t>(node.value)])];
      point.x = is_past ? std::max(point.x, x) : std::min(point.x, x);
    }
    points.insert(points.begin(), {points.front().x, plot_.y});
    points.emplace_back(points.back().x, plot_.bottom());
    shade_region(points, edge_x, with_alpha(tint(0, tense, false), 0.15f));
  }
}

}  // namespace netsplit::ui
