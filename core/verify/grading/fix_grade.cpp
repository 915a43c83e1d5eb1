#include "core/verify/grading/fix_grade.h"

#include <algorithm>
#include <array>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "core/base/lists.h"
#include "core/library/challenge/editable_code.h"
#include "core/scenario/meters.h"
#include "core/scenario/registry.h"
#include "core/verify/verify.h"

namespace netsplit::challenge {
namespace {

// Fewer random runs can leave a liveness property untested.
constexpr std::int64_t graded_runs_min = 100;

Grade failure_with(Phrase reason, const PropertyState& violated, Setup counterexample) {
  Grade grade = graded_as(Outcome::failed, std::move(reason));
  Phrase why = violated.witness.why_phrase();
  if (!violated.witness.why.empty() && !violated.witness.why.ends_with('.')) why += ".";
  grade.witness =
      phrase("{} That violates the requirement “{}”", {why, supplied(violated.sentence)});
  grade.counterexample = std::move(counterexample);
  grade.property = violated.name;
  return grade;
}

const VerifiedProperty* first_violated_in(const VerifyReport& report) {
  for (const VerifiedProperty& property : report.properties) {
    if (property.counterexample) return &property;
  }
  return nullptr;
}

// The scenario's safety properties under delays and pauses of any length, or nothing if it claims
// no such property. Requires: the setup is valid and has a fault model.
std::optional<Scenario> with_any_timing(Scenario scenario) {
  const std::unique_ptr<Session> session = make_session(scenario.setup).value();
  for (const PropertyState& state : session->properties()) {
    if (state.kind != PropertyKind::always) std::erase(scenario.claims, state.name);
  }
  if (scenario.claims.empty()) return std::nullopt;
  for (const check::FaultKind kind : {check::FaultKind::reorder, check::FaultKind::pause})
    scenario.fault_model->kinds[static_cast<std::size_t>(kind)].emplace();
  return scenario;
}

Grade in_other_workload(Grade failure) {
  failure.reason = phrase("The fix fails with another workload.") + " " + failure.reason;
  return failure;
}

class FixGrader {
 public:
  FixGrader(const Scenario& reference, Setup fix, const SearchControl& control,
            const OnGradeProgress& on_progress)
      : reference_(reference),
        challenge_(*reference.challenge),
        fix_(std::move(fix)),
        control_(control),
        on_progress_(on_progress) {}

  Grade grade() {
    const Replay own = replay(reference_, fix_, control_);
    if (std::optional<Grade> failure = failure_in_run(fix_, own)) return std::move(*failure);
    // The plain runs come before all searches, because they take almost no time.
    std::vector<Setup> others;
    for (const Setup& workload : challenge_.workloads) {
      const Scenario other = with_workload(reference_, workload);
      Setup& fixed = others.emplace_back(other.setup);
      fixed.code = fix_.code;
      fixed.parameters = fix_.parameters;
      if (std::optional<Grade> failure = failure_in_run(fixed, replay(other, fixed, control_)))
        return in_other_workload(std::move(*failure));
    }
    if (std::optional<Grade> failure = failure_in_searches(fix_)) return std::move(*failure);
    for (const Setup& fixed : others) {
      if (std::optional<Grade> failure = failure_in_searches(fixed))
        return in_other_workload(std::move(*failure));
    }
    const std::string cost = format_reading(own.unit, own.score);
    const bool is_too_costly = own.score > challenge_.cost->max;
    Grade grade =
        is_too_costly
            ? graded_as(Outcome::failed,
                        phrase("No violation was found, but the cost is {} and the limit is {}.",
                               {cost, format_reading(own.unit, challenge_.cost->max)}))
            : graded_as(Outcome::solved,
                        phrase("Solved. The cost of this solution is {}.", {cost}));
    grade.coverage = coverage();
    if (is_too_costly) return grade;
    grade.score = own.score;
    grade.unit = own.unit;
    return grade;
  }

 private:
  // `played` is the setup's run with only the faults of its schedule.
  static std::optional<Grade> failure_in_run(const Setup& setup, const Replay& played) {
    if (!played.rejection.empty()) return graded_as(Outcome::rejected, played.rejection);
    if (played.was_stopped) return graded_as(Outcome::undecided, {});
    if (played.finding) {
      return failure_with(phrase("The simulated run violates a requirement."), *played.finding,
                          setup);
    }
    if (played.is_endless) {
      return graded_as(Outcome::failed,
                       phrase("The run takes more than {} steps or sends more than {} MiB.",
                              {count_phrase(run_steps_max), run_bytes_max >> 20}));
    }
    return std::nullopt;
  }

  std::optional<Grade> failure_in_searches(const Setup& setup) {
    Scenario scenario;
    scenario.setup = setup;
    scenario.claims = challenge_.properties;
    scenario.fault_model = reference_.fault_model;
    std::optional<Grade> failure =
        failure_in(scenario, Varied::requests, phrase("The search found a counterexample."));
    if (failure || challenge_.timed || !scenario.fault_model) return failure;
    const std::optional<Scenario> untimed = with_any_timing(scenario);
    if (!untimed) return std::nullopt;
    return failure_in(*untimed, Varied::nothing,
                      phrase("The fix depends on timing: it fails with longer delays or pauses."));
  }

  Result<VerifyReport> verify(const Scenario& scenario, Varied varied) const {
    VerifyRequest request;
    request.varied = varied;
    request.runs_max = static_cast<std::uint64_t>(std::max(challenge_.runs, graded_runs_min));
    request.states_max = states_max_of(challenge_);
    bool has_violation = false;  // one counterexample decides the grade
    SearchControl control = control_;
    control.is_cancelled = [&] { return has_violation || control_.is_cancelled(); };
    return verify_scenario(scenario, request, control, [&](const VerifyReport& report) {
      has_violation = first_violated_in(report) != nullptr;
      if (on_progress_) on_progress_(percent_done(request, report));
    });
  }

  // A search makes at most `runs_max` random runs, and as many with a single fault.
  std::uint64_t percent_done(const VerifyRequest& request, const VerifyReport& report) const {
    const bool has_untimed = !challenge_.timed && reference_.fault_model;
    const std::uint64_t searches = (challenge_.workloads.size() + 1) * (has_untimed ? 2 : 1);
    const std::uint64_t runs = report.random.runs + report.single_faults.runs;
    return (100 * searches_done_ + 50 * runs / request.runs_max) / searches;
  }

  std::optional<Grade> failure_in(const Scenario& scenario, Varied varied,
                                  Phrase reason_of_violation) {
    const Result<VerifyReport> report = verify(scenario, varied);
    if (!report) return graded_as(Outcome::rejected, report.error());
    if (const VerifiedProperty* violated = first_violated_in(report.value())) {
      const FoundScenario& found = violated->counterexample->found;
      const PropertyState* state = find_named(found.properties, violated->name);
      if (violated->counterexample->source == Counterexample::Source::variation)
        reason_of_violation = phrase("The fix fails when the requests come at other times.");
      return failure_with(std::move(reason_of_violation), *state, found.scenario.setup);
    }
    for (const VerifiedProperty& property : report.value().properties) {
      if (property.status() != VerifiedProperty::Status::not_tested) continue;
      return graded_as(Outcome::failed, phrase("The requirement “{}” was not tested: {}.",
                                               {supplied(property.sentence),
                                                verdict_from(property).why_not_tested}));
    }
    add_coverage(report.value());
    return std::nullopt;
  }

  void add_coverage(const VerifyReport& report) {
    ++searches_done_;
    runs_ += report.random.runs + report.single_faults.runs;
    states_ += report.states;
    for (const VerifiedProperty& property : report.properties) {
      if (property.kind == PropertyKind::sometimes) continue;
      const bool holds = property.status() == VerifiedProperty::Status::holds;
      is_exhaustive_ = is_exhaustive_ && holds && property.proof->is_complete();
    }
  }

  Phrase coverage() const {
    return joined(
        std::array{plural(challenge_.workloads.size() + 1, "The fix was tested with {} workload.",
                          "The fix was tested with {} workloads."),
                   phrase("No violation was found in {} runs and {} model-checked states.",
                          {count_phrase(runs_), count_phrase(states_)}),
                   is_exhaustive_
                       ? phrase("The model checker covered every run that the faults allow.")
                       : phrase("The search was not exhaustive, so this is evidence, not proof.")},
        " ");
  }

  const Scenario& reference_;
  const Challenge& challenge_;
  Setup fix_;
  const SearchControl& control_;
  const OnGradeProgress& on_progress_;
  std::uint64_t searches_done_ = 0;
  std::uint64_t runs_ = 0;
  std::uint64_t states_ = 0;
  bool is_exhaustive_ = true;
};

}  // namespace

Grade grade_fix(const Scenario& reference, const Setup& attempt, const SearchControl& control,
                const OnGradeProgress& on_progress) {
  if (Phrase problem = forbidden_change(reference, attempt); !problem.empty())
    return graded_as(Outcome::rejected, std::move(problem));
  Setup fix = attempt;
  if (fix.code != reference.setup.code) {
    fix.code.text = std::make_shared<const std::string>(
        with_regions_of(*reference.setup.code.text, *attempt.code.text));
  }
  return FixGrader(reference, std::move(fix), control, on_progress).grade();
}

}  // namespace netsplit::challenge
