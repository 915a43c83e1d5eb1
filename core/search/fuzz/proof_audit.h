// Tests a model check against the simulator. A proof claims to include every run within its bounds,
// so the data that a property reads in such a run must be data that the check has reached. A run
// can show that a proof is incomplete long before any run violates the property.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/run/faults/fault_rules.h"
#include "core/search/check/reached_data.h"
#include "core/search/explorer/search_control.h"
#include "core/sim/activity/activity.h"

namespace netsplit::fuzz {

struct AuditedCheck {
  const check::ReachedData& reached;
  std::vector<std::size_t> properties;  // that have held
  // The bounds of the check.
  const Setup& setup;
  const check::FaultRules& rules;
  check::FaultSet kinds = 0;
  std::uint32_t faults = 0;
  Time until_us = never_us;
  std::optional<std::uint32_t> repeats = {};  // no timer has fired more often than this
  bool has_judged_loops = false;  // liveness was evaluated in the runs that never go idle
};

struct Audit {
  std::uint64_t runs = 0;
  std::uint64_t steps = 0;
  bool is_finished = true;            // false if the control has stopped it
  std::optional<std::size_t> missed;  // the property that has read data which the check lacks
};

// Makes a few runs in any case, and more until they have taken `steps` steps. The result does not
// depend on the number of threads. `initial` is at the beginning of the scenario's own run.
Audit audit_check(const AuditedCheck& check, const Session& initial,
                  const check::Activity& activity, std::uint64_t steps,
                  const SearchControl& control);

}  // namespace netsplit::fuzz
