#include "ui/workspace/challenge_commands.h"

#include <algorithm>
#include <memory>
#include <tuple>
#include <utility>

#include "core/challenge/editable_code.h"
#include "core/challenge/moves.h"
#include "core/library/challenge_map.h"
#include "core/library/library.h"
#include "core/scenario/meters.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/challenge_drafts.h"
#include "ui/workspace/challenge_messages.h"
#include "ui/workspace/challenge_reasons.h"
#include "ui/workspace/code_edit.h"
#include "ui/workspace/commands.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {
namespace {

using ShownRun = ChallengePlay::Shown;
using ShownPane = ChallengePlay::Pane;

// The stage draws only the links that carry messages, and should know them from the start.
constexpr std::uint64_t previewed_steps = 400;

// Requires: the setup is valid.
void put_on_stage(Workspace& workspace, ShownRun shown, const Setup& setup, Time cursor_us) {
  workspace.challenge.shown = shown;
  workspace.challenge.tool.reset();
  workspace.scenario.setup = setup;
  workspace.side_runs.at(0).scenario = workspace.scenario;
  workspace.timeline.emplace(Timeline::open(setup, make_session).value());
  ++workspace.generation;
  workspace.leave_run();
  workspace.timeline->run_ahead(setup.manual ? 0 : previewed_steps);
  if (workspace.timeline->run_ahead_to(0, challenge::run_steps_max))
    workspace.timeline->seek_time(0);
  stop_at(workspace, cursor_us);
  workspace.refresh();
  workspace.changed();
}

void examine(Workspace& workspace, ShownRun shown, const Setup& setup, Time cursor_us) {
  ChallengePlay& play = workspace.challenge;
  workspace.challenge.job.cancel();
  play.searched.reset();
  play.rejection = {};
  play.shows_code_error = false;
  play.is_of_solution = shown == ShownRun::solution;
  play.replay = challenge::replay(play.reference, setup);
  put_on_stage(workspace, shown, setup, cursor_us);
}

void load_attempt(Workspace& workspace, Setup attempt, Time cursor_us) {
  ChallengePlay& play = workspace.challenge;
  play.attempt = std::move(attempt);
  play.answers_impossible = false;
  play.reason.reset();
  play.earns_credit = true;
  examine(workspace, ShownRun::attempt, play.attempt, cursor_us);
}

void restore_penalty(Workspace& workspace) {
  ChallengePlay& play = workspace.challenge;
  if (workspace.saved.penalized.contains(play.reference.id)) play.has_penalty = true;
}

// Only the player's own changes replace the draft; opening somebody's link does not.
void change_attempt(Workspace& workspace, Setup attempt, Time cursor_us) {
  load_attempt(workspace, std::move(attempt), cursor_us);
  workspace.toast.stays = false;  // the warning about the draft no longer applies
  save_draft(workspace);
  restore_penalty(workspace);
}

// The attempt, or the solution while that is shown.
Setup examined_setup(const ChallengePlay& play) {
  if (!play.is_of_solution) return play.attempt;
  return challenge::with_solution(play.reference,
                                  play.rules().solution.value_or(ChallengeSolution{}));
}

Status start_searches(Workspace& workspace) {
  ChallengePlay& play = workspace.challenge;
  if (!workspace.host.jobs)
    return Error{phrase("Checks need Web Workers, which this browser does not support.")};
  workspace.challenge.job.cancel();
  play.searched.reset();
  play.rejection = {};
  JobRequest request;
  request.kind = JobKind::challenge;
  request.scenario = challenge::attempt_at(play.reference, examined_setup(play), play.breaks());
  play.percent_graded = 0;
  play.job = JobHandle(*workspace.host.jobs, write_job(request));
  return Done{};
}

// Rows count from 1, and 0 is the start of the run. Requires: the counterexample is shown.
void go_to_row(Workspace& workspace, std::size_t row) {
  const std::vector<ExplainedStep>& steps = workspace.challenge.counterexample->steps;
  row = std::min(row, steps.size());
  stop_at(workspace, workspace.timeline->cursor_us());
  workspace.selected_event = no_event;
  if (row == 0) return workspace.seek_step(0);
  workspace.selected_event = steps[row - 1].event;
  workspace.seek_step(steps[row - 1].run_step);
}

// Shows the counterexample of a fix, or else plays the fixed run.
void show_tested_run(Workspace& workspace) {
  ChallengePlay& play = workspace.challenge;
  if (play.breaks() || !play.searched || play.searched->findings.empty()) return;
  play.counterexample.reset();
  const JobFinding& finding = play.searched->findings.front();
  const Result<Scenario> found = parse_scenario(finding.scenario, "");
  if (!found && !is_solved(workspace)) return;
  play.pane = ShownPane::network;
  if (found) {
    const Setup& setup = found.value().setup;
    put_on_stage(workspace, ShownRun::counterexample, setup, 0);
    play.counterexample = std::make_shared<const Explanation>(
        explain_counterexample(play.rules(), setup, finding.name.text()));
    const bool has_code = has_editable_code(workspace);
    if (has_code && workspace.host.edit_code && !workspace.coding &&
        workspace.places.form == Form::wide)
      (void)write_code(workspace, "");
    // The stage's plots and tables show an exceeded budget better than a list of messages does.
    if (has_code || play.counterexample->decided_us) {
      play.pane = ShownPane::messages;
      return go_to_row(workspace, play.counterexample->steps.size());
    }
  }
  stop_at(workspace, 0);
  hop_forward(workspace, true);
}

Status choose_row(Workspace& workspace, std::string_view number) {
  if (!counterexample_position(workspace))
    return Error{phrase("The challenge does not allow that now.")};
  const Result<std::int64_t> row =
      parse_integer(number, 0, std::ssize(workspace.challenge.counterexample->steps));
  if (!row) return row.failure();
  go_to_row(workspace, static_cast<std::size_t>(row.value()));
  return Done{};
}

Status choose_pane(Workspace& workspace, std::string_view name) {
  for (const ShownPane pane : {ShownPane::network, ShownPane::messages, ShownPane::rules}) {
    if (enumerator_name_of(pane) != name) continue;
    if (pane == ShownPane::rules && !workspace.challenge.breaks()) break;
    workspace.challenge.pane = pane;
    follow_messages(workspace);
    return Done{};
  }
  return Error{phrase("The challenge does not allow that now.")};
}

Status choose_reason(Workspace& workspace, std::string_view number) {
  ChallengePlay& play = workspace.challenge;
  const Result<std::int64_t> reason =
      parse_integer(number, 1, std::ssize(impossibility_reasons(play.reference.id)));
  if (!asks_for_reason(workspace) || !reason)
    return Error{phrase("The challenge does not allow that now.")};
  play.reason = static_cast<std::size_t>(reason.value() - 1);
  return Done{};
}

Status make_move(Workspace& workspace, std::string_view number) {
  const std::vector<Input> moves = possible_moves(workspace);
  const Result<std::int64_t> index = parse_integer(number, 0, std::ssize(moves) - 1);
  if (!index) return Error{phrase("The challenge does not allow that now.")};
  Timeline& timeline = *workspace.timeline;
  const Time cursor_us = timeline.cursor_us();
  if (Status pushed = timeline.push(moves[static_cast<std::size_t>(index.value())]); !pushed)
    return pushed;
  change_attempt(workspace, timeline.setup(), cursor_us);
  return Done{};
}

void undo_move(Workspace& workspace) {
  const ChallengePlay& play = workspace.challenge;
  if (play.shown != ShownRun::attempt || play.replay.moves.empty()) return;
  const challenge::PlayedMove last = play.replay.moves.back();
  Setup attempt = play.attempt;
  attempt.script.erase(attempt.script.begin() + static_cast<std::ptrdiff_t>(last.index));
  change_attempt(workspace, std::move(attempt), last.input.at_us);
}

void reset_attempt(Workspace& workspace) {
  ChallengePlay& play = workspace.challenge;
  play.code_error = {};
  play.counterexample.reset();
  ++play.resets;
  change_attempt(workspace, play.reference.setup, 0);
}

Status choose_tool(Workspace& workspace, std::string_view name) {
  ChallengePlay& play = workspace.challenge;
  const bool finishes_step = play.hop && !play.keeps_playing;
  stop_at(workspace, finishes_step ? play.hop->to_us : workspace.timeline->cursor_us());
  const std::optional<Action> before = std::exchange(play.tool, std::nullopt);
  for (const AllowedMove& allowed : play.rules().moves) {
    if (enumerator_name_of(allowed.action) != name) continue;
    if (before != allowed.action) play.tool = allowed.action;
    return Done{};
  }
  return name.empty() ? Status(Done{}) : Error{phrase("The challenge does not allow that now.")};
}

Status choose_parameter(Workspace& workspace, std::string_view assignment) {
  const ChallengePlay& play = workspace.challenge;
  const std::size_t equals = std::min(assignment.find('='), assignment.size());
  for (const ParameterInfo& info : workspace.session().protocol().parameters) {
    if (info.name != assignment.substr(0, equals)) continue;
    const Result<std::int64_t> value =
        parse_parameter(info, assignment.substr(std::min(equals + 1, assignment.size())));
    if (!value) return value.failure();
    Setup attempt = play.attempt;
    challenge::set_parameter_value(attempt, std::string(info.name), value.value());
    if (const Phrase why = challenge::forbidden_change(play.reference, attempt); !why.empty())
      return Error{why};
    change_attempt(workspace, std::move(attempt), 0);
    return Done{};
  }
  return Error{phrase("The challenge does not allow that now.")};
}

Status show_solution(Workspace& workspace) {
  ChallengePlay& play = workspace.challenge;
  play.is_of_solution = true;
  const Setup solution = examined_setup(play);
  if (const Phrase why = challenge::replay(play.reference, solution).rejection; !why.empty()) {
    play.is_of_solution = play.shown == ShownRun::solution;
    return Error{why};
  }
  play.counterexample.reset();
  play.pane = ShownPane::network;
  examine(workspace, ShownRun::solution, solution, 0);
  if (!play.rules().solution) return start_searches(workspace);
  if (play.breaks()) hop_forward(workspace, true);
  if (play.rules().solution->code.empty() || !workspace.host.edit_code) return Done{};
  return write_code(workspace, "");
}

Result<std::string> attempt_link(const Workspace& workspace) {
  ShareLink link;
  link.scenario = shared_attempt(workspace);
  return encode_share_link(link);
}

Status copy_attempt_link(Workspace& workspace) {
  const Result<std::string> link = attempt_link(workspace);
  if (!link) return link.failure();
  if (!workspace.host.copy_text) return workspace.say_toast(link.value()), Done{};
  workspace.host.copy_text(link.value());
  return workspace.say_toast(phrase("Share link copied. It reproduces this exact run."),
                             Tone::good),
         Done{};
}

void export_progress(Workspace& workspace) {
  const std::string page = workspace.host.page_address ? workspace.host.page_address() : "";
  std::string text = "name,score,par,link\r\n";
  for (const Scenario& one : challenges()) {
    const SolvedChallenge* solved = workspace.saved.solution_of(one.id);
    if (solved == nullptr) continue;
    text += one.id + "," + format_reading(solved->unit, solved->score) + "," +
            (solved->par < 0 ? "" : format_reading(solved->unit, solved->par)) + ",\"" + page +
            solved->link + "\"\r\n";
  }
  workspace.save_bytes("netsplit-progress.csv", text);
}

Status return_to_challenge(Workspace& workspace) {
  if (!workspace.challenge.reference.challenge) return Error{phrase("No challenge is open.")};
  if (workspace.defers_opening([&workspace] { return return_to_challenge(workspace); }))
    return Done{};
  ChallengePlay& play = workspace.challenge;
  const std::tuple before(play.hints_shown, play.earns_credit, play.has_penalty);
  const std::uint64_t document = workspace.document;  // a desktop keeps following its file
  Status started = start_challenge(workspace, shared_attempt(workspace), 0);
  workspace.document = document;
  std::tie(play.hints_shown, play.earns_credit, play.has_penalty) = before;
  return started;
}

// Returns false if the action is not one of those that move the cursor.
bool move_cursor(Workspace& workspace, std::string_view verb, std::string_view value) {
  const Time cursor_us = workspace.timeline->cursor_us();
  const std::optional<std::size_t> row = counterexample_position(workspace);
  if (row && workspace.challenge.pane == ShownPane::messages &&
      (verb == "step" || verb == "back")) {
    go_to_row(workspace, verb == "step" ? *row + 1 : std::max<std::size_t>(*row, 1) - 1);
    return true;
  }
  if (verb == "step") {
    hop_forward(workspace, false);
  } else if (verb == "back") {
    hop_back(workspace);
  } else if (verb == "pause" || (verb == "toggle_play" && workspace.challenge.keeps_playing)) {
    stop_at(workspace, cursor_us);
  } else if (verb == "play" || verb == "toggle_play") {
    stop_at(workspace, is_at_end(workspace) ? 0 : cursor_us);
    hop_forward(workspace, true);
  } else if (verb == "seek") {
    const Result<Time> time_us = parse_duration(value);
    stop_at(workspace, time_us ? time_us.value() : cursor_us);
  } else {
    return false;
  }
  workspace.selected_event = no_event;
  return true;
}

// An answer that the searches can neither confirm nor refute costs nothing.
void penalize_wrong_answer(Workspace& workspace) {
  ChallengePlay& play = workspace.challenge;
  if (!play.earns_credit || !play.searched || play.searched->findings.empty() ||
      play.searched->findings.front().expected)
    return;
  play.has_penalty = true;
  if (unit_of_challenge(play.reference.id) != nullptr)
    workspace.saved.penalized.insert(play.reference.id);
}

void record_success(Workspace& workspace) {
  ChallengePlay& play = workspace.challenge;
  if (!play.earns_credit || play.is_of_solution || !is_solved(workspace)) return;
  if (asks_for_reason(workspace)) return;
  play.earns_credit = false;
  const Scenario* built_in = find_scenario(play.reference.id);
  const Result<std::string> link = attempt_link(workspace);
  if (built_in == nullptr || !built_in->challenge || !link) return;
  workspace.saved.record({play.reference.id, play.answers_impossible ? 0 : play.score(),
                          play.par.value_or(-1), play.replay.unit, link.value()});
  // A finished attack cannot be continued, but the player may want to improve a fix.
  if (play.breaks() && !has_different_draft(workspace)) discard_draft(workspace);
  workspace.changed();
}

}  // namespace

Status start_challenge(Workspace& workspace, const Scenario& attempt,
                       std::optional<Time> cursor_us) {
  const Scenario reference = challenge::reference_of(attempt);
  if (Status valid = challenge::validate(reference); !valid) return valid;
  const Setup setup = attempt.setup;
  const bool answers_impossible = attempt.challenge->answered_impossible;
  Scenario staged = reference;
  staged.challenge = {};
  staged.lesson.clear();
  staged.stagings.clear();
  staged.original.clear();
  if (Status started = workspace.start(staged); !started) return started;
  workspace.editing = false;
  ChallengePlay& play = workspace.challenge;
  play.open = true;
  play.reference = reference;
  play.par = challenge::par_of(reference);
  if (play.breaks() && play.par) {
    play.solution_links = links_used_by(
        challenge::with_solution(reference, play.rules().solution.value_or(ChallengeSolution{})));
  }
  const Phrase rejection = challenge::replay(reference, setup).rejection;
  load_attempt(workspace, rejection.empty() ? setup : reference.setup, cursor_us.value_or(0));
  play.rejection = rejection;
  play.answers_impossible = answers_impossible && rejection.empty();
  if (play.breaks() && play.replay.finding && !cursor_us)
    stop_at(workspace, play.replay.finding_us);
  // A finished solution may be somebody else's, but the player can finish an attempt.
  play.earns_credit = play.breaks() && !play.answers_impossible && !is_solved(workspace);
  if (play.earns_credit) restore_penalty(workspace);
  if (play.answers_impossible || (!cursor_us && !play.breaks() && play.attempt != reference.setup))
    (void)start_searches(workspace);
  if (has_different_draft(workspace)) {
    workspace.say_toast(phrase(
        "A change here replaces your saved attempt. To continue yours, use All challenges."));
    workspace.toast.stays = true;
  }
  return Done{};
}

void leave_challenge(Workspace& workspace) {
  workspace.challenge.job.cancel();
  if (std::exchange(workspace.challenge.open, false)) workspace.playing = false;
  workspace.challenge.hop.reset();
  workspace.withheld.clear();
}

Status act_in_challenge(Workspace& workspace, std::string_view action) {
  ChallengePlay& play = workspace.challenge;
  const std::string_view verb = action.substr(0, action.find('='));
  const std::string_view value = action.substr(std::min(verb.size() + 1, action.size()));
  if (verb == "export") return export_progress(workspace), Done{};
  if (!play.open) return return_to_challenge(workspace);
  if (verb.empty() || move_cursor(workspace, verb, value)) return Done{};
  if (verb == "tool") return choose_tool(workspace, value);
  if (verb == "move") return make_move(workspace, value);
  if (verb == "show") return choose_pane(workspace, value);
  if (verb == "row") return choose_row(workspace, value);
  if (verb == "reason") return choose_reason(workspace, value);
  if (verb == "set") return choose_parameter(workspace, value);
  if (verb == "solution" && (play.rules().solution || play.breaks()))
    return show_solution(workspace);
  if (verb == "share") return copy_attempt_link(workspace);
  if (verb == "impossible" && play.breaks()) {
    change_attempt(workspace, play.reference.setup, workspace.timeline->cursor_us());
    play.answers_impossible = true;
    return start_searches(workspace);
  }
  if (verb == "test" && !play.breaks()) {
    play.shows_code_error = !play.is_of_solution && !play.code_error.empty();
    if (play.shows_code_error) return workspace.host.edit_code ? write_code(workspace, "") : Done{};
    play.earns_credit = !play.is_of_solution;
    return start_searches(workspace);
  }
  if (verb == "undo")
    undo_move(workspace);
  else if (verb == "reset")
    reset_attempt(workspace);
  else if (verb == "attempt")
    examine(workspace, ShownRun::attempt, play.attempt, 0);
  else if (verb == "hint")
    play.hints_shown = std::min(play.hints_shown + 1, play.rules().hints.size());
  else if (verb == "cancel")
    workspace.challenge.job.cancel();
  else
    return Error{phrase("There is no command \"{}\".", {action.substr(0, 60)})};
  return Done{};
}

bool intercept_command(Workspace& workspace, std::string_view name, std::string_view argument) {
  const bool sets_parameter = name == "parameter" && !workspace.challenge.breaks();
  std::string action = sets_parameter ? "set=" + std::string(argument) : "";
  if (name == "seek") action = "seek=" + std::string(argument) + "us";
  const Command* command = find_command(name, argument);
  if (action.empty() && command != nullptr) action = command->challenge_action;
  if (!action.empty()) return workspace.command("challenge", action), true;
  if (works_in(in_challenge, name)) return false;
  leave_challenge(workspace);
  workspace.refresh();
  workspace.changed();
  return false;
}

Status change_attempt_code(Workspace& workspace, const std::string& source) {
  ChallengePlay& play = workspace.challenge;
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
  if (!play.code_error.empty()) return Error{play.code_error};
  change_attempt(workspace, std::move(attempt), 0);
  return Done{};
}

bool has_editable_code(const Workspace& workspace) {
  const std::string* code = code_of(workspace);
  return !workspace.challenge.breaks() && code != nullptr &&
         challenge::count_editable_regions(*code) > 0;
}

Scenario shared_attempt(const Workspace& workspace) {
  const ChallengePlay& play = workspace.challenge;
  return challenge::attempt_at(play.reference, play.attempt, play.answers_impossible);
}

void follow_challenge(Workspace& workspace) {
  ChallengePlay& play = workspace.challenge;
  std::optional<Result<JobNews>> taken = play.job.take_news();
  if (taken && taken->ok()) play.percent_graded = taken->value().progress.done;
  if (taken && !play.job.is_running()) {
    Result<JobNews>& news = *taken;
    if (news) play.searched = std::move(news.value().result);
    if (!play.searched) workspace.say_toast(error_of(news), Tone::bad);
    penalize_wrong_answer(workspace);
    if (!is_solved(workspace)) play.answers_impossible = false;
    workspace.changed();
    show_tested_run(workspace);
  }
  record_success(workspace);
  follow_messages(workspace);
}

}  // namespace netsplit::ui
