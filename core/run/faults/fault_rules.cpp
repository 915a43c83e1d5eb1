#include "core/run/faults/fault_rules.h"

#include <algorithm>
#include <utility>

#include "core/run/faults/latency_bound.h"

namespace netsplit::check {
namespace {

std::size_t index_of(FaultKind kind) { return static_cast<std::size_t>(kind); }

}  // namespace

Time longest_delay_us(const FaultBounds& reorder, Time latency_us) {
  if (!reorder.max_duration_us) return never_us;
  return std::max<Time>(*reorder.max_duration_us - latency_us, 0);
}

FaultSet kinds_allowed_by(const FaultModel& model) {
  FaultSet kinds = 0;
  for (std::uint32_t kind = 0; kind < fault_kinds; ++kind) {
    if (model.allows(static_cast<FaultKind>(kind))) kinds |= FaultSet{1} << kind;
  }
  return kinds;
}

FaultModel default_fault_model() {
  FaultModel model;
  model.others = true;
  return model;
}

std::optional<FaultKind> counted_kind(Action action) {
  switch (action) {
    case Action::crash:
    case Action::wipe:
      return FaultKind::crash;
    case Action::pause:
      return FaultKind::pause;
    case Action::clock_step:
      return FaultKind::clock_step;
    case Action::drop:
      return FaultKind::loss;
    case Action::duplicate:
      return FaultKind::duplicate;
    case Action::delay:
      return FaultKind::reorder;
    default:
      return std::nullopt;
  }
}

std::uint32_t count_in_schedule(const std::vector<Input>& schedule, FaultKind kind) {
  std::size_t count = 0;
  for (const Input& entry : schedule) {
    if (counted_kind(entry.action) == kind)
      count += entry.groups.empty() ? 1 : entry.groups.front().size();
  }
  return static_cast<std::uint32_t>(count);
}

FaultRules::FaultRules(FaultModel model, const Setup& own)
    : model_(std::move(model)), own_links_{own.network.link}, own_end_us_(own.until_us) {
  for (std::uint32_t kind = 0; kind < fault_kinds; ++kind)
    nodes_[kind] = nodes_within(model_.bounds(static_cast<FaultKind>(kind)), own.nodes);
  for (const Input& input : own.script) {
    if (input.action != Action::request) own_faults_.push_back(input);
  }
  for (const LinkException& exception : own.links) own_links_.push_back(exception.link);
  std::vector<LinkSpec> links = own_links_;
  for (const Input& input : own_faults_) {
    if (input.action == Action::link) links.push_back(input.link);
  }
  for (const LinkSpec& link : links) {
    if (link.loss_ppm > 0) by_chance_ |= set_of(FaultKind::loss);
    if (link.duplicate_ppm > 0) by_chance_ |= set_of(FaultKind::duplicate);
  }
}

FaultAllowance FaultRules::allowance(FaultKind kind) const {
  const FaultBounds& bounds = model_.bounds(kind);
  FaultAllowance allowed;
  if (!model_.allows(kind)) {
    allowed.count = 0;
  } else if (bounds.max_count) {
    const std::int64_t left = *bounds.max_count - count_in_schedule(own_faults_, kind);
    allowed.count = static_cast<std::uint32_t>(std::max<std::int64_t>(left, 0));
  }
  if (bounds.max_at_once) allowed.at_once = static_cast<std::uint32_t>(*bounds.max_at_once);
  allowed.longest_us = bounds.max_duration_us.value_or(never_us);
  allowed.max_ppm = bounds.max_ppm;
  for (NodeId node{0}; node.value < std::ssize(nodes_[index_of(kind)]); ++node.value) {
    if (!may_strike(kind, node)) allowed.spared.insert(node);
  }
  return allowed;
}

bool FaultRules::may_strike(FaultKind kind, NodeId node) const {
  return nodes_[index_of(kind)][static_cast<std::size_t>(node.value)];
}

bool FaultRules::is_normal_latency(const Setup& run, const Input& entry) const {
  if (entry.action != Action::delay || entry.message.id == 0) return false;
  for (std::size_t i = 0; i < own_links_.size(); ++i) {
    const LinkSpec& link = i == 0 ? run.network.link : run.links[i - 1].link;
    if (latency_bound(link.latency) + entry.duration_us <= latency_bound(own_links_[i].latency))
      return true;
  }
  return false;
}

}  // namespace netsplit::check
