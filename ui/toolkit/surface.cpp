#include "ui/toolkit/surface.h"

#include <algorithm>
#include <cfloat>
#include <cmath>
#include <string>
#include <vector>

#include "ui/toolkit/draw.h"
#include "ui/toolkit/host_letters.h"

namespace netsplit::ui {
namespace {

int size_of(std::span<const ImVec2> points) { return static_cast<int>(points.size()); }

// A picture's lengths are CSS pixels, and its colours are written as in HTML.
float css(float pixels) { return pixels / unzoomed_scale(); }
picture::Point css(ImVec2 at) { return {css(at.x), css(at.y)}; }
picture::Box css(const Rect& rect) { return {css(rect.x), css(rect.y), css(rect.w), css(rect.h)}; }
std::vector<picture::Point> css(std::span<const ImVec2> points) {
  std::vector<picture::Point> all;
  all.reserve(points.size());
  for (const ImVec2 point : points) all.push_back(css(point));
  return all;
}

// Dear ImGui skips text outside the clip rectangle, but builds the triangles of every shape. Most
// of a scrolling column lies outside. `margin` is how far the shape reaches beyond `low` and
// `high`.
bool is_clipped_away(const ImDrawList& list, ImVec2 low, ImVec2 high, float margin) {
  const ImVec4& clip = list._CmdHeader.ClipRect;
  const float reach = margin + 2;  // anti-aliasing adds a fringe
  return high.y + reach < clip.y || low.y - reach > clip.w || high.x + reach < clip.x ||
         low.x - reach > clip.z;
}

bool is_clipped_away(const ImDrawList& list, std::span<const ImVec2> points, float margin) {
  const Rect bounds = bounds_of(points);
  return is_clipped_away(list, bounds.min(), bounds.max(), margin);
}

}  // namespace

picture::Color written(ImU32 color) {
  const auto part = [&](int shift) { return std::uint32_t{(color >> shift) & 255}; };
  return {part(IM_COL32_R_SHIFT) << 16 | part(IM_COL32_G_SHIFT) << 8 | part(IM_COL32_B_SHIFT),
          static_cast<float>(part(IM_COL32_A_SHIFT)) / 255};
}

namespace {

picture::Style filled(ImU32 color) { return {.fill = written(color)}; }
picture::Style stroked(ImU32 color, float width) {
  return {.stroke = written(color), .width = css(width)};
}

}  // namespace

ImU32 Surface::ink(ImU32 color) const {
  if (!dimmed_) return color;
  return (mix(palette().ground, color, 0.4f) & ~IM_COL32_A_MASK) | (color & IM_COL32_A_MASK);
}

void Surface::line(ImVec2 a, ImVec2 b, ImU32 color, float width) const {
  color = ink(color);
  if (screen_ != nullptr) return screen_->AddLine(a, b, color, width);
  picture_->line(css(a), css(b), stroked(color, width));
}

void Surface::path(std::span<const ImVec2> points, ImU32 color, float width) const {
  color = ink(color);
  if (screen_ != nullptr && is_clipped_away(*screen_, points, width)) return;
  if (screen_ != nullptr)
    return screen_->AddPolyline(points.data(), size_of(points), color, 0, width);
  picture_->path(css(points), stroked(color, width), false);
}

void Surface::outline(std::span<const ImVec2> points, ImU32 color, float width) const {
  color = ink(color);
  if (screen_ != nullptr && is_clipped_away(*screen_, points, width)) return;
  if (screen_ != nullptr)
    return screen_->AddPolyline(points.data(), size_of(points), color, ImDrawFlags_Closed, width);
  picture_->path(css(points), stroked(color, width), true);
}

void Surface::arc(ImVec2 center, float radius, float from, float to, int parts, ImU32 color,
                  float width) const {
  if (screen_ != nullptr) {
    screen_->PathArcTo(center, radius, from, to, parts);
    return screen_->PathStroke(ink(color), 0, width);
  }
  std::vector<ImVec2> points;
  for (int i = 0; i <= parts; ++i) {
    const float angle = from + (to - from) * static_cast<float>(i) / static_cast<float>(parts);
    points.push_back(center + ImVec2(std::cos(angle), std::sin(angle)) * radius);
  }
  path(points, color, width);
}

void Surface::ring(ImVec2 center, float radius, ImU32 color, float width) const {
  color = ink(color);
  if (screen_ != nullptr && is_clipped_away(*screen_, center, center, radius + width)) return;
  if (screen_ != nullptr) return screen_->AddCircle(center, radius, color, 0, width);
  picture_->circle(css(center), css(radius), stroked(color, width));
}

void Surface::frame(const Rect& rect, ImU32 color, float radius, float width) const {
  color = ink(color);
  if (screen_ != nullptr && is_clipped_away(*screen_, rect.min(), rect.max(), width)) return;
  if (screen_ != nullptr) return screen_->AddRect(rect.min(), rect.max(), color, radius, 0, width);
  // On the screen the stroke lies inside the rectangle.
  picture_->box(css(rect.grown(-width / 2)), css(radius), stroked(color, width));
}

void Surface::tail(ImVec2 a, ImVec2 b, ImU32 color, float width) const {
  const ImVec2 d = unit(b - a);
  const ImVec2 n = ImVec2(-d.y, d.x) * (width / 2);
  if (screen_ == nullptr) {
    // Slices, each a little stronger than the one before.
    constexpr int slices = 8;
    for (int i = 0; i < slices; ++i) {
      const float from = static_cast<float>(i) / slices;
      const float to = static_cast<float>(i + 1) / slices;
      const ImVec2 near = lerp(a, b, from);
      const ImVec2 far = lerp(a, b, to);
      const std::array<ImVec2, 4> slice{near + n * from, far + n * to, far - n * to,
                                        near - n * from};
      polygon(slice, with_alpha(color, (from + to) / 2));
    }
    return;
  }
  color = ink(color);
  const ImVec2 uv = ImGui::GetFontTexUvWhitePixel();
  const auto index = static_cast<ImDrawIdx>(screen_->_VtxCurrentIdx);
  screen_->PrimReserve(3, 3);
  screen_->PrimWriteVtx(a, uv, with_alpha(color, 0));
  screen_->PrimWriteVtx(b + n, uv, color);
  screen_->PrimWriteVtx(b - n, uv, color);
  screen_->PrimWriteIdx(index);
  screen_->PrimWriteIdx(static_cast<ImDrawIdx>(index + 1));
  screen_->PrimWriteIdx(static_cast<ImDrawIdx>(index + 2));
}

void Surface::polygon(std::span<const ImVec2> points, ImU32 color) const {
  color = ink(color);
  if (screen_ != nullptr && is_clipped_away(*screen_, points, 0)) return;
  if (screen_ != nullptr)
    return screen_->AddConvexPolyFilled(points.data(), size_of(points), color);
  picture_->path(css(points), filled(color), true);
}

void Surface::concave_polygon(std::span<const ImVec2> points, ImU32 color) const {
  if (screen_ == nullptr) return polygon(points, color);
  screen_->AddConcavePolyFilled(points.data(), size_of(points), ink(color));
}

void Surface::disc(ImVec2 center, float radius, ImU32 color) const {
  color = ink(color);
  if (screen_ != nullptr && is_clipped_away(*screen_, center, center, radius)) return;
  if (screen_ != nullptr) return screen_->AddCircleFilled(center, radius, color);
  picture_->circle(css(center), css(radius), filled(color));
}

void Surface::fill(const Rect& rect, ImU32 color, float radius) const {
  color = ink(color);
  if (screen_ != nullptr && is_clipped_away(*screen_, rect.min(), rect.max(), 0)) return;
  if (screen_ != nullptr) return screen_->AddRectFilled(rect.min(), rect.max(), color, radius);
  picture_->box(css(rect), css(radius), filled(color));
}

void Surface::text(float x, float baseline, Type type, ImU32 color, std::string_view text,
                   Align align) const {
  color = ink(color);
  if (text.empty()) return;
  if (screen_ == nullptr) {
    // An anchor keeps the words in place where another font stands in.
    const WrittenType written_type = written_as(type);
    const picture::Anchor anchor = align == Align::left     ? picture::Anchor::start
                                   : align == Align::center ? picture::Anchor::middle
                                                            : picture::Anchor::end;
    return picture_->text(css(ImVec2(x, baseline)), text, written_type.font, written_type.size_css,
                          written(color), anchor);
  }
  const Face f = face(type);
  if (align != Align::left) {
    const float w = draw::text_width(type, text);
    x -= align == Align::center ? w / 2 : w;
  }
  text = as_glyphs(text);
  screen_->AddText(f.font, f.size, ImVec2(std::round(x), std::round(baseline) - f.ascent), color,
                   text.data(), text.data() + text.size());
}

void Surface::clip(const Rect& rect) const {
  if (screen_ != nullptr) return screen_->PushClipRect(rect.min(), rect.max(), true);
  picture_->clip(css(rect));
}

void Surface::unclip() const {
  if (screen_ != nullptr) return screen_->PopClipRect();
  picture_->unclip();
}

void Surface::begin_group(std::int64_t operation, std::string_view title) const {
  if (picture_ == nullptr) return;
  picture_->groups.push_back({operation, std::string(title)});
  picture_->grouping = true;
}

void Surface::end_group() const {
  if (picture_ != nullptr) picture_->grouping = false;
}

}  // namespace netsplit::ui
