// The run as a picture to be saved: the network at the cursor and the space-time diagram, drawn by
// what draws them in the window.
#pragma once

#include <cstdint>
#include <span>

#include "core/explain/explanation.h"
#include "core/report/picture/picture.h"
#include "ui/workspace/scene.h"

namespace netsplit::ui {

class SpaceTimeDrawing;

enum class PicturePart : std::uint8_t { network, space_time, both };

// In the window's theme, scale and language; lengths are CSS pixels. The scene is left as it was.
// The networks of `variants`, the runs that are compared with it, take the place of its data views.
// The picture is larger than this size if its space-time diagram needs room for its timestamps.
// Requires: a run is open, and an ImGui context has the window's fonts.
picture::Picture run_picture(Scene& scene, PicturePart part, float width, float height,
                             std::span<Scene* const> variants = {});

// The size in pixels, at least `size`, at which a diagram shows all of its timestamps at once.
// `draw_diagram` is called for each size that is tried.
ImVec2 size_for_every_stamp(ImVec2 size,
                            FunctionRef<void(SpaceTimeDrawing&, Surface, ImVec2)> draw_diagram);

// The sequence diagram, as high as its rows, and at least `width` wide.
picture::Picture sequence_picture(const Scene& scene, const Explanation& explanation, float width);

// What a picture needs where there is no window: fonts to measure words with, and a theme.
// Requires: there is no other ImGui context.
class PictureContext {
 public:
  explicit PictureContext(Theme theme);
  ~PictureContext();
  PictureContext(const PictureContext&) = delete;
  PictureContext& operator=(const PictureContext&) = delete;
};

}  // namespace netsplit::ui
