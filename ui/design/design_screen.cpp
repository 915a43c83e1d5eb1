#include "ui/design/design_screen.h"

#include "ui/text/strings.h"

namespace netsplit::ui {

void DesignScreen::enter(Workspace& workspace) {
  workspace.stage.has_code_editor = true;
  show_editor(workspace, true);
  workspace.hints.shown = false;
  LabScreen::enter(workspace);
}

TopBar DesignScreen::location(const Workspace& workspace) const {
  return {.section = t("My designs"),
          .section_command = "start:designs",
          .title = LabScreen::location(workspace).title};
}

}  // namespace netsplit::ui
