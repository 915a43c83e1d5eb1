#include "ui/screens/playground/storyline_figure.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/scenario/playgrounds/remedy.h"
#include "ui/panels/storyline_bar.h"
#include "ui/screens/playground/playground_figure.h"
#include "ui/screens/playground/playground_status.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/live.h"

namespace netsplit::ui {
namespace {

// A violation from before the reader's latest move is no longer what the cards show.
std::optional<Incident> present_trouble(const Scene& run) {
  const LiveReport report = assess({run.scenario, run.session(), run.timeline->trace(),
                                    run.views.shown(), run.timeline->cursor_us()});
  const AppliedInput* move = latest_user_input(run);
  const Incident* violation = report.latest(LiveStatus::violated);
  if (violation != nullptr && (move == nullptr || violation->from_us > move->input.at_us))
    return *violation;
  for (const LiveStatus kind : {LiveStatus::blocked, LiveStatus::unavailable}) {
    const Incident* trouble = report.latest(kind);
    if (trouble != nullptr && trouble->to_us == never_us) return *trouble;
  }
  return std::nullopt;
}

std::string trouble_sentence(const Scene& run) {
  const std::optional<Incident> trouble = present_trouble(run);
  if (!trouble) return run.views.shown_text(run.views.shown().summary);
  const std::string text = capitalized(run.views.shown_text(trouble->sentence));
  return text.ends_with('.') ? text : text + ".";
}

// The cards of a storyline speak for themselves, so only the reader's own run gets flags.
std::vector<StagedRun> storyline_runs(Workspace& workspace, const FigureStoryline& player) {
  std::vector<StagedRun> runs{{&workspace}};
  if (RunDocument* other = player.other_run(); other != nullptr && !other->pending_seek) {
    const bool has_remedy = is_remedy_on(workspace.scenario, workspace.session());
    runs.insert(has_remedy ? runs.begin() : runs.end(), StagedRun{other});
    const std::vector<std::string>& titles = workspace.scenario.playground->storyline->titles;
    // The titles of two schedules name events, which the reader's own faults can prevent.
    const bool are_titles_true = player.is_followed(workspace) ||
                                 !remedy_of(workspace.scenario)->changes.contains(R"("script")");
    for (std::size_t i = 0; i < runs.size(); ++i) {
      runs[i].title = are_titles_true ? std::string(translated(workspace.scenario, titles[i]))
                                      : t("Run {}", {i + 1});
    }
  }
  if (player.is_followed(workspace)) return runs;
  for (StagedRun& staged : runs) {
    const std::optional<Incident> trouble = present_trouble(*staged.run);
    if (trouble && trouble->kind != LiveStatus::unavailable)
      staged.flag = flag_of(workspace, *trouble);
  }
  return runs;
}

std::string button_label(const Scene& scene, const StorylineMoment& moment) {
  return std::string(moment.button.empty() ? t("Continue")
                                           : translated(scene.scenario, moment.button));
}

// An author's sentence is shown only at its own moment of the author's own run.
FigureCaption storyline_caption(const Workspace& workspace, const PlaygroundState& state,
                                const FigureStoryline& player, const std::vector<StagedRun>& runs) {
  if (player.has_arrived(workspace))
    return {{}, {}, std::string(translated(workspace.scenario, player.moment(workspace).text))};
  if (is_between_moments(workspace) && player.is_followed(workspace)) return {};
  std::vector<std::string> sentences;
  sentences.reserve(runs.size());
  for (const StagedRun& staged : runs) sentences.push_back(trouble_sentence(*staged.run));
  if (sentences.front() == sentences.back()) {
    const std::vector<Phrase> parts{sentences.front(),
                                    standing_faults_text(workspace, state.report().faults)};
    const std::string sentence = joined(parts, " ").english();
    return {{}, {}, sentence.empty() ? fault_invitation(workspace) : sentence};
  }
  if (sentences.front().empty()) return {{}, runs.back().title + ":", sentences.back()};
  if (!sentences.back().empty())
    sentences.front() += " " + runs.back().title + ": " + sentences.back();
  return {{}, runs.front().title + ":", sentences.front()};
}

StorylineButton main_scene_button(const Workspace& workspace, const FigureStoryline& player) {
  const Playground& playground = *workspace.scenario.playground;
  if (!player.is_followed(workspace)) {
    if (std::optional<StageAction> play = authors_faults_action(workspace))
      return {play->name, play->label, play->command, true};
    return {"status.next_moment", std::string(t("Back to the storyline")), "next_move"};
  }
  if (is_between_moments(workspace) && workspace.is_playing())
    return {"status.next_moment", std::string(t("Skip ahead")), "next_move"};
  if (const std::optional<std::size_t> next = player.next(workspace))
    return {"status.next_moment", button_label(workspace, playground.storyline->moments[*next]),
            "next_move", true};
  if (playground.suggestions.size() > 1)
    return {"suggestion.1", suggestion_label(workspace, 1), "suggestion:1"};
  return {"status.next_moment", std::string(t("Try it again")), "next_move"};
}

// The main button is as wide as its longest label, so that nothing moves between moments.
float main_button_width(const Scene& scene) {
  float width = button_width({.label = t("Back to the storyline")}) + px(52);
  const auto fit = [&](const std::string& label) {
    width = std::max(width, button_width({.label = label, .loud = true}) + px(8));
  };
  const Playground& playground = *scene.scenario.playground;
  for (const StorylineMoment& moment : playground.storyline->moments)
    fit(button_label(scene, moment));
  if (playground.suggestions.size() > 1) fit(suggestion_label(scene, 1));
  return width;
}

StorylineBar scene_bar(const Workspace& workspace, const FigureStoryline& player,
                       FigureCaption caption) {
  const Playground& playground = *workspace.scenario.playground;
  StorylineBar bar{
      std::move(caption), main_scene_button(workspace, player), {}, !player.is_followed(workspace),
      player.index(),     playground.storyline->moments.size()};
  bar.main.width = main_button_width(workspace);
  if (playground.suggestions.empty()) return bar;
  const bool has_begun = player.index() > 0 || !player.is_followed(workspace);
  StorylineButton request{has_begun ? "suggestion.0" : "", suggestion_label(workspace, 0),
                          "suggestion:0"};
  request.width = button_width({.label = request.label});
  bar.others.push_back(std::move(request));
  return bar;
}

}  // namespace

void draw_storyline_figure(Workspace& workspace, const PlaygroundState& state,
                           FigureStoryline& player, PlaygroundStage& stage, const Rect& window) {
  const FigurePlaces at = arrange_figure(workspace, window, window.w < px(620) ? 1.5f : 2.35f, 2);
  const std::vector<StagedRun> runs = storyline_runs(workspace, player);
  const StorylineBar bar =
      scene_bar(workspace, player, storyline_caption(workspace, state, player, runs));
  workspace.controls.default_focus = bar.main.name;
  const StorylineChoice choice = draw_storyline_bar(workspace, at, bar);
  if (workspace.apply_all(stage.draw(workspace, runs, at.stage))) workspace.play(true);
  top_bar(workspace, at.head,
          {.title = std::string(translated(workspace.scenario, workspace.scenario.title))});
  if (choice.moment) {
    workspace.after_drawing(
        [&workspace, &player, index = *choice.moment] { player.jump_to(workspace, index); });
  }
  if (!choice.command.empty()) workspace.command(choice.command);
}

void write_storyline(JsonBuilder& out, Workspace& workspace, const PlaygroundState& state,
                     const FigureStoryline& player) {
  const FigureCaption caption =
      storyline_caption(workspace, state, player, storyline_runs(workspace, player));
  out.key("storyline").open('{').key("moment").number(static_cast<std::int64_t>(player.index()));
  out.key("has_arrived").flag(player.has_arrived(workspace));
  out.key("sentence").text(caption.sentence).close('}');
}

}  // namespace netsplit::ui
