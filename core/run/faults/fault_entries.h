// What each kind of fault means, as entries of a schedule. The sweep, the fuzzer and Chaos draw
// their faults differently, but all write them with these functions.
#pragma once

#include <cstdint>
#include <vector>

#include "core/run/fault_model.h"
#include "core/run/setup.h"

namespace netsplit::check {

// A fault that strikes nodes rather than links or messages.
struct NodeFault {
  FaultKind kind{};
  std::vector<NodeId> nodes;
  Time from_us = 0;
  Time to_us = 0;
  // The size of a clock step, the rate of a drift in ppm, or the downtime after unsynced writes.
  std::int64_t amount = 0;
  bool permanent = false;  // of a crash
};

// The entries that begin and end the fault, in order. `groups` are the scenario's nodes.
std::vector<Input> entries_of(const NodeFault& fault, const std::vector<NodeGroup>& groups);

// Whether the action cuts links: single ones, random ones, or those between groups of nodes.
bool cuts_links(Action action);

// Whether the entry begins a fault, and neither ends one nor is a request.
bool begins_fault(const Input& entry);

// Whether a search must set `in_order` in the entries that delay or duplicate a message.
bool has_fifo_links(const Setup& setup);

// Heals a cut of single links alone. Any other cut is healed together with all links.
Input heal_entry(const Input& cut, Time at_us);

// Gives every link the settings that it has in `own`.
std::vector<Input> entries_restoring_links(const Setup& own, Time at_us);

// Entries with the same time keep their order.
void sort_by_time(std::vector<Input>& schedule);
// Inserts the entry after all entries that are not later.
void insert_by_time(std::vector<Input>& schedule, Input entry);

// The setup without the schedule entries that lie after its end, so that the end can be moved.
Setup without_late_entries(Setup setup);

}  // namespace netsplit::check
