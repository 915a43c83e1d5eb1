// A playground's space-time diagram in which the user draws. A drag from one line to another sends
// a message, and a drag along a line moves an event. A click selects an event, or adds one.
#pragma once

#include <optional>
#include <string>

#include "ui/diagrams/space_time/drawing.h"
#include "ui/screens/playground/strokes.h"

namespace netsplit::ui {

// Whether the user can draw in this playground's diagram.
bool accepts_strokes(const Scene& scene);
// "anna sends to ben"
std::string drawn_event_text(const Scene& scene, const DrawnEvent& drawn);

class DiagramEditor : public SpaceTimeDrawing {
 public:
  // Requires: the diagram has just been drawn in `area`, and accepts strokes.
  void edit(RunDocument& document, const Rect& area);

 private:
  struct Press {
    ImVec2 at;
    NodeId node;
    std::optional<DrawnEvent> grabbed;  // its part is `whole` for a press on the arrow
    bool is_on_line = false;
    bool is_drag = false;
  };

  NodeId node_at(float y) const;
  double shift_at(NodeId node, Time Place::*scale, double at_us) const;
  Time time_at(const Scene& scene, NodeId node, float x) const;
  ImVec2 point_of(const Scene& scene, NodeId node, Time at_us) const;
  ImVec2 point_of(const Scene& scene, EventIndex event) const;
  Press press_at(const Scene& scene, ImVec2 point) const;
  std::optional<Stroke> dragged_stroke(const Scene& scene, const Press& press, ImVec2 to) const;
  void click_at(RunDocument& document, const Press& press) const;
  void draw_preview(const Scene& scene, const Stroke& stroke) const;
  void follow_pointer(RunDocument& document, const Rect& area);
  void add_handles(RunDocument& document);

  std::optional<Press> press_;
  std::string revealed_focus_;  // the diagram scrolls to an event once, when it gets the focus
  OpenRun::RunKey edited_run_;
};

}  // namespace netsplit::ui
