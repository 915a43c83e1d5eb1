#include "core/scenario/unhandled_failures.h"

#include <algorithm>
#include <string_view>

#include "core/run/script_bundle.h"

namespace netsplit {
namespace {

// A supervisor such as systemd restarts a process quickly. Injected crashes cover longer downtimes.
constexpr Time default_restart_after_us = seconds(1);

// Only a script that uses async or import has the class Failure. A project's handlers run in a
// process of their own, which logs an uncaught error.
bool may_have_failures(const Setup& setup) {
  if (setup.protocol != script_protocol || setup.code.text == nullptr || has_project(setup.code))
    return false;
  const std::string_view code = *setup.code.text;
  return code.contains("async") || code.contains("import");
}

}  // namespace

Scenario with_crashing_failures(Scenario scenario) {
  if (!may_have_failures(scenario.setup)) return scenario;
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
