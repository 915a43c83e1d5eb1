// The live cluster on the home screen. It has a run of its own, so that playing with it does not
// replace the user's work.
#pragma once

#include <cstdint>
#include <optional>

#include "ui/diagrams/network/drawing.h"
#include "ui/diagrams/network/picker.h"
#include "ui/diagrams/views/stage.h"
#include "ui/toolkit/json_builder.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

class HomeDemo {
 public:
  explicit HomeDemo(const Workspace& window);

  void advance(const Workspace& window, double dt_s);
  // These draw into the current region, and record their controls in the window.
  void draw_network(Workspace& window, const Rect& rect);
  void draw_data(Workspace& window, const Rect& rect);
  void draw_latest_event(const Rect& rect);
  // Opens the run in the lab if the user has asked for that. Requires: the drawing is over.
  void finish_frame(Workspace& window);

  bool moving() const { return run_.is_playing() || run_.pending_seek.has_value(); }
  void write_state(JsonBuilder& out);

 private:
  void buttons(Workspace& window, const Rect& row);

  RunDocument run_;
  NetworkDrawing network_;
  NetworkPicker picker_;
  ViewStack views_;
  bool opens_lab_ = false;
  std::optional<std::uint64_t> step_for_lab_;  // without one, the lab shows the present moment
};

}  // namespace netsplit::ui
