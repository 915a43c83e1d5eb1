// The lab: the open run with every tool, diagram and panel. In a frame of another page, it shows
// only the network and its time.
#pragma once

#include "ui/panels/panels.h"
#include "ui/panels/top_bar.h"
#include "ui/workspace/screen.h"

namespace netsplit::ui {

class LabScreen : public Screen {
 public:
  explicit LabScreen(ScreenKind kind = ScreenKind::lab) : Screen(kind) {}

  void enter(Workspace& workspace) override;
  void draw(Workspace& workspace, const Rect& window) override;
  void write_mirror(JsonBuilder& out, Workspace& workspace) override;
  std::vector<Scene*> compared_scenes() const override { return panels_.compare.scenes(); }
  bool is_moving(const Workspace& workspace) const override;

 protected:
  virtual TopBar location(const Workspace& workspace) const;

 private:
  Panels panels_;
};

}  // namespace netsplit::ui
