#include "ui/screens/interview/answer_column.h"

#include <algorithm>
#include <cmath>
#include <utility>
#include <vector>

#include "ui/screens/challenge/attempt_choice.h"
#include "ui/screens/lesson/lesson_frame.h"
#include "ui/text/translation.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {
namespace {

class AnswerColumn {
 public:
  AnswerColumn(Workspace& workspace, const InterviewState& state, Column& column)
      : workspace_(workspace), state_(state), column_(column) {}

  void draw() {
    if (workspace_.attempts.is_shared()) {
      draw_shared_notice(workspace_, column_, flow_);
      column_.skip(10);
    }
    {
      const Zoom zoom(1.15f);
      column_.paragraph(Type::title, palette().text, said(state_.reference.challenge->goal));
    }
    column_.skip(3);
    draw_spoken_text(workspace_, column_, Type::body, palette().text,
                     said(state_.round().situation));
    heading(t("It must hold that"));
    for (const std::string& property : state_.round().properties) requirement(property);
    for (const std::string& property : earlier_properties()) {
      const std::vector<std::string>& now = state_.round().properties;
      if (std::count(now.begin(), now.end(), property) > 0) continue;
      draw_spoken_text(
          workspace_, column_, Type::caption, palette().muted,
          t("No longer required: {}", {said(state_.problem().requirements.at(property))}));
    }
    for (const InterviewLane& one : state_.problem().lanes) {
      if (one.round <= state_.answer.round) lane(one);
    }
    column_.skip(12);
    hints();
    further_buttons();
  }

 private:
  std::string said(std::string_view text) const {
    return std::string(translated(state_.reference, text));
  }
  const Explanation* counterexample() const {
    return state_.shows_counterexample() ? workspace_.sequence.explanation.get() : nullptr;
  }
  std::size_t step_at(std::int64_t line) const {
    return state_.step_numbers.contains(line) ? state_.step_numbers.at(line) : 0;
  }

  // In the first round, these are its own.
  const std::vector<std::string>& earlier_properties() const {
    return state_.problem().rounds[std::max<std::size_t>(state_.answer.round, 2) - 2].properties;
  }

  void heading(std::string_view text) {
    column_.skip(11);
    column_.paragraph(Type::caption_strong, palette().muted, text);
    workspace_.controls.add_text(OutlineRole::heading, text);
    column_.skip(3);
  }

  void requirement(const std::string& property) {
    const Palette& p = palette();
    const bool is_violated = counterexample() != nullptr && counterexample()->property == property;
    const bool holds = state_.phase == InterviewState::Phase::passed;
    const std::vector<std::string>& earlier = earlier_properties();
    const bool is_new = std::count(earlier.begin(), earlier.end(), property) == 0;
    std::string text = said(state_.problem().requirements.at(property));
    if (is_new) text = t("New: {}", {text});
    const ImU32 ink = is_violated ? p.vermilion : holds ? p.green : p.muted;
    const Icon icon = is_violated ? Icon::cross : holds ? Icon::check : Icon::dot;
    column_.signed_paragraph(icon, ink, is_new ? Type::strong : Type::body,
                             is_violated ? ink : p.text, text);
    column_.skip(2);
    workspace_.controls.add_text(OutlineRole::text, is_violated ? t("Violated: {}", {text}) : text);
  }

  void lane(const InterviewLane& lane) {
    heading(said(lane.title));
    std::vector<challenge::PlacedStep> unused =
        challenge::offered_steps(state_.problem(), lane, state_.answer.round);
    for (std::size_t i = 0; i < state_.steps.size(); ++i) {
      if (state_.steps[i].lane != &lane) continue;
      step(i + 1);
      std::erase_if(unused, [&](const auto& one) { return one.step == state_.steps[i].step; });
    }
    if (!state_.answer.steps.contains(lane.id)) placeholder();
    if (!lane.ending.empty()) {
      draw_spoken_text(workspace_, column_, Type::body, palette().muted,
                       t("Then: {}", {said(lane.ending)}));
      column_.skip(5);
    }
    std::vector<ChallengeButton> buttons;
    buttons.reserve(unused.size());
    for (const challenge::PlacedStep& one : unused) {
      buttons.push_back(challenge_button("add=" + lane.id + "." + one.step->id,
                                         said(one.step->name), Icon::plus));
    }
    ButtonFlow flow = flow_;
    flow.spoken_prefix = t("Add to “{}”:", {said(lane.title)}) + " ";
    draw_button_flow(workspace_, column_, buttons, flow);
  }

  void placeholder() {
    const Rect rect = column_.take(px(28));
    const ImVec2 corners[] = {
        rect.min(), {rect.right(), rect.y}, rect.max(), {rect.x, rect.bottom()}};
    const Surface surface = ImGui::GetWindowDrawList();
    draw::dashed(surface, draw::Path::closed, corners, palette().strong_line, px(1), px(4), px(3));
    draw::text_in(surface, rect, Type::body, palette().muted, t("No steps yet. Add some below."),
                  Align::center);
    column_.skip(4);
  }

  // Red for a step that a fault strikes or that makes no sense, and blue for the one that is
  // playing.
  ImU32 mark_of(std::size_t number) const {
    if (state_.phase == InterviewState::Phase::senseless)
      return number == state_.order_problem.number ? palette().vermilion : 0;
    const Explanation* run = counterexample();
    if (run == nullptr) return 0;
    const std::size_t row = workspace_.sequence.row;
    if (row + 1 < run->steps.size() + (run->decided_us ? 0 : 1)) {
      const std::vector<ExplainedCall>& calls = run->steps[row].calls;
      const auto is_own = [&](const ExplainedCall& call) { return call.step_number == number; };
      return std::any_of(calls.begin(), calls.end(), is_own) ? palette().sky : 0;
    }
    const auto is_struck = [&](int line) { return step_at(line) == number; };
    return std::any_of(run->fault_lines.begin(), run->fault_lines.end(), is_struck)
               ? palette().vermilion
               : 0;
  }

  // The chosen option has the colour of a link.
  static void step_text(const std::vector<std::string_view>& lines, std::string_view chosen,
                        Rect line_place) {
    for (const std::string_view line : lines) {
      const auto offset_of = [&](const char* at) {
        return static_cast<std::size_t>(std::clamp(at - line.data(), {}, std::ssize(line)));
      };
      const std::size_t cuts[] = {0, offset_of(chosen.data()),
                                  offset_of(chosen.data() + chosen.size()), line.size()};
      for (int part = 0; part < 3; ++part) {
        Rect place = line_place;
        place.x += draw::text_width(Type::body, line.substr(0, cuts[part]));
        draw::text_in(ImGui::GetWindowDrawList(), place, Type::body,
                      part == 1 ? palette().sky : palette().text,
                      line.substr(cuts[part], cuts[part + 1] - cuts[part]));
      }
      line_place.y += line_place.h;
    }
  }

  void step(std::size_t number) {
    const Palette& p = palette();
    const auto [lane, own, option] = state_.steps[number - 1];
    const std::string pattern = said(own->text);
    const std::string choice = said(option->text);
    const std::size_t choice_at = std::min(pattern.find("{}"), pattern.size());
    const std::string text = challenge::step_sentence(pattern, choice);
    const float text_width = column_.width() - px(52);
    const std::vector<std::string_view> lines = draw::lines(Type::body, text, text_width);
    const float line = face(Type::body).line;
    const float text_height = line * static_cast<float>(lines.size());
    const Rect rect = column_.take(std::max(flow_.side, text_height + px(12)));
    const bool is_selected = state_.selected == number;
    const std::string name = "challenge.step." + lane->id + "." + own->id;
    if (is_selected) workspace_.controls.default_focus = name;
    const Touch touch = touch_area(workspace_.controls, name, rect);
    if (touch.pressed) workspace_.command("challenge:select=" + std::to_string(number));
    workspace_.controls.describe(name, t("Step {}: {}", {number, text}), {}, is_selected);
    const ImU32 mark = mark_of(number);
    const ImU32 ground = touch.hovered ? p.hover : p.panel;
    const Surface surface = ImGui::GetWindowDrawList();
    draw::card(surface, rect, mark != 0 ? mark : p.strong_line,
               mark != 0 ? mix(ground, mark, 0.12f) : ground, px(6));
    draw::text_in(surface, {rect.x, rect.y, px(26), rect.h}, Type::strong, p.muted,
                  std::to_string(number), Align::center);
    step_text(lines, std::string_view(text).substr(choice_at, choice.size()),
              {rect.x + px(26), std::round(rect.center().y - text_height / 2), rect.w, line});
    draw_icon(surface, is_selected ? Icon::chevron_up : Icon::chevron_down,
              {rect.right() - px(14), rect.center().y}, px(10), p.muted);
    column_.skip(4);
    if (is_selected) step_editor(number);
    if (state_.order_problem.number != number) return;
    column_.paragraph(Type::caption, p.vermilion, translated(state_.order_problem.why));
    column_.skip(4);
  }

  void step_editor(std::size_t number) {
    const challenge::PlacedStep& step = state_.steps[number - 1];
    const std::string digits = std::to_string(number);
    Column inner(column_.x() + px(26), column_.y(), column_.width() - px(26));
    for (const StepOption& option : step.step->options) {
      if (option.id.empty() || option.round > state_.answer.round) continue;
      const std::string label = said(option.text);
      const bool is_chosen = &option == step.option;
      const ButtonLook look{.icon = is_chosen ? Icon::check : Icon::dot,
                            .label = label,
                            .on = is_chosen,
                            .left = true};
      const float height = button_height(look, inner.width(), flow_.side);
      if (button(workspace_.controls, "challenge.choose." + option.id, inner.take(height), look))
        workspace_.command("challenge:choose=" + digits + "." + option.id);
      inner.skip(3);
    }
    const auto is_in_lane = [&](std::size_t other) {
      return other >= 1 && other <= state_.steps.size() &&
             state_.steps[other - 1].lane == step.lane;
    };
    ChallengeButton buttons[] = {
        challenge_button("up", t("Earlier"), Icon::chevron_up, is_in_lane(number - 1)),
        challenge_button("down", t("Later"), Icon::chevron_down, is_in_lane(number + 1)),
        challenge_button("remove", t("Remove"), Icon::trash)};
    for (ChallengeButton& one : buttons) one.command += "=" + digits;
    draw_button_flow(workspace_, inner, buttons, flow_);
    column_.advance(inner.y() - column_.y() + px(3));
  }

  void hints() {
    const Zoom zoom(0.85f);
    for (std::size_t i = 0; i < state_.hints_shown; ++i) {
      const std::string hint = said(state_.round().hints[i]);
      draw_lesson_card(column_, Icon::none, palette().sky, t("Hint {}", {i + 1}), hint);
      workspace_.controls.add_text(OutlineRole::text, t("Hint {}", {i + 1}) + ": " + hint);
    }
  }

  void further_buttons() {
    std::vector<ChallengeButton> buttons{challenge_button("code", t("Open as code"), Icon::code)};
    const InterviewRound& round = state_.round();
    if (state_.hints_shown == round.hints.size() && !round.solution.empty())
      buttons.push_back(challenge_button("solution", t("Show the solution")));
    if (state_.answer != Answer{})
      buttons.push_back(challenge_button("reset", t("Start over"), Icon::restart));
    for (ChallengeButton& one : earlier_attempt_buttons(workspace_, state_.steps.empty()))
      buttons.push_back(std::move(one));
    draw::line(ImGui::GetWindowDrawList(), {column_.x(), column_.y()},
               {column_.x() + column_.width(), column_.y()}, palette().line, px(1));
    column_.skip(10);
    draw_button_flow(workspace_, column_, buttons, flow_);
  }

  Workspace& workspace_;
  const InterviewState& state_;
  Column& column_;
  ButtonFlow flow_ = interview_flow(workspace_);
};

}  // namespace

ButtonFlow interview_flow(const Workspace& workspace) {
  const bool by_finger = workspace.touch || workspace.places.form == Form::narrow;
  return {std::round(by_finger ? std::max(44 * unzoomed_scale(), px(30)) : px(28)), px(4)};
}

void draw_answer_column(Workspace& workspace, const InterviewState& state, Column& column) {
  AnswerColumn(workspace, state, column).draw();
}

void draw_spoken_text(Workspace& workspace, Column& column, Type type, ImU32 ink,
                      std::string_view text) {
  column.paragraph(type, ink, text);
  workspace.controls.add_text(OutlineRole::text, text);
}

}  // namespace netsplit::ui
