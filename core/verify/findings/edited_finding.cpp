#include "core/verify/findings/edited_finding.h"

#include <algorithm>
#include <map>
#include <optional>
#include <tuple>
#include <utility>
#include <vector>

namespace netsplit {
namespace {

// Removes and returns the first entry that does the same as `wanted`, preferably at the same time.
std::optional<Input> take_same_entry(std::vector<Input>& entries, const Input& wanted) {
  const auto is_same = [&](const Input& one) {
    return std::tie(one.action, one.groups, one.message, one.name, one.arguments) ==
           std::tie(wanted.action, wanted.groups, wanted.message, wanted.name, wanted.arguments);
  };
  auto found = std::find_if(entries.begin(), entries.end(), [&](const Input& one) {
    return is_same(one) && one.at_us == wanted.at_us;
  });
  if (found == entries.end()) found = std::find_if(entries.begin(), entries.end(), is_same);
  if (found == entries.end()) return std::nullopt;
  Input taken = std::move(*found);
  entries.erase(found);
  return taken;
}

// Gives the entry's nodes the numbers that they have after the edit. Returns the name of a node
// that no longer exists, or nothing.
std::optional<std::string> renumber_nodes(Input& entry, const Session& before,
                                          const Session& after) {
  std::optional<std::string> gone;
  const auto renumber = [&](NodeId& node) {
    if (node == nobody) return;
    const std::string name = before.node_name(node);
    node = after.find_node(name);
    if (node == nobody) gone = name;
  };
  renumber(entry.message.from);
  renumber(entry.message.to);
  for (std::vector<NodeId>& group : entry.groups)
    std::for_each(group.begin(), group.end(), renumber);
  return gone;
}

// The edited setup with everything that the search has changed, apart from the schedule.
Setup with_changes_of(const SavedFinding& finding, Setup edited) {
  const Setup& own = finding.design.setup;
  const Setup& found = finding.saved.setup;
  if (found.network != own.network) edited.network = found.network;
  if (edited.nodes == own.nodes && edited.links == own.links) edited.links = found.links;
  if (found.start_date_ms != own.start_date_ms) edited.start_date_ms = found.start_date_ms;
  edited.seed = found.seed;
  edited.defaults = found.defaults;
  edited.until_us = found.until_us;
  edited.manual = found.manual;
  edited.script.clear();
  edited.workload.clear();
  return edited;
}

}  // namespace

EditedFinding carry_over(const SavedFinding& finding, const Session& before, const Scenario& edited,
                         const Session& after, bool with_all_requests) {
  EditedFinding result{finding, {}};
  std::vector<Input> old_entries = finding.design.setup.script;
  for (Input& entry : old_entries) renumber_nodes(entry, before, after);
  std::vector<Input> new_entries = edited.setup.script;
  // Each entry with its index in the finding's schedule.
  std::multimap<Time, std::pair<Input, std::size_t>> schedule;
  const std::vector<Input>& found = finding.saved.setup.script;
  for (std::size_t i = 0; i < found.size(); ++i) {
    Input entry = found[i];
    if (const std::optional<std::string> gone = renumber_nodes(entry, before, after)) {
      result.loss = phrase("The design no longer has the node {}.", {*gone});
      continue;
    }
    const bool may_be_own = !is_injected_entry(found[i], finding.design.setup);
    const std::optional<Input> old_entry =
        may_be_own ? take_same_entry(old_entries, entry) : std::nullopt;
    const std::optional<Input> new_entry =
        old_entry ? take_same_entry(new_entries, *old_entry) : std::nullopt;
    if ((old_entry && !new_entry) || !after.check_input(entry)) {
      result.loss = entry.action == Action::request
                        ? phrase("A request of {} that the finding needs is no longer made.",
                                 {after.node_name(entry.groups.front().front())})
                        : phrase("The schedule no longer has an entry that the finding needs.");
      continue;
    }
    if (new_entry)
      entry.at_us = std::max<Time>(entry.at_us + new_entry->at_us - old_entry->at_us, 0);
    schedule.emplace(entry.at_us, std::pair(entry, i));
  }
  if (!finding.saved.setup.manual) {
    for (const Input& unused : old_entries) {
      if (!with_all_requests) take_same_entry(new_entries, unused);
    }
    for (const Input& entry : new_entries) {
      if (entry.at_us <= edited.setup.until_us)
        schedule.emplace(entry.at_us, std::pair(entry, found.size()));
    }
  }

  result.finding.design = edited;
  Setup& run = result.finding.saved.setup;
  run = with_changes_of(finding, edited.setup);
  std::map<std::size_t, std::size_t> new_index;
  for (const auto& [at_us, entry] : schedule) {
    new_index[entry.second] = run.script.size();
    run.script.push_back(entry.first);
    run.until_us = std::max(run.until_us, at_us);
  }
  std::vector<FaultAddress>& faults = result.finding.faults;
  std::erase_if(faults, [&](const FaultAddress& one) { return !new_index.contains(one.entry); });
  for (FaultAddress& fault : faults) fault.entry = new_index.at(fault.entry);
  return result;
}

}  // namespace netsplit
