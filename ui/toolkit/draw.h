// What is drawn often: cards, hatching, dashes, arcs, hexagons, text that fits. Pure drawing:
// nothing here knows what it shows.
#pragma once

#include <algorithm>
#include <array>
#include <numbers>
#include <span>
#include <string_view>
#include <vector>

#include <imgui.h>

#include "ui/toolkit/surface.h"
#include "ui/toolkit/theme.h"

namespace netsplit::ui {

inline constexpr float pi = std::numbers::pi_v<float>;

struct Rect {
  float x = 0, y = 0, w = 0, h = 0;
  float right() const { return x + w; }
  float bottom() const { return y + h; }
  ImVec2 min() const { return {x, y}; }
  ImVec2 max() const { return {x + w, y + h}; }
  ImVec2 center() const { return {x + w / 2, y + h / 2}; }
  bool contains(ImVec2 p) const { return p.x >= x && p.y >= y && p.x < right() && p.y < bottom(); }
  bool overlaps(const Rect& o) const {
    return x < o.right() && o.x < right() && y < o.bottom() && o.y < bottom();
  }
  static Rect between(ImVec2 low, ImVec2 high) {
    return {low.x, low.y, high.x - low.x, high.y - low.y};
  }
  Rect grown(float by) const { return {x - by, y - by, w + 2 * by, h + 2 * by}; }
  // The point of the rectangle that is nearest to `p`.
  ImVec2 nearest(ImVec2 p) const {
    return {std::clamp(p.x, x, right()), std::clamp(p.y, y, bottom())};
  }
};

inline ImVec2 operator+(ImVec2 a, ImVec2 b) { return {a.x + b.x, a.y + b.y}; }
inline ImVec2 operator-(ImVec2 a, ImVec2 b) { return {a.x - b.x, a.y - b.y}; }
inline ImVec2 operator*(ImVec2 a, float s) { return {a.x * s, a.y * s}; }
float length(ImVec2 v);
ImVec2 unit(ImVec2 v);
inline ImVec2 lerp(ImVec2 a, ImVec2 b, float t) { return a + (b - a) * t; }
float distance_to_segment(ImVec2 p, ImVec2 a, ImVec2 b);
bool segments_cross(ImVec2 a, ImVec2 b, ImVec2 c, ImVec2 d);
// Whether the segment crosses one of the rectangle's diagonals.
bool segment_crosses(ImVec2 a, ImVec2 b, const Rect& rect);
Rect bounds_of(std::span<const ImVec2> points);

namespace draw {

using ui::Align;

float text_width(Type type, std::string_view text);
// `x` is the left edge, the middle or the right edge.
void text(Surface surface, float x, float baseline, Type type, ImU32 color, std::string_view text,
          Align align = Align::left);
// One line, its capitals centred in `rect`, shortened with an ellipsis when too wide.
void text_in(Surface surface, const Rect& rect, Type type, ImU32 color, std::string_view text,
             Align align = Align::left);
// A paragraph; returns its height. On no surface it only measures.
float paragraph(Surface surface, float x, float y, float width, Type type, ImU32 color,
                std::string_view text);
// The lines into which a paragraph breaks, as parts of `text`.
std::vector<std::string_view> lines(Type type, std::string_view text, float width);
// The longest prefix of `text` that fits into `width`, with an ellipsis if cut.
std::string_view fit(Type type, std::string_view text, float width, bool* cut);

void fill(Surface surface, const Rect& rect, ImU32 color, float radius = 0);
void frame(Surface surface, const Rect& rect, ImU32 color, float radius = 0, float width = 1);
void card(Surface surface, const Rect& rect, ImU32 border, ImU32 color, float radius);
void line(Surface surface, ImVec2 a, ImVec2 b, ImU32 color, float width);
// A cubic Bézier curve with these control points.
void curve(Surface surface, const std::array<ImVec2, 4>& controls, ImU32 color, float width);
void dashed(Surface surface, ImVec2 a, ImVec2 b, ImU32 color, float width, float on, float off);
enum class Path : std::uint8_t { open, closed };
// The dashes continue across corners.
void dashed(Surface surface, Path path, std::span<const ImVec2> points, ImU32 color, float width,
            float on, float off);
// Diagonal stripes inside a circle or a rounded bar.
void hatch_circle(Surface surface, ImVec2 center, float radius, ImU32 color);
void hatch_rect(Surface surface, const Rect& rect, ImU32 color);
void hexagon(Surface surface, ImVec2 center, float radius, ImU32 fill, ImU32 stroke, float width);
void triangle(Surface surface, ImVec2 a, ImVec2 b, ImVec2 c, ImU32 color);
// `along` is the arrow's direction, of length 1.
void arrowhead(Surface surface, ImVec2 tip, ImVec2 along, float size, float half_width,
               ImU32 color);
// Regular, with a corner at the right.
void ngon(Surface surface, ImVec2 center, float radius, int sides, ImU32 color);
void ngon_outline(Surface surface, ImVec2 center, float radius, int sides, ImU32 color,
                  float width);
// Capsule with a label; returns its rectangle.
Rect pill(Surface surface, ImVec2 center, Type type, std::string_view label, ImU32 fill,
          ImU32 stroke, ImU32 ink);
Rect pill_rect(ImVec2 center, Type type, std::string_view label);

}  // namespace draw
}  // namespace netsplit::ui
