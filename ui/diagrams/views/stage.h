// Stacks a run's data views as cards, as large as the room allows. The window and the pictures of
// `netsplit draw` share this code.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <tuple>
#include <vector>

#include "ui/diagrams/views/view_drawing.h"

namespace netsplit::ui {

class ViewStack {
 public:
  // Draws from the top of `room` and returns the height used, which exceeds room.h when even the
  // smallest layout does not fit. Within one run and one size the cards only ever shrink, so that
  // they do not jump back and forth while it plays.
  float draw(const Scene& scene, Surface surface, const Rect& room,
             std::span<const views::Overlaid> overlaid = {});
  // The same for a choice of views.
  float draw(const Scene& scene, std::span<const viz::DataView* const> chosen, Surface surface,
             const Rect& room, std::span<const views::Overlaid> overlaid);
  // Where each view was last drawn.
  const std::vector<Rect>& cards() const { return cards_; }

 private:
  std::vector<Rect> cards_;
  std::size_t fit_ = 0;  // index into the layouts, from the largest to the smallest
  // Generation, number of the reader's plots and of the views left out, width, height.
  std::tuple<std::uint64_t, std::size_t, std::size_t, float, float> fitted_for_;
};

// Draws one view without its card and title, centred in `rect` and clipped to it, with its note
// beneath. The size of the type follows from the rectangle, so it stays the same while a run plays.
void draw_view_picture(const Scene& scene, const viz::DataView& view, Surface surface,
                       const Rect& rect);

// The height of a view's card and the gap below it, in the smallest type and with seven rows.
float compact_card_height(const Scene& scene, const viz::DataView& view, float width,
                          std::span<const views::Overlaid> overlaid);

// How much of a stage of this width the views take, beside the network. 0: the run has no views, or
// the stage is too narrow for both.
float view_column_width(const Scene& scene, float stage_width);

}  // namespace netsplit::ui
