// The part of a timed run that is known in advance: the schedule, and the links and clocks that
// follow from it. A position is the number of schedule entries that have happened.
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "core/base/result.h"
#include "core/run/clock.h"
#include "core/run/faults/latency_bound.h"
#include "core/run/setup.h"
#include "core/search/check/checked_protocol.h"
#include "core/sim/link_table.h"

namespace netsplit::check {

bool reconfigures_links(Action action);
bool targets_message(Action action);

class Timetable {
 public:
  // An input of the schedule. An input for several nodes becomes one entry for each node.
  struct Entry {
    Input input;
    Content request;         // null if the input is not a request
    bool continues = false;  // the previous entry comes from the same input
  };

  // Errors: the setup uses a feature that the timed check does not model.
  static Result<Timetable> make(const CheckedProtocol& protocol, const Setup& setup,
                                const Topology& topology);

  const std::vector<Entry>& entries() const { return entries_; }
  // The indices of the entries from `position` on that act on a message.
  std::span<const std::uint32_t> message_entries(std::uint32_t position) const;
  Time until_us() const { return until_us_; }
  bool joins_later(NodeId node) const { return group_of(node).joins_later; }
  std::int64_t drift_ppm(NodeId node) const { return group_of(node).clock.drift_ppm; }

  const LinkTable& links(std::uint32_t position) const { return *links_[position]; }
  // The time at which a link that is cut at `position` is healed, or a time after the run.
  Time healed_at(std::uint32_t position, NodeId from, NodeId to) const;

  // Whether an entry from `position` on is addressed to the node.
  bool addresses(NodeId node, std::uint32_t position) const {
    return position < entries_end_[static_cast<std::size_t>(node.value)];
  }

  bool has_clock_entries() const;
  // Whether the schedule changes the rate of the node's clock after `position`.
  bool changes_rate(NodeId node, std::uint32_t position) const;
  // In these two, `drift_ppm` is the rate with which the node's clock starts.
  Clock clock(NodeId node, std::int64_t drift_ppm, std::uint32_t position) const;
  // The true time at which the monotonic clock shows `monotonic_us`.
  Time true_time_of(NodeId node, std::int64_t drift_ppm, std::uint32_t position,
                    Time monotonic_us) const;

 private:
  const NodeGroup& group_of(NodeId node) const {
    return groups_[static_cast<std::size_t>(node.value)];
  }
  const std::vector<std::uint32_t>& clock_entries(NodeId node) const {
    return clock_entries_[static_cast<std::size_t>(node.value)];
  }

  std::vector<Entry> entries_;
  std::vector<std::uint32_t> message_entries_;
  std::vector<std::shared_ptr<const LinkTable>> links_;    // by position
  std::vector<NodeGroup> groups_;                          // by node
  std::vector<std::vector<std::uint32_t>> clock_entries_;  // by node: its clock steps and drifts
  std::vector<std::size_t> entries_end_;  // by node: the position after its last entry
  Time until_us_ = 0;
};

}  // namespace netsplit::check
