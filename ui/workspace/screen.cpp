#include "ui/workspace/screen.h"

#include <algorithm>

#include "ui/analysis/frame_budget.h"
#include "ui/workspace/link_view.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {
namespace {

// A rewound run is simulated as far as it had been played, and at least to the user's last move.
bool restore_later_part(Workspace& workspace, LinkView& view) {
  constexpr std::uint64_t slice_steps = 64;
  if (workspace.pending_seek) return false;
  std::optional<Time> played_us = take_number(view, "played");
  for (const Input& input : workspace.session().setup().script) {
    if (input.by_hand) played_us = std::max(played_us.value_or(0), input.at_us);
  }
  const FrameBudget budget(frame_budget_ms);
  while (played_us && !workspace.simulate_to(*played_us, slice_steps)) {
    if (budget.has_time_after(slice_steps)) continue;
    view["played"] = std::to_string(*played_us);
    return false;
  }
  return true;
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
  if (workspace.is_live() && !workspace.has_storyline() &&
      timeline.head().now_us() > link.cursor_us)
    link.view["played"] = std::to_string(timeline.head().now_us());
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
