#include "ui/screens/playground/playground_panel.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "core/base/names.h"
#include "core/library/library.h"
#include "core/scenario/playgrounds/remedy.h"
#include "ui/panels/panels.h"
#include "ui/screens/playground/drawing_board.h"
#include "ui/screens/playground/playground_status.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/toolkit/cells.h"
#include "ui/toolkit/sliders.h"
#include "ui/workspace/knobs.h"
#include "ui/workspace/live.h"

namespace netsplit::ui {
namespace {

constexpr float status_padding_css = 11;

// Everything that the panel says, derived from the present run and its first open goal.
struct PanelText {
  PlaygroundStatus status;
  std::string note;
  std::optional<StageAction> main;
  std::vector<StageAction> others;
  bool is_finished = false;  // the note is the conclusion
};

// The first sentence of a summary is the challenge on the playground's card.
std::string_view introduction_of(const Scenario& scenario) {
  const std::string_view summary = translated(scenario, scenario.summary);
  const std::size_t rest = summary.find(". ");
  const bool has_goals = !scenario.playground->goals.empty();
  return has_goals && rest != std::string_view::npos ? summary.substr(rest + 2) : summary;
}

// A node that is blocked despite the remedy shows no reason, so the remedy's goal must supply one.
const Goal* goal_of_failed_unblocking(const Scene& scene, const PlaygroundState& state) {
  const Outcomes* outcomes = state.comparison.outcomes(scene);
  if (outcomes == nullptr || outcomes->trial.verdict != TrialVerdict::failed ||
      state.report().status != LiveStatus::blocked)
    return nullptr;
  for (const Goal& goal : scene.scenario.playground->goals) {
    if (goal.status == LiveStatus::prevented) return &goal;
  }
  return nullptr;
}

PanelText panel_text(const Workspace& workspace, const PlaygroundState& state) {
  const Scenario& scenario = workspace.scenario;
  PanelText text{playground_status(workspace, state), {}, next_move(workspace, state), {}};
  text.others = other_moves(workspace, state, text.main);
  const std::string& conclusion = scenario.playground->conclusion;
  const bool has_open_goal = state.goals.open_goal(workspace) != nullptr;
  text.is_finished = !has_open_goal && !conclusion.empty();
  if (text.is_finished) {
    text.note = translated(scenario, conclusion);
  } else if (const Goal* unblocking = goal_of_failed_unblocking(workspace, state)) {
    text.note = translated(scenario, unblocking->hint);
  } else if (const Goal* goal = state.goals.confirmed(workspace)) {
    text.note = useless_replay_text(workspace, state);
    const bool is_described = !goal->solution || goal->pair || has_only_faults_of(workspace, *goal);
    if (text.note.empty()) {
      text.note = is_described ? std::string(translated(scenario, goal->confirmation))
                               : t("Goal met: {}.", {translated(scenario, goal->title)});
    }
  } else if (has_open_goal) {
    text.note = missed_goal_text(workspace, state);
  }
  if (text.note.empty()) text.note = introduction_of(scenario);
  return text;
}

bool is_suggestion(const std::optional<StageAction>& action) {
  return action && action->name.starts_with("suggestion.");
}

void draw_note(Workspace& workspace, std::string_view note, Column& column, float height_min) {
  const float top = column.y();
  column.paragraph(Type::body, palette().text, note);
  workspace.controls.add_text(OutlineRole::text, note);
  column.advance(std::max(0.f, top + height_min - column.y()) + px(8));
}

// The notes share one height, so that the controls below them stay in place.
float tallest_note(const Scenario& scenario, float width) {
  const auto height = [&](std::string_view text) {
    return draw::paragraph(nullptr, 0, 0, width, Type::body, 0, text);
  };
  return std::max({3 * face(Type::body).line, height(introduction_of(scenario)),
                   height(translated(scenario, scenario.playground->conclusion))});
}

void draw_lesson_link(Workspace& workspace, Column& column) {
  const Scenario* lesson = find_listed(workspace.scenario.playground->lesson);
  if (lesson == nullptr || workspace.embedded) return;
  const std::string label = t("Lesson: {}", {translated(*lesson, lesson->title)});
  const ButtonLook look{.icon = Icon::chevron_right, .label = label, .on = true, .left = true};
  const Rect row = column.take(button_height(look, column.width(), control_row_height(workspace)));
  column.skip(8);
  if (button(workspace.controls, "status.lesson", row, look))
    workspace.command("learn", lesson->id);
}

struct StatusButton {
  const StageAction* action;
  ButtonLook look;
  Rect rect;  // relative to the first row
};

// The second button shrinks to its icon if the main button needs the room, and moves to a second
// row if the main label would still be cut short. Requires: at most two actions.
std::vector<StatusButton> lay_out_buttons(const std::vector<StageAction>& actions, float width,
                                          float row_height) {
  if (actions.empty()) return {};
  const StageAction& first = actions.front();
  StatusButton main{&first, {.label = first.label, .loud = first.on}, {0, 0, width, row_height}};
  std::vector<StatusButton> buttons;
  if (actions.size() > 1) {
    const StageAction& second = actions.back();
    ButtonLook look{.label = second.label};
    if (button_width(main.look) + px(6) + button_width(look) > width) {
      const Icon icon = second.name == "status.heal" ? Icon::link : Icon::compare;
      look = {.icon = second.name == "status.continue" ? Icon::play : icon, .tip = second.label};
    }
    const float aside = std::max(row_height, button_width(look));
    const float rest = width - aside - px(6);
    if (draw::text_width(first.on ? Type::strong : Type::small, first.label) + px(8) > rest) {
      buttons = {{&second, {.label = second.label}, {0, row_height + px(6), width, row_height}}};
    } else {
      buttons = {{&second, look, {width - aside, 0, aside, row_height}}};
      main.rect.w = rest;
    }
  }
  if (button_width(main.look) > main.rect.w) main.look.type = Type::small;
  buttons.insert(buttons.begin(), main);
  return buttons;
}

// On a large screen the card has a fixed height, so that the controls below it stay in place. A
// suggestion then stays in its list as the main button.
void draw_status(Workspace& workspace, const PanelText& text, Column& column, bool compact) {
  const Palette& p = palette();
  const PlaygroundStatus& status = text.status;
  const float height_min = compact ? 0 : px(146);
  std::vector<StageAction> actions;
  if (text.main && (compact || !is_suggestion(text.main)))
    actions.emplace_back(*text.main).on = true;
  actions.insert(actions.end(), text.others.begin(), text.others.end());
  if (actions.size() > 2) actions.resize(2);
  const float padding = px(status_padding_css);
  const float width = column.width() - 2 * padding;
  const std::vector<StatusButton> buttons =
      lay_out_buttons(actions, width, control_row_height(workspace));
  const float buttons_height = buttons.empty() ? 0 : buttons.back().rect.bottom();
  const ImU32 ink = cells::ink(status.tone, p.text);
  const auto write = [&](Surface surface, float x, float top) {
    float y = top + draw::paragraph(surface, x + px(20), top, width - px(20), Type::strong, ink,
                                    status.headline);
    if (!status.sentence.empty())
      y += px(2) +
           draw::paragraph(surface, x, y + px(2), width, Type::body, p.text, status.sentence);
    if (!status.price.empty())
      y +=
          px(2) + draw::paragraph(surface, x, y + px(2), width, Type::body, p.orange, status.price);
    return y - top;
  };
  const float height =
      write(nullptr, 0, 0) + 2 * padding + (buttons.empty() ? 0 : buttons_height + px(8));
  Rect card = column.take(std::max(height, height_min));
  card.h = height;
  const Surface surface = ImGui::GetWindowDrawList();
  const bool is_neutral = status.tone == viz::Status::plain;
  draw::card(surface, card, is_neutral ? p.strong_line : ink,
             mix(p.panel, ink, is_neutral ? 0.03f : 0.08f), px(9));
  draw_icon(surface, is_neutral ? Icon::tilde : cells::sign(status.tone),
            {card.x + padding + px(7), card.y + padding + face(Type::strong).line / 2}, px(13),
            ink);
  write(surface, card.x + padding, card.y + padding);
  workspace.controls.add("status", card);
  workspace.controls.add_text(OutlineRole::text,
                              status.headline + ". " + status.sentence + " " + status.price);
  column.skip(8);
  for (const StatusButton& one : buttons) {
    const Rect rect{card.x + padding + one.rect.x,
                    card.bottom() - padding - buttons_height + one.rect.y, one.rect.w, one.rect.h};
    if (button(workspace.controls, one.action->name, rect, one.look))
      workspace.command(one.action->command);
  }
}

void draw_suggestions(Workspace& workspace, const PanelText& text, Column& column, bool compact) {
  for (std::size_t i = 0; i < workspace.scenario.playground->suggestions.size(); ++i) {
    const std::string index = std::to_string(i);
    const bool is_main = text.main && text.main->name == "suggestion." + index;
    if (is_main && compact) continue;
    const Rect row = column.take(control_row_height(workspace));
    if (suggestion_button(workspace, workspace.controls, i, row, is_main))
      workspace.command(is_main ? text.main->command : "suggestion:" + index);
    column.skip(5);
  }
}

void draw_board_link(Workspace& workspace, Column& column) {
  if (workspace.session().setup().protocol != "clocks" || workspace.embedded) return;
  const Rect row = column.take(control_row_height(workspace));
  column.skip(5);
  const ButtonLook look{.icon = Icon::pencil, .label = t("Draw your own diagram"), .on = true};
  if (button(workspace.controls, "status.draw", row, look)) workspace.command("learn:play-diagram");
}

// The controls already hold a remedy that consists of parameters.
void draw_remedy_switch(Workspace& workspace, Column& column) {
  const Remedy* remedy = remedy_of(workspace.scenario);
  if (remedy == nullptr || remedy->changes.empty()) return;
  const Rect row = column.take(control_row_height(workspace));
  const std::string label = capitalized(remedy_name(workspace));
  if (switch_control(workspace.controls, "set.remedy", row, remedy->is_applied, label))
    workspace.command("remedy", remedy->is_applied ? "off" : "on");
}

}  // namespace

void draw_playground_panel(Workspace& workspace, const PlaygroundState& state, Column& column,
                           bool compact) {
  const Zoom zoom(compact ? 1 : 1.15f);
  const PanelText text = panel_text(workspace, state);
  draw_goals(workspace, state.goals, column, compact);
  if (!compact)
    draw_note(workspace, text.note, column, tallest_note(workspace.scenario, column.width()));
  draw_status(workspace, text, column, compact);
  if (accepts_strokes(workspace)) draw_stroke_buttons(workspace, column);
  if (compact) draw_note(workspace, text.note, column, 0);
  if (compact && accepts_strokes(workspace))
    draw_note(workspace, t("Drag between the lines to send a message."), column, 0);
  if (compact && text.is_finished) draw_lesson_link(workspace, column);
  draw_suggestions(workspace, text, column, compact);
  draw_board_link(workspace, column);
  knob_rows(workspace, column, key_knobs(workspace.scenario, workspace.session().protocol()));
  draw_remedy_switch(workspace, column);
  chaos_switch(workspace, column);
  if (!compact && text.is_finished) draw_lesson_link(workspace, column);
  carried_code_panel(workspace, column);
}

void write_next_move(JsonBuilder& out, const std::optional<StageAction>& move) {
  const StageAction shown = move.value_or(StageAction{});
  out.key("next_move").open('{').key("name").text(shown.name).key("label").text(shown.label);
  out.key("command").text(shown.command).close('}');
}

void write_playground(JsonBuilder& out, Workspace& workspace, const PlaygroundState& state) {
  const PanelText text = panel_text(workspace, state);
  const PlaygroundStatus& status = text.status;
  out.key("playground").open('{').key("status").text(status.name);
  out.key("tone").text(enumerator_name_of(status.tone));
  out.key("is_finished").flag(text.is_finished);
  write_next_move(out, text.main);
  out.key("headline").text(status.headline).key("sentence").text(status.sentence);
  out.key("price").text(status.price).key("note").text(text.note);
  out.key("can_replay").flag(state.replayable_harm(workspace) != nullptr);
  const Outcomes* outcomes = state.comparison.outcomes(workspace);
  out.key("trial").text(outcomes != nullptr ? enumerator_name_of(outcomes->trial.verdict) : "");
  write_goals(out, workspace, state.goals);
  out.close('}');
}

}  // namespace netsplit::ui
