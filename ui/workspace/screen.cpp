#include "ui/workspace/screen.h"

#include "ui/workspace/workspace.h"

namespace netsplit::ui {

void Screen::advance(Workspace& workspace, double dt_s) { workspace.advance_run(dt_s); }

std::optional<Status> Screen::command(Workspace& /*workspace*/, std::string_view /*name*/,
                                      std::string_view /*argument*/) {
  return std::nullopt;
}

std::string Screen::address(const Workspace& workspace) const {
  const ShareLink shown = link(workspace);
  // A frame in another page shows every run in the lab, which is no choice of the user's.
  const bool is_framed = workspace.embedded && kind_ == ScreenKind::lab;
  return address_of_run(is_framed ? screen_of_link(shown) : kind_, shown);
}

ShareLink Screen::link(const Workspace& workspace) const {
  const Timeline& timeline = *workspace.timeline;
  ShareLink link;
  link.scenario = workspace.edited();
  link.compared = workspace.compared;
  link.cursor_us = timeline.cursor_us();
  const bool is_at_step = timeline.cursor_us() == workspace.session().now_us();
  link.cursor_step = is_at_step ? static_cast<std::int64_t>(timeline.cursor_step()) : -1;
  return link;
}

void Screen::share(Workspace& workspace) {
  workspace.share();  // the link is copied at once, and the dialog offers the rest
  workspace.overlay = Overlay::share;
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

void PageScreen::share(Workspace& workspace) { workspace.copy_address(); }

}  // namespace netsplit::ui
