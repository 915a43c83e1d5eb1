// The sequence diagram in the window, with its title and the buttons that step through it.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>

#include "ui/sequence/sequence_drawing.h"

namespace netsplit::ui {

struct Workspace;

class SequenceView {
 public:
  void frame(Workspace& workspace, const Rect& rect);

 private:
  void lay_out(const Workspace& workspace, float width);
  void scroll(const Workspace& workspace, const Rect& body);
  void rows(Workspace& workspace, const Rect& body);

  std::shared_ptr<const Explanation> explanation_;
  std::optional<SequenceDrawing> drawing_;
  float laid_out_width_ = 0;
  float laid_out_scale_ = 0;
  ImVec2 scroll_{0, 0};
  std::optional<std::size_t> revealed_row_;
};

}  // namespace netsplit::ui
