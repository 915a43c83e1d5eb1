// The sequence diagram in the window, with its headline and the buttons that step through it.
#pragma once

#include <cstdint>
#include <functional>

#include "ui/diagrams/sequence/sequence_rows.h"

namespace netsplit::ui {

struct Workspace;

class SequenceView {
 public:
  // In the lab, further buttons lead back to the network and copy the picture.
  // On the design screen, a button leads from the diagram to the cards, and from the cards back.
  enum class Buttons : std::uint8_t { basic, lab, design, cards };

  void frame(Workspace& workspace, const Rect& rect, Buttons buttons = Buttons::basic);
  // `draw_heading` replaces the headline, and returns where the steps can begin.
  void frame(Workspace& workspace, const Rect& rect, const std::function<float()>& draw_heading);

 private:
  SequenceRows rows_;
};

// Draws the headline and the buttons at the top of `rect`, and returns where the steps can begin.
// The explanation may be null.
float draw_steps_heading(Workspace& workspace, const Explanation* explanation, const Rect& rect,
                         SequenceView::Buttons buttons);

}  // namespace netsplit::ui
