// The ways to a protocol's code: the JavaScript twin, and the code that came with a share link.
#include "core/library/library.h"
#include "ui/panels/panels.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/code_edit.h"

namespace netsplit::ui {
namespace {

void code_button(Workspace& workspace, Column& column, std::string_view label) {
  const ButtonLook look{.icon = Icon::code, .label = label, .left = true, .type = Type::caption};
  command_row(workspace, column, "code.open", look, "code");
}

// The library's own script, unchanged, needs no word of caution before its lesson.
bool has_library_script(const Workspace& workspace) {
  const std::string* code = code_of(workspace);
  const Scenario* known = code == nullptr ? nullptr : find_scenario(workspace.scenario.id);
  return known != nullptr && known->setup.code.text != nullptr && *known->setup.code.text == *code;
}

}  // namespace

void carried_code_panel(Workspace& workspace, Column& column) {
  if (code_of(workspace) == nullptr || has_library_script(workspace)) return;
  column.heading(t("Code"));
  column.paragraph(
      Type::body, mix(palette().muted, palette().text, 0.6f),
      workspace.host.edit_code  // only the page has a sandbox on every system
          ? std::string(t("This run includes its author's code. The code runs in a sandbox, with "
                          "no access to the network, your files or this page."))
          : t("This run includes its author's code."));
  column.skip(8);
  code_button(workspace, column,
              workspace.host.edit_code ? t("Show the code") : t("Save the code"));
  column.skip(10);
}

void twin_panel(Workspace& workspace, Column& column) {
  if (!has_twin(workspace) && !has_library_script(workspace)) return;
  column.heading(t("Code"));
  code_button(workspace, column, t("Open as code"));
  column.skip(10);
}

}  // namespace netsplit::ui
