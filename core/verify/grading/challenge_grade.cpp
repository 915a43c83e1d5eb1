#include "core/verify/grading/challenge_grade.h"

#include <utility>

#include "core/library/challenge/solver.h"
#include "core/scenario/node_names.h"
#include "core/scenario/registry.h"
#include "core/search/check/fault_bounds.h"
#include "core/verify/drivers/check_search.h"
#include "core/verify/grading/fix_grade.h"
#include "core/verify/grading/interview_grade.h"

namespace netsplit::challenge {
namespace {

// Timed bounds that cover every use of the allowed moves, or nothing if there are none.
std::optional<check::CheckOptions> bounds_covering_moves(const Scenario& scenario,
                                                         const Challenge& challenge) {
  check::CheckOptions options = timed_check_options_of(scenario);
  if (options.faults != check::FaultBudget{}) return std::nullopt;  // links that lose at random
  const NodeIndex nodes(scenario.setup.nodes);
  check::FaultModel model;
  for (const AllowedMove& move : challenge.moves) {
    const std::optional<check::FaultKind> kind = check::counted_kind(move.action);
    if (!kind || move.action == Action::wipe) return std::nullopt;
    check::FaultBounds& bounds = model.kinds[static_cast<std::size_t>(*kind)].emplace();
    bounds.max_count = move.count + check::count_in_schedule(scenario.setup.script, *kind);
    if (*kind == check::FaultKind::clock_step) bounds.max_duration_us = move.by_us;
    for (const NodeId node : move.nodes) bounds.nodes.push_back(nodes.name(node));
  }
  check::allow_faults(options, check::FaultRules(model, scenario.setup), scenario.setup);
  return options;
}

// The answer "impossible" is about the challenge, not about what is left after some moves.
Grade grade_impossibility(const Scenario& reference, const SearchControl& control) {
  const Challenge& challenge = *reference.challenge;
  if (challenge.solution || search_moves(reference, solver_steps_max).solution) {
    Grade refuted = graded_as(Outcome::failed, phrase("There is a solution."));
    refuted.refutes_answer = true;
    return refuted;
  }
  Grade grade = graded_as(Outcome::failed,
                          phrase("The model checker cannot confirm that this is impossible."));
  Scenario scenario;
  scenario.setup = reference.setup;
  scenario.claims = challenge.properties;
  std::optional<check::CheckOptions> options = bounds_covering_moves(scenario, challenge);
  if (!options) return grade;
  options->widening = false;
  options->limits.states_max = states_max_of(challenge);
  const Result<check::CheckReport> checked = explore_setup(scenario.setup, *options, control);
  if (!checked || !check_verdict_of(scenario, checked.value()).is_exhaustive) return grade;
  const check::CheckReport& report = checked.value();
  for (const check::CheckedProperty& property : report.properties) {
    const PropertyStatus unreached =
        property.kind == PropertyKind::sometimes ? PropertyStatus::violated : PropertyStatus::holds;
    if (property.name != challenge.properties.front() || property.standing != unreached ||
        !why_not_checked(property).empty())
      continue;
    grade = graded_as(Outcome::solved, phrase("Correct: it is impossible."));
    grade.witness = phrase(
        "The model checker explored all {} states that it can reach with these faults, and none "
        "of them meets the goal.",
        {count_phrase(report.exploration.distinct)});
    if (report.uses_grid)
      grade.witness +=
          " " +
          phrase("Where a node reads its clock, it tried only some of the possible readings.");
  }
  return grade;
}

Grade grade_moves(const Scenario& reference, const Setup& attempt, bool answers_impossible,
                  const SearchControl& control) {
  const Replay played = replay(reference, attempt, control);
  if (!played.rejection.empty()) return graded_as(Outcome::rejected, played.rejection);
  if (!played.finding) {
    if (answers_impossible && !played.was_stopped) return grade_impossibility(reference, control);
    return graded_as(Outcome::failed, phrase("The run ends without reaching the goal."));
  }
  const Phrase moves = score_text(ChallengeKind::break_it, {}, played.score);
  Grade grade = graded_as(Outcome::solved, phrase("Broken in {}.", {moves}));
  grade.witness = played.finding->witness.why_phrase();
  grade.score = played.score;
  return grade;
}

template <class Grader>
Grade with_fixed_work(const SearchControl& control, Grader grader) {
  bool was_stopped = false;
  SearchControl fixed;  // the caller's clock and memory must not influence the grade
  fixed.is_cancelled = [&] {
    was_stopped = was_stopped || control.should_stop();
    return was_stopped;
  };
  Grade result = grader(fixed);
  if (was_stopped) return graded_as(Outcome::undecided, phrase("Grading was stopped."));
  return result;
}

}  // namespace

std::uint64_t states_max_of(const Challenge& challenge) {
  constexpr std::int64_t default_states_max = 50'000;
  return static_cast<std::uint64_t>(challenge.states.value_or(default_states_max));
}

Grade graded_as(Outcome outcome, Phrase reason) {
  Grade grade;
  grade.outcome = outcome;
  grade.reason = std::move(reason);
  return grade;
}

Grade grade(const Scenario& reference, const Setup& attempt, bool answers_impossible,
            const SearchControl& control, const OnGradeProgress& on_progress) {
  return with_fixed_work(control, [&](const SearchControl& fixed) {
    return reference.challenge->kind == ChallengeKind::fix_it
               ? grade_fix(reference, attempt, fixed, on_progress)
               : grade_moves(reference, attempt, answers_impossible, fixed);
  });
}

Grade grade(const Scenario& reference, const Answer& answer, const SearchControl& control,
            const OnGradeProgress& on_progress, bool explains) {
  return with_fixed_work(control, [&](const SearchControl& fixed) {
    return grade_answer(reference, answer, fixed, on_progress, explains);
  });
}

Grade grade_submission(const Scenario& reference, const Scenario& attempt,
                       const SearchControl& control, const OnGradeProgress& on_progress,
                       bool explains) {
  const Challenge submitted = attempt.challenge ? *attempt.challenge : Challenge{};
  if (reference.challenge->kind != ChallengeKind::interview)
    return grade(reference, attempt.setup, submitted.answered_impossible, control, on_progress);
  // A saved answer contains the problem's script, which may have been corrected since.
  const bool has_same_id = !reference.id.empty() && attempt.id == reference.id;
  const bool is_same_problem = has_same_id || attempt.setup == reference.setup;
  if (submitted.kind != ChallengeKind::interview || !is_same_problem)
    return graded_as(Outcome::rejected, phrase("The submission is not an answer to this problem."));
  return grade(reference, submitted.interview.answer, control, on_progress, explains);
}

}  // namespace netsplit::challenge
