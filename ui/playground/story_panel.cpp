#include "ui/playground/story_panel.h"

#include <algorithm>
#include <vector>

#include "core/base/names.h"
#include "ui/panels/panels.h"
#include "ui/playground/story_status.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/toolkit/cells.h"
#include "ui/workspace/knobs.h"
#include "ui/workspace/live.h"

namespace netsplit::ui {
namespace {

constexpr float status_padding_css = 11;

struct StatusButton {
  std::string name;
  std::string label;
  std::string command;
};

// The introduction, until a goal's confirmation takes its place.
std::string_view note_of(const Scene& scene, const Story& story) {
  const Scenario& scenario = scene.scenario;
  if (const Goal* goal = story.goals().latest(scene))
    return translated(scenario, goal->confirmation);
  const std::string_view summary = translated(scenario, scenario.summary);
  // The first sentence of a summary is the challenge on the playground's card.
  const std::size_t rest = summary.find(". ");
  const bool has_goals = !scenario.playground->goals.empty();
  return has_goals && rest != std::string_view::npos ? summary.substr(rest + 2) : summary;
}

void draw_note(Workspace& workspace, const Story& story, Column& column, float lines_min) {
  const float top = column.y();
  const std::string_view note = note_of(workspace, story);
  column.paragraph(Type::body, palette().text, note);
  workspace.controls.add_text(OutlineRole::text, note);
  column.advance(std::max(0.f, top + lines_min * face(Type::body).line - column.y()) + px(8));
}

// The first one is the main button.
std::vector<StatusButton> status_buttons(const Scene& scene, const Story& story) {
  std::vector<StatusButton> buttons;
  if (story.replayable_harm(scene) != nullptr)
    buttons.push_back({"status.replay", t("Replay with {}", {remedy_name(scene)}), "replay"});
  const bool is_stopped = is_paused_at_violation(scene) || story.outcomes(scene) != nullptr;
  if (is_stopped && !scene.is_playing() && !story.is_replaying())
    buttons.push_back({"status.continue", std::string(t("Continue")), "play"});
  return buttons;
}

// The second button shrinks to its icon if the main button needs the room.
std::string draw_status_buttons(Controls& controls, const std::vector<StatusButton>& buttons,
                                const Rect& row) {
  if (buttons.empty()) return {};
  ButtonLook first{.label = buttons.front().label, .loud = true};
  ButtonLook second{.label = buttons.back().label};
  if (button_width(first) + px(6) + button_width(second) > row.w)
    second = {.icon = Icon::play, .tip = buttons.back().label};
  const float aside = std::max(row.h, button_width(second));
  const Rect main{row.x, row.y, buttons.size() > 1 ? row.w - aside - px(6) : row.w, row.h};
  if (button_width(first) > main.w) first.type = Type::small;
  std::string command;
  if (button(controls, buttons.front().name, main, first)) command = buttons.front().command;
  if (buttons.size() > 1 &&
      button(controls, buttons.back().name, {row.right() - aside, row.y, aside, row.h}, second))
    command = buttons.back().command;
  return command;
}

// On a large screen the card has a fixed height, so that the controls below it stay in place.
std::string draw_status(Workspace& workspace, const Story& story, Column& column,
                        float height_min) {
  const Palette& p = palette();
  const StoryStatus status = story_status(workspace, story);
  const std::vector<StatusButton> buttons = status_buttons(workspace, story);
  const float padding = px(status_padding_css);
  const float width = column.width() - 2 * padding;
  const float button_height = control_row_height(workspace);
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
      write(nullptr, 0, 0) + 2 * padding + (buttons.empty() ? 0 : button_height + px(8));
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
  return draw_status_buttons(
      workspace.controls, buttons,
      {card.x + padding, card.bottom() - padding - button_height, width, button_height});
}

}  // namespace

std::string draw_story_panel(Workspace& workspace, const Story& story, Column& column,
                             bool compact) {
  const Zoom zoom(compact ? 1 : 1.15f);
  draw_goals(workspace, story.goals(), column, compact);
  if (!compact) draw_note(workspace, story, column, 3);
  std::string command = draw_status(workspace, story, column, compact ? 0 : px(146));
  if (compact) draw_note(workspace, story, column, 0);
  suggestion_rows(workspace, column, status_buttons(workspace, story).empty());
  knob_rows(workspace, column, key_knobs(workspace.scenario, workspace.session().protocol()));
  chaos_switch(workspace, column);
  if (const std::string notice = story.notice(workspace); !notice.empty()) {
    column.paragraph(Type::caption, palette().orange, notice);
    workspace.controls.add_text(OutlineRole::text, notice);
  }
  carried_code_panel(workspace, column);
  return command;
}

void write_story(JsonBuilder& out, Workspace& workspace, const Story& story) {
  const StoryStatus status = story_status(workspace, story);
  out.key("playground").open('{').key("status").text(enumerator_name_of(status.status));
  out.key("headline").text(status.headline).key("sentence").text(status.sentence);
  out.key("price").text(status.price).key("note").text(note_of(workspace, story));
  out.key("notice").text(story.notice(workspace));
  out.key("can_replay").flag(story.replayable_harm(workspace) != nullptr);
  const Outcomes* outcomes = story.outcomes(workspace);
  out.key("trial").text(outcomes != nullptr ? enumerator_name_of(outcomes->trial.verdict) : "");
  write_goals(out, workspace, story.goals());
  out.close('}');
}

}  // namespace netsplit::ui
