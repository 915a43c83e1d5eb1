#include "ui/diagrams/network/card_drawing.h"

#include <algorithm>
#include <cfloat>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "ui/text/strings.h"
#include "ui/toolkit/cells.h"
#include "ui/toolkit/symbols.h"

namespace netsplit::ui {
namespace {

using CellKind = viz::Cell::Kind;

// In CSS pixels.
constexpr float card_title_height = 27;
constexpr float card_value_height = 32;
constexpr float card_dial_height = 54;
constexpr float card_padding = 6;
constexpr float item_text_line = 15;
constexpr float item_gap = 3;
constexpr float item_sign_width = 14;

constexpr float whole_item_zoom = 0.9f;  // items shrink so far before they wrap or are left out

float value_height(std::optional<CellKind> value) {
  if (!value) return 0;
  return px(value == CellKind::clock ? card_dial_height : card_value_height);
}

// Shrinks the type in steps, because each size needs its own glyphs.
float zoom_to_fit(float needed, float available, float zoom_max) {
  constexpr float step = 0.1f;
  constexpr float zoom_min = 0.7f;
  return std::clamp(std::floor(available / std::max(needed, 1.f) / step) * step, zoom_min,
                    zoom_max);
}

void write_fitted(Surface surface, const Rect& rect, Type type, ImU32 color,
                  std::string_view text) {
  const Zoom zoom(zoom_to_fit(draw::text_width(type, text), rect.w, 1));
  draw::text_in(surface, rect, type, color, text);
}

void draw_clock_value(const Scene& scene, Surface surface, const Rect& rect, const viz::Cell& clock,
                      ImU32 color) {
  const Time shown_us = clock.value_after(scene.elapsed_us());
  // Only a running clock can be compared with true time.
  const Time true_us = clock.rate_ppm != 0 ? scene.timeline->cursor_us() : shown_us;
  const float radius = std::min(rect.h / 2 - px(3), rect.w * 0.2f);
  draw_clock_dial(surface, {rect.x + radius, rect.center().y}, radius, color, true_us,
                  shown_us - true_us);
  std::string time = format_wall_clock(shown_us);
  time.resize(time.size() - 2);  // tenths of a second
  const std::string error = clock_error_text(shown_us - true_us);
  Rect line{rect.x + 2 * radius + px(5), rect.center().y - px(error.empty() ? 9 : 18),
            rect.w - 2 * radius - px(3), px(18)};
  write_fitted(surface, line, Type::strong, palette().text, with_decimal_sign(time));
  line.y += line.h;
  write_fitted(surface, line, Type::body, palette().orange, error);
}

void draw_large_value(const Scene& scene, Surface surface, const Rect& rect,
                      const viz::Cell& value) {
  constexpr float large_zoom = 1.6f;
  const std::string text = cell_text(value, scene.elapsed_us());
  const bool is_drawn = value.kind != CellKind::text && value.kind != CellKind::number;
  const auto width = [&] {
    return is_drawn ? cells::width(value, text) : draw::text_width(Type::title, text);
  };
  const Zoom zoom(zoom_to_fit(width() + px(3), rect.w, is_drawn ? 1.3f : large_zoom));
  if (!is_drawn) {
    return draw::text_in(surface, rect, Type::title, cells::ink(value.status, palette().text), text,
                         Align::center);
  }
  const float room = std::min(width(), rect.w);
  cells::draw(surface, {rect.center().x - room / 2, rect.y, room, rect.h}, value, text,
              scene.elapsed_us());
}

// One box for each unit of a short bar without a label.
bool is_segmented(const viz::Cell& item) {
  constexpr std::int64_t segments_max = 12;
  return item.kind == CellKind::bar && item.text.empty() && item.total > 0 &&
         item.total <= segments_max;
}

void draw_segments(Surface surface, const Rect& rect, const viz::Cell& bar) {
  const Palette& p = palette();
  const float pitch = (rect.w + px(2)) / static_cast<float>(bar.total);
  for (std::int64_t i = 0; i < bar.total; ++i) {
    const Rect box{rect.x + pitch * static_cast<float>(i), rect.y, pitch - px(2), rect.h};
    const ImU32 color = i < bar.value ? cells::ink(bar.status, p.green) : p.strong_line;
    draw::card(surface, box, color, mix(p.panel, color, i < bar.value ? 0.35f : 0), px(3));
  }
}

struct PlacedItem {
  const viz::Cell* cell = nullptr;
  std::string text;
  std::size_t line_count = 1;
  std::span<const viz::Cell> entries = {};  // of a log, to the right of the text

  float height() const { return px(5 + item_text_line * static_cast<float>(line_count)); }
};

Rect text_room(const viz::Cell& item, const Rect& rect) {
  const float indent = px(4 + (cells::sign(item.status) == Icon::none ? 0 : item_sign_width));
  return {rect.x + indent, rect.y, rect.w - indent - px(item.kind == CellKind::token ? 25 : 2),
          rect.h};
}

// Draws as many of the latest entries as fit after the label.
void draw_entries(Surface surface, Rect row, const PlacedItem& placed) {
  const float gap = px(2);
  if (!placed.text.empty()) {
    const Rect label = text_room(*placed.cell, row);
    draw::text_in(surface, label, Type::body, palette().muted, placed.text);
    row = Rect::between({label.x + draw::text_width(Type::body, placed.text) + 2 * gap, row.y},
                        row.max());
  }
  float width = row.h;
  for (const viz::Cell& entry : placed.entries)
    width = std::max(width, draw::text_width(Type::mono, entry.text) + 2 * gap);
  const auto fitting = static_cast<std::size_t>(std::max(0.f, (row.w + gap) / (width + gap)));
  for (const viz::Cell& entry : placed.entries.last(std::min(fitting, placed.entries.size()))) {
    cells::draw_box(surface, {row.x, row.y, width, row.h}, entry, entry.text);
    row.x += width + gap;
  }
}

void draw_item(const Scene& scene, Surface surface, const Rect& rect, const PlacedItem& placed) {
  const Palette& p = palette();
  const viz::Cell& item = *placed.cell;
  if (!placed.entries.empty()) return draw_entries(surface, rect, placed);
  if (is_segmented(item)) return draw_segments(surface, rect, item);
  const bool is_removed = item.kind == CellKind::removed;
  const bool is_bar = item.kind == CellKind::bar || item.kind == CellKind::countdown;
  const ImU32 tint = cells::ink(item.status, is_removed ? p.muted : is_bar ? p.green : p.sky);
  if (is_removed) {
    const std::vector<ImVec2> corners{
        rect.min(), {rect.right(), rect.y}, rect.max(), {rect.x, rect.bottom()}};
    draw::dashed(surface, draw::Path::closed, corners, tint, px(1), px(3), px(3));
  } else if (item.status != viz::Status::muted && item.kind != CellKind::token) {
    draw::fill(surface, rect, mix(p.panel, tint, is_bar ? 0.07f : 0.13f), px(5));
  }
  if (is_bar && item.total > 0) {
    const float part =
        static_cast<float>(item.value_after(scene.elapsed_us())) / static_cast<float>(item.total);
    draw::fill(surface, {rect.x, rect.y, rect.w * std::clamp(part, 0.f, 1.f), rect.h},
               mix(p.panel, tint, item.status == viz::Status::muted ? 0.13f : 0.35f), px(5));
  }
  if (item.kind == CellKind::token)
    symbols::token(surface, {rect.right() - px(12), rect.center().y}, std::to_string(item.value));
  const ImU32 ink = cells::ink(item.status, is_removed ? p.muted : p.text);
  draw_icon(surface, cells::sign(item.status), {rect.x + px(9), rect.y + px(10)}, px(10), ink);
  Rect line = text_room(item, {rect.x, rect.y + px(2.5f), rect.w, px(item_text_line)});
  const std::vector<std::string_view> parts = placed.line_count > 1
                                                  ? draw::lines(Type::body, placed.text, line.w)
                                                  : std::vector<std::string_view>{placed.text};
  for (const std::string_view part : parts) {
    draw::text_in(surface, line, Type::body, ink, part);
    const ImVec2 start{line.x, line.center().y + px(0.5f)};
    const float width = std::min(line.w, draw::text_width(Type::body, part));
    if (is_removed) surface.line(start, start + ImVec2(width, 0), ink, px(1));
    line.y += line.h;
  }
}

// Returns false if the items are too high, or if a line is too wide.
bool measure_items(std::vector<PlacedItem>& items, const Rect& room, bool wraps) {
  float height = -px(item_gap);
  bool are_whole = true;
  for (PlacedItem& item : items) {
    const float width = text_room(*item.cell, room).w;
    const std::vector<std::string_view> parts = wraps ? draw::lines(Type::body, item.text, width)
                                                      : std::vector<std::string_view>{item.text};
    item.line_count = std::max<std::size_t>(1, parts.size());
    for (const std::string_view part : parts)
      are_whole = are_whole && draw::text_width(Type::body, part) <= width;
    height += item.height() + px(item_gap);
  }
  return are_whole && height <= room.h + 1;
}

// Returns the zoom at which the items fit. Without one, they keep a line each and are cut short.
std::optional<float> fit_items(std::vector<PlacedItem>& items, const Rect& room) {
  for (const auto& [factor, wraps] : {std::pair(1.f, false),
                                      {whole_item_zoom, false},
                                      {1.f, true},
                                      {0.9f, true},
                                      {0.8f, false},
                                      {0.8f, true},
                                      {0.7f, false},
                                      {0.7f, true}}) {
    const Zoom zoom(factor);
    if (measure_items(items, room, wraps)) return factor;
  }
  const Zoom zoom(whole_item_zoom);
  measure_items(items, room, false);
  return std::nullopt;
}

// The entries of a log share one line. A note before them becomes their label.
std::vector<PlacedItem> placed_items(const Scene& scene, const viz::Card& card) {
  std::vector<PlacedItem> items;
  for (const viz::Cell& item : card.items) {
    if (item.kind != CellKind::entry) {
      items.push_back(
          {&item, item.kind == CellKind::token ? item.text : item_text(item, scene.elapsed_us())});
      continue;
    }
    const auto takes_entries = [](const PlacedItem& last) {
      return !last.entries.empty() ||
             (last.cell->kind == CellKind::text && last.cell->status == viz::Status::muted);
    };
    if (items.empty() || !takes_entries(items.back())) items.push_back({&item, {}});
    std::span<const viz::Cell>& entries = items.back().entries;
    entries = {entries.empty() ? &item : entries.data(), entries.size() + 1};
  }
  return items;
}

// Leaves out the earliest items without a verdict, and then the earliest of all.
void keep_lines(std::vector<PlacedItem>& items, std::int32_t lines) {
  while (std::ssize(items) > lines) {
    const auto plain = std::find_if(items.begin(), items.end() - 1, [](const PlacedItem& item) {
      return cells::sign(item.cell->status) == Icon::none;
    });
    items.erase(plain != items.end() - 1 ? plain : items.begin());
  }
}

float tag_indent(viz::Status status) {
  return px(7 + (cells::sign(status) == Icon::none ? 0 : item_sign_width));
}

}  // namespace

std::optional<CellKind> value_kind(const viz::Card& card) {
  return card.value ? std::optional(card.value->kind) : std::nullopt;
}

viz::Status gravest_status(const viz::Card& card) {
  viz::Status gravest = card.value ? card.value->status : viz::Status::plain;
  for (const viz::Cell& item : card.items) gravest = std::max(gravest, item.status);
  return gravest;
}

float card_height(std::optional<CellKind> value, std::int32_t lines, float line) {
  const float body = value_height(value) + line * static_cast<float>(lines);
  return px(card_title_height) + body + px(body > 0 ? item_gap : 2);
}

float wrapped_card_height(const Scene& scene, const viz::Card& card, float width) {
  std::vector<PlacedItem> items = placed_items(scene, card);
  float height = px(card_title_height + card_padding - item_gap) + value_height(value_kind(card));
  const Zoom zoom(
      fit_items(items, {0, 0, width - px(2 * card_padding), FLT_MAX}).value_or(whole_item_zoom));
  for (const PlacedItem& item : items) height += item.height() + px(item_gap);
  return std::ceil(height);
}

void draw_card_frame(Surface surface, const Rect& rect, const viz::Card& card, Condition condition,
                     bool is_leader) {
  const Palette& p = palette();
  const float corner = px(card_corner_css);
  const bool is_running = condition == Condition::up && !card.is_off;
  draw::fill(surface, rect, is_running ? p.panel : mix(p.ground, p.muted, 0.08f), corner);
  if (is_running) {
    const viz::Status status = gravest_status(card);
    const bool is_troubled = status >= viz::Status::warning;
    if (is_leader && !is_troubled) return draw::frame(surface, rect, p.sky, corner, px(3));
    return draw::frame(surface, rect, is_troubled ? cells::ink(status, 0) : p.strong_line, corner,
                       px(is_troubled ? 1.8f : 1.2f));
  }
  if (condition == Condition::paused)
    draw::hatch_rect(surface, rect.grown(-px(2)), with_alpha(p.muted, 0.16f));
  const float cut = corner / 2;
  const std::vector<ImVec2> outline{{rect.x + cut, rect.y},
                                    {rect.right() - cut, rect.y},
                                    {rect.right(), rect.y + cut},
                                    {rect.right(), rect.bottom() - cut},
                                    {rect.right() - cut, rect.bottom()},
                                    {rect.x + cut, rect.bottom()},
                                    {rect.x, rect.bottom() - cut},
                                    {rect.x, rect.y + cut}};
  draw::dashed(surface, draw::Path::closed, outline,
               condition == Condition::down ? p.vermilion : p.muted, px(1.6f), px(5), px(4));
}

void draw_card(const Scene& scene, Surface surface, const Rect& rect, const viz::Card& card,
               std::string_view name, Condition condition) {
  const Palette& p = palette();
  const auto index = static_cast<std::size_t>(card.node.value);
  draw_card_frame(surface, rect, card, condition, scene.views.is_leader(card.node));
  std::vector<PlacedItem> items = placed_items(scene, card);
  const std::size_t all = items.size();
  const float items_height = rect.h - card_height(value_kind(card), 0, 0) + 1;
  const float line = px(item_line_css * whole_item_zoom);
  keep_lines(items, std::min(card.lines, static_cast<std::int32_t>(items_height / line)));
  const Rect value{rect.x + px(card_padding), rect.y + px(card_title_height),
                   rect.w - px(2 * card_padding), value_height(value_kind(card))};
  Rect room{value.x, value.bottom(), value.w, rect.bottom() - px(card_padding) - value.bottom()};
  std::optional<float> item_zoom = fit_items(items, room);
  for (; !item_zoom && items.size() > 2; item_zoom = fit_items(items, room))
    keep_lines(items, static_cast<std::int32_t>(items.size() - 1));
  Rect title{rect.x + px(10), rect.y + px(2), rect.w - px(18), px(card_title_height - 3)};
  if (card.token != 0) {
    const std::string number = std::to_string(card.token);
    const float radius = symbols::token_radius(number);
    symbols::token(surface, {title.right() - radius + px(2), title.center().y}, number,
                   scene.stage.are_tokens_checked);
    title.w -= 2 * radius;
  }
  if (!items.empty() && items.size() < all) {
    const std::string more = "+" + std::to_string(all - items.size());
    draw::text_in(surface, title, Type::small, p.muted, more, Align::right);
    title.w -= draw::text_width(Type::small, more);
  }
  const bool is_gone = condition == Condition::down || condition == Condition::absent;
  draw::text_in(surface, title, Type::strong, is_gone || card.is_off ? p.muted : p.text, name);

  surface = surface.dimmed(false);  // what a node knew before its crash must stay legible
  if (card.value && card.value->kind == CellKind::clock)
    draw_clock_value(scene, surface, value, *card.value, cells::node_color(index));
  else if (card.value)
    draw_large_value(scene, surface, {value.x, value.y - px(2), value.w, value.h}, *card.value);
  const Zoom zoom(item_zoom.value_or(whole_item_zoom));
  for (const PlacedItem& item : items) {
    draw_item(scene, surface, {room.x, room.y, room.w, item.height()}, item);
    room.y += item.height() + px(item_gap);
  }
}

Rect tag_place(ImVec2 center, const Rect& bounds, const std::string& text, viz::Status status) {
  const float width =
      std::min(bounds.w, draw::text_width(Type::caption_strong, text) + tag_indent(status) + px(8));
  const float height = px(18);
  return {std::max(bounds.x, std::min(center.x - width / 2, bounds.right() - width)),
          std::max(bounds.y, std::min(center.y - height / 2, bounds.bottom() - height)), width,
          height};
}

void draw_tag(Surface surface, const Rect& place, const std::string& text, viz::Status status) {
  const ImU32 ink = cells::ink(status, palette().text);
  const float indent = tag_indent(status);
  draw::card(surface, place, ink, mix(palette().panel, ink, 0.1f), place.h / 2);
  draw_icon(surface, cells::sign(status), {place.x + px(12), place.center().y}, px(10), ink);
  draw::text_in(surface, {place.x + indent, place.y, place.w - indent - px(4), place.h},
                Type::caption_strong, ink, text);
}

}  // namespace netsplit::ui
