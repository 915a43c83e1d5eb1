// A protocol's own logical timestamps, drawn at their events.
#include <algorithm>
#include <cmath>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "ui/diagrams/space_time/drawing.h"
#include "ui/text/strings.h"
#include "ui/toolkit/cells.h"
#include "ui/workspace/live.h"

namespace netsplit::ui {
namespace {

constexpr float stamp_height_css = 17;
constexpr float stamp_pitch_min_css = 22;  // closer lines leave no room for a timestamp
constexpr float two_sided_pitch_css = 48;
constexpr float stretched_width_max_css = 15'000;
constexpr std::size_t grown_rows_max = 24;

bool is_in_trace(const Trace& trace, EventIndex event) {
  return event >= trace.first() && event < trace.size();
}

// The gap between neighbours. That of two vectors must not look like the gap between their entries.
float stamp_gap(const viz::Cell& cell) { return px(cell.kind == viz::Cell::Kind::vector ? 12 : 4); }

// An event is at least this far from the ends of a timestamp that reaches across it.
float stamp_inset(const viz::Cell& cell) { return stamp_gap(cell) / 2 + px(4); }

float default_overhang(const viz::Cell& cell, bool is_board) {
  return px(is_board ? 0 : 18) - stamp_inset(cell);
}

// The tip of the pointer is at the event, so that no neighbour's timestamp is taken for its own.
void draw_stamp_pointer(Surface surface, const Rect& box, ImVec2 event, ImU32 color) {
  const float inset = std::min(px(6), box.w / 2);
  const ImVec2 base{std::clamp(event.x, box.x + inset, box.right() - inset),
                    box.y > event.y ? box.y : box.bottom()};
  draw::triangle(surface, base - ImVec2(px(4), 0), base + ImVec2(px(4), 0), event, color);
  draw::line(surface, base, event, color, px(1.2f));
}

}  // namespace

// The cut appears once every node has a stamp. Its past is shaded.
void SpaceTimeDrawing::draw_stamped_cut(const Scene& scene) {
  const viz::Views& views = scene.views.shown();
  if (!views.stamps_form_cut || view_->order.empty()) return;
  const Trace& trace = scene.timeline->trace();
  std::vector<ImVec2> points;
  for (const NodeId node : view_->order) {
    const auto last =
        std::find_if(views.stamps.rbegin(), views.stamps.rend(), [&](const viz::Stamp& stamp) {
          return stamp.event >= trace.first() && stamp.event < trace.size() &&
                 trace[stamp.event].node == node;
        });
    if (last == views.stamps.rend()) return;
    const float x = x_of(index_.place(trace, last->event));
    points.emplace_back(std::clamp(x, plot_.x, plot_.right()), y_of(node));
  }
  const float overhang = std::min(pitch_ / 2, px(30));
  points.insert(points.begin(), {points.front().x, points.front().y - overhang});
  points.emplace_back(points.back().x, points.back().y + overhang);
  const ImU32 ink = palette().text;
  shade_region(points, plot_.x, with_alpha(ink, 0.09f));
  for (std::size_t i = 1; i < points.size(); ++i) {
    const ImVec2 a = points[i - 1];
    const ImVec2 b = points[i];
    draw::dashed(surface_, a, b, ink, px(2), px(7), px(4));
    spans_.push_back({a, b, 0, false, no_event});  // message names keep clear of the cut
  }
  const std::string_view label = t("before the cut");
  const float width = draw::text_width(Type::caption_strong, label);
  const Rect area{std::max(plot_.x, points.back().x - width - px(8)), points.back().y - px(18),
                  width, px(17)};
  if (claim(area)) draw::text_in(surface_, area, Type::caption_strong, ink, label, Align::center);
}

// By line, and from left to right. The sends of a broadcast share one timestamp.
void SpaceTimeDrawing::gather_stamps(const Scene& scene, Extent extent) {
  const Trace& trace = scene.timeline->trace();
  stamps_.assign(view_->order.size(), {});
  if (is_by_wall_clock_ || shows_clients_) return;
  const bool is_board = is_drawing_board(scene.scenario);
  for (const viz::Stamp& stamp : scene.views.shown().stamps) {
    if (!is_in_trace(trace, stamp.event)) continue;
    const NodeId node = trace[stamp.event].node;
    const double at = along_axis(index_.place(trace, stamp.event));
    if (node == nobody || !shown(node) || at < extent.from || at > extent.to) continue;
    // The preferred side is the one where the timestamp does not cover its message's arrow.
    const EventIndex next = stamp.event + 1;
    const bool sends = is_board && next < trace.size() && trace[next].kind == EventKind::send;
    const NodeId peer = trace[sends ? next : stamp.event].peer;
    const bool prefers_below = peer != nobody && shown(peer) && y_of(peer) < y_of(node);
    const auto line = static_cast<std::size_t>(line_of_[static_cast<std::size_t>(node.value)]);
    stamps_[line].push_back(
        {stamp.event, &stamp.cell, cell_text(stamp.cell, 0), at, prefers_below});
  }
  for (std::vector<LineStamp>& line : stamps_) {
    std::stable_sort(line.begin(), line.end(),
                     [](const LineStamp& a, const LineStamp& b) { return a.event < b.event; });
    const auto repeats = [&](const LineStamp& a, const LineStamp& b) {
      return a.event == b.event || (trace[a.event].step == trace[b.event].step && a.text == b.text);
    };
    line.erase(std::unique(line.begin(), line.end(), repeats), line.end());
  }
}

// Requires: the timestamps' zoom is in effect.
void SpaceTimeDrawing::measure_stamps() {
  for (std::vector<LineStamp>& line : stamps_) {
    for (LineStamp& stamp : line) {
      const bool is_boxed = stamp.cell->kind == viz::Cell::Kind::vector;
      stamp.width = cells::width(*stamp.cell, stamp.text) + (is_boxed ? 0 : px(8));
    }
  }
}

// The places are relative to the start of the extent, which is `stretch` times as wide as the plot.
StampRow SpaceTimeDrawing::place_stamps(std::span<const LineStamp> line, float stretch) const {
  const Extent& extent = stamp_fit_.extent;
  const float length = plot_.w * stretch;
  std::vector<StampRequest> requests;
  requests.reserve(line.size());
  float shading_x = -length;
  for (const LineStamp& stamp : line) {
    const float x = static_cast<float>((stamp.at - extent.from) / extent.width()) * length;
    const float width = stamp.width + stamp_gap(*stamp.cell);
    float left = x - width / 2;
    // The timestamp of an event outside the causal past begins beside the shading, not on it.
    const Tense tense = is_bare_ ? cone_->tense(stamp.event) : Tense::plain;
    if (tense == Tense::past) shading_x = x;
    if (tense == Tense::concurrent && !stamp_fit_.is_board)
      left = std::max(left, std::min(shading_x, x - stamp_inset(*stamp.cell) - 1));
    requests.push_back({x, left, width, stamp.prefers_below});
  }
  const float margin = line.empty() ? 0 : stamp_inset(*line.front().cell) + 1;
  return place_stamp_row(requests, -margin, length + margin, pitch_ >= px(two_sided_pitch_css));
}

// How far from its event a timestamp may be. On a drawing board it must reach across its event.
// Simultaneous events cannot be told apart at any scale, so their timestamps may be further away.
float SpaceTimeDrawing::allowed_overhang(std::span<const LineStamp> line) const {
  if (line.empty()) return 0;
  const float usual = default_overhang(*line.front().cell, stamp_fit_.is_board);
  const float unavoidable = place_stamps(line, stretch_max()).overhang;
  return std::isfinite(unavoidable) ? std::max(usual, unavoidable + 1) : usual;
}

float SpaceTimeDrawing::stretch_max() const {
  return std::max(1.f, stretched_width_max_css * unzoomed_scale() / std::max(1.f, plot_.w));
}

// The smallest stretch from `least` up to `most` at which all timestamps fit, if there is one.
std::optional<float> SpaceTimeDrawing::fitting_stretch(float least, float most) const {
  constexpr float stretch_step = 1.1f;
  std::vector<float> allowed;
  allowed.reserve(stamps_.size());
  for (const std::vector<LineStamp>& line : stamps_) allowed.push_back(allowed_overhang(line));
  float stretch = std::min(least, most);
  while (true) {
    bool fits = true;
    for (std::size_t i = 0; fits && i < stamps_.size(); ++i)
      fits = place_stamps(stamps_[i], stretch).overhang <= allowed[i];
    if (fits) return stretch;
    if (stretch >= most) return std::nullopt;
    stretch = std::min(stretch * stretch_step, most);
  }
}

// Timestamps first shrink to the size of ordinary text, and then the diagram is stretched.
void SpaceTimeDrawing::fit_stamps(const Scene& scene, Extent extent, float stretch_min) {
  gather_stamps(scene, extent);
  stamp_fit_ = {.extent = extent,
                .zoom = std::clamp(pitch_ / px(54), 0.85f, 1.15f),
                .is_board = is_drawing_board(scene.scenario)};
  std::size_t count = 0;
  for (const std::vector<LineStamp>& line : stamps_) count += line.size();
  if (count == 0) return;
  if (pitch_ < px(stamp_pitch_min_css)) {
    stamp_fit_.rowless = count;
    stamps_.clear();
    return;
  }
  if (stretch_min <= 1) {
    const Zoom zoom(stamp_fit_.zoom);
    measure_stamps();
    if (fitting_stretch(1, 1)) return;
  }
  stamp_fit_.zoom = std::min(stamp_fit_.zoom, unzoomed_scale() / scale());
  const Zoom zoom(stamp_fit_.zoom);
  measure_stamps();
  stamp_fit_.stretch = fitting_stretch(stretch_min, stretch_max()).value_or(1);
}

// Taller rows take timestamps on both sides of each line, so they come before a greater width.
ImVec2 SpaceTimeDrawing::stamp_growth() const {
  const bool is_cramped = stamp_fit_.stretch > 1 || stamp_fit_.rowless > 0;
  const float pitch_wanted = px(two_sided_pitch_css + 8);
  if (is_cramped && pitch_ < px(two_sided_pitch_css) && view_->order.size() <= grown_rows_max)
    return {1, pitch_wanted / std::max(1.f, pitch_)};
  return {stamp_fit_.stretch, 1};
}

// Keeps the selected, the wrong and then the later timestamps of the line, as far as they fit.
void SpaceTimeDrawing::thin_out_stamps(const Scene& scene, std::vector<LineStamp>& line,
                                       float overhang_max) const {
  constexpr std::size_t tried_max = 100;
  const auto rank = [&](const LineStamp& stamp) {
    // A timestamp under the pointer stays where it is; pointing at a dot reveals a hidden one.
    const bool is_chosen = stamp.event == scene.selected_event ||
                           stamp.event == scene.compared_events.second ||
                           (stamp.event == hot_ && !hot_by_stamp_);
    return std::tuple(is_chosen, stamp.cell->status == viz::Status::bad, stamp.event);
  };
  std::vector<LineStamp> candidates = std::exchange(line, {});
  std::sort(candidates.begin(), candidates.end(),
            [&](const LineStamp& a, const LineStamp& b) { return rank(a) > rank(b); });
  candidates.resize(std::min(candidates.size(), tried_max));
  for (LineStamp& stamp : candidates) {
    const auto later = std::find_if(line.begin(), line.end(), [&](const LineStamp& other) {
      return other.event > stamp.event;
    });
    const auto added = line.insert(later, std::move(stamp));
    if (place_stamps(line, 1).overhang > overhang_max) line.erase(added);
  }
}

// The timestamps get their places before any other text. A diagram that the user zooms is not
// stretched, so it hides those that do not fit, and counts them.
void SpaceTimeDrawing::claim_stamps(const Scene& scene) {
  if (!is_bare_) fit_stamps(scene, {view_->from, view_->to}, 1);
  const float stretch = is_bare_ ? stamp_fit_.stretch : 1;
  const float origin = x_of(stamp_fit_.extent.from);
  const Zoom zoom(stamp_fit_.zoom);
  const float height = px(stamp_height_css);
  const float distance = std::clamp(pitch_ / 2 - height - px(2), px(7), px(13));
  hidden_stamps_ = stamp_fit_.rowless;
  stamp_areas_.clear();
  for (std::size_t i = 0; i < stamps_.size(); ++i) {
    std::vector<LineStamp>& line = stamps_[i];
    if (line.empty()) continue;
    // Where timestamps are hidden anyway, the others stay near their events.
    const float allowed = stretch < stamp_fit_.stretch
                              ? default_overhang(*line.front().cell, stamp_fit_.is_board)
                              : allowed_overhang(line);
    if (place_stamps(line, stretch).overhang > allowed) {
      const std::size_t count = line.size();
      thin_out_stamps(scene, line, allowed);
      hidden_stamps_ += count - line.size();
    }
    const StampRow row = place_stamps(line, stretch);
    const float y = y_of(view_->order[i]);
    for (std::size_t k = 0; k < line.size(); ++k) {
      LineStamp& stamp = line[k];
      const float x = x_of(stamp.at);
      if (x < plot_.x - 1 || x > plot_.right() + 1) continue;  // it is scrolled out of view
      stamp.area = {origin + row.places[k].left + stamp_gap(*stamp.cell) / 2,
                    row.places[k].is_below ? y + distance : y - distance - height, stamp.width,
                    height};
      taken_.push_back(stamp.area);
      stamp_areas_.emplace_back(stamp.area, stamp.event);
    }
  }
}

void SpaceTimeDrawing::draw_stamps() const {
  surface_.clip({plot_.x - px(8), whole_.y, plot_.w + px(16), whole_.h});
  const Zoom zoom(stamp_fit_.zoom);
  for (std::size_t i = 0; i < stamps_.size(); ++i) {
    const NodeId node = view_->order[i];
    const ImU32 color = cells::node_color(static_cast<std::size_t>(node.value));
    for (const LineStamp& stamp : stamps_[i]) {
      if (stamp.area.w <= 0) continue;
      const viz::Cell& cell = *stamp.cell;
      const float tip_y = y_of(node) + px(stamp.area.y > y_of(node) ? 3 : -3);
      draw_stamp_pointer(surface_, stamp.area, {x_of(stamp.at), tip_y}, color);
      if (cell.kind == viz::Cell::Kind::vector) {
        draw::fill(surface_, stamp.area, palette().panel, px(3));  // hides arrows between entries
        cells::draw(surface_, stamp.area, cell, stamp.text, 0);
        continue;
      }
      draw::card(surface_, stamp.area, cells::ink(cell.status, color), palette().panel, px(4));
      draw::text_in(surface_, stamp.area, Type::mono, cells::ink(cell.status, palette().text),
                    stamp.text, Align::center);
    }
  }
  surface_.unclip();
}

}  // namespace netsplit::ui
