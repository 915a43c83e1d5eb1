// What the searches of one verification have established about each property. Every counterexample
// passes through offer(), which shrinks it, replays it and tests it against the fault model.
#pragma once

#include <set>
#include <string_view>
#include <vector>

#include "core/search/sweep/shrink.h"
#include "core/verify/findings/needed_faults.h"
#include "core/verify/verify.h"

namespace netsplit {

class VerifyFindings {
 public:
  // The scenario and the report must outlive this.
  VerifyFindings(const Scenario& scenario, VerifyReport& report, const SearchControl& control,
                 check::OnShrink on_shrink, ExplainOptions explain = {});

  // The findings of a variation, with the same limits. Its arguments must outlive the result.
  VerifyFindings for_variation(const Scenario& varied, VerifyReport& report) const;

  void set_limits(const SearchControl& control) { control_ = control.with_grace_period(); }
  const Scenario& scenario() const { return scenario_; }
  std::vector<VerifiedProperty>& properties() { return report_.properties; }
  VerifiedProperty* find(std::string_view name);
  // The scenario's fault model and the default model. A property has exactly one of the two.
  const std::vector<check::FaultRules>& all_rules() const { return rules_; }
  const check::FaultRules& rules_of(const VerifiedProperty& property) const;

  // Whether the timed check should look for a counterexample with fewer faults.
  bool wants_simpler(const VerifiedProperty& property) const;

  // Returns false if the run does not violate the property, or stays outside its fault model, or if
  // the search is stopped before that is known. The run is then judged against all other
  // properties.
  bool offer(VerifiedProperty& property, Setup run, Counterexample::Source source);
  // Keeps the simpler of the present counterexample and this one, which has other start times.
  // Returns false if it is outside the fault model.
  bool adopt(VerifiedProperty& property, Counterexample counterexample);
  // Keeps the stronger of this proof and the property's present one.
  void offer(VerifiedProperty& property, Proof proof) const;
  // The model checkers then start again, or give up if they have already done so.
  void withdraw_proofs(Phrase why);

 private:
  bool confirm(VerifiedProperty& property, const Setup& run) const;
  bool accept(VerifiedProperty& property, Setup run, Counterexample::Source source);
  void judge_other_properties(const VerifiedProperty& violated);
  Setup continued(const VerifiedProperty& violated) const;
  void describe_steps(const VerifiedProperty& property, Counterexample& counterexample) const;

  const Scenario& scenario_;
  VerifyReport& report_;
  SearchControl control_;  // with the grace period
  check::OnShrink on_shrink_;
  ExplainOptions explain_;
  std::vector<check::FaultRules> rules_;
  std::set<const VerifiedProperty*> simplifiable_;
};

// Replaces a counterexample by the same run with sorted keys, if that has the same witness. The
// inspector shows such a run more plainly. Requires: a counterexample has the semantics of Node.js.
void drop_unneeded_node_semantics(VerifiedProperty& property, const Scenario& design,
                                  const ExplainOptions& explain);

}  // namespace netsplit
