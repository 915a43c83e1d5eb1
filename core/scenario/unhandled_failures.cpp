#include "core/scenario/unhandled_failures.h"

#include <algorithm>

#include "core/run/script_bundle.h"

namespace netsplit {
namespace {

// A supervisor such as systemd restarts a process quickly. Injected crashes cover longer downtimes.
constexpr Time default_restart_after_us = seconds(1);

}  // namespace

Scenario with_crashing_failures(Scenario scenario) {
  // A project's handlers run in a process of their own, which logs an uncaught error.
  if (scenario.setup.protocol != script_protocol || has_project(scenario.setup.code))
    return scenario;
  check::FaultBounds crashes;
  if (scenario.fault_model && scenario.fault_model->allows(check::FaultKind::crash))
    crashes = scenario.fault_model->bounds(check::FaultKind::crash);
  std::optional<Time>& after_us = scenario.setup.restart_after_us;
  if (crashes.permanent) after_us = never_us;
  if (!after_us)
    after_us = std::min(default_restart_after_us, crashes.max_duration_us.value_or(never_us));
  return scenario;
}

}  // namespace netsplit
