// Binary trees, and rings of replicas.
#include <algorithm>
#include <bit>
#include <cmath>

#include "ui/diagrams/views/view_drawing.h"
#include "ui/toolkit/cells.h"

namespace netsplit::ui::views {
namespace {

constexpr float tree_level_css = 27;
constexpr float tree_label_css = 20;
constexpr std::size_t tree_places_max = 127;  // deeper levels are not drawn

std::size_t tree_levels(const viz::Row& row) {
  return std::bit_width(std::min(row.cells.size(), tree_places_max));
}

float tree_height(const viz::Row& row) {
  return px(tree_label_css) + px(tree_level_css) * static_cast<float>(tree_levels(row));
}

Size measure_trees(const Subject& subject, float) {
  Size size{px(200), 0};
  for (const viz::Row* row : subject.rows()) size.height += tree_height(*row);
  return size;
}

// Cells are in level order: the children of place p (counted from 1) are 2p and 2p + 1.
void draw_tree(const Subject& subject, const viz::Row& row, Surface surface, const Rect& rect) {
  const Palette& p = palette();
  const std::size_t places = std::min(row.cells.size(), tree_places_max);
  const auto box_of = [&](std::size_t place) {
    const std::size_t across = std::bit_floor(place);
    const float slot = rect.w / static_cast<float>(across);
    const float width = std::max(px(2), std::min(px(46), slot - px(2)));
    const float x = rect.x + (static_cast<float>(place - across) + 0.5f) * slot;
    const auto level = static_cast<float>(std::bit_width(place) - 1);
    return Rect{x - width / 2, rect.y + level * px(tree_level_css), width, px(17)};
  };
  for (std::size_t place = 2; place <= places; ++place) {
    const Rect parent = box_of(place / 2);
    const Rect child = box_of(place);
    const viz::Status status = row.cells[place - 1].status;
    const bool marked = status == viz::Status::bad || status == viz::Status::warning;
    draw::line(surface, {parent.center().x, parent.bottom()}, {child.center().x, child.y},
               marked ? cells::ink(status, p.link) : p.link, px(marked ? 2.4f : 1));
  }
  for (std::size_t place = 1; place <= places; ++place) {
    const viz::Cell& cell = row.cells[place - 1];
    cells::draw_box(surface, box_of(place), cell, subject.text(cell));
  }
}

void draw_trees(const Subject& subject, Surface surface, const Rect& rect) {
  float y = rect.y;
  for (const viz::Row* row : subject.rows()) {
    const Rect head{rect.x, y, rect.w, px(tree_label_css - 2)};
    subject.draw_label(surface, head, *row);
    draw::text_in(surface, head, Type::caption, cells::ink(row->status, palette().muted), row->note,
                  Align::right);
    draw_tree(subject, *row, surface, {rect.x, y + px(tree_label_css), rect.w, 0});
    y += tree_height(*row);
  }
}

constexpr float ring_radius_css = 50;
constexpr float ring_margin_css = 42;  // above and below, for labels

Size measure_ring(const Subject& subject, float) {
  float widest = subject.label_width();
  for (const viz::Row& row : subject.view().rows)
    widest = std::max(widest, draw::text_width(Type::caption, row.note));
  return {2 * (px(ring_radius_css + 14) + widest), 2 * px(ring_radius_css + ring_margin_css)};
}

// Rows are the members, clockwise. Each owns the arc that ends at it.
void draw_ring(const Subject& subject, Surface surface, const Rect& rect) {
  const Palette& p = palette();
  const viz::DataView& view = subject.view();
  const ImVec2 center = rect.center();
  const float radius = px(ring_radius_css);
  const float share = 2 * pi / static_cast<float>(std::max<std::size_t>(view.rows.size(), 1));
  const auto angle_of = [&](float place) { return (place + 0.5f) * share - pi / 2; };
  const auto direction = [](float angle) { return ImVec2(std::cos(angle), std::sin(angle)); };
  const auto color_of = [&](const viz::Row& row) { return cells::ink(row.status, p.sky); };
  for (std::size_t i = 0; i < view.rows.size(); ++i) {
    const bool idle = view.rows[i].status == viz::Status::muted;
    const float end = angle_of(static_cast<float>(i));
    surface.arc(center, radius, end - share, end, 16, idle ? p.link : color_of(view.rows[i]),
                px(idle ? 1.5f : 4));
  }
  for (std::size_t i = 0; i < view.rows.size(); ++i) {
    const viz::Row& row = view.rows[i];
    const ImVec2 out = direction(angle_of(static_cast<float>(i)));
    const ImVec2 at = center + out * radius;
    surface.disc(at, px(9), row.status == viz::Status::muted ? p.panel : color_of(row));
    surface.ring(at, px(9), color_of(row), px(1.5f));
    draw_icon(surface, cells::sign(row.status), at, px(10), p.ground);
    const float label = draw::text_width(Type::strong, row.label) + px(14);
    const float note = draw::text_width(Type::caption, row.note) + 1;
    const ImVec2 anchor = at + ImVec2(out.x * px(22), out.y * px(out.y > 0.9f ? 27.f : 20.f));
    const float part = std::abs(out.x) < 0.2f ? 0.5f : out.x < 0 ? 1.f : 0.f;  // left of the anchor
    const float top = anchor.y - px(row.note.empty() ? 8 : 16);
    subject.draw_label(surface, {anchor.x - label * part, top, label, px(16)}, row);
    draw::text_in(surface, {anchor.x - note * part, top + px(16), note, px(16)}, Type::caption,
                  cells::ink(row.status, p.muted), row.note);
  }
  if (view.key_before < 0) return;
  const ImVec2 out = direction(angle_of(static_cast<float>(view.key_before) - 0.5f));
  draw::line(surface, center + out * px(16), center + out * (radius - px(4)), p.yellow, px(1.5f));
  draw::ngon(surface, center + out * radius, px(7), 4, p.yellow);
  draw::text_in(surface, {center.x - radius, center.y - px(9), 2 * radius, px(18)}, Type::strong,
                p.yellow, view.key, Align::center);
}

}  // namespace

const Painter tree_painter{.measure = measure_trees, .draw = draw_trees, .limits_rows = true};
const Painter ring_painter{measure_ring, draw_ring};

}  // namespace netsplit::ui::views
