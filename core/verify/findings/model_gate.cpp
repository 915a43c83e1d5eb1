#include "core/verify/findings/model_gate.h"

#include <algorithm>
#include <array>
#include <memory>
#include <string>

#include "core/base/names.h"
#include "core/scenario/registry.h"

namespace netsplit {
namespace {

constexpr std::array delaying_faults{check::FaultKind::reorder, check::FaultKind::pause};

// In the untimed check, any step can be arbitrarily late.
check::FaultModel without_time(check::FaultModel model) {
  for (std::optional<check::FaultBounds>& bounds : model.kinds) {
    if (bounds && bounds->max_duration_us != 0) bounds->max_duration_us.reset();
  }
  for (const check::FaultKind kind : delaying_faults)
    model.kinds[static_cast<std::size_t>(kind)].emplace();
  return model;
}

bool allows_any_delay(const check::FaultModel& model) {
  return std::ranges::all_of(delaying_faults, [&](check::FaultKind kind) {
    return model.allows(kind) && !model.bounds(kind).max_duration_us;
  });
}

}  // namespace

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

PathAdmission admit_path(const check::FaultModel& model, const Setup& setup,
                         const check::Path& path, PropertyKind kind, bool is_timed) {
  const check::FaultRules rules(is_timed ? model : without_time(model), setup);
  return {.breach = breach_in_counterexample(rules, path.setup, kind),
          .has_doubtful_delay = !is_timed && path.unusual_delay && !allows_any_delay(model)};
}

Phrase outside_model_phrase(const check::ModelBreach& breach) {
  return phrase(
      "a search violated it only in a run outside the fault model ({}: {})",
      {std::string(enumerator_name_of(breach.kind)), std::string(enumerator_name_of(breach.rule))});
}

}  // namespace netsplit
