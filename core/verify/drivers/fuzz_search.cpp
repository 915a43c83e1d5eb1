#include "core/verify/drivers/fuzz_search.h"

#include <memory>
#include <utility>

#include "core/base/lists.h"
#include "core/scenario/registry.h"
#include "core/scenario/unhandled_failures.h"
#include "core/verify/findings/model_gate.h"

namespace netsplit {
namespace {

// Searches every claimed property, except those whose violation the scenario already shows or
// declares to be of no interest.
Status choose_properties(const Scenario& scenario, const Session& own_run, FuzzOutcome& outcome) {
  const Result<std::vector<JudgedProperty>> properties = judge(scenario, own_run);
  if (!properties) return properties.failure();
  for (const JudgedProperty& property : properties.value()) {
    const PropertyState& state = property.state;
    if (state.kind == PropertyKind::sometimes || property.expected == PropertyStatus::open ||
        !is_claimed(scenario, state.name))
      continue;
    const bool is_known =
        property.expected == PropertyStatus::violated && state.standing == PropertyStatus::violated;
    (is_known ? outcome.already_violated : outcome.options.properties).emplace_back(state.name);
  }
  if (!outcome.options.properties.empty()) return Done{};
  return Error{
      "there is no property to search, because the scenario claims none that it expects to hold; "
      "name one with --property"};
}

Result<FuzzCounterexample> shrunk_counterexample(const Scenario& scenario,
                                                 const FuzzOutcome& outcome,
                                                 const SearchControl& control,
                                                 const check::OnShrink& on_shrink) {
  const fuzz::Finding& finding = *outcome.report.finding;
  const check::FaultRules rules = rules_for(scenario, finding.property);
  if (const auto breach = breach_in_counterexample(rules, finding.setup, finding.kind))
    return Error{supplied(finding.property) + ": " + outside_model_phrase(*breach)};
  check::Shrunk shrunk =
      fuzz::shrink_finding(scenario.setup, &rules, finding, make_session, control, on_shrink);
  // The shrinker's mistake must not hide the violation.
  if (breach_in_counterexample(rules, shrunk.setup, finding.kind)) {
    shrunk = {finding.setup, shrunk.runs, false};
  }
  Result<FoundScenario> found =
      found_scenario(scenario, shrunk.setup, shrunk_title(scenario, finding.property),
                     finding.kind == PropertyKind::always);
  if (!found) return found.failure();
  PropertyState violation = *find_named(found.value().properties, finding.property);
  return FuzzCounterexample{std::move(found).value(), std::move(violation), shrunk.finished};
}

void find_gap(const Scenario& scenario, FuzzOutcome& outcome) {
  using Gap = FuzzOutcome::Gap;
  const fuzz::Report& report = outcome.report;
  for (const std::string& name : report.not_reached) {
    if (!scenario.claims.empty() && is_claimed(scenario, name)) outcome.unreached.push_back(name);
  }
  if (report.runaway_runs > 0) {
    outcome.gap = Gap::runaway_runs;
  } else if (report.complete_runs == 0) {
    outcome.gap = Gap::no_complete_run;
  } else if (!report.undecided.empty()) {
    outcome.gap = Gap::undecided_property;
  } else if (!outcome.unreached.empty()) {
    outcome.gap = Gap::unreached_claim;
  }
}

}  // namespace

Result<FuzzOutcome> fuzz_scenario(Scenario scenario, const FuzzRequest& request,
                                  const SearchControl& control, const fuzz::OnRound& on_round,
                                  const check::OnShrink& on_shrink) {
  if (request.ignores_model) scenario = without_model(std::move(scenario));
  scenario = with_crashing_failures(std::move(scenario));
  FuzzOutcome outcome;
  outcome.options = {request.properties, scenario.fault_model, request.seed, request.runs_max};
  const Result<std::unique_ptr<Session>> own_run = make_session(scenario.setup);
  if (!own_run) return own_run.failure();
  const bool stopped = !finish_run(*own_run.value(), control);
  if (request.properties.empty() && !scenario.setup.manual) {
    const Status chosen = choose_properties(scenario, *own_run.value(), outcome);
    if (!chosen) return chosen.failure();
  }
  if (stopped) {  // the search would begin by repeating that run
    find_gap(scenario, outcome);
    return outcome;
  }
  Result<fuzz::Report> report =
      fuzz::search(scenario.setup, outcome.options, make_session, control, on_round);
  if (!report) return report.failure();
  outcome.report = std::move(report).value();
  find_gap(scenario, outcome);
  if (!outcome.report.finding) return outcome;
  Result<FuzzCounterexample> counterexample =
      shrunk_counterexample(scenario, outcome, control.with_grace_period(), on_shrink);
  if (!counterexample) return counterexample.failure();
  outcome.counterexample = std::move(counterexample).value();
  return outcome;
}

}  // namespace netsplit
