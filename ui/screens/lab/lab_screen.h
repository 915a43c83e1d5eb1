// The lab: the open run with every tool, diagram and panel. In a frame of another page, it shows
// a figure, or only the network and its time.
#pragma once

#include "ui/panels/panels.h"
#include "ui/panels/top_bar.h"
#include "ui/screens/lab/lab_figure.h"
#include "ui/screens/lab/lab_state.h"
#include "ui/workspace/screen.h"

namespace netsplit::ui {

class LabScreen : public Screen {
 public:
  explicit LabScreen(LabState& state, ScreenKind kind = ScreenKind::lab)
      : Screen(kind), state_(state) {}

  void enter(Workspace& workspace) override;
  void leave(Workspace& workspace) override;
  void advance(Workspace& workspace, double dt_s) override;
  void draw(Workspace& workspace, const Rect& window) override;
  std::optional<Status> command(Workspace& workspace, std::string_view name,
                                std::string_view argument) override;
  ShareLink link(const Workspace& workspace) const override;
  bool restore(Workspace& workspace, LinkView& view) override;
  void show_editor(Workspace& workspace, bool is_shown) override;
  bool shows_panel(const Workspace& workspace, Panel panel) const override;
  void show_panel(Workspace& workspace, Panel panel, bool is_shown) override;
  void open_editor(Workspace& workspace, Section section, std::string_view field) override;
  EditorStatus editor_status(const Workspace& workspace) const override;
  void write_mirror(JsonBuilder& out, Workspace& workspace) override;
  bool is_pictured_as_run() const override { return true; }
  std::vector<Scene*> compared_scenes() const override { return panels_.compare.scenes(); }
  bool is_moving(const Workspace& workspace) const override;

 protected:
  virtual TopBar location(const Workspace& workspace) const;
  // As TopBar::own_controls.
  virtual float own_controls(Workspace& workspace, const Rect& room);
  TopBar own_top_bar(Workspace& workspace);

 private:
  void reset_editor_for_new_run(const Workspace& workspace);

  LabState& state_;
  Panels panels_;
  LabFigure figure_;
  std::uint64_t edited_run_ = 0;  // whose fields the scenario editor holds
  bool was_at_violation_ = false;
};

}  // namespace netsplit::ui
