// The lesson view's stage: the network, the data views with the step's evidence, the space-time
// diagram where the lesson uses it, and the time line.
#pragma once

#include <functional>
#include <string>

#include "ui/lesson/stage_cards.h"
#include "ui/network/drawing.h"
#include "ui/space_time/drawing.h"

namespace netsplit::ui {

class LessonStage {
 public:
  // Returns the command that the reader gave, or nothing.
  std::string frame(Scene& scene, Controls& controls, const Rect& rect);
  // Draws everything but the time line, and returns the place for that. `draw_targets` adds what
  // can be pressed in the network.
  Rect draw(Scene& scene, Controls& controls, const Rect& rect,
            const std::function<void()>& draw_targets);

 private:
  void draw_diagram(Scene& scene, const Rect& rect);

  NetworkDrawing network_;
  SpaceTimeDrawing diagram_;
  StageCards cards_;
};

}  // namespace netsplit::ui
