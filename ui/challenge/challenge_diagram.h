// The challenge view's sequence diagram, which scrolls to follow the run.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>

#include "ui/sequence/sequence_drawing.h"
#include "ui/toolkit/widgets.h"

namespace netsplit::ui {

class ChallengeDiagram {
 public:
  // `position` is the number of steps up to the cursor. Without it no row can be selected, and a
  // new diagram opens at its end. Returns the command that the player gave, or nothing.
  std::string frame(Controls& controls, const std::shared_ptr<const Explanation>& explanation,
                    std::optional<std::size_t> position, const Rect& rect);

 private:
  float content_height(float width) const;
  void reveal(std::size_t position, const Rect& body);
  void scroll(const Rect& body);
  void draw_rows(std::optional<std::size_t> position, const Rect& body) const;

  std::shared_ptr<const Explanation> explanation_;
  std::optional<SequenceDrawing> drawing_;
  Rect laid_out_in_;
  float laid_out_scale_ = 0;
  ImVec2 scroll_{0, 0};
  std::optional<std::size_t> revealed_;
};

}  // namespace netsplit::ui
