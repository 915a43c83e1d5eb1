#include "core/verify/verify_findings.h"

#include <algorithm>
#include <array>
#include <memory>
#include <set>
#include <tuple>
#include <utility>

#include "core/base/assert.h"
#include "core/base/lists.h"
#include "core/run/design_info.h"
#include "core/run/faults/fault_entries.h"
#include "core/run/faulty_property.h"
#include "core/run/script_bundle.h"
#include "core/scenario/json_reader.h"
#include "core/scenario/registry.h"
#include "core/search/fuzz/long_run.h"
#include "core/search/fuzz/shrink_finding.h"
#include "core/verify/drivers/check_search.h"
#include "core/verify/findings/fault_address.h"
#include "core/verify/findings/model_gate.h"
#include "core/verify/variations/run_differences.h"

namespace netsplit {
namespace {

// A changed link strikes any number of messages at random.
constexpr std::uint64_t faults_of_changed_links = 3;

// A run that prescribes its steps keeps requests that it does not need, and survives no edit.
bool is_simpler(const Counterexample& a, const Counterexample& b, const Setup& own) {
  const auto size = [&](const Counterexample& one) {
    return std::tuple(one.faults, prescribes_steps(one.found.scenario.setup, own),
                      one.explanation.run_steps);
  };
  return size(a) < size(b);
}

// Whether the proof certainly includes the run. The faults of an unreliable link, or of an entry
// for several nodes, are not counted one by one.
bool includes(const Proof& proof, const Counterexample& counterexample,
              const check::FaultRules& rules, const Setup& own) {
  const Setup& run = counterexample.found.scenario.setup;
  const auto is_omitted = [&](const Input& entry) {
    return entry.at_us <= run.until_us && !std::ranges::contains(run.script, entry);
  };
  if (std::any_of(own.script.begin(), own.script.end(), is_omitted)) return false;
  if (proof.is_complete()) return true;
  const auto is_counted = [](const Input& entry) {
    return !check::cuts_links(entry.action) &&
           (!check::counted_kind(entry.action) || entry.groups.empty() ||
            entry.groups[0].size() == 1);
  };
  return proof.is_exact && !proof.assumes_partial_synchrony && !proof.has_one_workload &&
         run.until_us <= proof.until_us && counterexample.faults <= proof.faults &&
         (counterexample.injected & ~proof.explored) == 0 && !has_worse_links(run, own) &&
         !rules.happens_by_chance(check::FaultKind::loss) &&
         !rules.happens_by_chance(check::FaultKind::duplicate) &&
         std::all_of(run.script.begin(), run.script.end(), is_counted);
}

}  // namespace

VerifyFindings::VerifyFindings(const Scenario& scenario, VerifyReport& report,
                               const SearchControl& control, check::OnShrink on_shrink,
                               ExplainOptions explain)
    : scenario_(scenario),
      report_(report),
      control_(control.with_grace_period()),
      on_shrink_(std::move(on_shrink)),
      explain_(std::move(explain)) {
  if (scenario.fault_model) rules_.emplace_back(*scenario.fault_model, scenario.setup);
  rules_.emplace_back(unconditional_model(scenario), scenario.setup);
}

VerifyFindings VerifyFindings::for_variation(const Scenario& varied, VerifyReport& report) const {
  VerifyFindings findings(varied, report, {}, on_shrink_, explain_);
  findings.control_ = control_;
  return findings;
}

bool VerifyFindings::adopt(VerifiedProperty& property, Counterexample counterexample) {
  const Setup& run = counterexample.found.scenario.setup;
  if (const auto breach = breach_in_counterexample(rules_of(property), run, property.kind)) {
    property.breach = breach;
    return false;
  }
  if (property.counterexample && property.counterexample->faults <= counterexample.faults)
    return true;
  property.proof.reset();  // it was about another start time, and is not wrong
  property.counterexample = std::move(counterexample);
  simplifiable_.erase(&property);
  return true;
}

VerifiedProperty* VerifyFindings::find(std::string_view name) {
  return find_named(report_.properties, name);
}

const check::FaultRules& VerifyFindings::rules_of(const VerifiedProperty& property) const {
  return rules_.front().model().covers(property.name) ? rules_.front() : rules_.back();
}

bool VerifyFindings::wants_simpler(const VerifiedProperty& property) const {
  return simplifiable_.contains(&property);
}

bool VerifyFindings::offer(VerifiedProperty& property, Setup run, Counterexample::Source source) {
  using Source = Counterexample::Source;
  const bool is_timed = source == Source::timed_check;
  const bool may_replace =
      is_timed ? simplifiable_.erase(&property) > 0 : source == Source::single_fault;
  if (property.counterexample ? !may_replace : !property.obstacle.empty()) return true;
  // The simulated runs have already waited for a recovery. The timed check has replayed its runs,
  // which is enough for a safety property.
  if (is_timed && property.kind != PropertyKind::always && !confirm(property, run)) return false;
  if (source == Source::untimed_check &&
      !fuzz::is_confirmed({property.name, property.kind, run}, make_session, control_))
    return false;
  return accept(property, std::move(run), source);
}

// A violation that the search has no time to confirm must not turn into a pass.
bool VerifyFindings::confirm(VerifiedProperty& property, const Setup& run) const {
  if (fuzz::is_confirmed({property.name, property.kind, run}, make_session, control_)) return true;
  if (control_.should_stop())
    property.obstacle = phrase("the search stopped before it could confirm a violation");
  return false;
}

// A safety counterexample ends at its violation, and may lack requests and the ends of its faults.
Setup VerifyFindings::continued(const VerifiedProperty& violated) const {
  const Setup& own = scenario_.setup;
  Setup run = violated.counterexample->found.scenario.setup;
  if (violated.kind != PropertyKind::always) return run;
  run = with_ended_outages(std::move(run), own, rules_.front().crashes_are_permanent());
  if (run.network != own.network || run.links != own.links) {
    for (Input& entry : check::entries_restoring_links(own, run.until_us))
      check::insert_by_time(run.script, std::move(entry));
  }
  for (const Input& entry : own.script) {
    const auto is_same = [&](const Input& other) {
      return other.action == entry.action && other.groups == entry.groups &&
             other.name == entry.name && other.arguments == entry.arguments;
    };
    if (entry.at_us > run.until_us || std::none_of(run.script.begin(), run.script.end(), is_same))
      check::insert_by_time(run.script, entry);
  }
  run.until_us = std::min(run.until_us + own.until_us, check::search_end_max_us);
  return run;
}

void VerifyFindings::judge_other_properties(const VerifiedProperty& violated) {
  const auto is_unsettled = [](const VerifiedProperty& one) {
    return !one.counterexample && one.obstacle.empty() && one.kind != PropertyKind::sometimes;
  };
  if (violated.name == "no_fault") return;
  const Counterexample& counterexample = *violated.counterexample;
  const Setup& shown = counterexample.found.scenario.setup;
  for (VerifiedProperty& other : report_.properties) {
    if (is_unsettled(other) && other.kind == PropertyKind::always &&
        counterexample.found.properties[other.place].standing == PropertyStatus::violated &&
        !breach_in_counterexample(rules_of(other), shown, other.kind))
      accept(other, shown, counterexample.source);
  }
  // A drifting clock would never return to normal in the continued run.
  const bool faults_end = violated.kind != PropertyKind::always ||
                          (counterexample.injected & set_of(check::FaultKind::clock_drift)) == 0;
  const Setup run = continued(violated);
  const std::unique_ptr<Session> replay = make_session(run).value();
  if (!finish_run(*replay, control_)) return;
  for (VerifiedProperty& other : report_.properties) {
    if (is_unsettled(other) && (faults_end || other.kind == PropertyKind::always) &&
        replay->properties()[other.place].standing == PropertyStatus::violated &&
        !rules_of(other).breach_in(run, other.kind, replay->counters()) &&
        !may_lack_requests(scenario_.setup, {other.name, other.kind, run}, control_) &&
        confirm(other, run))
      accept(other, run, counterexample.source);
  }
}

bool VerifyFindings::accept(VerifiedProperty& property, Setup run, Counterexample::Source source) {
  const check::FaultRules& rules = rules_of(property);
  // A run that follows an untimed path has many delays, most of which do not matter.
  const std::optional<check::ModelBreach> breach =
      breach_in_counterexample(rules, run, property.kind);
  check::Shrunk needed =
      shrink_counterexample(scenario_.setup, breach ? nullptr : &rules,
                            {property.name, property.kind, run}, control_, on_shrink_);
  if (!breach_in_counterexample(rules, needed.setup, property.kind)) {
    run = std::move(needed.setup);
  } else if (breach) {
    // A path of the untimed check knows no durations, so it is often outside.
    if (source != Counterexample::Source::untimed_check) property.breach = breach;
    return false;
  } else {
    needed.finished = false;  // the shrinker's mistake must not hide the violation
  }
  const std::unique_ptr<Session> replay = make_session(run).value();
  replay->run_unrecorded(std::make_shared<const Setup>(run));

  Result<FoundScenario> found =
      found_scenario(scenario_, run, shrunk_title(scenario_, property.name),
                     property.kind == PropertyKind::always);
  NETSPLIT_ASSERT(found.ok());
  const PropertyState& state = found.value().properties[property.place];
  if (state.standing != PropertyStatus::violated) return false;
  const std::optional<Proof> proof = std::exchange(property.proof, std::nullopt);
  if (const PropertyState* error = handler_error(found.value().properties);
      state.witness.error.is_refusal || (error != nullptr && error->witness.error.is_refusal)) {
    const std::string why = state.witness.error.is_refusal && is_faulty(state.witness)
                                ? state.witness.why.substr(faulty_words.size())
                                : error->witness.why;
    report_.is_refused = true;
    for (VerifiedProperty& one : report_.properties) {
      if (!one.counterexample && one.obstacle.empty()) one.obstacle = why;
    }
    return true;
  }
  if (is_faulty(state.witness)) {
    property.obstacle = phrase("the property cannot be evaluated: {}",
                               {state.witness.why.substr(faulty_words.size())});
    return true;
  }
  if (property.kind == PropertyKind::finally &&
      fuzz::may_wait_for_time_of_day(*replay, property.place, control_)) {
    property.may_wait_for_time_of_day = true;
    property.obstacle = phrase(
        "it stays false while the code keeps reading the clock, and may be waiting for a time of "
        "day that is too far ahead; run that task on a timer, or shorten its period");
    return true;
  }
  Counterexample counterexample;
  counterexample.source = source;
  counterexample.injected = rules.injected_in(run);
  counterexample.found = std::move(found).value();
  describe_steps(property, counterexample);
  if (proof && includes(*proof, counterexample, rules, scenario_.setup))
    withdraw_proofs(
        phrase("a model checker missed a run that violates {}", {supplied(property.name)}));
  if (property.kind == PropertyKind::finally) {
    counterexample.remark = joined(
        std::array{counterexample.remark,
                   replay->ending() == Ending::quiet
                       ? phrase("Nothing more happens, because no message or timer is pending.")
                       : phrase("The run stays busy without further faults, but a much longer run "
                                "does not satisfy the property either.")},
        " ");
  }
  if (!needed.finished && counterexample.faults > 1) {
    counterexample.remark =
        joined(std::array{counterexample.remark,
                          phrase("Shrinking stopped early, so some faults may not be needed.")},
               " ");
  }
  if (property.counterexample &&
      is_simpler(*property.counterexample, counterexample, scenario_.setup))
    return true;
  if (source != Counterexample::Source::timed_check && counterexample.injected != 0)
    simplifiable_.insert(&property);
  // Unless a fault model says which faults the timing must survive, "holds in time" excuses all.
  if (holds_in_time(scenario_, property.name)) {
    const bool has_model = scenario_.fault_model && scenario_.fault_model->covers(property.name);
    property.is_violation_expected = !has_model && counterexample.injected != 0;
  }
  property.counterexample = std::move(counterexample);
  judge_other_properties(property);
  return true;
}

// The model checkers have missed a run, which could violate any other property too.
void VerifyFindings::withdraw_proofs(Phrase why) {
  report_.withdrawals.push_back(std::move(why));
  for (VerifiedProperty& property : report_.properties)
    property.proof = property.timed_part = property.untimed_part = std::nullopt;
}

void VerifyFindings::describe_steps(const VerifiedProperty& property,
                                    Counterexample& counterexample) const {
  const Setup& run = counterexample.found.scenario.setup;
  const std::unique_ptr<Session> initial = make_session(run).value();
  counterexample.explanation = explain_run(*initial, property.name, explain_);
  const DesignInfo* design = initial->protocol().design;
  // A project's test checks every prefix of its events, so a shorter run is no other workload.
  if (design != nullptr && !design->parts.empty() && !has_project(*run.code.text))
    counterexample.workload = run_differences(scenario_, run);
  counterexample.remark = {};
  const Setup& own = scenario_.setup;
  const auto is_injected = [&](const Input& entry) {
    return check::begins_fault(entry) && !rules_of(property).is_normal_latency(run, entry) &&
           is_injected_entry(entry, own);
  };
  if (counterexample.injected == 0) return;
  counterexample.faults =
      static_cast<std::uint64_t>(std::count_if(run.script.begin(), run.script.end(), is_injected));
  if (has_worse_links(run, own)) counterexample.faults += faults_of_changed_links;
}

void VerifyFindings::offer(VerifiedProperty& property, Proof proof) const {
  if (property.counterexample || !report_.may_have_proofs()) return;
  proof.has_one_workload = !scenario_.setup.workload.empty();
  if (!property.proof || proof.strength() > property.proof->strength()) property.proof = proof;
}

void drop_unneeded_node_semantics(VerifiedProperty& property, const Scenario& design,
                                  const ExplainOptions& explain) {
  if (!property.counterexample) return;
  FoundScenario& found = property.counterexample->found;
  Setup run = found.scenario.setup;
  Json defaults = Json::parse(run.defaults);
  defaults.erase("semantics");
  run.defaults = defaults.empty() ? "" : compact_json(defaults);
  Result<FoundScenario> sorted =
      found_scenario(design, run, found.scenario.title, property.kind == PropertyKind::always);
  if (!sorted) return;
  const PropertyState& was = found.properties[property.place];
  const PropertyState& now = sorted.value().properties[property.place];
  if (now.standing != was.standing || now.first_us != was.first_us ||
      now.witness.why != was.witness.why)
    return;
  found = std::move(sorted).value();
  property.counterexample->explanation =
      explain_run(*make_session(run).value(), property.name, explain);
}

}  // namespace netsplit
