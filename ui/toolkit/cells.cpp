#include "ui/toolkit/cells.h"

#include <algorithm>
#include <array>
#include <string>

#include "ui/toolkit/symbols.h"

namespace netsplit::ui::cells {
namespace {

using Kind = viz::Cell::Kind;
using viz::Status;

constexpr float bar_css = 54;
constexpr float cell_sign_css = 16;
constexpr std::size_t vector_entries_max = 8;

Type type_of(const viz::Cell& cell) {
  const bool words =
      cell.kind == Kind::text || cell.kind == Kind::bar || cell.kind == Kind::removed;
  return words ? Type::body : Type::mono;
}

float entry_width(std::string_view text) {
  return std::max(px(19), draw::text_width(Type::mono, text) + px(7));
}

float token_half_width(std::string_view text) {
  return std::max(px(12), draw::text_width(Type::strong, text) / 2 + px(6));
}

bool is_boxed_vector(const viz::Cell& cell) {
  return cell.kind == Kind::vector && cell.counts.size() <= vector_entries_max;
}

void draw_vector(Surface surface, const Rect& rect, const viz::Cell& cell) {
  const Palette& p = palette();
  const float height = std::min(rect.h, px(20));
  Rect box{rect.x, rect.center().y - height / 2, 0, height};
  for (std::size_t i = 0; i < cell.counts.size(); ++i) {
    const std::string text = std::to_string(cell.counts[i]);
    box.w = entry_width(text) - px(1);
    if (box.right() > rect.right() + px(1)) break;
    const bool zero = cell.counts[i] == 0;
    draw::card(surface, box, node_color(i), mix(p.panel, node_color(i), zero ? 0.f : 0.2f), px(3));
    draw::text_in(surface, box, Type::mono, zero ? p.muted : p.text, text, Align::center);
    box.x += box.w + px(1);
  }
}

void draw_bar(Surface surface, const Rect& rect, const viz::Cell& cell, std::int64_t value) {
  const Palette& p = palette();
  Rect track{rect.x, rect.center().y - px(4), std::min(px(bar_css), rect.w * 0.55f), px(8)};
  draw::fill(surface, track, p.strong_line, px(4));
  const double part =
      static_cast<double>(value) / static_cast<double>(std::max<Time>(cell.total, 1));
  track.w *= static_cast<float>(std::min(part, 1.0));
  if (value <= 0) return;
  track.w = std::max(track.w, px(3));
  draw::fill(surface, track, ink(cell.status, cell.kind == Kind::countdown ? p.yellow : p.sky),
             std::min(px(4), track.w / 2));
}

}  // namespace

ImU32 node_color(std::size_t index) {
  const Palette& p = palette();
  const std::array colors{p.sky,      p.green,    p.pink,     p.orange,
                          p.kinds[1], p.kinds[5], p.kinds[4], p.kinds[2]};
  return colors[index % colors.size()];
}

ImU32 ink(Status status, ImU32 plain) {
  const Palette& p = palette();
  return std::array{plain, p.muted, p.green, p.orange,
                    p.vermilion}[static_cast<std::size_t>(status)];
}

Icon sign(Status status) {
  constexpr std::array icons{Icon::none, Icon::none, Icon::check, Icon::warning, Icon::cross};
  return icons[static_cast<std::size_t>(status)];
}

void draw_badge(Surface surface, ImVec2 center, float radius, Status status) {
  if (sign(status) == Icon::none) return;
  surface.disc(center, radius, ink(status, 0));
  draw_icon(surface, sign(status), center, radius * 1.4f, palette().ground);
}

float width(const viz::Cell& cell, std::string_view text) {
  float all = sign(cell.status) == Icon::none ? 0 : px(cell_sign_css);
  const float words = draw::text_width(type_of(cell), text);
  if (cell.kind == Kind::token) return all + 2 * token_half_width(text);
  if (cell.kind == Kind::entry) return entry_width(text) + px(6);
  if (cell.kind == Kind::bar) return all + px(bar_css + 6) + words;
  if (cell.kind == Kind::countdown) return all + px(bar_css + 6) + std::max(words, px(52));
  if (!is_boxed_vector(cell)) return all + words;
  for (const std::int64_t count : cell.counts) all += entry_width(std::to_string(count));
  return all;
}

void draw(Surface surface, const Rect& rect, const viz::Cell& cell, std::string_view text,
          Time elapsed_us) {
  const Palette& p = palette();
  const float middle = rect.center().y;
  if (cell.kind == Kind::entry) {
    const float room = std::min(rect.w, width(cell, text));
    return draw_box(surface, {rect.x, middle - px(10), room, px(20)}, cell, text);
  }
  Rect rest = rect;
  const auto skip = [&](float pixels) {
    rest = {rest.x + pixels, rest.y, rest.w - pixels, rest.h};
  };
  ImU32 color = ink(cell.status, p.text);
  if (sign(cell.status) != Icon::none) {
    draw_icon(surface, sign(cell.status), {rest.x + px(6), middle}, px(12), color);
    skip(px(cell_sign_css));
  }
  if (is_boxed_vector(cell)) return draw_vector(surface, rest, cell);
  if (cell.kind == Kind::token) {
    const float half = token_half_width(text);
    draw::hexagon(surface, {rest.x + half, middle}, half, p.yellow, p.yellow, px(1));
    return draw::text_in(surface, {rest.x, rest.y, 2 * half, rest.h}, Type::strong, p.ground, text,
                         Align::center);
  }
  if (cell.kind == Kind::bar || cell.kind == Kind::countdown) {
    const std::int64_t value = cell.value_after(elapsed_us);
    draw_bar(surface, rest, cell, value);
    skip(std::min(px(bar_css), rest.w * 0.55f) + px(6));
    if (cell.kind == Kind::countdown && value == 0) color = ink(cell.status, p.orange);
  }
  if (rest.w > px(8)) draw::text_in(surface, rest, type_of(cell), color, text);
  if (cell.kind != Kind::removed) return;
  const float struck = std::min(rest.w, draw::text_width(type_of(cell), text));
  surface.line({rest.x, middle}, {rest.x + struck, middle}, color, px(1));
}

void draw_box(Surface surface, const Rect& rect, const viz::Cell& cell, std::string_view text) {
  const Palette& p = palette();
  const bool is_entry = cell.kind == Kind::entry;
  if (!is_entry && text.empty() && cell.status == Status::plain) return;  // a gap in a log
  const ImU32 own = is_entry && cell.value >= 0 ? symbols::epoch_color(cell.value) : p.sky;
  const ImU32 color = cell.status == Status::bad ? own : ink(cell.status, own);
  const bool filled = is_entry && cell.total != 0 && cell.status != Status::muted;
  const bool dashed = (is_entry && !filled) || cell.status == Status::muted;
  const ImU32 frame = ink(cell.status, color);
  draw::fill(surface, rect, filled ? color : mix(p.panel, frame, dashed ? 0.04f : 0.18f), px(3));
  if (dashed) {
    const std::array<ImVec2, 4> corners{
        rect.min(), {rect.right(), rect.y}, rect.max(), {rect.x, rect.bottom()}};
    draw::dashed(surface, draw::Path::closed, corners, frame, px(1.2f), px(3), px(2.5f));
  } else if (!filled) {
    draw::frame(surface, rect, frame, px(3), px(1.2f));
  }
  if (cell.status == Status::bad) {
    draw::frame(surface, rect, p.vermilion, px(3), px(2));
    draw_badge(surface, {rect.right() - px(1), rect.y + px(1)}, px(5), cell.status);
  }
  const Type type = draw::text_width(Type::mono, text) <= rect.w - px(3) ? Type::mono : Type::small;
  if (draw::text_width(type, text) <= rect.w || rect.w > px(30))
    draw::text_in(surface, rect, type,
                  filled   ? p.ground
                  : dashed ? frame
                           : p.text,
                  text, Align::center);
}

}  // namespace netsplit::ui::cells
