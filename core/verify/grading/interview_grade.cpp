#include "core/verify/grading/interview_grade.h"

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <utility>

#include "core/base/lists.h"
#include "core/base/rng.h"
#include "core/explain/call_cards.h"
#include "core/library/challenge/answer.h"
#include "core/scenario/registry.h"
#include "core/verify/verify.h"

namespace netsplit::challenge {
namespace {

constexpr std::uint32_t faults_to_prove = 2;

// What the design does for one request, if no other request is made.
struct SingleRequest {
  bool succeeds = false;
  std::uint64_t round_trips = 0;  // of the service that receives the request
  std::set<NodeId> called;        // by that service
};

SingleRequest run_single_request(Setup setup, const Input& request, NodeId unreachable) {
  std::erase_if(setup.script, [&](const Input& input) {
    return input.action == Action::request && input != request;
  });
  if (unreachable != nobody)
    setup.script.insert(setup.script.begin(), on_nodes(Action::isolate, 0, {unreachable}));
  const std::unique_ptr<Session> run = make_session(setup).value();
  Trace trace(run->node_count());
  while (run->steps() < run_steps_max && run->step(&trace)) {
  }
  SingleRequest result;
  NodeId service = nobody;
  int client_calls = 0;
  for (EventIndex i = trace.first(); i < trace.size(); ++i) {
    const Event& event = trace[i];
    if (event.kind == EventKind::complete) {
      result.succeeds = event_label(*run, event) == "ok";
      break;
    }
    if (event.kind != EventKind::send) continue;
    const explain::Tier receiver = explain::tier_of(*run, event.peer);
    if (explain::tier_of(*run, event.node) == explain::Tier::client) {
      if (++client_calls == 1 && receiver == explain::Tier::service) service = event.peer;
    } else if (event.node == service && receiver != explain::Tier::client && client_calls == 1) {
      ++result.round_trips;
      result.called.insert(event.peer);
    }
  }
  return result;
}

std::vector<Phrase> costs_of(const Session& initial, std::size_t steps, std::size_t par) {
  std::vector<Phrase> costs{plural(steps, "Your answer has {} step.", "Your answer has {} steps.")};
  if (par > 0) costs.back() += " " + phrase("The shortest known answer has {}.", {par});
  const Setup& setup = initial.setup();
  std::set<NodeId> clients;
  std::uint64_t round_trips = 0;
  std::map<NodeId, std::vector<Phrase>> dependents;  // the clients that fail without each node
  for (const Input& request : setup.script) {
    if (request.action != Action::request || !clients.insert(request.groups[0][0]).second) continue;
    const SingleRequest plain = run_single_request(setup, request, nobody);
    round_trips = std::max(round_trips, plain.round_trips);
    for (const NodeId node : plain.called) {
      if (plain.succeeds && !run_single_request(setup, request, node).succeeds)
        dependents[node].emplace_back(initial.node_name(request.groups[0][0]));
    }
  }
  if (round_trips > 0) {
    costs.push_back(plural(round_trips, "A server makes {} round trip for a request.",
                           "A server makes up to {} round trips for a request."));
  }
  for (const auto& [node, failing] : dependents) {
    costs.push_back(phrase("While {} is unreachable, the requests of {} fail.",
                           {initial.node_name(node), joined_with_and(failing)}));
  }
  return costs;
}

Phrase fault_definition(const Scenario& design, check::FaultSet kinds) {
  using enum check::FaultKind;
  const std::pair<check::FaultKind, Phrase> names[] = {{crash, phrase("a crash")},
                                                       {pause, phrase("a pause")},
                                                       {clock_step, phrase("a clock that jumps")},
                                                       {loss, phrase("a lost message")},
                                                       {duplicate, phrase("a duplicated message")},
                                                       {reorder, phrase("a delayed message")}};
  std::vector<Phrase> listed;
  for (const auto& [kind, name] : names) {
    if ((kinds & check::set_of(kind)) != 0) listed.push_back(name);
  }
  if (listed.empty()) return {};
  Phrase text = phrase("The faults include {}.", {joined_with_and(listed)});
  const check::FaultModel model = design.fault_model.value_or(check::FaultModel{});
  if (const std::optional<Time> longest_us = model.bounds(reorder).max_duration_us)
    text += " " + phrase("A fault lasts at most {}.", {explain::rounded_time(*longest_us)});
  return text;
}

// The number of faults for which every property is proved, without any further condition.
std::optional<std::uint32_t> proved_faults(const VerifyReport& report) {
  std::uint32_t faults = Proof::any_number;
  for (const VerifiedProperty& property : report.properties) {
    if (property.kind == PropertyKind::sometimes) continue;
    if (property.status() != VerifiedProperty::Status::holds) return std::nullopt;
    const Proof& proof = *property.proof;
    if (!proof.is_exact || proof.unexplored != 0 || proof.until_us != never_us ||
        proof.assumes_partial_synchrony || (proof.faults == 0 && !proof.is_complete()))
      return std::nullopt;
    faults = std::min(faults, proof.faults);
  }
  return faults;
}

Grade passing_grade(const Scenario& design, const VerifyReport& report) {
  const std::optional<std::uint32_t> faults = proved_faults(report);
  const Phrase runs = count_phrase(report.random.runs + report.single_faults.runs);
  Grade grade = graded_as(Outcome::solved, phrase("Proved for any number of faults."));
  grade.witness = phrase(
      "The model checker has tried every order of events, with the requests at their given times.");
  if (!faults) {
    grade.reason = phrase("No run broke your answer, but it is not proved.");
    grade.witness = phrase(
        "The model checker could not cover every run, so {} runs were sampled. That is evidence, "
        "not proof.",
        {runs});
  } else {
    const bool is_complete = std::all_of(
        report.properties.begin(), report.properties.end(), [](const VerifiedProperty& one) {
          return one.kind == PropertyKind::sometimes || one.proof->is_complete();
        });
    if (faults != Proof::any_number)
      grade.reason = plural(*faults, "Proved for {} fault.", "Proved for up to {} faults.");
    if (is_complete)
      grade.witness += " " + phrase("Other times were only sampled.");
    else
      grade.witness +=
          " " +
          phrase("It did not go further, so other times and any further faults were only sampled.");
  }
  grade.coverage = fault_definition(design, report.properties.front().allowed);
  return grade;
}

const VerifiedProperty* simplest_violation(const VerifyReport& report) {
  const VerifiedProperty* simplest = nullptr;
  for (const VerifiedProperty& property : report.properties) {
    if (property.counterexample &&
        (simplest == nullptr || property.counterexample->faults < simplest->counterexample->faults))
      simplest = &property;
  }
  return simplest;
}

Grade broken_by(const Setup& run, const std::string& property, const Interview& problem,
                const AnswerDesign& design, bool explains) {
  Grade grade = graded_as(Outcome::failed, {});
  grade.counterexample = run;
  grade.property = property;
  if (!explains) return grade;
  Explanation explanation =
      explain_run(*make_session(run).value(), property, {.step_numbers = design.step_numbers});
  grade.witness = explanation.why;
  if (problem.requirements.contains(property)) {
    explanation.requirement = supplied(problem.requirements.at(property));
    grade.witness =
        phrase("{} That violates the requirement “{}”", {explanation.why, explanation.requirement});
  }
  grade.reason = follow_up_question(explanation);
  return grade;
}

// Adds, removes or moves a step, or changes its option.
void edit_at_random(const Interview& problem, Answer& answer, Rng& rng) {
  const auto below = [&](std::size_t n) { return rng.below(static_cast<std::uint32_t>(n)); };
  const InterviewLane& lane = problem.lanes[below(problem.lanes.size())];
  const std::vector<PlacedStep> offered = offered_steps(problem, lane, answer.round);
  if (offered.empty()) return;
  PlacedStep chosen = offered[below(offered.size())];
  chosen.option = &chosen.step->options[below(chosen.step->options.size())];
  std::vector<std::string>& entries = answer.steps[lane.id];
  const std::size_t removed = std::erase_if(entries, [&](const std::string& entry) {
    return entry.substr(0, entry.find(':')) == chosen.step->id;
  });
  if (removed == 0 || below(3) > 0)
    entries.insert(entries.begin() + below(entries.size() + 1), chosen.entry());
  if (entries.empty()) answer.steps.erase(lane.id);
}

}  // namespace

Grade grade_answer(const Scenario& reference, const Answer& answer, const SearchControl& control,
                   const OnGradeProgress& on_progress, bool explains) {
  const Challenge& rules = *reference.challenge;
  const Interview& problem = rules.interview;
  const Result<AnswerDesign> design = design_of_answer(reference, answer);
  if (!design) return graded_as(Outcome::rejected, design.error_phrase());
  const InterviewRound& round = problem.rounds[answer.round - 1];
  const Scenario& scenario = design.value().scenario;

  // A reachability property must be met without faults, which `verify` does not demand.
  const std::unique_ptr<Session> own = design.value().initial->clone();
  while (own->steps() < run_steps_max && own->step(nullptr)) {
  }
  for (const std::string& name : round.properties) {
    if (find_named(own->properties(), name) == nullptr)
      return graded_as(Outcome::rejected,
                       phrase("The design no longer has the property {}.", {name}));
  }
  for (const PropertyKind kind : {PropertyKind::always, PropertyKind::sometimes}) {
    for (const PropertyState& state : own->properties()) {
      if (state.kind == kind && state.standing == PropertyStatus::violated)
        return broken_by(scenario.setup, std::string(state.name), problem, design.value(),
                         explains);
    }
  }

  VerifyRequest request;
  request.varied = Varied::requests;
  request.runs_max = static_cast<std::uint64_t>(rules.runs);
  request.states_max = states_max_of(rules);
  request.faults_to_prove = faults_to_prove;
  bool is_broken = false;  // by a run so simple that a further search gains nothing
  SearchControl search = control;
  search.is_cancelled = [&] { return is_broken || control.is_cancelled(); };
  const Result<VerifyReport> report =
      verify_scenario(scenario, request, search, [&](const VerifyReport& so_far) {
        const VerifiedProperty* violated = simplest_violation(so_far);
        is_broken = violated != nullptr && violated->counterexample->faults <= 1;
        if (on_progress)
          on_progress(std::min<std::uint64_t>(99, 100 * so_far.states / request.states_max));
      });
  if (!report) return graded_as(Outcome::rejected, report.error_phrase());
  if (const VerifiedProperty* violated = simplest_violation(report.value())) {
    return broken_by(violated->counterexample->found.scenario.setup, violated->name, problem,
                     design.value(), explains);
  }
  for (const VerifiedProperty& property : report.value().properties) {
    if (property.status() != VerifiedProperty::Status::not_tested) continue;
    if (report.value().is_fruitless)
      return graded_as(Outcome::failed, phrase("With these steps, no request ever succeeds."));
    return graded_as(Outcome::failed, phrase("Your answer could not be tested: {}.",
                                             {verdict_from(property).why_not_tested}));
  }
  Grade grade = passing_grade(scenario, report.value());
  const std::size_t steps = step_count(answer.steps);
  grade.score = static_cast<std::int64_t>(steps);
  grade.costs = costs_of(*design.value().initial, steps, step_count(round.solution));
  return grade;
}

std::vector<Answer> sampled_answers(const Interview& problem, std::size_t round,
                                    std::size_t count) {
  constexpr std::size_t tries_per_answer = 50;
  const InterviewRound& rules = problem.rounds[round - 1];
  std::set<AnswerSteps> known(rules.tempting.begin(), rules.tempting.end());
  known.insert({AnswerSteps{}, rules.solution});
  std::vector<Answer> answers;
  Rng rng(round, 0, 0);
  for (std::size_t i = 0; i < count * tries_per_answer && answers.size() < count; ++i) {
    const bool is_from_scratch = i % 3 == 2;
    Answer answer{round, is_from_scratch ? AnswerSteps{} : rules.solution};
    for (std::uint32_t edits = 1 + rng.below(is_from_scratch ? 8 : 3); edits > 0; --edits)
      edit_at_random(problem, answer, rng);
    const Result<std::vector<PlacedStep>> steps = placed_steps(problem, answer);
    if (steps && order_problem(problem, steps.value()).why.empty() &&
        known.insert(answer.steps).second)
      answers.push_back(std::move(answer));
  }
  return answers;
}

}  // namespace netsplit::challenge
