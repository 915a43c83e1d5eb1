#include "core/search/verify_findings.h"

#include <algorithm>
#include <array>
#include <memory>
#include <set>
#include <tuple>
#include <utility>

#include "core/base/assert.h"
#include "core/fuzz/shrink_finding.h"
#include "core/run/faulty_property.h"
#include "core/scenario/registry.h"
#include "core/search/check_search.h"

namespace netsplit {
namespace {

constexpr std::uint64_t fault_complexity = 4;  // in steps

// Such entries pick a timer's duration, a handler's choices or the order of simultaneous events.
// They are valid only in the run that they were written for, so that run cannot be shrunk.
bool prescribes_steps(const Setup& run, const Setup& own) {
  return std::any_of(run.script.begin(), run.script.end(), [&](const Input& entry) {
    const bool prescribes =
        entry.action == Action::fire || entry.action == Action::deliver || !entry.choices.empty();
    return prescribes && std::find(own.script.begin(), own.script.end(), entry) == own.script.end();
  });
}

}  // namespace

VerifyFindings::VerifyFindings(const Scenario& scenario, VerifyReport& report,
                               const SearchControl& control, check::OnShrink on_shrink)
    : scenario_(scenario),
      report_(report),
      control_(control.with_grace_period()),
      on_shrink_(std::move(on_shrink)) {
  check::FaultModel others = check::default_fault_model();
  if (const std::optional<check::FaultModel>& model = scenario.fault_model) {
    rules_.emplace_back(*model, scenario.setup);
    // The properties that do not need the model must also tolerate the disk faults that it lists.
    for (const check::FaultKind kind :
         {check::FaultKind::lost_disk, check::FaultKind::unsynced_writes}) {
      if (model->allows(kind)) others.kinds[static_cast<std::size_t>(kind)].emplace();
    }
  }
  rules_.emplace_back(std::move(others), scenario.setup);
}

VerifiedProperty* VerifyFindings::find(std::string_view name) {
  for (VerifiedProperty& property : report_.properties) {
    if (property.name == name) return &property;
  }
  return nullptr;
}

const check::FaultRules& VerifyFindings::rules_of(const VerifiedProperty& property) const {
  return rules_.front().model().covers(property.name) ? rules_.front() : rules_.back();
}

bool VerifyFindings::is_open(const VerifiedProperty& property) {
  return property.status == VerifiedProperty::Status::no_violation &&
         !(property.proof && property.proof->is_complete());
}

bool VerifyFindings::wants_simpler(const VerifiedProperty& property) const {
  return simplifiable_.contains(&property);
}

Setup VerifyFindings::shrunk(const VerifiedProperty& property, Setup run,
                             const check::FaultRules* rules) const {
  const fuzz::Finding finding{property.name, property.kind, std::move(run)};
  if (prescribes_steps(finding.setup, scenario_.setup))
    return fuzz::with_early_end(finding, make_session, control_);
  Result<check::Shrunk> smaller =
      fuzz::shrink_finding(scenario_.setup, rules, finding, make_session, control_, on_shrink_);
  if (!smaller) return finding.setup;
  return std::move(smaller.value().setup);
}

bool VerifyFindings::offer(VerifiedProperty& property, Setup run, Counterexample::Source source) {
  const bool may_replace =
      source == Counterexample::Source::timed_check && simplifiable_.erase(&property) > 0;
  if (property.status != VerifiedProperty::Status::no_violation && !may_replace) return true;
  const check::FaultRules& rules = rules_of(property);
  // The fuzzer has already waited for the recovery of its runs. The timed check has replayed its
  // runs, which is enough for a safety property.
  const bool is_timed = source == Counterexample::Source::timed_check;
  const bool needs_confirmation = source == Counterexample::Source::untimed_check ||
                                  (is_timed && property.kind != PropertyKind::always);
  if (needs_confirmation &&
      !fuzz::is_confirmed({property.name, property.kind, run}, make_session, control_)) {
    if (is_timed && !may_replace && control_.should_stop()) {
      property.status = VerifiedProperty::Status::not_tested;
      property.why_not_tested = phrase("the search stopped before it could confirm a violation");
      property.proof.reset();
    }
    return false;
  }
  // A run that follows an untimed path has many delays, most of which do not matter.
  const bool is_inside = !rules.exceeded_by(run);
  run = shrunk(property, std::move(run), is_inside ? &rules : nullptr);
  const std::unique_ptr<Session> replay = make_session(run).value();
  replay->run_unrecorded(std::make_shared<const Setup>(run));
  if (rules.exceeded_by(run, replay->counters())) return false;

  Result<FoundScenario> found =
      found_scenario(scenario_, run, shrunk_title(scenario_, property.name),
                     property.kind == PropertyKind::always);
  NETSPLIT_ASSERT(found.ok());
  const std::vector<PropertyState>& states = found.value().properties;
  const auto state = std::find_if(states.begin(), states.end(), [&](const PropertyState& one) {
    return one.name == property.name;
  });
  if (state->standing != PropertyStatus::violated) return false;
  property.proof.reset();
  if (is_faulty(state->witness)) {
    if (may_replace) return true;
    property.status = VerifiedProperty::Status::not_tested;
    property.why_not_tested = phrase("the property cannot be evaluated: {}",
                                     {state->witness.why.substr(faulty_words.size())});
    return true;
  }
  Counterexample counterexample;
  counterexample.source = source;
  counterexample.injected = rules.injected_in(run);
  counterexample.found = std::move(found).value();
  describe_steps(property, counterexample);
  if (property.kind == PropertyKind::finally) {
    counterexample.remark = joined(
        std::array{counterexample.remark,
                   replay->ending() == Ending::quiet
                       ? phrase("Nothing more happens, because no message or timer is pending.")
                       : phrase("The run stays busy without further faults, but a much longer run "
                                "does not satisfy the property either.")},
        " ");
  }
  if (may_replace && property.counterexample->complexity < counterexample.complexity) return true;
  if (source != Counterexample::Source::timed_check && counterexample.injected != 0)
    simplifiable_.insert(&property);
  // Unless a fault model says which faults the timing must survive, "holds in time" excuses all.
  if (holds_in_time(scenario_, property.name)) {
    const bool has_model = scenario_.fault_model && scenario_.fault_model->covers(property.name);
    property.is_violation_expected = !has_model && counterexample.injected != 0;
  }
  property.counterexample = std::move(counterexample);
  property.status = VerifiedProperty::Status::violated;
  return true;
}

void VerifyFindings::describe_steps(const VerifiedProperty& property,
                                    Counterexample& counterexample) const {
  const Setup& run = counterexample.found.scenario.setup;
  counterexample.explanation = explain_run(*make_session(run).value(), property.name);
  counterexample.remark = counterexample.explanation.left_out;
  // A changed link strikes messages at random, which is harder to follow than single faults.
  const Setup& own = scenario_.setup;
  const auto is_added = [&](const Input& entry) {
    return entry.action != Action::request && !rules_of(property).is_normal_latency(run, entry) &&
           std::find(own.script.begin(), own.script.end(), entry) == own.script.end();
  };
  const bool changes_links = counterexample.source == Counterexample::Source::random_run &&
                             (run.network != own.network || run.links != own.links);
  const auto added =
      static_cast<std::uint64_t>(std::count_if(run.script.begin(), run.script.end(), is_added));
  counterexample.complexity =
      counterexample.explanation.run_steps + fault_complexity * (added + (changes_links ? 3 : 0));
}

void VerifyFindings::offer(VerifiedProperty& property, const Proof& proof) {
  const auto strength = [](const Proof& one) {
    return std::tuple(one.is_complete(), one.is_exact && one.faults > 0, one.faults,
                      one.reaches_model_limit, !one.assumes_partial_synchrony, one.until_us);
  };
  if (property.status != VerifiedProperty::Status::no_violation) return;
  if (!property.proof || strength(proof) > strength(*property.proof)) property.proof = proof;
}

}  // namespace netsplit
