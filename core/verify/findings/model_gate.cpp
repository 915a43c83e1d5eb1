#include "core/verify/findings/model_gate.h"

#include <algorithm>
#include <memory>
#include <string>

#include "core/base/names.h"
#include "core/scenario/registry.h"

namespace netsplit {

check::FaultModel unconditional_model(const Scenario& scenario) {
  check::FaultModel model = check::default_fault_model();
  for (const check::FaultKind kind :
       {check::FaultKind::lost_disk, check::FaultKind::unsynced_writes}) {
    if (scenario.fault_model && scenario.fault_model->allows(kind))
      model.kinds[static_cast<std::size_t>(kind)].emplace();
  }
  return model;
}

check::FaultRules rules_for(const Scenario& scenario, std::string_view property) {
  const bool needs_model = scenario.fault_model && scenario.fault_model->covers(property);
  return {needs_model ? *scenario.fault_model : unconditional_model(scenario), scenario.setup};
}

std::optional<check::ModelBreach> breach_in_counterexample(const check::FaultRules& rules,
                                                           const Setup& run, PropertyKind kind) {
  // The numbers of lost and duplicated messages matter only under a raised rate, so most runs need
  // no replay.
  const Counters worst_case{.lost = INT64_MAX, .duplicated = INT64_MAX};
  if (!rules.breach_in(run, kind, worst_case)) return std::nullopt;
  if (const auto certain = rules.breach_in(run, kind)) return certain;
  const std::unique_ptr<Session> replay = make_session(run).value();
  replay->run_unrecorded(std::make_shared<const Setup>(run));
  return rules.breach_in(run, kind, replay->counters());
}

Phrase outside_model_phrase(const check::ModelBreach& breach) {
  return phrase(
      "a search violated it only in a run outside the fault model ({}: {})",
      {std::string(enumerator_name_of(breach.kind)), std::string(enumerator_name_of(breach.rule))});
}

}  // namespace netsplit
