#include "ui/screens/playground/playground_figure.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "core/base/names.h"
#include "core/scenario/playgrounds/remedy.h"
#include "ui/panels/figure_frame.h"
#include "ui/screens/playground/next_move.h"
#include "ui/screens/playground/playground_status.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/toolkit/sliders.h"
#include "ui/workspace/live.h"

namespace netsplit::ui {
namespace {

// A figure has no introduction, so the summary takes the sentence's place while there is no news.
std::optional<std::string> quiet_caption(const Workspace& workspace,
                                         const PlaygroundStatus& status) {
  const bool is_calm = status.name == enumerator_name_of(LiveStatus::working);
  if (workspace.compared_events.second != no_event || (!is_calm && !status.is_settling))
    return std::nullopt;
  if (workspace.live.plan.size() > 0)
    return std::string(t("Your move is waiting for the right moment."));
  if (is_calm && latest_user_input(workspace) != nullptr) return std::nullopt;
  // The summary describes the system without its remedy.
  if (is_remedy_on(workspace.scenario, workspace.session()))
    return t("The system now runs with {}.", {remedy_name(workspace)});
  if (workspace.scenario.summary.empty()) return std::nullopt;
  return std::string(translated(workspace.scenario, workspace.scenario.summary));
}

FigureCaption playground_caption(const Workspace& workspace, const PlaygroundState& state) {
  PlaygroundStatus status = playground_status(workspace, state);
  // The picture has the details, so the goal's confirmation can explain them. It never hides
  // harm of another kind.
  const Goal* met = workspace.is_playing() ? nullptr : state.goals.confirmed(workspace);
  if (met != nullptr && !met->pair && has_only_faults_of(workspace, *met)) {
    const bool is_harmed =
        status.tone == viz::Status::bad || state.report().status == LiveStatus::blocked;
    const bool names_status = met->status && status.name == enumerator_name_of(*met->status);
    const std::string confirmation(translated(workspace.scenario, met->confirmation));
    if (!names_status && !is_harmed) return {{}, {}, confirmation};
    if (names_status) status.sentence = confirmation;
  }
  if (const auto quiet = quiet_caption(workspace, status)) return {{}, {}, *quiet};
  const bool is_building_up = status.tone == viz::Status::plain && state.report().faults.any() &&
                              state.guide.goal() != nullptr && state.guide.is_on_course(workspace);
  if (is_building_up) status.sentence += " " + std::string(t("Watch what happens next."));
  if (!status.price.empty()) status.sentence += " " + status.price;
  return {status.tone, std::move(status.headline), std::move(status.sentence)};
}

// A figure ends with its remedy's verdict, or else with its last goal. It leaves the goals that
// need other settings to the full playground.
bool has_ended(const Workspace& workspace, const PlaygroundState& state,
               const std::optional<StageAction>& move) {
  const Outcomes* outcomes = state.comparison.outcomes(workspace);
  if (outcomes != nullptr && outcomes->trial.verdict == TrialVerdict::held) return true;
  if (move && move->name == "status.setting")
    return is_remedy_on(workspace.scenario, workspace.session());
  return state.goals.open_goal(workspace) == nullptr && unused_remedy(workspace) == nullptr &&
         !state.report().faults.needs_repair && !workspace.live.is_replaying;
}

// After its end, a built-in figure offers to begin again. Any other offers its first fault, as does
// one whose reader has only switched on the remedy. A button that serves a goal takes its title.
std::optional<StageAction> figure_move(const Workspace& workspace, const PlaygroundState& state) {
  if (workspace.live.stop_us != never_us && !workspace.live.is_replaying)
    return authors_faults_action(workspace);
  std::optional<StageAction> move = next_move(workspace, state);
  if (move && move->name == "status.pair")
    move->label = translated(workspace.scenario, state.goals.open_goal(workspace)->title);
  const bool is_waiting = move && move->name == "status.continue";  // the play button does that
  if (has_ended(workspace, state, move)) {
    const bool is_built_in = &original_playground(workspace) != &workspace.scenario;
    const bool has_acted =
        latest_user_input(workspace) != nullptr || state.goals.open_goal(workspace) == nullptr;
    if (is_built_in && has_acted)
      return StageAction{"status.again", std::string(t("Try it again")),
                         "learn:" + workspace.scenario.id};
    if (!workspace.scenario.playground->suggestions.empty())
      return StageAction{"suggestion.0", suggestion_label(workspace, 0), "suggestion:0"};
  }
  if (move && !is_waiting) return move;
  for (const StageAction& other : other_moves(workspace, state, move)) {
    if (other.name != "status.continue") return other;
  }
  return std::nullopt;
}

void draw_playground_controls(Workspace& workspace, const PlaygroundState& state,
                              const FigurePlaces& at) {
  const std::optional<StageAction> move = figure_move(workspace, state);
  const bool has_remedy = remedy_of(workspace.scenario) != nullptr;
  const std::string remedy = has_remedy ? capitalized(remedy_name(workspace)) : "";
  const float remedy_width = switch_width() + px(14) + draw::text_width(Type::body, remedy);
  Rect row = at.controls;
  Rect remedy_place{row.x, row.bottom() + px(2), row.w, row.h};
  if (has_remedy && !at.is_narrow) {
    remedy_place = {row.right() - remedy_width, row.y, remedy_width, row.h};
    row.w -= remedy_width + px(12);
  }
  if (figure_play_button(workspace, row, !move && !workspace.is_playing()))
    workspace.command("toggle_play");
  if (move) {
    workspace.controls.default_focus = move->name;  // the keyboard follows the main button
    ButtonLook look{.label = move->label, .loud = move->name != "status.again"};
    look.left = button_width(look) > row.w;  // the label then takes two lines
    if (!at.is_narrow) row.w = std::min(row.w, button_width(look) + px(12));
    if (button(workspace.controls, move->name, row, look)) workspace.command(move->command);
  }
  const bool is_on = is_remedy_on(workspace.scenario, workspace.session());
  if (has_remedy && switch_control(workspace.controls, "set.remedy", remedy_place, is_on, remedy))
    workspace.command("remedy", is_on ? "off" : "on");
}

}  // namespace

std::optional<StageAction> authors_faults_action(const Scene& scene) {
  if (scene.live.stop_us == never_us || scene.is_playing()) return std::nullopt;
  const bool has_begun = latest_user_input(scene) != nullptr;
  return StageAction{"status.authors_faults",
                     std::string(has_begun ? t("Continue") : t("Play the faults")), "play"};
}

bool continue_playground_figure(Workspace& workspace, const PlaygroundState& state) {
  if (state.is_busy() || workspace.pending_seek) return true;
  const std::optional<StageAction> move = next_move(workspace, state);
  if (has_ended(workspace, state, move)) return false;
  if (move) workspace.command(move->command, {});
  return true;
}

void draw_playground_figure(Workspace& workspace, const PlaygroundState& state,
                            PlaygroundStage& stage, const Rect& window) {
  const FigurePlaces at =
      arrange_figure(workspace, window, 2, remedy_of(workspace.scenario) != nullptr ? 2 : 1);
  begin_region("figure foot", at.foot, palette().panel);
  draw_figure_caption(workspace.controls, at.caption, playground_caption(workspace, state));
  if (!workspace.is_picture) draw_playground_controls(workspace, state, at);
  end_region();
  for (Input& input : stage.draw(workspace, staged_runs(workspace, state), at.stage))
    workspace.apply(std::move(input));
  top_bar(workspace, at.head,
          {.title = std::string(translated(workspace.scenario, workspace.scenario.title))});
}

}  // namespace netsplit::ui
