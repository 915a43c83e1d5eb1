// The stage of a lesson, a playground or a challenge: the network, the data views with the step's
// evidence, and the space-time diagram where the lesson uses it.
#pragma once

#include <vector>

#include "ui/diagrams/network/drawing.h"
#include "ui/diagrams/network/picker.h"
#include "ui/diagrams/space_time/drawing.h"
#include "ui/screens/lesson/stage_cards.h"

namespace netsplit::ui {

class LessonStage {
 public:
  struct Drawn {
    Rect time_line;             // the place that is left for it
    std::vector<Input> chosen;  // by the user, among the offers
  };
  // Draws everything but the time line.
  Drawn draw(Scene& scene, Controls& controls, const Rect& rect, const Offers& offers);

 private:
  Rect draw_notes(const Rect& rect);
  void draw_diagram(Scene& scene, Controls& controls, const Rect& rect);

  NetworkDrawing network_;
  NetworkPicker picker_;
  SpaceTimeDrawing diagram_;
  StageCards cards_;
};

}  // namespace netsplit::ui
