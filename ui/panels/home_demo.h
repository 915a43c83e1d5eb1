// The live cluster on the first screen. A click on a node crashes or restarts it, and a stroke
// across links cuts or heals them. It needs no tool to be chosen first.
#pragma once

#include "ui/network/drawing.h"
#include "ui/toolkit/json_builder.h"
#include "ui/views/stage.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

class HomeDemo : private NetworkDrawing {
 public:
  explicit HomeDemo(const Workspace& window);

  void advance(const Workspace& window, double dt_s);
  // These draw into the current region, and record their controls in the window.
  void draw_network(Workspace& window, const Rect& rect);
  void draw_data(Workspace& window, const Rect& rect);
  void draw_latest_event(const Rect& rect);

  bool moving() const { return run_.playing || run_.pending_seek.has_value(); }
  void write_state(JsonBuilder& out);

 private:
  void buttons(Workspace& window, const Rect& row);
  void press_nodes(Workspace& window);
  void cut_links(const Workspace& window, const Rect& rect);
  void open_in_lab(Workspace& window);

  Workspace run_;
  ViewStack views_;
};

}  // namespace netsplit::ui
