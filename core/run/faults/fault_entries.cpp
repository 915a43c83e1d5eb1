#include "core/run/faults/fault_entries.h"

#include <algorithm>
#include <utility>

#include "core/base/assert.h"
#include "core/run/faults/fault_rules.h"

namespace netsplit::check {

std::vector<Input> entries_of(const NodeFault& fault, const std::vector<NodeGroup>& groups) {
  const auto begin = [&](Action action) { return on_nodes(action, fault.from_us, fault.nodes); };
  const auto end = [&](Action action) { return on_nodes(action, fault.to_us, fault.nodes); };
  switch (fault.kind) {
    case FaultKind::pause:
      return {begin(Action::pause), end(Action::resume)};
    case FaultKind::crash:
      if (fault.permanent) return {begin(Action::crash)};
      return {begin(Action::crash), end(Action::restart)};
    case FaultKind::lost_disk:
      return {begin(Action::wipe), end(Action::restart)};
    case FaultKind::unsynced_writes:
      // A power failure at the end loses what the nodes have written since the beginning.
      return {begin(Action::buffer_writes), end(Action::crash), end(Action::flush_writes),
              on_nodes(Action::restart, fault.to_us + fault.amount, fault.nodes)};
    case FaultKind::clock_step: {
      Input step = begin(Action::clock_step);
      step.duration_us = fault.amount;
      return {step};
    }
    default: {
      NETSPLIT_ASSERT(fault.kind == FaultKind::clock_drift && fault.nodes.size() == 1);
      std::vector<Input> entries{begin(Action::clock_drift), end(Action::clock_drift)};
      entries[0].ppm = fault.amount;
      entries[1].ppm = own_drift_ppm(groups, fault.nodes.front());
      return entries;
    }
  }
}

bool cuts_links(Action action) {
  return action == Action::cut || action == Action::partition || action == Action::isolate ||
         action == Action::cut_random;
}

bool begins_fault(const Input& entry) {
  return counted_kind(entry.action) || cuts_links(entry.action) ||
         entry.action == Action::buffer_writes ||
         (entry.action == Action::clock_drift && entry.ppm != 0);
}

bool has_fifo_links(const Setup& setup) {
  return setup.network.link.fifo ||
         std::any_of(setup.links.begin(), setup.links.end(),
                     [](const LinkException& exception) { return exception.link.fifo; }) ||
         std::any_of(setup.script.begin(), setup.script.end(), [](const Input& entry) {
           return entry.action == Action::link && entry.link.fifo;
         });
}

Input heal_entry(const Input& cut, Time at_us) {
  Input heal;
  heal.action = Action::heal;
  heal.at_us = at_us;
  if (cut.action == Action::cut) heal.groups = cut.groups;
  return heal;
}

std::vector<Input> entries_restoring_links(const Setup& own, Time at_us) {
  Input all;
  all.action = Action::link;
  all.at_us = at_us;
  all.link = own.network.link;
  std::vector<Input> entries{all};
  for (const LinkException& one : own.links) {
    Input& entry = entries.emplace_back(on_link(Action::link, at_us, one.from, one.to));
    entry.one_way = !one.both_ways;
    entry.link = one.link;
  }
  return entries;
}

void sort_by_time(std::vector<Input>& schedule) {
  std::stable_sort(schedule.begin(), schedule.end(),
                   [](const Input& a, const Input& b) { return a.at_us < b.at_us; });
}

void insert_by_time(std::vector<Input>& schedule, Input entry) {
  const auto later = std::upper_bound(schedule.begin(), schedule.end(), entry.at_us,
                                      [](Time at_us, const Input& b) { return at_us < b.at_us; });
  schedule.insert(later, std::move(entry));
}

Setup without_late_entries(Setup setup) {
  std::erase_if(setup.script, [&](const Input& entry) { return entry.at_us > setup.until_us; });
  return setup;
}

}  // namespace netsplit::check
