#include "ui/screens/playground/playground_screen.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/library/challenge_map.h"
#include "core/library/course.h"
#include "core/library/library.h"
#include "ui/panels/panels.h"
#include "ui/screens/lesson/lesson_mirror.h"
#include "ui/screens/lesson/lesson_text.h"
#include "ui/screens/playground/closing_controls.h"
#include "ui/screens/playground/drawing_board.h"
#include "ui/screens/playground/playground_figure.h"
#include "ui/screens/playground/playground_panel.h"
#include "ui/screens/playground/saved_drawings.h"
#include "ui/screens/playground/storyline_figure.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/command_actions.h"
#include "ui/workspace/knobs.h"
#include "ui/workspace/link_view.h"
#include "ui/workspace/live.h"

namespace netsplit::ui {
namespace {

NextAction action_after_exercise(const Workspace& workspace, const PlaygroundState& state,
                                 const ExerciseState& exercise) {
  if (address_after_closing_stage(workspace).empty()) return {std::string(t("Next")), {}, false};
  const bool is_last = next_in_course(workspace.scenario.id) == nullptr;
  const bool is_solved = state.goals.open_goal(workspace) == nullptr;
  return {std::string(is_last ? t("Course recap") : t("Next lesson")), "lesson_next",
          exercise.shows_answer || is_solved};
}

// Enter leads into the exercise, so that a reader who keeps pressing it does not skip the stage.
void exercise_keys(Workspace& workspace, const ClosingStagePage& page, const NextAction& next) {
  Controls& controls = workspace.controls;
  if (is_slider_focused(controls)) return;
  if (controls.focus.empty() && workspace.overlay == Overlay::none) {
    if (ImGui::IsKeyPressed(ImGuiKey_Space, false)) return workspace.command("toggle_play");
    if (ImGui::IsKeyPressed(ImGuiKey_Enter, false) && !next.loud)
      controls.focus_on(first_closing_control(page));
  }
  page_keys(workspace, next);
}

void draw_challenge_offer(Workspace& workspace, Column& column) {
  const CourseStep* step = find_in_course(workspace.scenario.id);
  if (step == nullptr || workspace.embedded) return;
  const std::string_view challenge = challenge_after(step->scenario);
  const Scenario* listed = find_listed(challenge.empty() ? design_lesson_after(*step) : challenge);
  if (listed == nullptr) return;
  const float least = px(44);
  const Zoom zoom(large_type);
  const std::string_view title = translated(*listed, listed->title);
  const std::string label =
      challenge.empty() ? t("Lesson: {}", {title}) : t("Challenge: {}", {title});
  const ButtonLook look{.icon = Icon::hand, .label = label, .on = true, .left = true};
  const Rect rect = column.take(button_height(look, column.width(), least));
  if (button(workspace.controls, "guide.challenge", rect, look))
    workspace.command("learn", listed->id);
  draw::frame(ImGui::GetWindowDrawList(), rect, palette().sky, px(7), px(1.6f));
  column.skip(12);
}

// A phone has no room for a card above the controls.
constexpr float compact_confirmation_zoom = 1.15f;
std::string compact_confirmation(std::string_view text) {
  return std::string(t("Goal met")) + ": " + std::string(text);
}

void draw_confirmation(Column& column, std::string_view text, bool compact) {
  if (!compact) return draw_lesson_card(column, Icon::check, palette().green, t("Goal met"), text);
  const Zoom zoom(compact_confirmation_zoom);
  column.paragraph(Type::strong, palette().green, compact_confirmation(text));
  column.skip(3);
}

float tallest_confirmation(const Scenario& scenario, float width, bool compact) {
  const Zoom zoom(compact ? compact_confirmation_zoom : large_type);
  float tallest = 0;
  for (const Goal& goal : scenario.playground->goals) {
    const std::string_view text = translated(scenario, goal.confirmation);
    const float height = compact ? draw::paragraph(nullptr, 0, 0, width, Type::strong, 0,
                                                   compact_confirmation(text)) +
                                       px(3)
                                 : titled_card_height(width, text);
    tallest = std::max(tallest, height);
  }
  return tallest;
}

// The answer or a confirmation replaces the instructions, so that the controls stay in sight. The
// instructions and all confirmations take the same room, so that no control moves under the
// pointer.
void draw_exercise(Workspace& workspace, const PlaygroundState& state, ExerciseState& exercise,
                   const ClosingStagePage& page, Column& column, bool compact) {
  const Scenario& scenario = workspace.scenario;
  const LessonStep& prompt = *step_told(workspace);
  const float top = column.y();
  if (!compact || page.confirmed == nullptr || exercise.shows_answer) {
    const Zoom zoom(compact ? 1.1f : 1.4f);
    column.paragraph(Type::title, palette().text, translated(scenario, prompt.title));
    column.skip(compact ? 3 : 8);
  }
  const float confirmation_top = compact ? top : column.y();
  if (exercise.shows_answer) {
    draw_lesson_card(column, Icon::none, palette().sky, t("Answer"),
                     translated(scenario, scenario.playground->exercise->answer));
  } else if (page.confirmed != nullptr) {
    draw_confirmation(column, translated(scenario, page.confirmed->confirmation), compact);
  } else {
    draw_linked_text(workspace, workspace.controls, column,
                     std::string(translated(scenario, prompt.text)), prompt.terms, large_type,
                     compact);
    exercise.prompt_height = column.y() - top;
  }
  const float bottom =
      std::max(top + exercise.prompt_height,
               confirmation_top + tallest_confirmation(scenario, column.width(), compact));
  column.advance(std::max(0.f, bottom - column.y()));
  {
    const Zoom zoom(1.15f);
    draw_goals(workspace, state.goals, column, compact);
  }
  draw_closing_controls(workspace, page, column, compact);
}

void write_exercise(JsonBuilder& out, const Workspace& workspace, const PlaygroundState& state,
                    const ExerciseState& exercise) {
  const ClosingStagePage page = closing_stage_page(workspace, state, exercise);
  const std::string& answer = workspace.scenario.playground->exercise->answer;
  out.key("closing_stage").open('{').key("violations").text(page.violations);
  out.key("answer").text(exercise.shows_answer ? translated(workspace.scenario, answer) : "");
  out.key("confirmation");
  out.text(page.confirmed != nullptr ? translated(workspace.scenario, page.confirmed->confirmation)
                                     : "");
  write_goals(out, workspace, state.goals);
  write_next_move(out, page.main);
  out.key("missed").text(page.missed);
  out.key("buttons").open('[');
  const auto add = [&](const StageAction& action, const std::string& prefix) {
    out.open('{').key("name").text(action.name).key("label").text(prefix + action.label);
    out.key("command").text(action.command).key("on").flag(action.on).close('}');
  };
  for (const StageAction& value : page.values) add(value, page.setting + ": ");
  for (const StageAction& suggestion : page.suggestions) add(suggestion, "");
  for (const StageAction& repair : page.repairs) add(repair, "");
  if (page.main && page.main->name.starts_with("status.")) add(*page.main, "");
  add(page.reveal, "");
  out.close(']').close('}');
}

Status restart_with_parameter(Workspace& workspace, std::string_view assignment) {
  const auto [name, text] = actions::parts_of(assignment, '=');
  const ParameterInfo* info = find_setting(workspace.session().protocol(), name);
  if (info == nullptr) return Error{phrase("There is no parameter \"{}\".", {name.substr(0, 60)})};
  const Result<std::int64_t> value = parse_parameter(*info, text);
  if (!value) return value.failure();
  Setup setup = workspace.timeline->setup();
  set_setting(setup, *info, value.value());
  return restart_closing_stage(workspace, std::move(setup));
}

// A property reports only its first violation, and the faults of one goal would spoil the next. A
// suggestion therefore begins a new run after either.
Status restart_if_spoiled(Workspace& workspace, const PlaygroundState& state,
                          const ExerciseState& exercise) {
  const ClosingStagePage page = closing_stage_page(workspace, state, exercise);
  if (page.confirmed == nullptr && page.violations.empty()) return Done{};
  Status restarted = restart_closing_stage(workspace, workspace.timeline->setup());
  workspace.finish_seek();
  return restarted;
}

}  // namespace

void PlaygroundScreen::enter(Workspace& workspace) {
  workspace.selected_node = nobody;
  workspace.selected_message = 0;
  workspace.selected_event = no_event;
  workspace.sequence = {};
  (void)workspace.compare_with("off");
  if (is_drawing_board(workspace.scenario)) {
    board_.emplace();
    // Another tab or the browser's history may show the saved drawing, and Back may have brought an
    // older one. Each visit therefore saves its edits separately.
    workspace.attempts.detach();
  }
  if (!workspace.has_exercise()) {
    workspace.stage.is_simplified = true;
    return workspace.refresh();
  }
  exercise_.emplace();
  workspace.stage = {.is_simplified = true, .subject = StageSubject::exercise};
  if (workspace.timeline->cursor_us() == 0) begin_playground(workspace);
  workspace.refresh();
  // The keyboard continues at the stage's first control, not at the button that led here.
  Controls& controls = workspace.controls;
  if (controls.focus.empty()) controls.note_typing({});
  if (controls.focus == "guide.next")
    controls.focus_on(first_closing_control(closing_stage_page(workspace, state_, *exercise_)));
}

void PlaygroundScreen::advance(Workspace& workspace, double dt_s) {
  if (board_) follow_drawing_board(workspace);
  Screen::advance(workspace, dt_s);
  if (exercise_) {
    if (follow_closing_stage(workspace, state_, *exercise_)) scrolls_to_top_ = true;
    return;
  }
  // A figure lists no goals. It rests where one is met, so that the evidence stays in view.
  if (state_.follow(workspace) && workspace.is_figure && !workspace.live.is_replaying)
    workspace.play(false);
  if (workspace.has_storyline()) storyline_.follow(workspace);
}

std::optional<Status> PlaygroundScreen::storyline_command(Workspace& workspace,
                                                          std::string_view name,
                                                          std::string_view argument) {
  const std::vector<StorylineMoment>& moments = workspace.scenario.playground->storyline->moments;
  const auto compared = std::find_if(moments.begin(), moments.end(),
                                     [](const StorylineMoment& one) { return one.is_compared; });
  if (name == "lesson_restart")
    storyline_.jump_to(workspace, 0);
  else if (name == "replay" && compared != moments.end())
    storyline_.play_to(workspace, static_cast<std::size_t>(compared - moments.begin()));
  else if (name != "next_move" || !argument.empty())
    return std::nullopt;
  else if (!storyline_.is_followed(workspace) ||
           (is_between_moments(workspace) && workspace.is_playing()))
    storyline_.jump_to(workspace, storyline_.index());
  else
    storyline_.play_to(workspace, storyline_.next(workspace).value_or(0));
  return Done{};
}

std::optional<Status> PlaygroundScreen::command(Workspace& workspace, std::string_view name,
                                                std::string_view argument) {
  if (workspace.has_storyline()) {
    if (std::optional<Status> done = storyline_command(workspace, name, argument)) return done;
  }
  if (board_ && (name == "step" || name == "step_back")) {
    nudge_selected_event(workspace, name == "step" ? 1 : -1);
    return Done{};
  }
  if (board_ && name == "challenge" && argument != "export")
    return act_on_saved_drawings(workspace, argument);
  if (name == "lesson_restart")
    return restart_closing_stage(workspace, workspace.timeline->setup());
  if (exercise_ && (name == "suggestion" || (name == "next_move" && argument == "fault"))) {
    if (Status fresh = restart_if_spoiled(workspace, state_, *exercise_); !fresh) return fresh;
  }
  if (std::optional<Status> done = playground_command(workspace, state_, name, argument))
    return done;
  if (!exercise_) return std::nullopt;
  if (name == "parameter") return restart_with_parameter(workspace, argument);
  if (name == "lesson_next" || name == "lesson_previous") {
    const std::string neighbour = name == "lesson_next" ? address_after_closing_stage(workspace)
                                                        : address_before_closing_stage(workspace);
    return neighbour.empty() ? Done{} : workspace.open_lesson(neighbour);
  }
  if (name == "lesson_show") {
    exercise_->shows_answer = !exercise_->shows_answer;
    scrolls_to_top_ = true;
  } else if (name != "answer") {
    return std::nullopt;
  }
  return Done{};
}

// The moment does not matter while an undisturbed playground plays.
std::string PlaygroundScreen::short_address(const Workspace& workspace) const {
  const Scenario* listed = find_scenario(workspace.scenario.id);
  if (listed == nullptr) return {};
  const ShareLink shown = link(workspace);
  Scenario played = shown.scenario;
  played.setup.until_us = listed->setup.until_us;
  const bool is_at_start = shown.cursor_us == played.playground->start_us && shown.view.empty();
  const bool plays_freely = workspace.is_playing() && !workspace.has_storyline();
  return played == *listed && (plays_freely || is_at_start) ? "#" + listed->id : "";
}

ShareLink PlaygroundScreen::link(const Workspace& workspace) const {
  ShareLink shown = Screen::link(workspace);
  if (workspace.has_storyline()) storyline_.describe(shown.view);
  if (!exercise_)
    state_.comparison.describe(workspace, shown.view);
  else if (exercise_->shows_answer)
    shown.view["answer"] = "";
  return shown;
}

bool PlaygroundScreen::restore(Workspace& workspace, LinkView& view) {
  if (!state_.is_current(workspace) || !Screen::restore(workspace, view)) return false;
  if (exercise_)
    exercise_->shows_answer = take_text(view, "answer").has_value();
  else
    state_.comparison.restore(workspace, view);
  // The guide waits during a replay, so the search that it has begun would never finish.
  if (workspace.live.is_replaying) state_.guide = {};
  if (workspace.has_storyline()) storyline_.restore(workspace, view);
  if (workspace.is_playing()) return true;
  if (state_.comparison.is_busy()) return false;
  const bool is_told = workspace.has_storyline() && storyline_.is_followed(workspace);
  if (workspace.is_figure && !exercise_ && !board_ && !is_told &&
      workspace.selected_event == no_event)
    rewind_before_authors_faults(workspace);
  return true;
}

void PlaygroundScreen::write_mirror(JsonBuilder& out, Workspace& workspace) {
  if (workspace.has_storyline()) write_storyline(out, workspace, state_, storyline_);
  if (board_) out.key("drawing_board").text(drawing_board_text(workspace));
  if (!exercise_) return write_playground(out, workspace, state_);
  out.key("page").number(0).key("last_page").number(0).key("moving").flag(false);
  write_lesson(out, workspace, [&] {
    write_lesson_page(out, workspace, action_after_exercise(workspace, state_, *exercise_));
    write_exercise(out, workspace, state_, *exercise_);
  });
}

void PlaygroundScreen::draw_side(Workspace& workspace, const ClosingStagePage& page,
                                 const Rect& rect, bool compact) {
  begin_region("lesson text", rect, palette().panel, Region::scrolls);
  if (std::exchange(scrolls_to_top_, false)) ImGui::SetScrollY(0);
  const float margin = px(compact ? 16 : 24);
  Column column(rect.x + margin, rect.y - ImGui::GetScrollY() + px(compact ? 10 : 20),
                rect.w - 2 * margin);
  if (exercise_) {
    draw_exercise(workspace, state_, *exercise_, page, column, compact);
    // A repair or a violation adds a row. The prompt then scrolls away instead of the buttons.
    const bool has_grown =
        !page.repairs.empty() || !page.violations.empty() || !page.missed.empty();
    float hidden = 0;
    if (compact && has_grown && page.confirmed == nullptr && !exercise_->shows_answer)
      hidden = std::max(0.f, std::round(column.y() + ImGui::GetScrollY() - rect.bottom()));
    if (std::abs(std::exchange(hidden_controls_height_, hidden) - hidden) > 1)
      ImGui::SetScrollY(hidden);
    draw_challenge_offer(workspace, column);
  } else {
    draw_playground_panel(workspace, state_, column, compact);
  }
  end_scrolling_region(column.y());
}

void PlaygroundScreen::draw_transport(Workspace& workspace, const ClosingStagePage& page,
                                      const Rect& rect) const {
  begin_region("playground transport", rect, palette().ground);
  const bool compact = workspace.places.form == Form::narrow;
  Rect place{rect.x + px(8), rect.y, 0, rect.h - px(workspace.touch || compact ? 0 : 8)};
  const auto add = [&](std::string_view name, const ButtonLook& look, std::string_view pressed) {
    const Zoom zoom(large_type);
    place.w = std::max(place.h, button_width(look));
    if (button(workspace.controls, name, place, look)) workspace.command(pressed);
    place.x += place.w + px(6);
  };
  const bool is_stopped =
      exercise_ && (exercise_->confirmed_us || is_paused_at_violation(workspace));
  const std::string_view resume = is_stopped ? t("Continue") : t("Play");
  const bool has_label = !workspace.is_playing() && (exercise_ || !compact);
  // The label "Pause" belongs to the fault, so stopping playback has only an icon.
  add(exercise_ ? "guide.play" : "play",
      {.icon = workspace.is_playing() ? Icon::pause : Icon::play,
       .label = has_label ? resume : "",
       .tip = has_label                ? ""
              : workspace.is_playing() ? t("Stop playback")
                                       : resume,
       .loud = page.main && page.main->name == "guide.play"},
      "toggle_play");
  add("guide.restart",
      {.icon = Icon::restart,
       .label = compact ? "" : t("Start again"),
       .tip = compact ? t("Start again") : "",
       .plain = true},
      "lesson_restart");
  if (workspace.undo_stack.can_undo() && !exercise_)
    add("guide.undo", {.icon = Icon::undo, .tip = t("Undo"), .plain = true}, "undo");
  if (!exercise_ || !compact) {
    constexpr double slowdown = 4;
    const auto own_speed_ppm = static_cast<double>(workspace.scenario.speed_ppm);
    const bool is_slow = workspace.speed * 1e6 < own_speed_ppm * 0.75;
    const double other_speed = is_slow ? workspace.speed * slowdown : workspace.speed / slowdown;
    add("guide.slow",
        {.label = compact ? "\u00BC\u00D7" : t("Slow"),
         .tip = t("Play at a quarter of the speed"),
         .plain = !is_slow,
         .on = is_slow},
        "speed:" + std::to_string(std::llround(other_speed * 1e6)));
  }
  const Rect rest = Rect::between({place.x + px(8), place.y}, {rect.right(), place.bottom()});
  if (exercise_ && compact) {
    const StageAction& reveal = page.reveal;
    const ButtonLook look{.icon = Icon::question, .label = reveal.label, .plain = true};
    place.x = rect.right() - px(4) - button_width(look) * large_type;
    add(reveal.name, look, reveal.command);
  } else {
    const Time known_us =
        std::max({workspace.timeline->head().now_us(), workspace.timeline->cursor_us(), Time{1}});
    if (const auto to_us = draw_time_track(workspace, workspace.controls, rest, known_us, known_us))
      workspace.command("seek", std::to_string(std::clamp<Time>(*to_us, 0, known_us)));
  }
  end_region();
}

void PlaygroundScreen::draw_stage(Workspace& workspace, const ClosingStagePage& page, Rect rect) {
  LessonStage::Drawn drawn;
  if (exercise_) {
    const Offers offers = fault_offers(workspace, workspace.scenario.playground->exercise->tools);
    drawn = exercise_stage_.draw(workspace, workspace.controls, rect, offers);
  } else {
    rect.h -= px(44);
    drawn = {{rect.x, rect.bottom(), rect.w, px(44)},
             stage_.draw(workspace, staged_runs(workspace, state_), rect)};
  }
  for (Input& input : drawn.chosen) workspace.apply(std::move(input));
  draw_transport(workspace, page, drawn.time_line);
}

void PlaygroundScreen::draw(Workspace& workspace, const Rect& window) {
  if (board_) return draw_drawing_board(workspace, *board_, window);
  if (workspace.has_storyline())
    return draw_storyline_figure(workspace, state_, storyline_, stage_, window);
  if (workspace.is_figure && !exercise_)
    return draw_playground_figure(workspace, state_, stage_, window);
  // Buttons come and go beside the stage, and the stage must not move under the pointer.
  float text_share = exercise_ ? 0.40f : 0.29f;
  // After the last goal, the evidence matters more than the buttons.
  if (exercise_ && exercise_->confirmed_us && state_.goals.open_goal(workspace) == nullptr)
    text_share = 0.29f;
  LessonPlaces at = lesson_places(workspace, window, window.h * text_share, false);
  if (!exercise_) at.text.h += at.buttons.h;
  const ClosingStagePage page =
      exercise_ ? closing_stage_page(workspace, state_, *exercise_) : ClosingStagePage{};
  draw_side(workspace, page, at.text, at.compact);
  if (exercise_) {
    const NextAction next = action_after_exercise(workspace, state_, *exercise_);
    exercise_keys(workspace, page, next);
    draw_page_buttons(workspace, at, !address_before_closing_stage(workspace).empty(), next);
  }
  draw_stage(workspace, page, at.stage);
  draw_lesson_top_bar(workspace, at);
}

}  // namespace netsplit::ui
