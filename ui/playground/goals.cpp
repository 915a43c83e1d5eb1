#include "ui/playground/goals.h"

#include <algorithm>
#include <string>

#include "core/library/library.h"
#include "ui/panels/panels.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui {

bool GoalProgress::check(Workspace& workspace, const RunMoment& moment, const LiveReport& report,
                         bool is_prevented) {
  const std::vector<Goal>& goals = workspace.scenario.playground->goals;
  const std::optional<std::size_t> before = latest_;
  met_.resize(goals.size());
  for (std::size_t i = 0; i < goals.size(); ++i) {
    if (met_[i] || !meets_goal(goals[i], moment, report, is_prevented)) continue;
    met_[i] = true;
    latest_ = i;
    const Scenario* listed = find_scenario(workspace.scenario.id);
    const std::string key = goal_key(workspace.scenario.id, i);
    if (listed == nullptr || listed->playground != workspace.scenario.playground ||
        workspace.saved.has_read(key))
      continue;
    workspace.saved.done.push_back(key);
    workspace.keep();
  }
  return latest_ != before;
}

bool GoalProgress::is_met(const Workspace& workspace, std::size_t index) const {
  return (index < met_.size() && met_[index]) ||
         workspace.saved.has_read(goal_key(workspace.scenario.id, index));
}

std::size_t GoalProgress::next(const Workspace& workspace) const {
  std::size_t index = 0;
  while (index < workspace.scenario.playground->goals.size() && is_met(workspace, index)) ++index;
  return index;
}

const Goal* GoalProgress::latest(const Scene& scene) const {
  const std::vector<Goal>& goals = scene.scenario.playground->goals;
  return latest_ && *latest_ < goals.size() ? &goals[*latest_] : nullptr;
}

namespace {

void draw_goal(Workspace& workspace, const GoalProgress& progress, Column& column,
               std::size_t index, std::string_view aside) {
  const Palette& p = palette();
  const Surface surface = ImGui::GetWindowDrawList();
  const Goal& goal = workspace.scenario.playground->goals[index];
  const std::string_view title = translated(workspace.scenario, goal.title);
  const bool is_met = progress.is_met(workspace, index);
  const bool is_next = index == progress.next(workspace);
  const Rect row = column.take(px(25));
  const ImVec2 box{row.x + px(9), row.center().y};
  if (is_met) {
    surface.disc(box, px(9), p.green);
    draw_icon(surface, Icon::check, box, px(10), p.panel);
  } else {
    surface.ring(box, px(8), is_next ? p.text : p.muted, px(1.6f));
  }
  const float room = row.w - px(26) - draw::text_width(Type::caption, aside);
  const Type type = is_next ? Type::strong : Type::body;
  draw::text_in(surface, {row.x + px(26), row.y, room, row.h},
                draw::text_width(type, title) <= room ? type : Type::small,
                is_next ? p.text : p.muted, title);
  draw::text_in(surface, row, Type::caption, p.muted, aside, Align::right);
  workspace.controls.add_text(OutlineRole::text,
                              is_met ? t("{} (done)", {title}) : std::string(title));
}

}  // namespace

void draw_goals(Workspace& workspace, const GoalProgress& progress, Column& column, bool compact) {
  const std::size_t count = workspace.scenario.playground->goals.size();
  if (count == 0) return;
  const std::size_t shown = std::min(progress.next(workspace), count - 1);
  if (compact) {
    draw_goal(workspace, progress, column, shown, t("{}/{}", {shown + 1, count}));
  } else {
    for (std::size_t i = 0; i < count; ++i) draw_goal(workspace, progress, column, i, {});
  }
  column.skip(compact ? 3 : 8);
}

void write_goals(JsonBuilder& out, const Workspace& workspace, const GoalProgress& progress) {
  out.key("goals").open('[');
  const std::vector<Goal>& goals = workspace.scenario.playground->goals;
  for (std::size_t i = 0; i < goals.size(); ++i) {
    out.open('{').key("title").text(translated(workspace.scenario, goals[i].title));
    out.key("met").flag(progress.is_met(workspace, i)).close('}');
  }
  out.close(']');
}

}  // namespace netsplit::ui
