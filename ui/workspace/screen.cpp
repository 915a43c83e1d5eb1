#include "ui/workspace/screen.h"

#include "ui/workspace/link_view.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

void Screen::advance(Workspace& workspace, double dt_s) { workspace.advance_run(dt_s); }

std::optional<Status> Screen::command(Workspace& /*workspace*/, std::string_view /*name*/,
                                      std::string_view /*argument*/) {
  return std::nullopt;
}

ShareLink Screen::link(const Workspace& workspace) const {
  const Timeline& timeline = *workspace.timeline;
  ShareLink link;
  link.scenario = workspace.edited();
  link.compared = workspace.compared;
  link.cursor_us = timeline.cursor_us();
  const bool is_at_step = timeline.cursor_us() == workspace.session().now_us();
  link.cursor_step = is_at_step ? static_cast<std::int64_t>(timeline.cursor_step()) : -1;
  describe_selection(workspace, link.view);
  return link;
}

bool Screen::restore(Workspace& workspace, LinkView& view) {
  return restore_selection(workspace, view);
}

Status Screen::change_code(Workspace& workspace, const std::string& source, CodeChange change) {
  return ui::change_code(workspace, source, change);
}

void Screen::show_editor(Workspace& workspace, bool is_shown) {
  if (is_shown == (kind_ == ScreenKind::design)) return;
  workspace.go_to(is_shown ? Destination(to::Design{}) : Destination(to::Lab{}));
}

void PageScreen::enter(Workspace& workspace) {
  workspace.stop();
  workspace.pending_seek.reset();
  workspace.effects.clear();
}

}  // namespace netsplit::ui
