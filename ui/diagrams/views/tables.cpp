// Tables, and clocks as a grid of cards.
#include <algorithm>
#include <cmath>
#include <numeric>

#include "ui/diagrams/views/view_drawing.h"
#include "ui/text/strings.h"
#include "ui/toolkit/cells.h"

namespace netsplit::ui::views {
namespace {

constexpr float column_gap_css = 12;
constexpr float column_heading_css = 18;
constexpr float total_gap_css = 5;
constexpr float row_sign_css = 16;

bool has_row_signs(const std::vector<const viz::Row*>& rows) {
  return std::any_of(rows.begin(), rows.end(),
                     [](const viz::Row* row) { return cells::sign(row->status) != Icon::none; });
}

// The labels first. Each includes the gap after it.
std::vector<float> column_widths(const Subject& subject) {
  const std::vector<const viz::Row*> rows = subject.rows();
  std::vector<float> widths{subject.label_width()};
  const auto widen = [&](std::size_t column, float width) {
    if (widths.size() <= column) widths.resize(column + 1);
    widths[column] = std::max(widths[column], width);
  };
  for (std::size_t i = 0; i < subject.view().columns.size(); ++i)
    widen(i, draw::text_width(Type::caption, subject.view().columns[i]));
  for (const viz::Row* row : rows) {
    for (std::size_t i = 0; i < row->cells.size(); ++i)
      widen(i + 1, cells::width(row->cells[i], subject.text(row->cells[i])));
  }
  if (has_row_signs(rows)) widths[0] += px(row_sign_css);
  // Rounding up keeps the columns still while a number in them changes.
  for (float& width : widths) {
    if (width > 0) width = std::ceil(width / px(4)) * px(4) + px(column_gap_css);
  }
  return widths;
}

// Shares spare room equally. When room is short, the widest columns give it up.
void fit_columns(std::vector<float>& widths, float room) {
  float spare = room + px(column_gap_css) - std::accumulate(widths.begin(), widths.end(), 0.f);
  const auto used = std::count_if(widths.begin(), widths.end(), [](float w) { return w > 0; });
  for (float& width : widths) {
    if (width > 0 && spare > 0) width += spare / static_cast<float>(used);
  }
  for (int round = 0; spare < 0 && round < 400; ++round) {
    *std::max_element(widths.begin(), widths.end()) -= px(4);
    spare += px(4);
  }
}

bool starts_totals(const std::vector<const viz::Row*>& rows, std::size_t i) {
  return i > 0 && rows[i]->total && !rows[i - 1]->total;
}

Size measure_table(const Subject& subject, float) {
  const std::vector<float> widths = column_widths(subject);
  const std::vector<const viz::Row*> rows = subject.rows();
  float height = subject.view().columns.empty() ? 0 : px(column_heading_css);
  for (std::size_t i = 0; i < rows.size(); ++i)
    height += px(row_height_css + (starts_totals(rows, i) ? total_gap_css : 0));
  if (rows.empty() && subject.view().note.empty()) height += px(row_height_css);
  return {std::accumulate(widths.begin(), widths.end(), 0.f) - px(column_gap_css), height};
}

void draw_table(const Subject& subject, Surface surface, const Rect& rect) {
  const Palette& p = palette();
  const viz::DataView& view = subject.view();
  const std::vector<const viz::Row*> rows = subject.rows();
  std::vector<float> widths = column_widths(subject);
  fit_columns(widths, rect.w);
  Rect line{rect.x, rect.y, rect.w, px(column_heading_css)};
  const auto cell_rect = [&](std::size_t column) {
    const auto before = widths.begin() + static_cast<std::ptrdiff_t>(column);
    const float indent = column == 0 && has_row_signs(rows) ? px(row_sign_css) : 0;
    const float x = std::accumulate(widths.begin(), before, rect.x + indent);
    return Rect{x, line.y, std::max(0.f, widths[column] - px(column_gap_css) - indent) + 1, line.h};
  };
  for (std::size_t i = 0; i < view.columns.size(); ++i)
    draw::text_in(surface, cell_rect(i), Type::caption, p.muted, view.columns[i]);
  if (!view.columns.empty()) line.y += line.h;
  line.h = px(row_height_css);
  if (rows.empty() && view.note.empty())
    draw::text_in(surface, line, Type::body, p.muted, t("empty"));
  for (std::size_t r = 0; r < rows.size(); ++r, line.y += line.h) {
    const viz::Row& row = *rows[r];
    if (starts_totals(rows, r)) {
      draw::line(surface, {line.x, line.y + px(2)}, {line.right(), line.y + px(2)}, p.strong_line,
                 px(1));
      line.y += px(total_gap_css);
    }
    if (cells::sign(row.status) != Icon::none) {
      const ImU32 color = cells::ink(row.status, p.text);
      const Rect band{line.x - px(5), line.y + px(1), line.w + px(10), line.h - px(2)};
      draw::fill(surface, band, with_alpha(color, 0.13f), px(5));
      if (row.status == viz::Status::bad) draw::frame(surface, band, color, px(5), px(1));
      draw_icon(surface, cells::sign(row.status), {line.x + px(6), line.center().y}, px(12), color);
    }
    subject.draw_label(surface, cell_rect(0), row);
    for (std::size_t i = 0; i < row.cells.size(); ++i) {
      const bool dimmed = row.status == viz::Status::muted;
      const viz::Cell& cell = row.cells[i];
      cells::draw(surface, cell_rect(i + 1), dimmed ? viz::muted(cell) : cell, subject.text(cell),
                  subject.elapsed_us());
    }
  }
}

constexpr float clock_card_css = 130;
constexpr float clock_height_css = 46;
constexpr float clock_gap_css = 6;

std::size_t clocks_across(float width) {
  return std::max<std::size_t>(1, static_cast<std::size_t>(width / px(clock_card_css)));
}

Size measure_clocks(const Subject& subject, float width) {
  const std::size_t across = clocks_across(width);
  const std::size_t lines = (subject.view().rows.size() + across - 1) / across;
  return {px(clock_card_css),
          static_cast<float>(lines) * px(clock_height_css + clock_gap_css) - px(clock_gap_css)};
}

// Each row has a time and, optionally, an offset.
void draw_clocks(const Subject& subject, Surface surface, const Rect& rect) {
  const Palette& p = palette();
  const std::size_t across = std::min(clocks_across(rect.w), subject.view().rows.size());
  const float gap = px(clock_gap_css);
  const float width = (rect.w + gap) / static_cast<float>(std::max<std::size_t>(across, 1)) - gap;
  for (std::size_t i = 0; i < subject.view().rows.size(); ++i) {
    const viz::Row& row = subject.view().rows[i];
    const std::size_t line = i / across;
    const Rect card{rect.x + static_cast<float>(i % across) * (width + gap),
                    rect.y + static_cast<float>(line) * (px(clock_height_css) + gap), width,
                    px(clock_height_css)};
    const ImU32 color =
        cells::node_color(row.node != nobody ? static_cast<std::size_t>(row.node.value) : i);
    draw::card(surface, card, color, p.raised, px(6));
    Rect top{card.x + px(8), card.y + px(4), card.w - px(16), px(18)};
    const std::string offset = row.cells.size() > 1 ? subject.text(row.cells[1]) : "";
    draw::text_in(surface, top, Type::mono, p.text, offset, Align::right);
    const Rect bottom{top.x, top.bottom(), top.w, px(21)};
    top.w -= draw::text_width(Type::mono, offset) + px(4);
    draw::text_in(surface, top, Type::strong, color, row.label);
    if (row.cells.empty()) continue;
    const std::string time = subject.text(row.cells[0]);
    float used = 0;
    {
      const Zoom larger(1.15f);
      draw::text_in(surface, bottom, Type::mono, p.text, time);
      used = draw::text_width(Type::mono, time);
    }
    if (used + px(4) + draw::text_width(Type::small, row.note) < bottom.w)
      draw::text_in(surface, bottom, Type::small, p.muted, row.note, Align::right);
  }
}

}  // namespace

const Painter table_painter{.measure = measure_table, .draw = draw_table, .limits_rows = true};
const Painter clocks_painter{measure_clocks, draw_clocks};

}  // namespace netsplit::ui::views
