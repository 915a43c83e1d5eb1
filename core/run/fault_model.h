// The faults under which a scenario claims its properties. docs/formats.md lists the keys.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/run/setup.h"

namespace netsplit::check {

enum class FaultKind : std::uint8_t {
  partition,  // into two groups of any size, now and then three
  one_way,    // a group is not heard by the others, but hears them
  isolate,    // one node from all others, or only unheard
  cut,        // one link, both ways or one
  pause,
  crash,        // and restart
  clock_step,   // the wall clock jumps
  clock_drift,  // both clocks run fast or slow
  loss,         // of single messages
  duplicate,
  reorder,  // single messages are late, others overtake them
  // The disk faults happen only if a fault model or an option names them.
  lost_disk,
  unsynced_writes,
};
inline constexpr std::uint32_t default_fault_kinds = 11;
inline constexpr std::uint32_t fault_kinds = 13;

constexpr bool is_disk_fault(FaultKind kind) {
  return kind == FaultKind::lost_disk || kind == FaultKind::unsynced_writes;
}

constexpr bool cuts_links(FaultKind kind) {
  return kind == FaultKind::partition || kind == FaultKind::one_way || kind == FaultKind::isolate ||
         kind == FaultKind::cut;
}

// What a model says about one kind of fault. An absent bound is no limit.
struct FaultBounds {
  bool allowed = true;
  std::vector<std::string> nodes;  // names of nodes, groups or roles; empty means any node
  std::optional<std::int64_t> max_count;
  std::optional<std::int64_t> max_at_once;
  std::optional<Time> max_duration_us;  // of an outage, a clock step or a message's latency
  std::optional<std::int64_t> max_ppm;
  bool permanent = false;  // of a crash: the node never restarts
  friend bool operator==(const FaultBounds&, const FaultBounds&) = default;
};

// The scenario's own schedule and network always belong to its model.
struct FaultModel {
  std::string reason;                   // the assumption in words
  std::vector<std::string> applies_to;  // the properties that need it; empty means all
  std::array<std::optional<FaultBounds>, fault_kinds> kinds;
  bool others = false;  // whether the kinds that are not listed can happen, except disk faults
  friend bool operator==(const FaultModel&, const FaultModel&) = default;

  bool allows(FaultKind kind) const;
  // Without limits when the kind is not listed.
  const FaultBounds& bounds(FaultKind kind) const;
  bool covers(std::string_view property) const;
};

// The nodes that a fault may strike, indexed by node.
std::vector<bool> nodes_within(const FaultBounds& bounds, const std::vector<NodeGroup>& groups);

// The drift that the node's clock has at the start of a run.
std::int64_t own_drift_ppm(const std::vector<NodeGroup>& groups, NodeId node);

}  // namespace netsplit::check
