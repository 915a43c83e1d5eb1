// An explanation as a sequence diagram: a column for each node, and a row for each step.
#pragma once

#include <cstddef>
#include <optional>

#include "core/explain/explanation.h"
#include "ui/diagrams/sequence/sequence_layout.h"
#include "ui/toolkit/draw.h"

namespace netsplit::ui {

// Coordinates are relative to the top left corner of the rows. The names are drawn separately, so
// that they can stay in place while the rows scroll.
class SequenceDrawing {
 public:
  // The diagram becomes wider than `width` if its columns need that. `explanation` must outlive it.
  SequenceDrawing(const Explanation& explanation, float width)
      : explanation_(explanation), layout_(explanation, width) {}

  float width() const { return layout_.width(); }
  float height() const { return layout_.height(); }
  float names_height() const { return px(layout_.staggers_names() ? 54 : 44); }
  // One for each step, and then one for the violation, if there is one.
  std::size_t row_count() const { return layout_.rows().size(); }
  Rect row_rect(std::size_t row) const {
    return {0, layout_.rows()[row].top, width(), layout_.rows()[row].height};
  }
  float focus_x(std::size_t row) const { return layout_.rows()[row].label.rect.center().x; }

  void draw_names(Surface surface, ImVec2 origin) const;
  // `visible` is in the coordinates of the surface. Rows outside it are skipped.
  void draw_rows(Surface surface, ImVec2 origin, std::optional<std::size_t> selected,
                 std::optional<Rect> visible = std::nullopt) const;

 private:
  ImU32 color_of(const ExplainedStep& step) const;
  void draw_lifelines(Surface surface, ImVec2 origin) const;
  void draw_journey(Surface surface, ImVec2 origin, std::size_t index) const;
  void draw_arrow(Surface surface, ImVec2 origin, std::size_t index) const;
  void draw_words(Surface surface, ImVec2 origin, std::size_t index) const;
  void draw_violation(Surface surface, ImVec2 origin) const;

  const Explanation& explanation_;
  SequenceLayout layout_;
};

}  // namespace netsplit::ui
