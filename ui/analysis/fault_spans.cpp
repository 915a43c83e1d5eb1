#include "ui/analysis/fault_spans.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "ui/text/strings.h"

namespace netsplit::ui {
namespace {

std::optional<FaultSpan::Kind> fault_begun_by(Action action) {
  using Kind = FaultSpan::Kind;
  switch (action) {
    case Action::pause:
      return Kind::pause;
    case Action::crash:
    case Action::wipe:
      return Kind::crash;
    case Action::partition:
    case Action::isolate:
      return Kind::partition;
    case Action::cut:
    case Action::cut_random:
      return Kind::cut;
    case Action::link:
      return Kind::link_change;
    default:
      return std::nullopt;
  }
}

// Removes from `fault` the nodes that `later` brings back. True when the fault is then over.
bool ends_fault(const Input& later, Input& fault) {
  if (fault.action == Action::link)
    return later.action == Action::link && later.groups == fault.groups;
  if (fault.action != Action::pause && !takes_node_down(fault.action)) {
    const bool same_links = std::is_permutation(later.groups.begin(), later.groups.end(),
                                                fault.groups.begin(), fault.groups.end());
    const bool around_same_nodes =
        fault.action != Action::cut && !fault.groups.empty() &&
        std::find(later.groups.begin(), later.groups.end(), fault.groups[0]) != later.groups.end();
    return later.action == Action::heal &&
           (later.groups.empty() || same_links || around_same_nodes);
  }
  const bool ends = takes_node_down(fault.action)
                        ? later.action == Action::restart
                        : later.action == Action::resume || takes_node_down(later.action);
  if (!ends || later.groups.empty() || fault.groups.empty()) return false;
  std::erase_if(fault.groups[0], [&](NodeId node) {
    return std::find(later.groups[0].begin(), later.groups[0].end(), node) != later.groups[0].end();
  });
  return fault.groups[0].empty();
}

}  // namespace

std::vector<FaultSpan> fault_spans(std::span<const AppliedInput> inputs) {
  constexpr std::size_t open_spans_max = 64;
  std::vector<FaultSpan> spans;
  std::vector<std::pair<std::size_t, Input>> open;  // the index of a span, and its fault
  for (const AppliedInput& applied : inputs) {
    const Input& input = applied.input;
    for (auto& [index, fault] : open) {
      if (ends_fault(input, fault)) spans[index].to_us = input.at_us;
    }
    const std::size_t ended = std::erase_if(
        open, [&](const auto& entry) { return spans[entry.first].to_us != never_us; });
    const bool restores_links = ended > 0 && input.action == Action::link;
    const auto kind = fault_begun_by(input.action);
    if (!kind || restores_links || open.size() == open_spans_max) continue;
    open.emplace_back(spans.size(), input);
    spans.push_back({*kind, input.at_us, never_us,
                     input.groups.empty() ? std::vector<NodeId>() : input.groups[0]});
  }
  return spans;
}

std::string fault_span_label(const Session& session, const FaultSpan& span) {
  const std::array names{t("pause"), t("crash"), t("partition"), t("link cut"),
                         t("network changed")};
  const std::string name(names[static_cast<std::size_t>(span.kind)]);
  const bool is_of_node =
      span.kind == FaultSpan::Kind::pause || span.kind == FaultSpan::Kind::crash;
  const bool names_node = is_of_node && span.nodes.size() == 1;
  return names_node ? session.node_name(span.nodes[0]) + " " + name : name;
}

}  // namespace netsplit::ui
