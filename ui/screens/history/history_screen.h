// A recorded history as one works with it: what was found stands beside the diagram, or below it
// where the window is narrow.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "ui/diagrams/history_chart/drawing.h"
#include "ui/screens/history/open_history.h"
#include "ui/toolkit/json_builder.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

// Opens a file as it was saved: a recorded history on its screen, and anything else as a run.
// Errors: one sentence; what is open stays.
Status open_any_file(Workspace& workspace, std::string_view bytes, std::string_view name);

class HistoryScreen : public PageScreen {
 public:
  explicit HistoryScreen(to::History file)
      : PageScreen(ScreenKind::history), file_(std::move(file)) {}

  void enter(Workspace& workspace) override;
  void advance(Workspace& workspace, double dt_s) override;
  void draw(Workspace& workspace, const Rect& window) override;
  void write_mirror(JsonBuilder& out, Workspace& workspace) override;
  std::string short_address(const Workspace& workspace) const override;
  std::optional<std::string> shared_text() const override;
  bool is_working() const override { return history_.working(); }

 private:
  void keyboard(Workspace& workspace);
  void diagram(Workspace& workspace, const Rect& rect);
  void arrange(const Rect& rect);
  void reveal_chosen();
  void act(Workspace& workspace);
  void results(Workspace& workspace, const Rect& rect);
  void verdict(Workspace& workspace, Column& column);
  void misfits(Workspace& workspace, Column& column);
  void chosen(Controls& controls, Column& column) const;
  void explain() const;
  void choose_next(Workspace& workspace, bool back);

  to::History file_;  // until it is opened
  OpenHistory history_;
  HistoryDrawing drawing_;
  Rect overview_;
  bool moved_ = false;  // since the button went down
  bool on_overview_ = false;
  std::int64_t in_view_ = -1;  // the operation that was last scrolled to
};

}  // namespace netsplit::ui
