// The sequence diagram in the window, with its title and the buttons that step through it.
#pragma once

#include "ui/sequence/sequence_rows.h"

namespace netsplit::ui {

struct Workspace;

class SequenceView {
 public:
  void frame(Workspace& workspace, const Rect& rect);

 private:
  SequenceRows rows_;
};

}  // namespace netsplit::ui
