#include "core/run/fault_model.h"

#include <algorithm>

namespace netsplit::check {

bool FaultModel::allows(FaultKind kind) const {
  const std::optional<FaultBounds>& listed = kinds[static_cast<std::size_t>(kind)];
  if (!listed) return others && !is_disk_fault(kind);
  if (is_disk_fault(kind) && !allows(FaultKind::crash)) return false;
  // A bound of zero forbids the fault. An absent bound is not equal to zero.
  return listed->allowed && listed->max_count != 0 && listed->max_at_once != 0 &&
         listed->max_duration_us != 0 && listed->max_ppm != 0;
}

const FaultBounds& FaultModel::bounds(FaultKind kind) const {
  static const FaultBounds unlimited;
  const std::optional<FaultBounds>& listed = kinds[static_cast<std::size_t>(kind)];
  return listed ? *listed : unlimited;
}

bool FaultModel::covers(std::string_view property) const {
  return applies_to.empty() ||
         std::find(applies_to.begin(), applies_to.end(), property) != applies_to.end();
}

std::int64_t own_drift_ppm(const std::vector<NodeGroup>& groups, NodeId node) {
  std::int32_t end = 0;
  for (const NodeGroup& group : groups) {
    end += group.count;
    if (node.value < end) return group.clock.drift_ppm;
  }
  return 0;
}

std::vector<bool> nodes_within(const FaultBounds& bounds, const std::vector<NodeGroup>& groups) {
  const auto is_listed = [&](const std::string& name) {
    return std::find(bounds.nodes.begin(), bounds.nodes.end(), name) != bounds.nodes.end();
  };
  std::vector<bool> within;
  for (const NodeGroup& group : groups) {
    const bool all = bounds.nodes.empty() || is_listed(group.name) || is_listed(group.role);
    for (std::int32_t i = 1; i <= group.count; ++i)
      within.push_back(all || (group.count > 1 && is_listed(group.name + std::to_string(i))));
  }
  return within;
}

}  // namespace netsplit::check
