// The gate between the searches and their reports: a counterexample is reported only if it lies
// inside the fault model under which the scenario claims the property.
#pragma once

#include <optional>
#include <string_view>

#include "core/run/faults/fault_rules.h"
#include "core/scenario/scenario.h"

namespace netsplit {

// The model of the properties that do not need the scenario's own: any number of faults of every
// kind, and of the disk faults only those that the scenario's model lists.
check::FaultModel unconditional_model(const Scenario& scenario);

check::FaultRules rules_for(const Scenario& scenario, std::string_view property);

// The first rule that `run` breaks as a counterexample to a property of this kind.
// Requires: the run is valid, and has the nodes and the links of the rules' scenario.
std::optional<check::ModelBreach> breach_in_counterexample(const check::FaultRules& rules,
                                                           const Setup& run, PropertyKind kind);

// Says that a search has found a violation only in a run that breaks this rule.
Phrase outside_model_phrase(const check::ModelBreach& breach);

}  // namespace netsplit
