#include "core/verify/drivers/sweep_plan.h"

#include <algorithm>
#include <utility>

#include "core/base/hash.h"
#include "core/run/code_identity.h"
#include "core/scenario/earlier_formats.h"
#include "core/scenario/fault_model_json.h"
#include "core/scenario/json_reader.h"
#include "core/scenario/registry.h"
#include "core/scenario/scenario_json.h"
#include "core/verify/findings/found_scenario.h"

namespace netsplit {

bool of_same_runs(const SweepHeader& a, const SweepHeader& b) {
  return a.scenario == b.scenario && a.run_hash == b.run_hash && a.faults == b.faults &&
         a.vary_script == b.vary_script && a.seeds == b.seeds && a.shard == b.shard &&
         a.fault_model == b.fault_model;
}

SweepHeader sweep_header(const Scenario& scenario, const check::Sweep& sweep,
                         const check::SeedRange& seeds, const Shard& shard) {
  SweepHeader header;
  header.scenario = scenario.id.empty() ? scenario.title : scenario.id;
  Scenario run;
  run.setup = scenario.setup;
  run.setup.seed = 0;
  run.setup.restart_after_us.reset();  // older sweep files lack it; see Sweep::behaviour()
  run.setup.code = identifying_code(run.setup.code);
  Hasher hasher;
  hasher.text(compact_json(format_1_of(scenario_json(run))));
  header.run_hash = hasher.digest();
  for (const check::SweptProperty& property : sweep.properties()) {
    header.properties.emplace_back(property.name);
    if (property.kind == PropertyKind::sometimes) header.sometimes.emplace_back(property.name);
    if (property.judged) header.judged.emplace_back(property.name);
    if (property.judged && property.needs_model) header.modelled.emplace_back(property.name);
    if (!property.judged && !is_claimed(scenario, property.name))
      header.unclaimed.emplace_back(property.name);
  }
  if (sweep.model() != nullptr) header.fault_model = fault_model_text(*sweep.model());
  header.faults = fault_names(sweep.plan().kinds);
  header.vary_script = sweep.plan().vary_script;
  header.seeds = seeds;
  header.shard = shard;
  return header;
}

Result<SweepPlan> plan_sweep(Scenario scenario, const SweepRequest& request, const Shard& shard,
                             const SearchControl& control) {
  if (request.ignores_model) scenario = without_model(std::move(scenario));
  Result<std::vector<std::string>> judged = request.properties;
  if (request.properties.empty()) judged = judged_properties(scenario);
  if (!judged) return judged.failure();
  Result<check::Sweep> sweep =
      check::Sweep::make(scenario.setup, judged.value(), request.faults, make_session,
                         request.vary_script, scenario.fault_model, control);
  if (!sweep) return sweep.failure();
  SweepHeader header = sweep_header(scenario, sweep.value(), request.seeds, shard);
  return SweepPlan{std::move(scenario), std::move(sweep).value(), std::move(header)};
}

Result<check::FaultSet> parse_faults(std::string_view text) {
  if (text == "all") return check::all_faults;
  if (text == "none") return check::FaultSet{0};
  std::vector<std::string> known = fault_names(check::all_faults | check::disk_faults);
  check::FaultSet faults = 0;
  while (true) {
    const std::size_t comma = text.find(',');
    const std::string name(text.substr(0, comma));
    const auto found = std::find(known.begin(), known.end(), name);
    if (found == known.end()) {
      known.insert(known.end(), {"all", "none"});
      return Error{"unknown fault kind " + in_quotes(name) + "; " + expected_names(name, known)};
    }
    faults |= check::FaultSet{1} << (found - known.begin());
    if (comma == std::string_view::npos) return faults;
    text.remove_prefix(comma + 1);
  }
}

std::vector<std::string> fault_names(check::FaultSet faults) {
  std::vector<std::string> names;
  for (std::uint32_t kind = 0; kind < check::fault_kinds; ++kind) {
    if ((faults >> kind & 1) != 0)
      names.emplace_back(enumerator_name_of(static_cast<check::FaultKind>(kind)));
  }
  return names;
}

}  // namespace netsplit
