#include "ui/screens/interview/interview_screen.h"

#include <algorithm>
#include <cmath>
#include <tuple>
#include <utility>
#include <vector>

#include "core/library/challenge/handout.h"
#include "core/library/library.h"
#include "ui/panels/top_bar.h"
#include "ui/screens/challenge/attempt_choice.h"
#include "ui/screens/interview/answer_column.h"
#include "ui/text/translation.h"
#include "ui/workspace/command_actions.h"
#include "ui/workspace/commands.h"
#include "ui/workspace/explained_run.h"
#include "ui/workspace/link_view.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {
namespace {

struct InterviewHeading {
  Phrase lead;
  Phrase title;
  Phrase text = {};
  ImU32 ink = palette().muted;  // of the lead
};

InterviewHeading interview_heading(const InterviewState& state) {
  using enum InterviewState::Phase;
  const Palette& p = palette();
  if (state.phase == broken)
    return {phrase("The interviewer asks"), state.question, state.outcome, p.vermilion};
  if (state.phase == still_broken) {
    return {phrase("Replayed after your edit: still broken"), state.question, state.outcome,
            p.vermilion};
  }
  if (state.phase == senseless)
    return {phrase("These steps cannot run yet"), state.order_problem.why, {}, p.orange};
  if (state.phase == searching) {
    return {phrase("Searching…") + " " + std::to_string(state.percent_graded) + " %",
            phrase("Trying crashes, pauses, and lost and delayed messages")};
  }
  if (state.phase == replaying)
    return {phrase("Replaying…"), phrase("Does the same run break it?")};
  if (state.phase == survives) {
    return {phrase("Replayed after your edit"), phrase("That run no longer breaks your answer."),
            phrase("Another run might. Press “Try to break it”."), p.green};
  }
  if (state.phase == untestable) return {phrase("Not tested"), state.grade.headline, {}, p.orange};
  if (state.phase == passed) {
    const JobFinding& proof = state.grade.findings.front();
    return {state.is_last_round() ? phrase("Problem solved")
                                  : phrase("Round {} passed", {state.answer.round}),
            state.grade.headline, proof.why + " " + proof.remark, p.green};
  }
  const Phrase lead = phrase("One run without faults, not yet judged");
  if (state.phase == inapplicable) {
    return {lead,
            phrase("The last counterexample does not fit these steps. Press “Try to break it”."),
            state.why_inapplicable};
  }
  if (state.steps.empty()) return {lead, phrase("Add steps to build your answer.")};
  if (!state.undo.empty() && !state.undo.back().was_replaced &&
      state.undo.back().answer.round < state.answer.round)
    return {lead, phrase("The interviewer adds a requirement. Does your answer still hold?")};
  return {lead, phrase("When your answer is ready, try to break it.")};
}

// The first problem after this one that the candidate has not solved.
ChallengeButton next_problem_button(const Workspace& workspace, const std::string& id) {
  bool is_later = false;
  for (const Scenario& problem : interview_problems()) {
    if (is_later && workspace.saved.solution_of(problem.id) == nullptr)
      return {"challenge.next", std::string(t("Next problem")), "learn:" + problem.id};
    is_later = is_later || problem.id == id;
  }
  return {"challenge.next", std::string(t("All problems")), "start:practise"};
}

ChallengeButton interview_main_button(const Workspace& workspace, const InterviewState& state) {
  using enum InterviewState::Phase;
  if (state.phase == searching) return challenge_button("cancel", t("Cancel"));
  if (state.phase != passed) return challenge_button("test", t("Try to break it"));
  if (!state.is_last_round()) return challenge_button("next", t("Next round"));
  return next_problem_button(workspace, state.reference.id);
}

std::string interview_keys(const Workspace& workspace, const InterviewState& state) {
  if (!has_plain_keys(workspace)) return {};
  if (ImGui::IsKeyPressed(ImGuiKey_RightArrow)) return "step";
  if (ImGui::IsKeyPressed(ImGuiKey_LeftArrow)) return "step_back";
  if (ImGui::IsKeyPressed(ImGuiKey_Space, false) && workspace.controls.focus.empty())
    return "toggle_play";
  const bool removes = state.selected > 0 && ImGui::IsKeyPressed(ImGuiKey_Delete, false);
  return removes ? "challenge:remove=" + std::to_string(state.selected) : "";
}

}  // namespace

InterviewScreen::InterviewScreen(to::Challenge opened)
    : Screen(ScreenKind::challenge), opened_(std::move(opened)) {}

void InterviewScreen::enter(Workspace& workspace) {
  play_.begin(workspace, opened_.attempt);
  if (!opened_.cursor_us && !play_.state().steps.empty()) (void)play_.test(workspace);
}

void InterviewScreen::leave(Workspace& workspace) {
  workspace.sequence = {};
  workspace.seek_time(0);
  // Without a cursor, the answer is tested again on return.
  const bool has_passed = play_.state().phase == InterviewState::Phase::passed;
  workspace.left_challenge = {play_.attempt(), has_passed ? std::nullopt : std::optional<Time>(0)};
}

void InterviewScreen::advance(Workspace& workspace, double dt_s) {
  using enum InterviewState::Phase;
  Screen::advance(workspace, dt_s);
  play_.follow(workspace);
  storyline_.follow(workspace);
  const InterviewState::Phase phase = play_.state().phase;
  if (std::exchange(phase_, phase) == phase) return;
  storyline_.stop();
  if (phase == searching || phase == broken || phase == passed) shows_result_tab_ = true;
  // A new counterexample plays from its first step, but an edit shows its outcome at once.
  if (phase == broken && storyline_.has_cards() && !prefers_diagram_ && !workspace.reduced_motion)
    storyline_.play_all(workspace);
}

bool InterviewScreen::is_moving(const Workspace& workspace) const {
  return phase_ != play_.state().phase ||
         (storyline_.has_cards() && storyline_.is_moving(workspace));
}

std::optional<Status> InterviewScreen::command(Workspace& workspace, std::string_view name,
                                               std::string_view argument) {
  if (name == "challenge" && argument != "export") {
    std::tie(name, argument) = actions::parts_of(argument, '=');
    if (name == "next" || name == "reset" || name == "hint" || chooses_attempt(name))
      shows_result_tab_ = false;
    if (name != "share" && name != "show") return play_.act(workspace, name, argument);
  }
  if (name == "undo") return play_.act(workspace, name, argument);
  if (name == "sequence_step") return actions::go_to_sequence_step(workspace, argument);
  if (name == "copy_for_issue") return actions::copy_for_issue(workspace, argument);
  if (name == "every_message") {
    (void)actions::show_every_message(workspace, argument);
    play_.explain_shown_run(workspace);
  } else if (name == "share") {
    ShareLink shared = link(workspace);
    shared.scenario = challenge::without_solution(std::move(shared.scenario));
    const Result<std::string> address = encode_share_link(shared);
    if (!address) return address.failure();
    workspace.copy_link(address.value());
  } else if (name == "show") {
    shows_result_tab_ = argument != "answer";
    if (argument == "sequence" || argument == "cards") prefers_diagram_ = argument == "sequence";
    // The cards show only the steps that matter.
    if (argument == "cards" && workspace.sequence.shows_every_message)
      workspace.command("every_message:off");
    if (prefers_diagram_ || !shows_result_tab_) storyline_.stop();
  } else if (name == "step" || name == "step_back") {
    storyline_.stop();
    return actions::go_to_sequence_step(workspace, name == "step" ? "next" : "back");
  } else if (name == "toggle_play" || name == "play" || name == "pause") {
    const bool plays = name == "play" || (name == "toggle_play" && !storyline_.is_playing_all());
    storyline_.stop();
    if (plays && storyline_.has_cards()) storyline_.play_all(workspace);
  } else {
    return std::nullopt;
  }
  return Done{};
}

void InterviewScreen::draw_answer(Workspace& workspace, const Rect& rect) {
  const InterviewState& state = play_.state();
  begin_region("interview answer", rect, palette().panel, Region::scrolls);
  const float top = rect.y - ImGui::GetScrollY();
  const Zoom zoom(rect.w >= px(520) ? 1.25f : 1.1f);
  Column column(rect.x + px(15), top + px(12), rect.w - px(34));
  draw_answer_column(workspace, state, column);
  // A new round or attempt begins at the top, and a new hint is at the bottom.
  const std::pair subject(state.answer.round, workspace.attempts.replacements());
  if (std::exchange(scrolled_for_, subject) != subject) ImGui::SetScrollY(0);
  if (std::exchange(hints_shown_, state.hints_shown) < state.hints_shown)
    ImGui::SetScrollY(std::max(0.f, column.y() - top - rect.h));
  end_scrolling_region(column.y() + px(8));
}

// Returns where the run can begin.
float InterviewScreen::draw_heading(Workspace& workspace, const Rect& rect) {
  const InterviewHeading heading = interview_heading(play_.state());
  const bool is_narrow = rect.w < px(560);
  const float margin = px(is_narrow ? 14 : 26);
  Column column(rect.x + margin, rect.y + px(is_narrow ? 8 : 16), rect.w - 2 * margin);
  const ButtonLook look{.label = prefers_diagram_ ? t("Cards") : t("Sequence"), .plain = true};
  const float height = px(is_narrow || workspace.touch ? 44 : 32);
  const Rect place{rect.right() - button_width(look) - px(8), rect.y + px(is_narrow ? 0 : 6),
                   button_width(look), height};
  if (button(workspace.controls, "challenge.view", place, look))
    workspace.command("challenge", prefers_diagram_ ? "show=cards" : "show=sequence");
  draw::text_in(ImGui::GetWindowDrawList(), {column.x(), place.y, place.x - column.x(), height},
                Type::strong, heading.ink, translated(heading.lead));
  column.advance(place.bottom() - px(is_narrow ? 9 : 2) - column.y());
  {
    const Zoom zoom(is_narrow ? 1 : 1.35f);
    column.paragraph(Type::title, palette().text, translated(heading.title));
  }
  // The outcome would give away the end of a storyline that is still playing.
  const Zoom zoom(is_narrow ? 1 : 1.15f);
  const bool is_hidden = play_.state().shows_counterexample() && storyline_.is_playing_all();
  const ImU32 ink = play_.state().shows_counterexample() ? palette().vermilion : palette().muted;
  column.skip(2);
  return column.y() + draw::paragraph(is_hidden ? nullptr : ImGui::GetWindowDrawList(), column.x(),
                                      column.y(), column.width(), Type::body, ink,
                                      translated(heading.text));
}

void InterviewScreen::draw_pass(Workspace& workspace, const Rect& rect) {
  const InterviewState& state = play_.state();
  const InterviewHeading heading = interview_heading(state);
  const Palette& p = palette();
  begin_region("interview pass", rect, p.ground, Region::scrolls);
  const bool is_narrow = rect.w < px(560);
  const Zoom zoom(is_narrow ? 1.1f : 1.25f);
  const float margin = px(is_narrow ? 14 : 32);
  Column column(rect.x + margin, rect.y - ImGui::GetScrollY() + margin * 0.7f,
                std::min(rect.w - 2 * margin, px(640)));
  // A phone shows the notice in the other tab, which a link to a solution does not open.
  if (workspace.attempts.is_shared() && workspace.places.form == Form::narrow) {
    draw_shared_notice(workspace, column, interview_flow(workspace));
    column.skip(10);
  }
  column.paragraph(Type::strong, heading.ink, translated(heading.lead));
  {
    const Zoom larger(1.3f);
    column.paragraph(Type::title, p.text, translated(heading.title));
  }
  column.skip(3);
  column.paragraph(Type::body, p.muted, translated(heading.text));
  const auto section = [&](std::string_view title) {
    column.skip(16);
    column.paragraph(Type::strong, p.muted, title);
    workspace.controls.add_text(OutlineRole::heading, title);
    column.skip(4);
  };
  const std::vector<std::string> points = challenge::talking_points(state.round(), state.steps);
  if (!points.empty()) section(t("What to say in the interview"));
  for (const std::string& point : points) {
    Column inner(column.x() + px(12), column.y(), column.width() - px(12));
    draw_spoken_text(workspace, inner, Type::body, p.text, translated(state.reference, point));
    const Rect taken = column.take(inner.y() - column.y());
    draw::fill(ImGui::GetWindowDrawList(), {taken.x, taken.y, px(2.5f), taken.h}, p.green);
    column.skip(8);
  }
  section(t("What it costs"));
  for (const Phrase& cost : state.grade.findings.front().steps)
    draw_spoken_text(workspace, column, Type::body, p.text, translated(cost));
  column.skip(14);
  const ChallengeButton share = challenge_button("share", t("Copy solution link"), Icon::link);
  draw_button_flow(workspace, column, {&share, 1}, interview_flow(workspace));
  if (state.is_last_round()) {
    column.skip(10);
    draw_spoken_text(workspace, column, Type::caption, p.muted,
                     t("These problems practise correctness under faults. They do not teach "
                       "capacity planning or sharding."));
  }
  end_scrolling_region(column.y() + px(8));
}

void InterviewScreen::draw_result(Workspace& workspace, const Rect& rect) {
  const InterviewState::Phase phase = play_.state().phase;
  if (phase == InterviewState::Phase::passed) return draw_pass(workspace, rect);
  const auto heading = [&] { return draw_heading(workspace, rect); };
  if (phase == InterviewState::Phase::senseless) {
    begin_region("interview heading", rect, palette().ground);
    heading();
    end_region();
  } else if (storyline_.has_cards() && !prefers_diagram_) {
    storyline_.draw(workspace, rect, heading);
  } else {
    diagram_.frame(workspace, rect, heading);
  }
}

// The second tab's label tells the outcome of a replay, which the first tab would hide.
void InterviewScreen::draw_tabs(Workspace& workspace, const Rect& rect) {
  const InterviewState& state = play_.state();
  begin_region("interview tabs", rect, palette().panel);
  const bool survives = state.phase == InterviewState::Phase::survives;
  const bool passes = survives || state.phase == InterviewState::Phase::passed;
  const std::string_view answer_label =
      workspace.attempts.is_shared() ? t("Shared answer") : t("Your answer");
  const ButtonLook looks[] = {{.label = answer_label, .plain = true, .on = !shows_result_tab_},
                              {.icon = state.shows_counterexample() ? Icon::cross
                                       : passes                     ? Icon::check
                                                                    : Icon::none,
                               .label = state.shows_counterexample() ? t("Broken")
                                        : survives                   ? t("Replay passes")
                                                                     : t("Result"),
                               .plain = true,
                               .on = shows_result_tab_}};
  Rect place{rect.x + px(8), rect.y + px(2), rect.w / 2 - px(8), px(44)};
  for (const ButtonLook& look : looks) {
    const std::string tab = &look == looks ? "answer" : "result";
    if (button(workspace.controls, "tab." + tab, place, look))
      workspace.command("challenge", "show=" + tab);
    place.x += place.w;
  }
  end_region();
}

void InterviewScreen::draw_footer(Workspace& workspace, const Rect& rect) {
  const InterviewState& state = play_.state();
  begin_region("interview buttons", rect, palette().panel);
  draw::fill(ImGui::GetWindowDrawList(), {rect.x, rect.y, rect.w, 1}, palette().line);
  const ChallengeButton buttons[] = {
      challenge_button("undo", t("Undo"), Icon::none, !state.undo.empty()),
      challenge_button("hint", t("Hint"), Icon::none,
                       state.hints_shown < state.round().hints.size()),
      interview_main_button(workspace, state)};
  if (state.selected == 0) workspace.controls.default_focus = buttons[2].name;
  const Rect row{rect.x + px(16), rect.y + px(8), rect.w - px(32), px(44)};
  const Zoom zoom(1.15f);
  draw_main_buttons(workspace, buttons, row, px(56));
  end_region();
}

void InterviewScreen::draw(Workspace& workspace, const Rect& window) {
  const InterviewState& state = play_.state();
  const bool is_narrow = window.w < px(820);
  workspace.places = {};
  workspace.places.form = is_narrow ? Form::narrow : Form::wide;
  const Rect bar{window.x, window.y, window.w, top_bar_height()};
  if (const std::string key = interview_keys(workspace, state); !key.empty())
    workspace.command(key);
  const float width = std::round(std::clamp(window.w * 0.35f, px(370), px(600)));
  const Rect footer{window.x, window.bottom() - px(60), is_narrow ? window.w : width, px(60)};
  Rect answer = Rect::between({window.x, bar.bottom()}, {footer.right(), footer.y});
  Rect result = Rect::between({footer.right(), bar.bottom()}, window.max());
  if (is_narrow) {
    draw_tabs(workspace, {answer.x, answer.y, answer.w, px(48)});
    result = answer = Rect::between({answer.x, answer.y + px(48)}, answer.max());
  }
  workspace.places.canvas = result;
  if (!is_narrow || !shows_result_tab_) draw_answer(workspace, answer);
  draw_footer(workspace, footer);
  if (!is_narrow || shows_result_tab_) draw_result(workspace, result);
  // A phone's bar would drop the detail beside a long title.
  const std::string round = t(is_narrow ? "{}/{}" : "Round {} of {}",
                              {state.answer.round, state.problem().rounds.size()});
  const std::string title(translated(state.reference, state.reference.title));
  top_bar(workspace, bar,
          {.section = CatalogueSection::challenges,
           .title = is_narrow ? title + " " + round : title,
           .detail = is_narrow ? "" : round,
           .offers_lab = true});
}

// The text view takes the task, the steps and the buttons from the outline of the controls.
void InterviewScreen::write_mirror(JsonBuilder& out, Workspace& workspace) {
  const InterviewState& state = play_.state();
  const InterviewHeading heading = interview_heading(state);
  out.key("challenge").open('{');
  out.key("goal").text(translated(state.reference, state.reference.challenge->goal));
  out.key("phase").text(enumerator_name_of(state.phase));
  out.key("round").number(static_cast<std::int64_t>(state.answer.round));
  out.key("solved").flag(state.phase == InterviewState::Phase::passed && state.is_last_round());
  out.key("is_shared").flag(workspace.attempts.is_shared());
  out.key("searching").flag(play_.is_working()).key("playing").flag(storyline_.is_playing_all());
  out.key("result")
      .text(translated(heading.lead + ": " + heading.title))
      .key("why")
      .text(translated(heading.text));
  out.key("steps").open('[');
  for (const challenge::PlacedStep& one : state.steps) out.text(one.lane->id + "." + one.entry());
  out.close(']').key("notes").open('[').close(']').key("buttons").open('[').close(']').close('}');
}

std::string InterviewScreen::short_address(const Workspace& workspace) const {
  const Scenario* listed = find_scenario(play_.state().reference.id);
  const ShareLink shown = link(workspace);
  return listed != nullptr && shown.view.empty() && *listed == shown.scenario ? "#" + listed->id
                                                                              : "";
}

ShareLink InterviewScreen::link(const Workspace& /*workspace*/) const {
  using enum InterviewState::Phase;
  ShareLink link;
  link.scenario = play_.attempt();
  link.cursor_step = 0;  // a link without a cursor is tested at once
  const InterviewState::Phase phase = play_.state().phase;
  if (phase == searching || phase == broken || phase == passed) link.view["tested"] = "";
  if (prefers_diagram_) link.view["steps"] = "sequence";
  return link;
}

bool InterviewScreen::restore(Workspace& workspace, LinkView& view) {
  if (take_text(view, "steps") == "sequence") prefers_diagram_ = shows_result_tab_ = true;
  if (take_text(view, "tested")) (void)play_.test(workspace);
  return !play_.is_working();
}

}  // namespace netsplit::ui
