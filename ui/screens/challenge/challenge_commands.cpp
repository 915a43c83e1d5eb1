#include "ui/screens/challenge/challenge_commands.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "core/library/challenge/editable_code.h"
#include "core/library/challenge/handout.h"
#include "core/library/challenge/moves.h"
#include "core/library/challenge_map.h"
#include "core/library/library.h"
#include "ui/screens/challenge/attempt_choice.h"
#include "ui/screens/challenge/challenge_messages.h"
#include "ui/screens/challenge/rules_and_reasons.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/code_edit.h"
#include "ui/workspace/command_actions.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {
namespace {

using ShownRun = ChallengePlay::Shown;
using ShownPane = ChallengePlay::Pane;

// The stage draws only the links that carry messages, and should know them from the start.
constexpr std::uint64_t previewed_steps = 400;

// Requires: the setup is valid.
void put_on_stage(Workspace& workspace, ChallengePlay& play, ShownRun shown, const Setup& setup,
                  Time cursor_us) {
  play.shown = shown;
  play.tool.reset();
  workspace.stage_run(setup);
  workspace.simulate_ahead(setup.manual ? 0 : previewed_steps);
  if (workspace.simulate_to(0, challenge::run_steps_max)) workspace.jump_to_time(0);
  stop_at(workspace, play, cursor_us);
  workspace.refresh();
  workspace.changed();
}

void examine(Workspace& workspace, ChallengePlay& play, ShownRun shown, const Setup& setup,
             Time cursor_us) {
  play.job.cancel();
  play.searched.reset();
  play.rejection = {};
  play.shows_code_error = false;
  play.is_of_solution = shown == ShownRun::solution;
  play.replay = challenge::replay(play.reference, setup);
  put_on_stage(workspace, play, shown, setup, cursor_us);
}

void load_attempt(Workspace& workspace, ChallengePlay& play, Setup attempt, Time cursor_us) {
  play.attempt = std::move(attempt);
  play.answers_impossible = false;
  play.reason.reset();
  examine(workspace, play, ShownRun::attempt, play.attempt, cursor_us);
}

// Call this after any change to the workspace's attempts.
void update_credit(const Workspace& workspace, ChallengePlay& play) {
  const Attempt& shown = workspace.attempts.shown();
  play.earns_credit = !shown.is_shared && !shown.is_accepted;
  if (play.earns_credit && workspace.saved.penalized.contains(play.reference.id))
    play.has_penalty = true;
}

void save_attempt(Workspace& workspace, ChallengePlay& play,
                  const std::string& unfinished_code = {}) {
  ShareLink content = attempt_content(shared_attempt(play), unfinished_code);
  if (play.shown == ShownRun::attempt) content.cursor_us = workspace.timeline->cursor_us();
  workspace.attempts.edit(workspace, content);
  update_credit(workspace, play);
}

void change_attempt(Workspace& workspace, ChallengePlay& play, Setup attempt, Time cursor_us) {
  load_attempt(workspace, play, std::move(attempt), cursor_us);
  save_attempt(workspace, play, workspace.attempts.shown().unfinished_code());
}

// The attempt, or the solution while that is shown.
Setup examined_setup(const ChallengePlay& play) {
  if (!play.is_of_solution) return play.attempt;
  return challenge::with_solution(play.reference,
                                  play.rules().solution.value_or(ChallengeSolution{}));
}

Status start_searches(Workspace& workspace, ChallengePlay& play) {
  play.job.cancel();
  play.searched.reset();
  play.rejection = {};
  JobRequest request;
  request.kind = JobKind::challenge;
  request.scenario = challenge::attempt_at(play.reference, examined_setup(play), play.breaks());
  play.percent_graded = 0;
  play.job = workspace.start_job(request);
  return Done{};
}

// Rows count from 1, and 0 is the start of the run. Requires: the counterexample is shown.
void go_to_row(Workspace& workspace, ChallengePlay& play, std::size_t row) {
  const std::vector<ExplainedStep>& steps = play.counterexample->steps;
  row = std::min(row, steps.size());
  stop_at(workspace, play, workspace.timeline->cursor_us());
  workspace.selected_event = no_event;
  if (row == 0) return workspace.seek_step(0);
  workspace.selected_event = steps[row - 1].event;
  workspace.seek_step(steps[row - 1].run_step);
}

// Shows the counterexample of a fix, or else plays the fixed run.
void show_tested_run(Workspace& workspace, ChallengePlay& play) {
  if (play.breaks() || !play.searched || play.searched->findings.empty()) return;
  play.counterexample.reset();
  const JobFinding& finding = play.searched->findings.front();
  const Result<Scenario> found = parse_scenario(finding.scenario, "");
  if (!found && !is_solved(workspace, play)) return;
  play.pane = ShownPane::network;
  if (found) {
    const Setup& setup = found.value().setup;
    put_on_stage(workspace, play, ShownRun::counterexample, setup, 0);
    play.counterexample = std::make_shared<const Explanation>(
        explain_counterexample(play.rules(), setup, finding.name.text()));
    const bool has_code = has_editable_code(workspace, play);
    if (has_code && workspace.host.edit_code && !workspace.stage.has_code_editor &&
        workspace.places.form == Form::wide)
      (void)write_code(workspace, "");
    // The stage's plots and tables show an exceeded budget better than a list of messages does.
    if (has_code || play.counterexample->decided_us) {
      play.pane = ShownPane::messages;
      return go_to_row(workspace, play, play.counterexample->steps.size());
    }
  }
  stop_at(workspace, play, 0);
  hop_forward(workspace, play, true);
}

Status choose_row(Workspace& workspace, ChallengePlay& play, std::string_view number) {
  if (!counterexample_position(workspace, play)) return refusal_in_challenge();
  const Result<std::int64_t> row = parse_integer(number, 0, std::ssize(play.counterexample->steps));
  if (!row) return row.failure();
  go_to_row(workspace, play, static_cast<std::size_t>(row.value()));
  return Done{};
}

Status choose_pane(Workspace& workspace, ChallengePlay& play, std::string_view name) {
  for (const ShownPane pane : {ShownPane::network, ShownPane::messages, ShownPane::rules}) {
    if (enumerator_name_of(pane) != name) continue;
    if (pane == ShownPane::rules && !play.breaks()) break;
    play.pane = pane;
    follow_messages(workspace, play);
    return Done{};
  }
  return refusal_in_challenge();
}

Status choose_reason(Workspace& workspace, ChallengePlay& play, std::string_view number) {
  const Result<std::int64_t> reason =
      parse_integer(number, 1, std::ssize(impossibility_reasons(play.reference.id)));
  if (!asks_for_reason(workspace, play) || !reason) return refusal_in_challenge();
  play.reason = static_cast<std::size_t>(reason.value() - 1);
  return Done{};
}

Status make_move(Workspace& workspace, ChallengePlay& play, std::string_view number) {
  const std::vector<Input> moves = possible_moves(workspace, play);
  const Result<std::int64_t> index = parse_integer(number, 0, std::ssize(moves) - 1);
  if (!index) return refusal_in_challenge();
  // The challenge undoes a move by removing it from the schedule, so it records no undo step.
  const Time cursor_us = workspace.timeline->cursor_us();
  if (Status added = workspace.add_input(moves[static_cast<std::size_t>(index.value())]); !added)
    return added;
  change_attempt(workspace, play, workspace.timeline->setup(), cursor_us);
  return Done{};
}

// Puts another attempt on the stage, and forgets what was known about the last one. An attempt
// without a cursor is taken for a solution, and is verified at once.
// Requires: the attempt keeps the rules.
void replace_attempt(Workspace& workspace, ChallengePlay& play, const Scenario& attempt,
                     std::optional<Time> cursor_us) {
  play.code_error = {};
  play.counterexample.reset();
  play.pane = ShownPane::network;
  load_attempt(workspace, play, attempt.setup, cursor_us.value_or(0));
  play.answers_impossible = attempt.challenge->answered_impossible;
  if (play.breaks() && play.replay.finding && !cursor_us)
    stop_at(workspace, play, play.replay.finding_us);
  const bool is_fix = !play.breaks() && play.attempt != play.reference.setup;
  if (play.answers_impossible || (is_fix && !cursor_us)) (void)start_searches(workspace, play);
}

// The window must know that the editor's text has an error, also while the editor is closed.
void take_unfinished_code(Workspace& workspace, ChallengePlay& play) {
  const std::string text = workspace.attempts.shown().unfinished_code();
  if (!text.empty() && workspace.host.edit_code) (void)change_attempt_code(workspace, play, text);
}

void start_over(Workspace& workspace, ChallengePlay& play, Time cursor_us) {
  const bool was_saved = play.has_changes() && !workspace.attempts.shown().key.empty();
  replace_attempt(workspace, play, play.reference, cursor_us);
  workspace.attempts.start_over(workspace);
  update_credit(workspace, play);
  if (was_saved) workspace.say_toast(phrase("Your earlier attempt stays under “My attempts”."));
}

Status resume_attempt(Workspace& workspace, ChallengePlay& play, const Result<Attempt>& chosen) {
  if (!chosen) return chosen.failure();
  const Attempt& attempt = chosen.value();
  const Scenario& scenario = attempt.content.scenario;
  const std::optional<Time> cursor_us =
      attempt.is_accepted ? std::nullopt : std::optional(attempt.content.cursor_us);
  if (!challenge::replay(play.reference, scenario.setup).rejection.empty()) {
    // The attempt was made at another version of a teacher's challenge, which it contains.
    return workspace.start_challenge({scenario, cursor_us});
  }
  replace_attempt(workspace, play, scenario, cursor_us);
  workspace.attempts.resume(workspace, attempt);
  update_credit(workspace, play);
  take_unfinished_code(workspace, play);
  return Done{};
}

Status adopt_attempt(Workspace& workspace, ChallengePlay& play) {
  if (!workspace.attempts.is_shared()) return refusal_in_challenge();
  workspace.attempts.adopt(workspace);
  update_credit(workspace, play);
  return Done{};
}

Status undo_in_challenge(Workspace& workspace, ChallengePlay& play) {
  if (workspace.attempts.previous() != nullptr && play.shown != ShownRun::solution &&
      !play.has_changes())
    return resume_attempt(workspace, play, chosen_attempt(workspace, "restore", {}));
  if (play.shown != ShownRun::attempt || play.replay.moves.empty()) return Done{};
  const challenge::PlayedMove last = play.replay.moves.back();
  Setup attempt = play.attempt;
  attempt.script.erase(attempt.script.begin() + static_cast<std::ptrdiff_t>(last.index));
  change_attempt(workspace, play, std::move(attempt), last.input.at_us);
  return Done{};
}

Status choose_tool(Workspace& workspace, ChallengePlay& play, std::string_view name) {
  const bool finishes_step = play.hop && !play.keeps_playing;
  stop_at(workspace, play, finishes_step ? play.hop->to_us : workspace.timeline->cursor_us());
  const std::optional<Action> before = std::exchange(play.tool, std::nullopt);
  for (const AllowedMove& allowed : play.rules().moves) {
    if (enumerator_name_of(allowed.action) != name) continue;
    if (before != allowed.action) play.tool = allowed.action;
    return Done{};
  }
  return name.empty() ? Status(Done{}) : refusal_in_challenge();
}

Status choose_parameter(Workspace& workspace, ChallengePlay& play, std::string_view assignment) {
  const auto [name, text] = actions::parts_of(assignment, '=');
  for (const ParameterInfo& info : workspace.session().protocol().parameters) {
    if (info.name != name) continue;
    const Result<std::int64_t> value = parse_parameter(info, text);
    if (!value) return value.failure();
    Setup attempt = play.attempt;
    challenge::set_parameter_value(attempt, std::string(info.name), value.value());
    if (const Phrase why = challenge::forbidden_change(play.reference, attempt); !why.empty())
      return Error{why};
    change_attempt(workspace, play, std::move(attempt), 0);
    return Done{};
  }
  return refusal_in_challenge();
}

Status show_solution(Workspace& workspace, ChallengePlay& play) {
  play.is_of_solution = true;
  const Setup solution = examined_setup(play);
  if (const Phrase why = challenge::replay(play.reference, solution).rejection; !why.empty()) {
    play.is_of_solution = play.shown == ShownRun::solution;
    return Error{why};
  }
  play.counterexample.reset();
  play.pane = ShownPane::network;
  examine(workspace, play, ShownRun::solution, solution, 0);
  if (!play.rules().solution) return start_searches(workspace, play);
  if (play.breaks()) hop_forward(workspace, play, true);
  if (play.rules().solution->code.empty() || !workspace.host.edit_code) return Done{};
  return write_code(workspace, "");
}

Result<std::string> attempt_link(const ChallengePlay& play) {
  return encode_share_link(attempt_content(challenge::without_solution(shared_attempt(play))));
}

Status copy_attempt_link(Workspace& workspace, const ChallengePlay& play) {
  const Result<std::string> link = attempt_link(play);
  if (!link) return link.failure();
  workspace.copy_link(link.value());
  return Done{};
}

// Returns false if the action is not one of those that move the cursor.
bool move_cursor(Workspace& workspace, ChallengePlay& play, std::string_view verb,
                 std::string_view value) {
  const Time cursor_us = workspace.timeline->cursor_us();
  const std::optional<std::size_t> row = counterexample_position(workspace, play);
  if (row && play.pane == ShownPane::messages && (verb == "step" || verb == "back")) {
    go_to_row(workspace, play, verb == "step" ? *row + 1 : std::max<std::size_t>(*row, 1) - 1);
    return true;
  }
  if (verb == "step") {
    hop_forward(workspace, play, false);
  } else if (verb == "back") {
    hop_back(workspace, play);
  } else if (verb == "pause" || (verb == "toggle_play" && play.keeps_playing)) {
    stop_at(workspace, play, cursor_us);
  } else if (verb == "play" || verb == "toggle_play") {
    stop_at(workspace, play, is_at_end(workspace) ? 0 : cursor_us);
    hop_forward(workspace, play, true);
  } else if (verb == "seek") {
    const Result<Time> time_us = parse_duration(value);
    stop_at(workspace, play, time_us ? time_us.value() : cursor_us);
  } else {
    return false;
  }
  workspace.selected_event = no_event;
  return true;
}

// An answer that the searches can neither confirm nor refute costs nothing.
void penalize_wrong_answer(Workspace& workspace, ChallengePlay& play) {
  if (!play.earns_credit || !play.searched || play.searched->findings.empty() ||
      play.searched->findings.front().expected)
    return;
  play.has_penalty = true;
  if (unit_of_challenge(play.reference.id) != nullptr)
    workspace.saved.penalized.insert(play.reference.id);
}

void record_success(Workspace& workspace, ChallengePlay& play) {
  if (play.is_of_solution || !is_solved(workspace, play) || asks_for_reason(workspace, play))
    return;
  workspace.attempts.accept(workspace);
  if (!std::exchange(play.earns_credit, false)) return;
  const Scenario* built_in = find_scenario(play.reference.id);
  const Result<std::string> link = attempt_link(play);
  if (built_in == nullptr || !built_in->challenge || !link) return;
  workspace.saved.record({play.reference.id, play.answers_impossible ? 0 : play.score(),
                          play.par.value_or(-1), play.replay.unit, link.value()});
  workspace.changed();
}

}  // namespace

Error refusal_in_challenge() { return Error{phrase("The challenge does not allow that now.")}; }

void begin_attempt(Workspace& workspace, ChallengePlay& play, const to::Challenge& opened) {
  play.reference = challenge::reference_of(opened.attempt);
  const Scenario& reference = play.reference;
  workspace.stage.is_simplified = true;
  workspace.stage.marked_properties = play.rules().properties;
  play.par = challenge::par_of(reference);
  if (play.breaks() && play.par) {
    workspace.stage.drawn_links = links_used_by(
        challenge::with_solution(reference, play.rules().solution.value_or(ChallengeSolution{})));
  }
  const Phrase rejection = challenge::replay(reference, opened.attempt.setup).rejection;
  replace_attempt(workspace, play, rejection.empty() ? opened.attempt : reference,
                  opened.cursor_us);
  play.rejection = rejection;
  workspace.attempts.begin(workspace, reference);
  workspace.attempts.open(shared_attempt(play));
  update_credit(workspace, play);
  take_unfinished_code(workspace, play);
  if (opened.progress) {
    play.hints_shown = opened.progress->hints_shown;
    play.has_penalty = opened.progress->has_penalty;
  }
}

Status act_in_challenge(Workspace& workspace, ChallengePlay& play, std::string_view action) {
  const auto [verb, value] = actions::parts_of(action, '=');
  if (verb.empty() || move_cursor(workspace, play, verb, value)) return Done{};
  if (verb == "tool") return choose_tool(workspace, play, value);
  if (verb == "move") return make_move(workspace, play, value);
  if (verb == "show") return choose_pane(workspace, play, value);
  if (verb == "row") return choose_row(workspace, play, value);
  if (verb == "reason") return choose_reason(workspace, play, value);
  if (verb == "set") return choose_parameter(workspace, play, value);
  if (verb == "solution" && (play.rules().solution || play.breaks()))
    return show_solution(workspace, play);
  if (verb == "share") return copy_attempt_link(workspace, play);
  if (verb == "impossible" && play.breaks()) {
    start_over(workspace, play, workspace.timeline->cursor_us());
    play.answers_impossible = true;
    save_attempt(workspace, play);
    return start_searches(workspace, play);
  }
  if (verb == "test" && !play.breaks()) {
    play.shows_code_error = !play.is_of_solution && !play.code_error.empty();
    if (play.shows_code_error) return workspace.host.edit_code ? write_code(workspace, "") : Done{};
    return start_searches(workspace, play);
  }
  if (verb == "undo") return undo_in_challenge(workspace, play);
  if (verb == "adopt") return adopt_attempt(workspace, play);
  if (verb == "attempts") return show_attempts(workspace);
  if (chooses_attempt(verb))
    return resume_attempt(workspace, play, chosen_attempt(workspace, verb, value));
  if (verb == "reset")
    start_over(workspace, play, 0);
  else if (verb == "attempt")
    examine(workspace, play, ShownRun::attempt, play.attempt, 0);
  else if (verb == "hint")
    play.hints_shown = std::min(play.hints_shown + 1, play.rules().hints.size());
  else if (verb == "cancel")
    play.job.cancel();
  else
    return Error{phrase("There is no command \"{}\".", {action.substr(0, 60)})};
  return Done{};
}

Status change_attempt_code(Workspace& workspace, ChallengePlay& play, const std::string& source) {
  const Code& original = play.reference.setup.code;
  if (play.breaks() || original.text == nullptr)
    return Error{phrase("The code of this challenge cannot be changed.")};
  if (play.is_of_solution)
    return Error{phrase("This is the solution. Go back to your attempt to edit the code.")};
  Setup attempt = play.attempt;
  attempt.code.text = std::make_shared<const std::string>(source);
  // The editor reads the line number from the English text.
  play.code_error = challenge::forbidden_edit(*original.text, source);
  if (play.code_error.empty()) {
    if (const auto session = make_session(attempt); !session)
      play.code_error = session.error_phrase();
  }
  if (!play.code_error.empty()) {
    play.job.cancel();  // a grade must not stand beside a text that was not graded
    play.searched.reset();
    save_attempt(workspace, play, source);
    return Error{play.code_error};
  }
  load_attempt(workspace, play, std::move(attempt), 0);
  save_attempt(workspace, play);
  return Done{};
}

bool has_editable_code(const Workspace& workspace, const ChallengePlay& play) {
  const std::string* code = code_of(workspace);
  return !play.breaks() && code != nullptr && challenge::count_editable_regions(*code) > 0;
}

Scenario shared_attempt(const ChallengePlay& play) {
  return challenge::attempt_at(play.reference, play.attempt, play.answers_impossible);
}

void follow_challenge(Workspace& workspace, ChallengePlay& play) {
  std::optional<Result<JobNews>> taken = play.job.take_news();
  if (taken && taken->ok()) play.percent_graded = taken->value().progress.done;
  if (taken && !play.job.is_running()) {
    Result<JobNews>& news = *taken;
    if (news) play.searched = std::move(news.value().result);
    if (!play.searched) workspace.say_toast(error_of(news), Tone::bad);
    penalize_wrong_answer(workspace, play);
    if (!is_solved(workspace, play) && std::exchange(play.answers_impossible, false) &&
        play.earns_credit)
      save_attempt(workspace, play);
    workspace.changed();
    show_tested_run(workspace, play);
  }
  record_success(workspace, play);
  follow_messages(workspace, play);
}

}  // namespace netsplit::ui
