#include "ui/screens/playground/storyline_figure.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/scenario/playgrounds/remedy.h"
#include "ui/panels/figure_frame.h"
#include "ui/screens/playground/story_figure.h"
#include "ui/screens/playground/story_status.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/toolkit/sliders.h"
#include "ui/workspace/live.h"

namespace netsplit::ui {
namespace {

constexpr float sentence_zoom = 1.15f;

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
std::vector<StagedRun> storyline_runs(Workspace& workspace, const StorylinePlayer& player) {
  std::vector<StagedRun> runs{{&workspace}};
  if (RunDocument* other = player.other_run(); other != nullptr && !other->pending_seek) {
    const bool has_remedy = is_remedy_on(workspace.scenario, workspace.session());
    runs.insert(has_remedy ? runs.begin() : runs.end(), StagedRun{other});
    const std::vector<std::string>& titles = workspace.scenario.playground->storyline->titles;
    // The titles of two schedules name events, which the reader's own faults can prevent.
    const bool are_titles_true =
        player.is_followed(workspace) ||
        remedy_of(workspace.scenario)->changes.find(R"("script")") == std::string::npos;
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

std::string button_label(const Scene& scene, const StoryMoment& moment) {
  return std::string(moment.button.empty() ? t("Continue")
                                           : translated(scene.scenario, moment.button));
}

// An author's sentence is shown only at its own moment of the author's own run.
FigureCaption storyline_caption(const Workspace& workspace, const Story& story,
                                const StorylinePlayer& player, const std::vector<StagedRun>& runs) {
  if (player.has_arrived(workspace))
    return {{}, {}, std::string(translated(workspace.scenario, player.moment(workspace).text))};
  if (is_between_moments(workspace) && player.is_followed(workspace)) return {};
  std::vector<std::string> sentences;
  sentences.reserve(runs.size());
  for (const StagedRun& staged : runs) sentences.push_back(trouble_sentence(*staged.run));
  if (sentences.front() == sentences.back()) {
    const std::vector<Phrase> parts{sentences.front(),
                                    standing_faults_text(workspace, story.report().faults)};
    const std::string sentence = joined(parts, " ").english();
    return {{}, {}, sentence.empty() ? fault_invitation(workspace) : sentence};
  }
  if (sentences.front().empty()) return {{}, runs.back().title + ":", sentences.back()};
  if (!sentences.back().empty())
    sentences.front() += " " + runs.back().title + ": " + sentences.back();
  return {{}, runs.front().title + ":", sentences.front()};
}

struct SceneButton {
  StageAction action;
  bool is_loud = false;
};

SceneButton main_scene_button(const Workspace& workspace, const StorylinePlayer& player) {
  const Playground& playground = *workspace.scenario.playground;
  if (!player.is_followed(workspace)) {
    if (std::optional<StageAction> play = authors_story_action(workspace)) return {*play, true};
    return {{"status.next_moment", std::string(t("Back to the story")), "next_move"}, false};
  }
  if (is_between_moments(workspace) && workspace.is_playing())
    return {{"status.next_moment", std::string(t("Skip ahead")), "next_move"}, false};
  if (const std::optional<std::size_t> next = player.next(workspace))
    return {{"status.next_moment", button_label(workspace, playground.storyline->moments[*next]),
             "next_move"},
            true};
  if (playground.suggestions.size() > 1)
    return {{"suggestion.1", suggestion_label(workspace, 1), "suggestion:1"}, false};
  return {{"status.next_moment", std::string(t("Try it again")), "next_move"}, false};
}

// Takes its place from the left of `row`, and returns its command if it was pressed. A button
// without a name leaves its place empty.
std::string scene_button(Controls& controls, Rect& row, const SceneButton& shown, float width) {
  ButtonLook look{.label = shown.action.label, .loud = shown.is_loud};
  const Rect place{row.x, row.y, std::min(row.w, width), row.h};
  look.left = button_width(look) > place.w;  // the label then takes two lines
  row = Rect::between({std::min(row.right(), place.right() + px(8)), row.y}, row.max());
  if (shown.action.name.empty()) return {};
  return button(controls, shown.action.name, place, look) ? shown.action.command : "";
}

// The main button is as wide as its longest label, so that nothing moves between moments.
float main_button_width(const Scene& scene) {
  float width = button_width({.label = t("Back to the story")}) + px(52);
  const auto fit = [&](const std::string& label) {
    width = std::max(width, button_width({.label = label, .loud = true}) + px(8));
  };
  const Playground& playground = *scene.scenario.playground;
  for (const StoryMoment& moment : playground.storyline->moments) fit(button_label(scene, moment));
  if (playground.suggestions.size() > 1) fit(suggestion_label(scene, 1));
  return width;
}

struct SceneChoice {
  std::string command;
  std::optional<std::size_t> moment;
};

SceneChoice draw_scene_controls(Workspace& workspace, const StorylinePlayer& player,
                                const FigurePlaces& at) {
  const Playground& playground = *workspace.scenario.playground;
  Controls& controls = workspace.controls;
  SceneChoice choice;
  const auto take = [&](std::string command) {
    if (!command.empty()) choice.command = std::move(command);
  };
  Rect main = at.controls;
  Rect rest{main.x, main.bottom() + px(3), main.w, main.h};
  if (!at.is_narrow) {
    main.w = std::min(main_button_width(workspace), main.w / 2);
    rest = Rect::between({main.right() + px(8), main.y}, at.controls.max());
  }
  if (!player.is_followed(workspace) && figure_play_button(workspace, main, false))
    take("toggle_play");
  const SceneButton shown = main_scene_button(workspace, player);
  controls.default_focus = shown.action.name;
  take(scene_button(controls, main, shown, main.w));
  if (!playground.suggestions.empty()) {
    const SceneButton request{{"suggestion.0", suggestion_label(workspace, 0), "suggestion:0"}};
    const bool has_begun = player.index() > 0 || !player.is_followed(workspace);
    const float width = std::min(rest.w * 0.55f, button_width({.label = request.action.label}));
    take(scene_button(controls, rest, has_begun ? request : SceneButton{}, width));
  }
  const std::size_t count = playground.storyline->moments.size();
  const SliderResult slider =
      notched_slider(controls, "story.moment", rest, count, player.index(), Notches::drawn);
  controls.describe("story.moment", t("Moment {} of {}", {player.index() + 1, count}));
  if (slider.shown != player.index()) choice.moment = slider.shown;
  return choice;
}

}  // namespace

void draw_storyline_figure(Workspace& workspace, const Story& story, StorylinePlayer& player,
                           StoryStage& stage, const Rect& window) {
  const FigurePlaces at = arrange_figure(workspace, window, window.w < px(620) ? 1.5f : 2.35f, 2);
  const std::vector<StagedRun> runs = storyline_runs(workspace, player);
  begin_region("figure foot", at.foot, palette().panel);
  {
    const Zoom zoom(sentence_zoom);
    draw_figure_caption(workspace.controls, at.caption,
                        storyline_caption(workspace, story, player, runs));
  }
  const SceneChoice choice =
      workspace.is_picture ? SceneChoice{} : draw_scene_controls(workspace, player, at);
  end_region();
  if (workspace.apply_all(stage.draw(workspace, runs, at.stage))) workspace.play(true);
  std::string command =
      top_bar(workspace, at.head,
              {.title = std::string(translated(workspace.scenario, workspace.scenario.title))});
  if (choice.moment) {
    workspace.after_drawing([&workspace, &player, index = *choice.moment] {
      if (const Status jumped = player.jump_to(workspace, index); !jumped)
        workspace.say_toast(jumped.error_phrase(), Tone::bad);
    });
  }
  if (!choice.command.empty()) command = choice.command;
  if (!command.empty()) workspace.command(command, {});
}

void write_storyline(JsonBuilder& out, Workspace& workspace, const Story& story,
                     const StorylinePlayer& player) {
  const FigureCaption caption =
      storyline_caption(workspace, story, player, storyline_runs(workspace, player));
  out.key("storyline").open('{').key("moment").number(static_cast<std::int64_t>(player.index()));
  out.key("has_arrived").flag(player.has_arrived(workspace));
  out.key("sentence").text(caption.sentence).close('}');
}

}  // namespace netsplit::ui
