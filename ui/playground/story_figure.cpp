#include "ui/playground/story_figure.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "core/base/names.h"
#include "core/scenario/remedy.h"
#include "ui/panels/figure_frame.h"
#include "ui/playground/next_move.h"
#include "ui/playground/story_status.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/toolkit/sliders.h"
#include "ui/workspace/live.h"

namespace netsplit::ui {
namespace {

// A figure has no introduction, so it takes the sentence's place until the reader acts.
FigureCaption story_caption(const Workspace& workspace, const Story& story) {
  StoryStatus status = story_status(workspace, story);
  const bool is_calm = status.name == enumerator_name_of(LiveStatus::working) &&
                       workspace.compared_events.second == no_event;
  if (is_calm && latest_user_input(workspace) == nullptr && !workspace.scenario.summary.empty())
    return {{}, {}, std::string(translated(workspace.scenario, workspace.scenario.summary))};
  if (!status.price.empty()) status.sentence += " " + status.price;
  return {status.tone, std::move(status.headline), std::move(status.sentence)};
}

// A figure ends with its remedy's verdict. It then offers the fault again, and leaves the goals
// that need other settings to the full playground.
std::optional<StageAction> figure_move(const Workspace& workspace, const Story& story) {
  std::optional<StageAction> move = next_move(workspace, story);
  const Outcomes* outcomes = story.comparison.outcomes(workspace);
  const bool has_ended = (outcomes != nullptr && outcomes->trial.verdict == TrialVerdict::held) ||
                         (move && move->name == "status.setting" &&
                          is_remedy_on(workspace.scenario, workspace.session()));
  const bool is_waiting = move && move->name == "status.continue";  // the play button does that
  if (has_ended && !workspace.scenario.playground->suggestions.empty())
    return StageAction{"suggestion.0", suggestion_label(workspace, 0), "suggestion:0"};
  if (move && !is_waiting) return move;
  for (const StageAction& other : other_moves(workspace, story, move)) {
    if (other.name != "status.continue") return other;
  }
  return std::nullopt;
}

std::string draw_story_controls(Workspace& workspace, const Story& story, const FigurePlaces& at) {
  const std::optional<StageAction> move = figure_move(workspace, story);
  const bool has_remedy = remedy_of(workspace.scenario) != nullptr;
  const std::string remedy = has_remedy ? capitalized(remedy_name(workspace)) : "";
  const float remedy_width = switch_width() + px(14) + draw::text_width(Type::body, remedy);
  std::string command;
  Rect row = at.controls;
  Rect remedy_place{row.x, row.bottom() + px(2), row.w, row.h};
  if (has_remedy && !at.is_narrow) {
    remedy_place = {row.right() - remedy_width, row.y, remedy_width, row.h};
    row.w -= remedy_width + px(12);
  }
  if (figure_play_button(workspace, row, !move && !workspace.is_playing())) command = "toggle_play";
  if (move) {
    ButtonLook look{.label = move->label, .loud = true};
    look.left = button_width(look) > row.w;  // the label then takes two lines
    if (!at.is_narrow) row.w = std::min(row.w, button_width(look) + px(12));
    if (button(workspace.controls, move->name, row, look)) command = move->command;
  }
  const bool is_on = is_remedy_on(workspace.scenario, workspace.session());
  if (has_remedy && switch_control(workspace.controls, "set.remedy", remedy_place, is_on, remedy))
    command = is_on ? "remedy:off" : "remedy:on";
  return command;
}

}  // namespace

void draw_story_figure(Workspace& workspace, const Story& story, StoryStage& stage,
                       const Rect& window) {
  const FigurePlaces at =
      arrange_figure(workspace, window, 2, remedy_of(workspace.scenario) != nullptr ? 2 : 1);
  begin_region("figure foot", at.foot, palette().panel);
  draw_figure_caption(workspace.controls, at.caption, story_caption(workspace, story));
  const std::string command = workspace.is_picture ? "" : draw_story_controls(workspace, story, at);
  end_region();
  for (Input& input : stage.draw(workspace, story, at.stage)) workspace.apply(std::move(input));
  (void)top_bar(workspace, at.head,
                {.title = translated(workspace.scenario, workspace.scenario.title)});
  if (!command.empty()) workspace.command(command, {});
}

}  // namespace netsplit::ui
