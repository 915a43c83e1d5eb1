// The parts of the screen in which a frame differs from the one before. A host that keeps its
// pixels paints only these: without a graphics card, painting is nearly all of a frame's time.
#pragma once

#include <array>
#include <cstdint>

#include <imgui.h>

namespace netsplit::ui {

class Damage {
 public:
  // In pixels from the top left; `right` and `bottom` are outside.
  struct Area {
    int left;
    int top;
    int right;
    int bottom;
  };

  // Rewrites the frame's commands so that they paint only the areas returned, which do not overlap
  // and are to be filled with `ground` first. Requires: one unit of the frame is one pixel.
  const ImVector<Area>& confine(ImDrawData& frame, ImU32 ground);

  // The screen has lost what it showed: the next frame is painted whole.
  void forget() { ++generation_; }

 private:
  static constexpr int side = 32;  // tiles in a row and in a column
  // Of each tile, a hash of the triangles that touch it, in their order.
  using Tiles = std::array<std::array<std::uint64_t, side>, side>;

  bool hash_triangles(const ImDrawData& frame, Tiles& tiles);
  void find_areas(const Tiles& tiles);
  void rewrite(ImDrawData& frame, ImU32 ground) const;

  Area screen_{};
  int tile_width_ = 1;
  int tile_height_ = 1;
  std::uint32_t generation_ = 1;
  Tiles shown_{};
  ImVector<Area> bounds_;  // of the frame's triangles
  ImVector<Area> areas_;
};

}  // namespace netsplit::ui
