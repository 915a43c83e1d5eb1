// A recorded history as one works with it: what was found stands beside the diagram, or below it
// where the window is narrow. It takes the whole window, until one goes back to the experiment.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "ui/history/drawing.h"
#include "ui/history/open_history.h"
#include "ui/toolkit/json_builder.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

class HistoryPanel {
 public:
  // Opens a file as it was saved: a recorded history here, all else in the workspace. Errors: one
  // sentence; what is open stays.
  Status open_file(Workspace& workspace, std::string_view bytes, std::string_view name);

  // Hears from the host; false when there is none to show.
  bool follow(Workspace& workspace);
  void close();
  void frame(Workspace& workspace, const Rect& rect);
  // Takes the keys that are the history's own; false: the others may have them.
  bool keyboard(Workspace& workspace);

  bool working() const { return history_.working(); }
  // Adds the member "history" to the window's state (ui/accessibility.h) while one is shown.
  void write_state(JsonBuilder& out) const;

 private:
  void draw_head(Workspace& workspace, const Rect& rect);
  void diagram(Workspace& workspace, const Rect& rect);
  void arrange(const Rect& rect);
  void reveal_chosen();
  void act(Workspace& workspace);
  void results(Workspace& workspace, const Rect& rect);
  void verdict(Workspace& workspace, Column& column);
  void misfits(Workspace& workspace, Column& column);
  void chosen(Column& column) const;
  void explain() const;
  void choose_next(Workspace& workspace, bool back);

  OpenHistory history_;
  HistoryDrawing drawing_;
  Rect overview_;
  std::uint64_t opened_ = 0;  // the run that was open when it came; another one closes it
  bool moved_ = false;        // since the button went down
  bool on_overview_ = false;
  std::int64_t in_view_ = -1;  // the operation that was last scrolled to
};

}  // namespace netsplit::ui
