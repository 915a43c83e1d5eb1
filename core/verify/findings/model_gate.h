// The gate between the searches and their reports: a counterexample is reported only if it lies
// inside the fault model under which the scenario claims the property.
#pragma once

#include <optional>
#include <string_view>

#include "core/run/faults/fault_rules.h"
#include "core/scenario/scenario.h"
#include "core/search/check/check.h"

namespace netsplit {

// The model of the properties that do not need the scenario's own: any number of faults of every
// kind, and of the disk faults only those that the scenario's model lists.
check::FaultModel unconditional_model(const Scenario& scenario);

check::FaultRules rules_for(const Scenario& scenario, std::string_view property);

// The first rule that `run` breaks as a counterexample to a property of this kind.
// Requires: the run is valid, and has the nodes and the links of the rules' scenario.
std::optional<check::ModelBreach> breach_in_counterexample(const check::FaultRules& rules,
                                                           const Setup& run, PropertyKind kind);

// A path may be reported if it has neither of these.
struct PathAdmission {
  std::optional<check::ModelBreach> breach;
  // The path needs a delay, and only a timed check can tell whether the model allows one that long.
  bool has_doubtful_delay = false;
};

// The same test for a path of the model checker, whose steps have no times unless `is_timed`.
PathAdmission admit_path(const check::FaultModel& model, const Setup& setup,
                         const check::Path& path, PropertyKind kind, bool is_timed);

// Says that a search has found a violation only in a run that breaks this rule.
Phrase outside_model_phrase(const check::ModelBreach& breach);

}  // namespace netsplit
