#include "ui/screens/playground/goals.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "core/library/library.h"
#include "ui/panels/panels.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/live.h"

namespace netsplit::ui {

const Scenario& original_playground(const Scene& scene) {
  const Scenario* listed = find_scenario(scene.scenario.id);
  const Playground& open = *scene.scenario.playground;
  const bool has_same_goals = listed != nullptr && listed->playground &&
                              listed->playground->goals == open.goals &&
                              listed->playground->storyline == open.storyline;
  return has_same_goals ? *listed : scene.scenario;
}

bool has_only_faults_of(const Scene& scene, const Goal& goal) {
  if (!goal.solution) return false;
  std::set<Action> planned;
  for (const PlannedMove& move : goal.solution->moves) {
    if (move.suggestion.strike) planned.insert(*move.suggestion.strike);
    for (const Input& input : move.suggestion.then) planned.insert(input.action);
  }
  const std::vector<Input>& schedule = scene.session().setup().script;
  return std::all_of(schedule.begin(), schedule.end(), [&](const Input& input) {
    return !is_users_fault(input) || planned.contains(input.action);
  });
}

bool GoalProgress::check(Workspace& workspace, const RunMoment& moment, const LiveReport& report,
                         const GoalEvidence& evidence) {
  const std::vector<Goal>& goals = workspace.scenario.playground->goals;
  met_.resize(goals.size());
  // A goal with a sequence reads up to half an hour of events, so a long run checks it less often.
  constexpr EventIndex long_run_events = 10'000;
  const Time second = moment.now_us / playback_second_us(moment.scenario);
  const bool checks_sequences = std::exchange(checked_second_, second) != second ||
                                !workspace.is_playing() ||
                                moment.session.events() < long_run_events;
  bool has_met_one = false;
  for (std::size_t i = 0; i < goals.size(); ++i) {
    if (met_[i] || (!checks_sequences && !goals[i].after.empty())) continue;
    if (!meets_goal(goals[i], moment, report, evidence)) continue;
    met_[i] = has_met_one = true;
    latest_ = {i, workspace.run_key(), workspace.timeline->cursor_step(), moment.now_us,
               workspace.compared_events.second};
    const std::string key = goal_key(workspace.scenario, i);
    if (workspace.is_figure || &original_playground(workspace) == &workspace.scenario ||
        workspace.saved.has_read(key) || workspace.is_as_linked())
      continue;
    workspace.saved.done.push_back(key);
    workspace.keep();
  }
  return has_met_one;
}

bool GoalProgress::is_met(const Workspace& workspace, std::size_t index) const {
  if (index < met_.size() && met_[index]) return true;
  return workspace.saved.has_read(goal_key(workspace.scenario, index)) &&
         &original_playground(workspace) != &workspace.scenario;
}

const Goal* GoalProgress::open_goal(const Workspace& workspace) const {
  const std::vector<Goal>& goals = workspace.scenario.playground->goals;
  for (std::size_t i = 0; i < goals.size(); ++i) {
    if (!is_met(workspace, i)) return &goals[i];
  }
  return nullptr;
}

// Any later fault or repair, by whomever, may have changed what the confirmation describes.
const Goal* GoalProgress::confirmed(const Scene& scene) const {
  constexpr Time shown_s = 12;
  if (!latest_ || latest_->run != scene.run_key()) return nullptr;
  const Time age_us = scene.timeline->cursor_us() - latest_->at_us;
  if (age_us < 0 || age_us > shown_s * playback_second_us(scene.scenario)) return nullptr;
  const std::vector<AppliedInput>& inputs = scene.timeline->journal().inputs();
  const auto later = std::partition_point(inputs.begin(), inputs.end(), [&](const auto& applied) {
    return applied.step <= latest_->step;
  });
  if (later != inputs.end() && later->step <= scene.timeline->cursor_step()) return nullptr;
  const Goal& goal = scene.scenario.playground->goals[latest_->index];
  return goal.pair && scene.compared_events.second != latest_->event ? nullptr : &goal;
}

namespace {

void draw_goal(Workspace& workspace, const GoalProgress& progress, Column& column,
               std::size_t index, std::string_view aside) {
  const Palette& p = palette();
  const Surface surface = ImGui::GetWindowDrawList();
  const Goal& goal = workspace.scenario.playground->goals[index];
  const std::string_view title = translated(workspace.scenario, goal.title);
  const bool is_met = progress.is_met(workspace, index);
  const bool is_next = &goal == progress.open_goal(workspace);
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
  const std::vector<Goal>& goals = workspace.scenario.playground->goals;
  const std::size_t count = goals.size();
  if (count == 0) return;
  if (compact) {
    const Goal* goal = progress.confirmed(workspace);
    if (goal == nullptr) goal = progress.open_goal(workspace);
    const auto shown = goal != nullptr ? static_cast<std::size_t>(goal - goals.data()) : count - 1;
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
