#include "ui/workspace/screen.h"

#include <algorithm>

#include "ui/workspace/link_view.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {
namespace {

// A rewound run is simulated as far as it had been played, and at least to the user's last move.
bool restore_later_part(Workspace& workspace, LinkView& view) {
  if (workspace.pending_seek) return false;
  if (view.contains("has_played")) return true;
  Time played_us = take_number(view, "played").value_or(0);
  for (const Input& input : workspace.session().setup().script) {
    if (input.by_hand) played_us = std::max(played_us, input.at_us);
  }
  view["has_played"] = "";  // the user may cancel the simulation
  workspace.restore_played_part(played_us);
  return !workspace.pending_seek;
}

}  // namespace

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
  if (workspace.played_us() > 0) link.view["played"] = std::to_string(workspace.played_us());
  describe_selection(workspace, link.view);
  return link;
}

bool Screen::restore(Workspace& workspace, LinkView& view) {
  return restore_later_part(workspace, view) && restore_selection(workspace, view);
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
