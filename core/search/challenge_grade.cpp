#include "core/search/challenge_grade.h"

#include <algorithm>

#include "core/challenge/solver.h"
#include "core/check/fault_bounds.h"
#include "core/scenario/meters.h"
#include "core/scenario/node_names.h"
#include "core/scenario/registry.h"
#include "core/search/check_search.h"
#include "core/search/fuzz_search.h"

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

Phrase fuzzer_coverage(const Scenario& scenario, std::uint64_t run_count) {
  const Phrase runs = count_phrase(run_count);
  if (!scenario.fault_model)
    return phrase("The fuzzer found no violation in {} runs with random faults.", {runs});
  if (check::kinds_allowed_by(*scenario.fault_model) == 0 &&
      scenario.fault_model->applies_to.empty()) {
    return phrase(
        "The fuzzer found no violation in {} runs. It injected no faults, because this challenge "
        "does not allow any.",
        {runs});
  }
  return phrase(
      "The fuzzer found no violation in {} runs with the random faults that this challenge allows.",
      {runs});
}

// `unchecked` lists the requirements for which the report has no verdict.
Phrase model_checker_coverage(const check::CheckReport& report, bool is_exhaustive,
                              const std::vector<Phrase>& unchecked, bool has_checked_any) {
  if (!has_checked_any) return phrase("The model checker could not check any of the requirements.");
  const Phrase states = count_phrase(report.exploration.distinct);
  Phrase coverage =
      is_exhaustive
          ? phrase(
                "The model checker explored all {} states within its bounds and found no "
                "violation.",
                {states})
          : phrase(
                "The model checker found no violation in {} states, and then stopped at its limit.",
                {states});
  if (!unchecked.empty()) {
    coverage += " " + phrase(
                          "However, it could not check every requirement. Only the fuzzer tested "
                          "the following: {}",
                          {joined(unchecked, " ")});
  }
  return coverage;
}

class Grader {
 public:
  Grader(const Scenario& reference, const Setup& attempt, const std::function<bool()>& should_stop)
      : reference_(reference), challenge_(*reference.challenge), should_stop_(should_stop) {
    scenario_.setup = attempt;
    scenario_.claims = challenge_.properties;
    if (challenge_.kind == ChallengeKind::fix_it) scenario_.fault_model = reference.fault_model;
  }

  Grade grade(const Replay& played, bool answers_impossible) {
    if (!played.rejection.empty()) {
      conclude(Outcome::rejected, played.rejection);
    } else if (played.was_stopped) {
      stopped_ = true;
    } else if (challenge_.kind == ChallengeKind::fix_it) {
      grade_fix(played);
    } else if (played.finding) {
      conclude(Outcome::solved,
               phrase("Broken in {}.", {score_text(challenge_.kind, {}, played.score)}));
      grade_.witness = played.finding->witness.why_phrase();
      grade_.score = played.score;
    } else if (answers_impossible) {
      check_impossibility();
    } else {
      conclude(Outcome::failed, phrase("The run ends without reaching the goal."));
    }
    if (stopped_) grade_ = {Outcome::undecided, 0, {}, phrase("Grading was stopped."), {}, {}, {}};
    return grade_;
  }

 private:
  bool conclude(Outcome outcome, Phrase reason) {
    grade_.outcome = outcome;
    grade_.reason = std::move(reason);
    return false;
  }

  bool is_stopped() { return stopped_ = stopped_ || (should_stop_ && should_stop_()); }

  bool fail_with(Phrase reason, std::string_view requirement, const Verdict& witness,
                 std::optional<Setup> counterexample) {
    Phrase why = witness.why_phrase();
    if (!witness.why.empty() && !witness.why.ends_with('.')) why += ".";
    grade_.witness = phrase("{} That violates the requirement “{}”", {why, supplied(requirement)});
    grade_.counterexample = std::move(counterexample);
    grade_.coverage = {};
    return conclude(Outcome::failed, std::move(reason));
  }

  Result<check::CheckReport> explore(const Setup& setup, check::CheckOptions& options) {
    options.widening = false;
    options.limits.states_max = static_cast<std::uint64_t>(challenge_.states);
    return explore_setup(setup, options, check::run_in_order,
                         [&](const check::Progress&) { return !is_stopped(); });
  }

  void check_impossibility() {
    if (challenge_.solution || search_moves(reference_, solver_steps_max).solution) {
      conclude(Outcome::failed, phrase("There is a solution."));
      return;
    }
    conclude(Outcome::failed, phrase("The model checker cannot confirm that this is impossible."));
    std::optional<check::CheckOptions> options = bounds_covering_moves(scenario_, challenge_);
    if (!options) return;
    const Result<check::CheckReport> checked = explore(scenario_.setup, *options);
    if (!checked || !check_verdict_of(scenario_, checked.value()).is_exhaustive) return;
    const check::CheckReport& report = checked.value();
    for (const check::CheckedProperty& property : report.properties) {
      const PropertyStatus unreached = property.kind == PropertyKind::sometimes
                                           ? PropertyStatus::violated
                                           : PropertyStatus::holds;
      if (property.name != challenge_.properties.front() || property.standing != unreached ||
          !why_not_checked(property).empty())
        continue;
      conclude(Outcome::solved, phrase("Correct: it is impossible."));
      grade_.witness = phrase(
          "The model checker explored all {} states that it can reach with these faults, and none "
          "of them meets the goal.",
          {count_phrase(report.exploration.distinct)});
      if (report.uses_grid)
        grade_.witness +=
            " " +
            phrase("Where a node reads its clock, it tried only some of the possible readings.");
    }
  }

  void grade_fix(const Replay& played) {
    if (!passes_own_run(played) || !passes_fuzzer() || !passes_model_checker()) return;
    const std::string cost = format_reading(played.unit, played.score);
    if (played.score > challenge_.cost->max) {
      conclude(Outcome::failed,
               phrase("No violation was found, but the cost is {} and the limit is {}.",
                      {cost, format_reading(played.unit, challenge_.cost->max)}));
      return;
    }
    conclude(Outcome::solved, phrase("Solved. The cost of this solution is {}.", {cost}));
    grade_.score = played.score;
    grade_.unit = played.unit;
  }

  bool passes_own_run(const Replay& played) {
    if (played.finding) {
      return fail_with(phrase("The simulated run violates a requirement."),
                       played.finding->sentence, played.finding->witness, scenario_.setup);
    }
    return !played.is_endless ||
           conclude(Outcome::failed,
                    phrase("The run takes more than {} steps or sends more than {} MiB.",
                           {count_phrase(run_steps_max), run_bytes_max >> 20}));
  }

  bool passes_fuzzer() {
    fuzz::Control control;
    control.should_stop = [&] { return is_stopped(); };
    const Result<FuzzOutcome> outcome =
        fuzz_scenario(scenario_, {{}, 1, static_cast<std::uint64_t>(challenge_.runs)}, control,
                      [&](std::int64_t, const Setup&) { return !is_stopped(); });
    if (!outcome) return conclude(Outcome::rejected, outcome.error());
    if (const auto& found = outcome.value().counterexample) {
      return fail_with(phrase("The fuzzer found a counterexample."), found->violation.sentence,
                       found->violation.witness, found->found.scenario.setup);
    }
    if (outcome.value().verdict() == RunVerdict::undecided &&
        outcome.value().gap != FuzzOutcome::Gap::unreached_claim) {
      return conclude(Outcome::failed,
                      phrase("Under faults, some runs take far too many steps: a livelock."));
    }
    grade_.coverage = fuzzer_coverage(scenario_, outcome.value().report.runs);
    return true;
  }

  bool passes_model_checker() {
    CheckRequest request;
    request.timed = challenge_.timed;
    Result<CheckPlan> plan = plan_check(scenario_, request);
    if (!plan) return conclude(Outcome::rejected, plan.error());
    const Result<check::CheckReport> checked =
        explore(plan.value().scenario.setup, plan.value().options);
    if (!checked) return conclude(Outcome::rejected, checked.error());
    const check::CheckReport& report = checked.value();
    std::vector<Phrase> unchecked;
    bool has_checked_any = false;
    for (const check::CheckedProperty& property : report.properties) {
      if (property.kind == PropertyKind::sometimes || !is_claimed(scenario_, property.name))
        continue;
      if (property.standing == PropertyStatus::violated) {
        return fail_with(phrase("The model checker found a counterexample."), property.sentence,
                         property.witness,
                         property.way ? std::optional(property.way->setup) : std::nullopt);
      }
      if (why_not_checked(property).empty()) {
        has_checked_any = true;
      } else {
        unchecked.push_back(phrase("“{}”", {supplied(property.sentence)}));
      }
    }
    grade_.coverage +=
        " " + model_checker_coverage(report, check_verdict_of(scenario_, report).is_exhaustive,
                                     unchecked, has_checked_any);
    return true;
  }

  const Scenario& reference_;
  const Challenge& challenge_;
  const std::function<bool()>& should_stop_;
  Scenario scenario_;  // the attempt's setup, with the challenge's claims and fault model
  Grade grade_;
  bool stopped_ = false;
};

}  // namespace

Grade grade(const Scenario& reference, const Setup& attempt, bool answers_impossible,
            const std::function<bool()>& should_stop) {
  const Replay played = replay(reference, attempt, should_stop);
  // The answer "impossible" is about the challenge, not about what is left after some moves.
  const bool breaks = reference.challenge->kind == ChallengeKind::break_it;
  return Grader(reference, breaks ? reference.setup : attempt, should_stop)
      .grade(played, answers_impossible);
}

}  // namespace netsplit::challenge
