#include "ui/screens/playground/saved_drawings.h"

#include <algorithm>
#include <string>
#include <vector>

#include "ui/panels/panels.h"
#include "ui/screens/lesson/lesson_frame.h"
#include "ui/text/translation.h"
#include "ui/workspace/attempt_commands.h"
#include "ui/workspace/command_actions.h"

namespace netsplit::ui {
namespace {

// An embedded page saves nothing, and a board from a file is saved only as the last run.
bool saves_drawings(const Workspace& workspace) {
  return !workspace.embedded && !workspace.is_picture &&
         library_board_of(workspace.scenario) != nullptr &&
         workspace.attempts.reference().id == workspace.scenario.id;
}

// Clear does this, and so does the removal of a process that has events.
bool deletes_in_bulk(const Setup& before, const Setup& after) {
  return after.script.size() < before.script.size() &&
         (after.script.empty() || after.nodes.size() < before.nodes.size());
}

// A new document has no undo history, which could bring one drawing back in place of another.
Status open_saved_drawing(Workspace& workspace, const Attempt& drawing) {
  if (Status started = workspace.start(drawing.content.scenario, to::Playground{}); !started)
    return started;
  workspace.attempts.resume(workspace, drawing);
  workspace.attempts.detach();
  return Done{};
}

}  // namespace

void save_drawing(Workspace& workspace) {
  if (!saves_drawings(workspace)) return;
  const Setup& drawn = workspace.timeline->setup();
  const Setup& saved = workspace.attempts.shown().content.scenario.setup;
  if (drawn.nodes == saved.nodes && drawn.script == saved.script) return;
  if (deletes_in_bulk(saved, drawn)) workspace.attempts.detach();
  workspace.attempts.edit(workspace, attempt_content(workspace.edited()));
  // After a reload, the address of an overwritten version would look like somebody's share link.
  workspace.changed();
  workspace.tell_link();
}

bool shows_shared_drawing(const Workspace& workspace) {
  return saves_drawings(workspace) && workspace.attempts.is_shared();
}

void draw_saved_drawings(Workspace& workspace, Column& column) {
  if (!saves_drawings(workspace)) return;
  const Attempts& attempts = workspace.attempts;
  const std::vector<Attempt>& listed = attempts.listed();
  if (attempts.is_shared()) {
    const std::string_view title = t("This drawing came from a share link");
    const std::string_view text = t("Your edits are saved, and replace none of your own drawings.");
    draw_titled_card(column, Icon::link, palette().orange, title, text);
    workspace.controls.add_text(OutlineRole::text, std::string(title) + ". " + std::string(text));
  }
  Flow rows(column, control_row_height(workspace), px(6));
  const auto add_button = [&](const std::string& verb, const ButtonLook& look) {
    if (button(workspace.controls, "challenge." + verb, rows.take(button_width(look)), look))
      workspace.command("challenge", verb);
  };
  if (attempts.is_shared()) add_button("adopt", {.label = t("Make it mine")});
  if (!std::ranges::all_of(listed, [&](const Attempt& one) { return attempts.is_shown(one); }))
    add_button("attempts", {.icon = Icon::list, .label = t("My drawings ({})", {listed.size()})});
}

Status act_on_saved_drawings(Workspace& workspace, std::string_view action) {
  const auto [verb, value] = actions::parts_of(action, '=');
  if (!saves_drawings(workspace)) return Error{phrase("There is no such saved attempt.")};
  if (verb == "attempts") return show_attempts(workspace);
  if (verb == "adopt") {
    if (workspace.attempts.is_shared()) workspace.attempts.adopt(workspace);
    return Done{};
  }
  const Result<Attempt> chosen = chosen_attempt(workspace, verb, value);
  if (!chosen) return chosen.failure();
  return open_saved_drawing(workspace, chosen.value());
}

}  // namespace netsplit::ui
