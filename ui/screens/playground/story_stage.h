// The stage of a playground: the network, and either the picture of its idea or the two outcomes of
// a trial of its remedy.
#pragma once

#include <vector>

#include "ui/diagrams/network/picker.h"
#include "ui/screens/playground/story.h"

namespace netsplit::ui {

class StoryStage {
 public:
  // Returns the inputs that the user has chosen on the network.
  std::vector<Input> draw(Workspace& workspace, const Story& story, const Rect& rect);

 private:
  void draw_picture(Workspace& workspace, const Rect& card);
  void choose_event(Workspace& workspace, const Rect& area);

  NetworkDrawing network_;
  NetworkPicker picker_;
  SpaceTimeDrawing diagram_;
};

}  // namespace netsplit::ui
