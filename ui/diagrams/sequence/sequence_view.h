// The sequence diagram in the window, with its headline and the buttons that step through it.
#pragma once

#include <cstdint>

#include "ui/diagrams/sequence/sequence_rows.h"

namespace netsplit::ui {

struct Workspace;

class SequenceView {
 public:
  // In the lab, further buttons lead back to the network and copy the picture.
  enum class Buttons : std::uint8_t { basic, lab };

  void frame(Workspace& workspace, const Rect& rect, Buttons buttons = Buttons::basic);

 private:
  SequenceRows rows_;
};

}  // namespace netsplit::ui
