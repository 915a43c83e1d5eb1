#include "ui/toolkit/draw.h"

#include <imgui_internal.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <vector>

#include "ui/toolkit/host_letters.h"
#include "ui/toolkit/text_capture.h"

namespace netsplit::ui {

float length(ImVec2 v) { return std::sqrt(v.x * v.x + v.y * v.y); }

ImVec2 unit(ImVec2 v) {
  const float l = length(v);
  return l > 0 ? v * (1 / l) : ImVec2(1, 0);
}

float distance_to_segment(ImVec2 p, ImVec2 a, ImVec2 b) {
  const ImVec2 d = b - a;
  const float square = d.x * d.x + d.y * d.y;
  if (square <= 0) return length(p - a);
  const float t = std::clamp(((p.x - a.x) * d.x + (p.y - a.y) * d.y) / square, 0.f, 1.f);
  return length(p - (a + d * t));
}

bool segments_cross(ImVec2 a, ImVec2 b, ImVec2 c, ImVec2 d) {
  const auto side = [](ImVec2 p, ImVec2 q, ImVec2 r) {
    return (q.x - p.x) * (r.y - p.y) - (q.y - p.y) * (r.x - p.x);
  };
  return side(a, b, c) * side(a, b, d) < 0 && side(c, d, a) * side(c, d, b) < 0;
}

bool segment_crosses(ImVec2 a, ImVec2 b, const Rect& rect) {
  return segments_cross(a, b, rect.min(), rect.max()) ||
         segments_cross(a, b, {rect.x, rect.bottom()}, {rect.right(), rect.y});
}

Rect bounds_of(std::span<const ImVec2> points) {
  ImVec2 low{FLT_MAX, FLT_MAX};
  ImVec2 high{-FLT_MAX, -FLT_MAX};
  for (const ImVec2 point : points) {
    low = {std::min(low.x, point.x), std::min(low.y, point.y)};
    high = {std::max(high.x, point.x), std::max(high.y, point.y)};
  }
  return Rect::between(low, high);
}

namespace draw {
namespace {

constexpr std::string_view ellipsis = "\xE2\x80\xA6";

// Where a line of at most `width` ends. Lines break at spaces only: a number stays in one piece.
const char* end_of_line(const Face& f, const char* at, const char* end, float width) {
  ImFontBaked* baked = f.font->GetFontBaked(f.size);
  float reach = 0;
  const char* last_space = nullptr;
  while (at < end) {
    if (*at == '\n') return at;
    if (*at == ' ') last_space = at;
    unsigned int letter = 0;
    const int bytes = ImTextCharFromUtf8(&letter, at, end);
    reach += baked->GetCharAdvance(static_cast<ImWchar>(letter));
    if (reach > width + 0.5f && *at != ' ') return last_space != nullptr ? last_space : at;
    at += bytes;
  }
  return end;
}

std::vector<ImVec2> corners(ImVec2 center, float radius, int sides, float first_angle = 0) {
  std::vector<ImVec2> points;
  for (int i = 0; i < sides; ++i) {
    const float angle = first_angle + 2 * pi * static_cast<float>(i) / static_cast<float>(sides);
    points.push_back(center + ImVec2(std::cos(angle), std::sin(angle)) * radius);
  }
  return points;
}

const char* end_of(std::string_view text) { return text.data() + text.size(); }

}  // namespace

float text_width(Type type, std::string_view text) {
  if (text.empty()) return 0;
  const Face f = face(type);
  text = as_glyphs(text);
  return f.font->CalcTextSizeA(f.size, FLT_MAX, 0, text.data(), end_of(text)).x;
}

void text(Surface surface, float x, float baseline, Type type, ImU32 color, std::string_view text,
          Align align) {
  capture_text({x, baseline}, text);
  surface.text(x, baseline, type, color, text, align);
}

std::string_view fit(Type type, std::string_view text, float width, bool* cut) {
  *cut = false;
  if (text.empty() || text_width(type, text) <= width) return text;
  *cut = true;
  const Face f = face(type);
  const float room = std::max(0.f, width - text_width(type, ellipsis));
  const char* rest = text.data();
  f.font->CalcTextSizeA(f.size, room, 0, text.data(), end_of(text), &rest);
  auto head = text.substr(0, static_cast<std::size_t>(rest - text.data()));
  while (!head.empty() && head.back() == ' ') head.remove_suffix(1);
  return head;
}

void text_in(Surface surface, const Rect& rect, Type type, ImU32 color, std::string_view label,
             Align align) {
  const Face f = face(type);
  const float baseline = rect.y + (rect.h + f.cap) / 2;
  bool cut = false;
  const std::string_view head = fit(type, label, rect.w, &cut);
  if (cut) {
    text(surface, rect.x, baseline, type, color, head);
    text(surface, rect.x + text_width(type, head), baseline, type, color, ellipsis);
    return;
  }
  const float x = align == Align::left     ? rect.x
                  : align == Align::center ? rect.x + rect.w / 2
                                           : rect.right();
  text(surface, x, baseline, type, color, label, align);
}

template <class Visit>
static void for_each_line(const Face& f, std::string_view text, float width, Visit visit) {
  const char* at = text.data();
  const char* end = end_of(text);
  while (at < end) {
    const char* stop = end_of_line(f, at, end, width);
    // A vector such as [2 0 1] is not split.
    const std::string_view fitting(at, static_cast<std::size_t>(stop - at));
    const std::size_t bracket = fitting.find_last_of("[]");
    if (stop < end && *stop != '\n' && bracket != std::string_view::npos && bracket > 1 &&
        fitting.substr(bracket - 1, 2) == " [")
      stop = at + bracket - 1;
    if (stop == at && *at != '\n') ++stop;  // a letter wider than the column still makes progress
    visit(std::string_view(at, static_cast<std::size_t>(stop - at)));
    at = stop;
    if (at < end && *at == '\n') ++at;
    while (at < end && *at == ' ') ++at;
  }
}

std::vector<std::string_view> lines(Type type, std::string_view text, float width) {
  std::vector<std::string_view> all;
  for_each_line(face(type), text, width, [&](std::string_view line) { all.push_back(line); });
  return all;
}

float paragraph(Surface surface, float x, float y, float width, Type type, ImU32 color,
                std::string_view text) {
  const Face f = face(type);
  const float lead = (f.line - f.size) / 2;
  float top = y;
  for_each_line(f, text, width, [&](std::string_view line) {
    if (surface && !line.empty())
      draw::text(surface, x, std::round(top + lead) + f.ascent, type, color, line);
    top += f.line;
  });
  return top - y;
}

void fill(Surface surface, const Rect& rect, ImU32 color, float radius) {
  surface.fill(rect, color, radius);
}

void frame(Surface surface, const Rect& rect, ImU32 color, float radius, float width) {
  surface.frame(rect, color, radius, width);
}

void card(Surface surface, const Rect& rect, ImU32 border, ImU32 color, float radius) {
  fill(surface, rect, color, radius);
  frame(surface, rect, border, radius, std::max(1.f, std::floor(scale())));
}

void line(Surface surface, ImVec2 a, ImVec2 b, ImU32 color, float width) {
  surface.line(a, b, color, width);
}

void curve(Surface surface, const std::array<ImVec2, 4>& controls, ImU32 color, float width) {
  const auto& [a, b, c, d] = controls;
  std::array<ImVec2, 17> points;
  for (std::size_t i = 0; i < points.size(); ++i) {
    const float t = static_cast<float>(i) / (points.size() - 1);
    const ImVec2 middle = lerp(b, c, t);
    points[i] = lerp(lerp(lerp(a, b, t), middle, t), lerp(middle, lerp(c, d, t), t), t);
  }
  surface.path(points, color, width);
}

void dashed(Surface surface, ImVec2 a, ImVec2 b, ImU32 color, float width, float on, float off) {
  dashed(surface, Path::open, std::array{a, b}, color, width, on, off);
}

void dashed(Surface surface, Path path, std::span<const ImVec2> points, ImU32 color, float width,
            float on, float off) {
  float phase = 0;
  for (std::size_t i = 0; i + (path == Path::open ? 1 : 0) < points.size(); ++i) {
    const ImVec2 a = points[i];
    const ImVec2 b = points[(i + 1) % points.size()];
    const float total = length(b - a);
    const ImVec2 d = unit(b - a);
    for (float at = -phase; at < total; at += on + off) {
      const float from = std::max(at, 0.f);
      const float to = std::min(at + on, total);
      if (to > from) surface.line(a + d * from, a + d * to, color, width);
    }
    phase = std::fmod(phase + total, on + off);
  }
}

void hatch_circle(Surface surface, ImVec2 center, float radius, ImU32 color) {
  const float gap = px(6);
  for (float c = -radius * 1.42f + gap / 2; c < radius * 1.42f; c += gap) {
    // The line x - y = c inside the circle.
    const float near = c / 2;
    const float square = radius * radius - c * c / 2;
    if (square <= 0) continue;
    const float half = std::sqrt(square / 2);
    surface.line(center + ImVec2(near - half, -near - half),
                 center + ImVec2(near + half, -near + half), color, px(2));
  }
}

void hatch_rect(Surface surface, const Rect& rect, ImU32 color) {
  const float gap = px(6);
  surface.clip(rect);
  // Stripes stand still on the screen's own grid while the bar's ends move.
  const float first = std::floor((rect.x - rect.h) / gap) * gap;
  for (float x = first; x < rect.right(); x += gap) {
    surface.line(ImVec2(x, rect.bottom()), ImVec2(x + rect.h, rect.y), color, px(1.6f));
  }
  surface.unclip();
}

void hexagon(Surface surface, ImVec2 center, float radius, ImU32 fill_color, ImU32 stroke,
             float width) {
  const std::vector<ImVec2> points = corners(center, radius, 6, -pi / 2);
  surface.polygon(points, fill_color);
  surface.outline(points, stroke, width);
}

void triangle(Surface surface, ImVec2 a, ImVec2 b, ImVec2 c, ImU32 color) {
  surface.polygon(std::array<ImVec2, 3>{a, b, c}, color);
}

void arrowhead(Surface surface, ImVec2 tip, ImVec2 along, float size, float half_width,
               ImU32 color) {
  const ImVec2 base = tip - along * size;
  const ImVec2 side{-along.y * half_width, along.x * half_width};
  triangle(surface, tip, base + side, base - side, color);
}

void ngon(Surface surface, ImVec2 center, float radius, int sides, ImU32 color) {
  surface.polygon(corners(center, radius, sides), color);
}

void ngon_outline(Surface surface, ImVec2 center, float radius, int sides, ImU32 color,
                  float width) {
  surface.outline(corners(center, radius, sides), color, width);
}

Rect pill_rect(ImVec2 center, Type type, std::string_view label) {
  const float w = text_width(type, label) + px(18);
  const float h = face(type).line + px(5);
  return {std::round(center.x - w / 2), std::round(center.y - h / 2), w, h};
}

Rect pill(Surface surface, ImVec2 center, Type type, std::string_view label, ImU32 fill_color,
          ImU32 stroke, ImU32 ink) {
  const Rect r = pill_rect(center, type, label);
  card(surface, r, stroke, fill_color, r.h / 2);
  text_in(surface, {r.x + px(9), r.y, r.w, r.h}, type, ink, label);
  return r;
}

}  // namespace draw
}  // namespace netsplit::ui
