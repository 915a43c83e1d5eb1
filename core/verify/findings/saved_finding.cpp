#include "core/verify/findings/saved_finding.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "core/base/lists.h"
#include "core/run/faults/fault_entries.h"
#include "core/run/faults/fault_rules.h"
#include "core/scenario/registry.h"
#include "core/search/check/checked_protocol.h"
#include "core/verify/findings/model_gate.h"

namespace netsplit {
namespace {

bool has_other_links(const Setup& run, const Setup& own) {
  return run.network != own.network || run.links != own.links;
}

// Whether the saved schedule still means what it meant, so that it can be replayed unchanged.
bool strikes_same_messages(const SavedFinding& finding) {
  const std::vector<FaultAddress> now =
      addresses_of_faults(finding.saved.setup, finding.design.setup);
  return std::all_of(finding.faults.begin(), finding.faults.end(), [&](const FaultAddress& one) {
    return std::find(now.begin(), now.end(), one) != now.end();
  });
}

PlacedFaults with_moved_faults(const SavedFinding& finding, PropertyKind kind,
                               std::uint64_t search_steps) {
  const Setup& own = finding.design.setup;
  const std::optional<check::FaultModel>& model = finding.design.fault_model;
  Setup saved = finding.saved.setup;
  if (kind == PropertyKind::always) {
    saved = with_ended_outages(std::move(saved), own,
                               model && model->bounds(check::FaultKind::crash).permanent);
  }
  if (has_other_links(saved, own) && saved.nodes == own.nodes) {
    for (Input& entry : check::entries_restoring_links(own, saved.until_us))
      saved.script.push_back(std::move(entry));
  }
  // A budget is stated for a run of a given length.
  const Time more_us = kind == PropertyKind::budget ? 0 : own.until_us;
  return place_faults(saved, own, finding.faults, more_us, search_steps);
}

}  // namespace

bool is_inside_model(const Scenario& design, const std::string& property, const Setup& run) {
  if (run.nodes != design.setup.nodes || run.links.size() != design.setup.links.size())
    return false;
  if (!design.fault_model || !design.fault_model->covers(property)) return true;
  const check::PropertyEntry* entry =
      find_named(protocol_of(design.setup).value().checked->properties, property);
  const PropertyKind kind = entry != nullptr ? entry->kind : PropertyKind::always;
  return !breach_in_counterexample(rules_for(design, property), run, kind);
}

bool SavedFinding::allows(const Setup& run) const {
  return is_outside_model || is_inside_model(design, property, run);
}

SavedFinding saved_finding_of(Scenario design, Scenario found, const std::string& property) {
  SavedFinding finding{property, std::move(found), std::move(design), {}};
  Setup& run = finding.saved.setup;
  run = check::without_late_entries(std::move(run));
  if (run.manual) return finding;
  finding.faults = addresses_of_faults(run, finding.design.setup);
  finding.is_outside_model = !is_inside_model(finding.design, property, run);
  return finding;
}

FaultReplay replay_faults(const SavedFinding& finding, PropertyKind kind, ReplayLimits limits,
                          const std::function<bool(const Setup&)>& fails) {
  const Setup& saved = finding.saved.setup;
  const Setup& own = finding.design.setup;
  // A manual run is a path of the untimed checker for any code, but it never fires a new timer.
  const bool is_valid = saved.manual ? kind == PropertyKind::always
                                     : strikes_same_messages(finding) && finding.allows(saved);
  if (is_valid && fails(saved)) return {{saved, {}, {}}, true, false};

  FaultReplay replay{{own, {}, {}}};
  if (!saved.manual) {
    replay.placed = with_moved_faults(finding, kind, limits.steps);
    replay.has_left_model = !finding.allows(replay.placed.run);
    if (replay.has_left_model) replay.placed.run = own;
  }
  Setup run = replay.placed.run;
  const std::uint64_t seeds = has_other_links(run, own) ? limits.seeds : 1;
  for (std::uint64_t i = 0; i < seeds && !run.manual; ++i, ++run.seed) {
    if (!finding.allows(run) || !fails(run)) continue;
    replay.fails = true;
    replay.placed.run = std::move(run);
    break;
  }
  return replay;
}

}  // namespace netsplit
