// Logs aligned by index, and queues.
#include <algorithm>
#include <cmath>
#include <string>

#include "ui/diagrams/views/view_drawing.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/toolkit/cells.h"

namespace netsplit::ui::views {
namespace {

constexpr float box_gap_css = 3;
constexpr float index_line_css = 16;
constexpr float cursor_lane_css = 28;
constexpr float cursor_label_css = 19;
constexpr std::int64_t log_columns_min = 4;

// The distance between boxes that fits the longest text among the last few cells of each row.
float box_pitch(const Subject& subject, float least_css) {
  constexpr std::size_t looked_at = 16;
  float widest = px(least_css);
  for (const viz::Row* row : subject.rows()) {
    const std::size_t count = row->cells.size();
    for (std::size_t i = count - std::min(count, looked_at); i < count; ++i)
      widest = std::max(widest, draw::text_width(Type::mono, subject.text(row->cells[i])) + px(8));
  }
  return std::min(widest, px(84)) + px(box_gap_css);
}

struct LogLayout {
  float labels, pitch;
  float notes = 0;
  float cursors = 0;               // the height of their lane below each row
  std::int64_t first = INT64_MAX;  // index
  std::int64_t last = INT64_MIN;

  explicit LogLayout(const Subject& subject)
      : labels(subject.label_width() + px(6)), pitch(box_pitch(subject, 22)) {
    for (const viz::Row* row : subject.rows()) {
      if (!row->note.empty())
        notes = std::max(notes, draw::text_width(Type::caption, row->note) + px(6));
      first = std::min(first, row->first_index);
      last = std::max(last, row->first_index + std::ssize(row->cells) - 1);
      if (!row->cursors.empty()) cursors = px(cursor_lane_css);
    }
    if (first == INT64_MAX) first = last = 1;
  }
};

Size measure_log(const Subject& subject, float) {
  const LogLayout layout(subject);
  const auto columns = std::clamp<std::int64_t>(layout.last - layout.first + 1, 1, log_columns_min);
  const auto rows = static_cast<float>(subject.row_count());
  return {layout.labels + layout.notes + layout.pitch * static_cast<float>(columns),
          px(index_line_css) + rows * (px(row_height_css) + layout.cursors)};
}

// The first index to draw: the end of the logs is shown, unless that would hide a wrong entry.
std::int64_t first_drawn(const Subject& subject, const LogLayout& layout, std::int64_t columns) {
  // A reader that has caught up points past the last entry, and its label needs room as well.
  const std::int64_t spare = layout.cursors > 0 ? std::min<std::int64_t>(columns / 3, 3) : 0;
  std::int64_t first = layout.last + spare - columns + 1;
  for (const viz::Row* row : subject.rows()) {
    const auto wrong =
        std::find_if(row->cells.begin(), row->cells.end(),
                     [](const viz::Cell& cell) { return cell.status == viz::Status::bad; });
    if (wrong != row->cells.end())
      first = std::min<std::int64_t>(first, row->first_index + (wrong - row->cells.begin()) - 1);
  }
  return std::max(first, layout.first);
}

// The last cursor's label extends to the right of its pointer, and the other labels to the left.
// `first_box` is the box of the index `first`. A cursor outside the lane points at its edge.
void draw_cursors(std::vector<viz::Cursor> cursors, Surface surface, const Rect& lane,
                  const Rect& first_box, std::int64_t first) {
  const Palette& p = palette();
  std::stable_sort(cursors.begin(), cursors.end(),
                   [](const viz::Cursor& a, const viz::Cursor& b) { return a.index > b.index; });
  float free_until = lane.right();
  for (const viz::Cursor& cursor : cursors) {
    const float offset = static_cast<float>(cursor.index - first) * (first_box.w + px(box_gap_css));
    const float x = std::min(std::max(first_box.center().x + offset, first_box.x - px(6)),
                             lane.right() - px(6));
    const Icon icon = cells::sign(cursor.status);
    const float indent = px(icon == Icon::none ? 7 : 22);
    Rect label{0, lane.y + px(6), draw::text_width(Type::strong, cursor.label) + indent + px(8),
               px(cursor_label_css)};
    label.x = &cursor == &cursors.front() ? x - px(12) : x + px(12) - label.w;
    label.x = std::max(lane.x, std::min(label.x, free_until - label.w));
    free_until = label.x - px(4);
    const ImU32 color = cells::ink(cursor.status, p.text);
    draw::line(surface, {x, label.y}, label.nearest({x, label.y}), color, px(1));
    draw::arrowhead(surface, {x, lane.y - px(1)}, {0, -1}, px(7.5f), px(6), color);
    draw::fill(surface, label, color, px(5));
    draw_icon(surface, icon, {label.x + px(12), label.center().y}, px(11), p.ground);
    draw::text_in(surface, {label.x + indent, label.y, label.w - indent, label.h}, Type::strong,
                  p.ground, cursor.label);
  }
}

void draw_log(const Subject& subject, Surface surface, const Rect& rect) {
  const Palette& p = palette();
  LogLayout layout(subject);
  const auto rows = static_cast<float>(std::max<std::size_t>(subject.row_count(), 1));
  const float row_height = (rect.h - px(index_line_css)) / rows - layout.cursors;
  if (row_height > px(row_height_css + 1)) layout.pitch = std::max(layout.pitch, row_height);
  const float room = rect.w - layout.labels - layout.notes;
  // A box falls back to narrower type, so boxes can shrink a little to keep a short log whole.
  const auto entries = static_cast<float>(layout.last - layout.first + 1);
  if (entries > 0 && entries <= log_columns_min && room / entries >= layout.pitch * 0.85f)
    layout.pitch = std::min(layout.pitch, std::floor(room / entries));
  const auto columns = std::max<std::int64_t>(1, static_cast<std::int64_t>(room / layout.pitch));
  const std::int64_t first = first_drawn(subject, layout, columns);
  const auto box_at = [&](std::int64_t index, float y, float height) {
    const float x = rect.x + layout.labels + static_cast<float>(index - first) * layout.pitch;
    return Rect{std::round(x), y, layout.pitch - px(box_gap_css), height};
  };
  const bool is_tight =
      draw::text_width(Type::small, std::to_string(first + columns)) > layout.pitch - px(6);
  for (std::int64_t index = first; index < first + columns; ++index) {
    if (is_tight && index % 2 != 0) continue;
    const Rect box = box_at(index, rect.y, px(index_line_css - 2));
    draw::text_in(surface, box.grown(is_tight ? layout.pitch / 2 : px(1)), Type::small,
                  index <= layout.last ? p.muted : p.faint, std::to_string(index), Align::center);
  }
  if (first > layout.first) {  // earlier entries are not drawn
    draw::text_in(surface, {rect.x, rect.y, layout.labels - px(4), px(index_line_css - 2)},
                  Type::small, p.muted, "…", Align::right);
  }
  Rect line{rect.x, rect.y + px(index_line_css), rect.w, row_height};
  for (const viz::Row* row : subject.rows()) {
    subject.draw_label(surface, {line.x, line.y, layout.labels, line.h}, *row);
    for (std::int64_t index = first; index < first + columns; ++index) {
      const Rect box = box_at(index, line.y + px(2), line.h - px(4));
      const std::int64_t at = index - row->first_index;
      draw::fill(surface, box, with_alpha(p.line, 0.3f), px(3));
      if (at < 0 || at >= std::ssize(row->cells)) continue;
      const viz::Cell& cell = row->cells[static_cast<std::size_t>(at)];
      cells::draw_box(surface, box, cell, subject.text(cell));
    }
    const std::int64_t row_last = row->first_index + std::ssize(row->cells) - 1;
    if (row_last < first && row_last > 0) {  // the row would look like an empty log
      draw::text_in(surface, {line.x + layout.labels + px(4), line.y, room - px(8), line.h},
                    Type::caption, p.orange, "← " + t("ends at {}", {row_last}));
    }
    const bool leads = row->node != nobody && subject.scene.views.is_leader(row->node);
    draw::text_in(surface, {line.right() - layout.notes + px(4), line.y, layout.notes, line.h},
                  Type::caption, cells::ink(row->status, leads ? p.text : p.muted), row->note);
    draw_cursors(row->cursors, surface, {line.x, line.bottom(), line.w, layout.cursors},
                 box_at(first, 0, 0), first);
    line.y += line.h + layout.cursors;
  }
}

float queue_height(const viz::Row& row) {
  return px(row_height_css + 4 + (row.note.empty() ? 0.f : 18.f));
}

Size measure_queue(const Subject& subject, float) {
  Size size{subject.label_width() + px(120), 0};
  for (const viz::Row* row : subject.rows()) {
    size.height += queue_height(*row);
    size.width = std::max(size.width, draw::text_width(Type::caption, row->note));
  }
  return size;
}

// The head of each queue is at the left.
void draw_queue(const Subject& subject, Surface surface, const Rect& rect) {
  const Palette& p = palette();
  const float labels = subject.label_width() > 0 ? subject.label_width() + px(8) : 0;
  const float room = rect.w - labels;
  const float wanted = box_pitch(subject, 12);
  float y = rect.y;
  for (const viz::Row* row : subject.rows()) {
    const Rect line{rect.x + labels, y + px(2), room, px(row_height_css)};
    subject.draw_label(surface, {rect.x, line.y, labels, line.h}, *row);
    draw::fill(surface, line, with_alpha(p.line, 0.3f), px(4));
    if (row->cells.empty())
      draw::text_in(surface, line, Type::caption, p.muted, t("empty"), Align::center);
    // Boxes shrink and lose their text before any is left out.
    const auto count = static_cast<float>(row->cells.size());
    const float pitch = std::clamp(room / std::max(count, 1.f), px(9), wanted);
    const bool overflows = pitch * count > room + 1;
    const std::size_t drawn = overflows
                                  ? static_cast<std::size_t>(std::max(0.f, room - px(40)) / pitch)
                                  : row->cells.size();
    for (std::size_t i = 0; i < drawn; ++i) {
      const Rect box{line.x + static_cast<float>(i) * pitch + px(1), line.y + px(2),
                     pitch - px(box_gap_css), line.h - px(4)};
      cells::draw_box(surface, box, row->cells[i],
                      pitch >= wanted * 0.8f ? subject.text(row->cells[i]) : "");
    }
    if (overflows) {
      draw::text_in(surface, {line.x, line.y, line.w - px(4), line.h}, Type::caption_strong, p.text,
                    "+" + std::to_string(row->cells.size() - drawn), Align::right);
    }
    draw::text_in(surface, {rect.x, line.bottom(), rect.w, px(16)}, Type::caption,
                  cells::ink(row->status, p.muted), row->note);
    y += queue_height(*row);
  }
}

}  // namespace

const Painter log_painter{
    .measure = measure_log, .draw = draw_log, .stretch_max = 1.3f, .limits_rows = true};
const Painter queue_painter{.measure = measure_queue, .draw = draw_queue, .limits_rows = true};

}  // namespace netsplit::ui::views
