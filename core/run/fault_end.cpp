#include "core/run/fault_end.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace netsplit {

std::optional<Input> end_of_fault(const Input& fault, std::int32_t node_count) {
  if (fault.action == Action::pause) return on_nodes(Action::resume, 0, fault.groups[0]);
  if (takes_node_down(fault.action)) return on_nodes(Action::restart, 0, fault.groups[0]);
  const bool separates = fault.action == Action::partition || fault.action == Action::isolate;
  if (fault.action != Action::cut && !separates) return std::nullopt;
  Input heal;
  heal.action = Action::heal;
  if (fault.groups.size() > 2) return heal;
  heal.groups = fault.groups;
  if (!separates) return heal;
  const std::vector<NodeId>& inside = fault.groups[0];
  std::vector<NodeId> others;
  for (NodeId node{0}; node.value < node_count; ++node.value) {
    if (std::find(inside.begin(), inside.end(), node) == inside.end()) others.push_back(node);
  }
  heal.groups = {inside, std::move(others)};
  return heal;
}

}  // namespace netsplit
