// The design screen: the user's code in the host's editor, beside its run.
#pragma once

#include "ui/lab/lab_screen.h"

namespace netsplit::ui {

// Requires: the open run's protocol is a script.
class DesignScreen : public LabScreen {
 public:
  explicit DesignScreen(LabState& state) : LabScreen(state, ScreenKind::design) {}

  void enter(Workspace& workspace) override;

 private:
  TopBar location(const Workspace& workspace) const override;
};

}  // namespace netsplit::ui
