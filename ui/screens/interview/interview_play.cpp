#include "ui/screens/interview/interview_play.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "core/library/challenge/rules.h"
#include "core/library/library.h"
#include "ui/screens/challenge/attempt_choice.h"
#include "ui/screens/challenge/challenge_commands.h"
#include "ui/workspace/explained_run.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {
namespace {

using InterviewPhase = InterviewState::Phase;

Answer answer_of(std::size_t round, const std::vector<challenge::PlacedStep>& steps) {
  Answer answer{round, {}};
  for (const challenge::PlacedStep& one : steps) answer.steps[one.lane->id].push_back(one.entry());
  return answer;
}

}  // namespace

void InterviewPlay::begin(Workspace& workspace, const Scenario& attempt) {
  state_.reference = challenge::reference_of(attempt);
  Answer answer = attempt.challenge->interview.answer;
  const auto steps = challenge::placed_steps(state_.problem(), answer);
  if (!steps) answer = {};
  load_answer(workspace, answer);
  if (state_.phase == InterviewPhase::senseless) {
    load_answer(workspace, {answer.round, {}});  // the lab needs a run of this round
    load_answer(workspace, answer);
  }
  if (!steps) workspace.say_toast(steps.error_phrase(), Tone::bad);
  workspace.attempts.begin(workspace, state_.reference);
  workspace.attempts.open(this->attempt());
  if (workspace.attempts.shown().is_accepted) (void)test(workspace);
}

// Requires: the problem offers the answer's steps.
void InterviewPlay::load_answer(Workspace& workspace, const Answer& answer) {
  job_.cancel();
  if (answer.round != state_.answer.round) {
    finding_.reset();
    state_.hints_shown = state_.selected = 0;
  }
  state_.answer = answer;
  state_.steps = challenge::placed_steps(state_.problem(), answer).value();
  state_.order_problem = challenge::order_problem(state_.problem(), state_.steps);
  workspace.changed();
  Result<challenge::AnswerDesign> design = challenge::design_of_answer(state_.reference, answer);
  if (!design) {
    state_.order_problem.why = design.error_phrase();
    state_.phase = InterviewPhase::senseless;
    return;
  }
  design_ = std::move(design.value().scenario);
  state_.step_numbers = std::move(design.value().step_numbers);
  state_.phase = finding_ ? InterviewPhase::replaying : InterviewPhase::untested;
  if (!finding_) return show_run(workspace, design_.setup, "");
  // A replay ignores a reachability property, which the run without faults decides.
  for (const PropertyState& goal : design.value().initial->properties()) {
    if (goal.name != found_property_ || goal.kind != PropertyKind::sometimes) continue;
    show_run(workspace, design_.setup, found_property_);
    const std::vector<PropertyState>& ended = workspace.timeline->head().properties();
    const bool is_reached = std::any_of(ended.begin(), ended.end(), [&](const PropertyState& one) {
      return one.name == goal.name && one.standing == PropertyStatus::holds;
    });
    state_.phase = is_reached ? InterviewPhase::survives : InterviewPhase::still_broken;
    return;
  }
  JobRequest request;
  request.kind = JobKind::replay;
  request.scenario = design_;
  request.finding = finding_;
  request.property = found_property_;
  job_ = workspace.start_job(request);
}

// Without a property, the whole run is explained, and no violation is given away.
void InterviewPlay::show_run(Workspace& workspace, const Setup& setup,
                             const std::string& property) {
  workspace.scenario = design_;
  workspace.scenario.id = state_.reference.id;
  workspace.stage_run(setup);
  workspace.simulate_ahead(challenge::run_steps_max);
  workspace.refresh();
  SequenceState& sequence = workspace.sequence = {};
  sequence.is_open = true;
  sequence.property = property;
  sequence.run = workspace.run_key();
  explain_shown_run(workspace);
}

void InterviewPlay::explain_shown_run(Workspace& workspace) {
  SequenceState& sequence = workspace.sequence;
  const std::string& property = sequence.property;
  workspace.seek_time(0);  // a run without a violation would be explained only up to the cursor
  const PropertyState* violated = nullptr;
  for (const PropertyState& state : workspace.timeline->head().properties()) {
    if (state.name == property && state.standing == PropertyStatus::violated) violated = &state;
  }
  Explanation explanation =
      explanation_of(workspace, violated, {.step_numbers = state_.step_numbers});
  const auto& requirements = state_.problem().requirements;
  if (requirements.contains(property))
    explanation.requirement = supplied(requirements.at(property));
  state_.question = challenge::follow_up_question(explanation);
  const bool has_witness = violated != nullptr && violated->kind != PropertyKind::sometimes;
  state_.outcome = has_witness ? explanation.why : Phrase();
  sequence.explanation = std::make_shared<const Explanation>(std::move(explanation));
  if (const std::size_t rows = sequence_row_count(*sequence.explanation); rows > 0)
    select_sequence_row(workspace, rows - 1);
  workspace.changed();
}

void InterviewPlay::save_answer(Workspace& workspace) const {
  workspace.attempts.edit(workspace, attempt_content(attempt()));
}

Status InterviewPlay::change_answer(Workspace& workspace, const Answer& answer) {
  if (const auto steps = challenge::placed_steps(state_.problem(), answer); !steps)
    return steps.failure();
  if (answer == state_.answer) return Done{};
  state_.undo.push_back({state_.answer});
  load_answer(workspace, answer);
  save_answer(workspace);
  return Done{};
}

// Begins a new attempt with this answer.
Status InterviewPlay::replace_answer(Workspace& workspace, const Answer& answer) {
  if (const auto steps = challenge::placed_steps(state_.problem(), answer); !steps)
    return steps.failure();
  if (answer == state_.answer) return Done{};
  if (!state_.steps.empty() && !workspace.attempts.shown().key.empty())
    workspace.say_toast(phrase("Your earlier attempt stays under “My attempts”."));
  state_.undo.push_back({state_.answer, true});
  load_answer(workspace, answer);
  workspace.attempts.start_over(workspace);
  save_answer(workspace);
  return Done{};
}

Status InterviewPlay::resume_answer(Workspace& workspace, const Result<Attempt>& chosen) {
  if (!chosen) return chosen.failure();
  const Scenario& scenario = chosen.value().content.scenario;
  const Answer& answer = scenario.challenge->interview.answer;
  // The attempt was made at another version of a teacher's problem, which it contains.
  if (!challenge::placed_steps(state_.problem(), answer))
    return workspace.start_challenge({scenario, 0});
  state_.undo.push_back({state_.answer, true});
  finding_.reset();  // it was found in another answer
  load_answer(workspace, answer);
  workspace.attempts.resume(workspace, chosen.value());
  return chosen.value().is_accepted ? test(workspace) : Done{};
}

Status InterviewPlay::undo(Workspace& workspace) {
  if (state_.undo.empty()) return Error{phrase("There is nothing to undo.")};
  const InterviewState::UndoStep step = std::move(state_.undo.back());
  state_.undo.pop_back();
  load_answer(workspace, step.answer);
  if (step.was_replaced) {
    workspace.attempts.open(attempt());
    workspace.attempts.resume(workspace, workspace.attempts.shown());
  } else {
    save_answer(workspace);
  }
  return Done{};
}

Status InterviewPlay::adopt(Workspace& workspace) {
  if (!workspace.attempts.is_shared()) return refusal_in_challenge();
  workspace.attempts.adopt(workspace);
  if (state_.phase == InterviewPhase::passed) record_pass(workspace);
  return Done{};
}

// The new step follows the selected one, or else ends its lane. A step that would close an empty
// block, such as Commit after Begin, also ends the lane.
Status InterviewPlay::add_step(Workspace& workspace, std::string_view lane_and_step) {
  for (const InterviewLane& lane : state_.problem().lanes) {
    for (const challenge::PlacedStep& added :
         challenge::offered_steps(state_.problem(), lane, state_.answer.round)) {
      if (lane.id + "." + added.step->id != lane_and_step) continue;
      std::vector<challenge::PlacedStep> steps = state_.steps;
      auto place = std::find_if(steps.begin(), steps.end(),
                                [&](const challenge::PlacedStep& one) { return one.lane > &lane; });
      if (state_.selected > 0 && steps[state_.selected - 1].lane == &lane &&
          steps[state_.selected - 1].step->id != added.step->closes)
        place = steps.begin() + static_cast<std::ptrdiff_t>(state_.selected);
      const auto number = static_cast<std::size_t>(place - steps.begin()) + 1;
      steps.insert(place, added);
      Status changed = change_answer(workspace, answer_of(state_.answer.round, steps));
      if (changed) state_.selected = number;
      return changed;
    }
  }
  return refusal_in_challenge();
}

// The value is the step's number, and for `choose` a dot and the option.
Status InterviewPlay::edit_step(Workspace& workspace, std::string_view verb,
                                std::string_view value) {
  std::vector<challenge::PlacedStep> steps = state_.steps;
  const Result<std::int64_t> number =
      parse_integer(value.substr(0, value.find('.')), 1, std::ssize(steps));
  if (!number) return number.failure();
  auto selected = static_cast<std::size_t>(number.value());
  challenge::PlacedStep& step = steps[selected - 1];
  if (verb == "select") {
    if (selected == state_.selected) selected = 0;
  } else if (verb == "remove") {
    steps.erase(steps.begin() + number.value() - 1);
    selected = 0;
  } else if (verb == "choose") {
    const std::vector<StepOption>& options = step.step->options;
    const auto option = std::find_if(options.begin(), options.end(), [&](const StepOption& one) {
      return one.id == value.substr(value.find('.') + 1);
    });
    if (option == options.end()) return refusal_in_challenge();
    step.option = &*option;
  } else {
    selected = verb == "up" ? selected - 1 : selected + 1;
    if (selected < 1 || selected > steps.size() || steps[selected - 1].lane != step.lane)
      return refusal_in_challenge();
    std::swap(step, steps[selected - 1]);
  }
  Status changed = change_answer(workspace, answer_of(state_.answer.round, steps));
  if (changed) state_.selected = selected;
  return changed;
}

Status InterviewPlay::test(Workspace& workspace) {
  if (state_.phase == InterviewPhase::senseless) return Error{state_.order_problem.why};
  if (state_.phase == InterviewPhase::searching) return Done{};
  if (state_.phase == InterviewPhase::replaying) show_run(workspace, design_.setup, "");
  JobRequest request;
  request.kind = JobKind::challenge;
  request.scenario = attempt();
  job_ = workspace.start_job(request);
  state_.phase = InterviewPhase::searching;
  state_.percent_graded = state_.selected = 0;
  return Done{};
}

Status InterviewPlay::act(Workspace& workspace, std::string_view verb, std::string_view value) {
  if (verb == "add") return add_step(workspace, value);
  if (verb == "select" || verb == "remove" || verb == "choose" || verb == "up" || verb == "down")
    return edit_step(workspace, verb, value);
  if (verb == "test") return test(workspace);
  state_.selected = 0;
  const Answer& answer = state_.answer;
  if (verb == "next" && state_.phase == InterviewPhase::passed && !state_.is_last_round())
    return change_answer(workspace, {answer.round + 1, answer.steps});
  if (verb == "reset") return replace_answer(workspace, {});
  if (verb == "solution" && !state_.round().solution.empty())
    return replace_answer(workspace, {answer.round, state_.round().solution});
  if (verb == "attempts") return show_attempts(workspace);
  if (chooses_attempt(verb))
    return resume_answer(workspace, chosen_attempt(workspace, verb, value));
  if (verb == "adopt") return adopt(workspace);
  if (verb == "undo") return undo(workspace);
  if (verb == "hint") {
    state_.hints_shown = std::min(state_.hints_shown + 1, state_.round().hints.size());
  } else if (verb == "cancel") {
    load_answer(workspace, Answer(answer));
  } else if (verb == "code") {
    if (state_.phase == InterviewPhase::senseless) return Error{state_.order_problem.why};
    show_run(workspace, design_.setup, "");
    workspace.side_runs.at(0).scenario = workspace.scenario = design_;
    return workspace.show_run_on(ScreenKind::design);
  } else if (!verb.empty()) {
    return refusal_in_challenge();
  }
  return Done{};
}

void InterviewPlay::take_grade(Workspace& workspace, JobResult result) {
  const JobFinding& finding = result.findings.front();
  if (Result<Scenario> found = parse_scenario(finding.scenario, "")) {
    finding_ = {design_, design_};
    finding_->run.setup = std::move(found.value().setup);
    found_property_ = finding.name.text();
    state_.phase = InterviewPhase::broken;
    return show_run(workspace, finding_->run.setup, found_property_);
  }
  const bool passes = result.standing == PropertyStatus::holds;
  state_.phase = passes ? InterviewPhase::passed : InterviewPhase::untestable;
  state_.grade = std::move(result);
  finding_.reset();
  show_run(workspace, design_.setup, "");
  if (passes) record_pass(workspace);
}

void InterviewPlay::record_pass(Workspace& workspace) const {
  workspace.attempts.accept(workspace);
  if (workspace.attempts.is_shared() || !state_.is_last_round()) return;
  const Result<std::string> link = encode_share_link(attempt_content(attempt()));
  if (!link || find_listed(state_.reference.id) == nullptr) return;
  workspace.saved.record({state_.reference.id, std::ssize(state_.steps),
                          static_cast<std::int64_t>(challenge::step_count(state_.round().solution)),
                          MeterUnit::count, link.value()});
}

void InterviewPlay::take_replay(Workspace& workspace, const JobFinding& replayed) {
  const Result<Scenario> run = parse_scenario(replayed.scenario, "");
  if (!run || replayed.standing == PropertyStatus::open) {
    state_.phase = InterviewPhase::inapplicable;
    state_.why_inapplicable = replayed.why;
    return show_run(workspace, design_.setup, "");
  }
  const bool fails = replayed.standing == PropertyStatus::violated;
  state_.phase = fails ? InterviewPhase::still_broken : InterviewPhase::survives;
  show_run(workspace, run.value().setup, fails ? replayed.name.english() : "");
}

void InterviewPlay::follow(Workspace& workspace) {
  std::optional<Result<JobNews>> news = job_.take_news();
  if (!news) return;
  if (news->ok()) state_.percent_graded = news->value().progress.done;
  if (job_.is_running()) return;
  std::optional<JobResult> result = news->ok() ? std::move(news->value().result) : std::nullopt;
  if (result && state_.phase == InterviewPhase::replaying)
    return take_replay(workspace, result->findings.front());
  if (result) return take_grade(workspace, std::move(*result));
  state_.phase = InterviewPhase::untested;
  show_run(workspace, design_.setup, "");
  workspace.say_toast(error_of(*news), Tone::bad);
}

}  // namespace netsplit::ui
