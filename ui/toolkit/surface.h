// Where strokes and words go: to the screen, or into a picture that becomes SVG or PNG. Whatever is
// drawn of a run is drawn through it, and so looks the same in both.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include <imgui.h>

#include "core/report/picture/picture.h"
#include "ui/toolkit/screen_recording.h"
#include "ui/toolkit/theme.h"

namespace netsplit::ui {

struct Rect;

enum class Align : std::uint8_t { left, center, right };

// As pictures have it.
picture::Color written(ImU32 color);

// A reference: cheap to copy, and only as long alive as what it draws on. Lengths are pixels.
class Surface {
 public:
  // Null: nothing is drawn, and callers only measure. During record_screen(), the surface is the
  // picture that stands in for this list.
  Surface(ImDrawList* screen)
      : screen_(is_recording_screen() ? nullptr : screen),
        picture_(is_recording_screen() ? recorded_layer(screen) : nullptr) {}
  explicit Surface(picture::Picture& picture) : picture_(&picture) {}

  explicit operator bool() const { return screen_ != nullptr || picture_ != nullptr; }
  // The same surface, with everything at 40% of its contrast to the ground, or at full contrast.
  // Colours are mixed rather than made transparent, so a dimmed shape still hides what is behind.
  Surface dimmed(bool dim) const {
    Surface copy = *this;
    copy.dimmed_ = dim;
    return copy;
  }

  void line(ImVec2 a, ImVec2 b, ImU32 color, float width) const;
  void path(std::span<const ImVec2> points, ImU32 color, float width) const;
  void outline(std::span<const ImVec2> points, ImU32 color, float width) const;  // closed
  void arc(ImVec2 center, float radius, float from, float to, int parts, ImU32 color,
           float width) const;
  void ring(ImVec2 center, float radius, ImU32 color, float width) const;
  void frame(const Rect& rect, ImU32 color, float radius, float width) const;
  // A line that fades from nothing at `a` to `color` at `b`, where it is widest.
  void tail(ImVec2 a, ImVec2 b, ImU32 color, float width) const;

  void polygon(std::span<const ImVec2> points, ImU32 color) const;  // filled; convex
  void concave_polygon(std::span<const ImVec2> points, ImU32 color) const;
  void disc(ImVec2 center, float radius, ImU32 color) const;
  void fill(const Rect& rect, ImU32 color, float radius) const;

  // `x` is the left edge, the middle or the right edge.
  void text(float x, float baseline, Type type, ImU32 color, std::string_view text,
            Align align = Align::left) const;

  // What is drawn from here on shows only inside, until unclip(). Clips lie inside each other.
  void clip(const Rect& rect) const;
  void unclip() const;

  // In a picture, what is drawn until end_group() is one operation with a tooltip. Groups do not
  // nest.
  void begin_group(std::int64_t operation, std::string_view title) const;
  void end_group() const;

 private:
  ImU32 ink(ImU32 color) const;

  ImDrawList* screen_ = nullptr;
  picture::Picture* picture_ = nullptr;
  bool dimmed_ = false;
};

}  // namespace netsplit::ui
