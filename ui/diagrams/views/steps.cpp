// Steps: rows of boxes that are joined by arrows, with an optional total beside them.
#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "ui/diagrams/views/view_drawing.h"
#include "ui/toolkit/cells.h"

namespace netsplit::ui::views {
namespace {

constexpr float step_row_css = 50;
constexpr float step_pitch_min_css = 92;
constexpr float step_pitch_max_css = 210;
constexpr float step_total_min_css = 70;
constexpr float step_wide_css = 140;  // a wider box has larger type, and its sign beside the text

struct StepsLayout {
  std::vector<const viz::Row*> rows;
  const viz::Row* total = nullptr;
  std::size_t columns = 1;
  float labels = 0;

  explicit StepsLayout(const viz::DataView& view) {
    for (const viz::Row& row : view.rows) {
      if (row.total) {
        total = &row;
        continue;
      }
      rows.push_back(&row);
      columns = std::max(columns, row.cells.size());
      if (!row.label.empty())
        labels = std::max(labels, draw::text_width(Type::strong, row.label) + px(20));
    }
  }
  // A second row usually follows, so there is always room for it.
  float lines() const { return static_cast<float>(std::max<std::size_t>(rows.size(), 2)); }
};

Size measure_steps(const Subject& subject, float) {
  const StepsLayout layout(subject.view());
  return {layout.labels + px(step_pitch_min_css) * static_cast<float>(layout.columns) +
              (layout.total != nullptr ? px(step_total_min_css) : 0),
          layout.lines() * px(step_row_css)};
}

// Lines that do not fit into the rectangle are left out.
void draw_centered_lines(Surface surface, const Rect& rect, Type type, ImU32 color,
                         std::string_view text) {
  std::vector<std::string_view> lines = draw::lines(type, text, rect.w);
  const float pitch = face(type).size;
  const auto lines_max = static_cast<std::size_t>(std::max(1.f, rect.h / pitch));
  if (lines.size() > lines_max) {
    lines.resize(lines_max);
    lines.back() = text.substr(static_cast<std::size_t>(lines.back().data() - text.data()));
  }
  float y = rect.center().y - pitch * static_cast<float>(lines.size()) / 2;
  for (const std::string_view line : lines) {
    draw::text_in(surface, {rect.x - 1, y, rect.w + 2, pitch}, type, color, line, Align::center);
    y += pitch;
  }
}

void draw_step(Surface surface, const Rect& box, viz::Status status, ImU32 plain,
               std::string_view text) {
  const Palette& p = palette();
  const ImU32 color = cells::ink(status, plain);
  const bool is_muted = status == viz::Status::muted;
  draw::fill(surface, box, mix(p.panel, color, is_muted ? 0.f : 0.15f), px(7));
  draw::frame(surface, box, is_muted ? p.strong_line : color, px(7),
              px(status == viz::Status::bad ? 2 : 1.2f));
  const bool is_wide = box.w >= px(step_wide_css);
  const Type type = is_wide ? Type::title : Type::caption_strong;
  Rect inner{box.x + px(3), box.y, box.w - px(6), box.h};
  const float with_sign = draw::text_width(type, text) + px(20);
  if (is_wide && cells::sign(status) != Icon::none && with_sign < inner.w - px(6)) {
    const ImVec2 at{box.center().x - with_sign / 2 + px(7), box.center().y};
    draw_icon(surface, cells::sign(status), at, px(14), color);
    inner = {inner.x + px(20), inner.y, inner.w - px(20), inner.h};
  } else {
    cells::draw_badge(surface, {box.right() - px(3), box.y + px(3)}, px(7), status);
  }
  draw_centered_lines(surface, inner, type, is_muted ? p.muted : p.text, text);
}

void draw_step_arrow(Surface surface, ImVec2 from, ImVec2 to, ImU32 color) {
  const ImVec2 along = unit(to - from);
  draw::line(surface, from, to - along * px(6), color, px(1.6f));
  draw::arrowhead(surface, to - along * px(1), along, px(8), px(4), color);
}

void draw_steps_total(const Subject& subject, const viz::Row& total, Surface surface,
                      const Rect& rect) {
  const ImU32 color = cells::ink(total.status, palette().text);
  const bool is_wide = rect.w >= px(100);
  const float number = px(is_wide ? 52 : 36);
  const float top = rect.center().y - (number + px(22)) / 2;
  if (!total.cells.empty()) {
    const Zoom zoom(is_wide ? 3 : 2);
    draw::text_in(surface, {rect.x, top, rect.w, number}, Type::title, color,
                  subject.text(total.cells[0]), Align::center);
  }
  draw::text_in(surface, {rect.x, top + number, rect.w, px(20)},
                is_wide ? Type::title : Type::caption_strong, color, total.label, Align::center);
}

// The column of the first bad step, or else of the last step.
std::size_t failed_column(const viz::Row& row) {
  std::size_t column = 0;
  while (column + 1 < row.cells.size() && row.cells[column].status != viz::Status::bad) ++column;
  return column;
}

void draw_steps(const Subject& subject, Surface surface, const Rect& rect) {
  const Palette& p = palette();
  const StepsLayout layout(subject.view());
  const float total =
      layout.total == nullptr ? 0 : std::clamp(rect.w * 0.17f, px(step_total_min_css), px(130));
  const auto columns = static_cast<float>(layout.columns);
  const float pitch = std::min((rect.w - layout.labels - total) / columns, px(step_pitch_max_css));
  const float gap = std::clamp(pitch * 0.16f, px(14), px(34));
  const float line = rect.h / layout.lines();
  const float height = std::max(1.f, std::min(line - px(9), px(54)));
  const float left = rect.center().x - (layout.labels + pitch * columns + total) / 2;
  const float top = rect.center().y - line * static_cast<float>(layout.rows.size()) / 2;
  const auto box_at = [&](std::size_t row, std::size_t column) {
    return Rect{std::round(left + layout.labels + pitch * static_cast<float>(column) + gap / 2),
                std::round(top + line * (static_cast<float>(row) + 0.5f) - height / 2),
                std::max(pitch - gap, 1.f), height};
  };
  for (std::size_t r = 0; r < layout.rows.size(); ++r) {
    const viz::Row& row = *layout.rows[r];
    const float y = box_at(r, 0).center().y;
    subject.draw_label(surface, {left, y - height / 2, layout.labels, height}, row);
    const bool hangs = row.backward && r > 0;
    const std::size_t failed = hangs ? failed_column(*layout.rows[r - 1]) : 0;
    const ImU32 plain = row.backward ? p.orange : p.sky;
    for (std::size_t i = 0; i < row.cells.size(); ++i) {
      const viz::Cell& cell = row.cells[i];
      const std::size_t column = row.backward ? std::max(failed, row.cells.size()) - 1 - i : i;
      const Rect box = box_at(r, column);
      const ImU32 color = cell.status == viz::Status::muted ? p.strong_line : plain;
      if (i > 0 && row.backward) {
        draw_step_arrow(surface, {box.right() + gap, y}, {box.right(), y}, color);
      } else if (i > 0) {
        draw_step_arrow(surface, {box.x - gap, y}, {box.x, y}, color);
      } else if (hangs) {
        const ImVec2 from{box_at(r - 1, failed).center().x, box_at(r - 1, failed).bottom()};
        if (column < failed) draw::line(surface, from, {from.x, y}, color, px(1.6f));
        draw_step_arrow(surface, column < failed ? ImVec2(from.x, y) : from,
                        column < failed ? ImVec2(box.right(), y) : ImVec2(box.center().x, box.y),
                        color);
      }
      draw_step(surface, box, cell.status, plain, subject.text(cell));
    }
  }
  if (layout.total == nullptr) return;
  draw_steps_total(subject, *layout.total, surface,
                   {left + layout.labels + pitch * columns, rect.y, total, rect.h});
}

}  // namespace

const Painter steps_painter{measure_steps, draw_steps, 1.9f};

}  // namespace netsplit::ui::views
