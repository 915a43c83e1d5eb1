// A sequence diagram that scrolls below its names. The lab and the challenge view both use it.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string_view>

#include "ui/diagrams/sequence/sequence_drawing.h"
#include "ui/toolkit/widgets.h"

namespace netsplit::ui {

class SequenceRows {
 public:
  struct Focus {
    std::size_t row = 0;  // comes into view whenever it changes
    bool is_selected = true;
    bool prefers_end = false;  // as many of the later rows as fit come into view too
  };

  // Draws into the current region, and returns the row that was clicked.
  std::optional<std::size_t> frame(Controls& controls, std::string_view name,
                                   const std::shared_ptr<const Explanation>& explanation,
                                   Focus focus, const Rect& rect);

 private:
  float content_height(float width) const;
  void reveal(Focus focus, const Rect& body);
  void reveal_cause(const Rect& body);
  void scroll(const Rect& body);
  void draw_rows(Focus focus, const Rect& body) const;

  std::shared_ptr<const Explanation> explanation_;
  std::optional<SequenceDrawing> drawing_;
  Rect laid_out_in_;
  float laid_out_scale_ = 0;
  ImVec2 scroll_{0, 0};
  std::optional<std::size_t> revealed_row_;
};

}  // namespace netsplit::ui
