// The fault budget with which tests and benchmarks check a scenario.
#pragma once

#include <algorithm>

#include "core/run/faults/fault_rules.h"
#include "core/search/check/check.h"

namespace netsplit::check {

// The faults of the schedule, and one fault of each kind that the links cause at random.
inline FaultBudget faults_of(const Setup& setup) {
  const FaultRules rules(default_fault_model(), setup);
  FaultBudget faults = faults_of(setup.script);
  if (rules.happens_by_chance(FaultKind::loss)) faults.drops = std::max(faults.drops, 1U);
  if (rules.happens_by_chance(FaultKind::duplicate))
    faults.duplicates = std::max(faults.duplicates, 1U);
  return faults;
}

}  // namespace netsplit::check
