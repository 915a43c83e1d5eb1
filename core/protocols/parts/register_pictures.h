// What the pictures of replicated registers share: the stale reads, and sets of replicas and
// clients, such as the replicas that each client can reach.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/protocols/parts/link_view.h"
#include "core/protocols/parts/notable_cases.h"
#include "core/protocols/parts/versioned_cell.h"
#include "core/sim/data_views.h"
#include "core/sim/stale_reads.h"

namespace netsplit {

inline constexpr std::int64_t pictured_operations_max = 64;

inline std::int64_t first_pictured_operation(const RunView& world) {
  return std::max(world.history().first(), world.history().size() - pictured_operations_max);
}

inline std::string value_text(std::int64_t value) {
  return value == nothing ? "–" : std::to_string(value);
}

// Of the writes to the key that completed before `before_us`, the one that began last. Null if
// there is none.
inline const OperationRecord* write_before(const RunView& world, std::int64_t key, Time before_us) {
  const auto& history = world.history();
  for (std::int64_t i = history.size() - 1; i >= history.first(); --i) {
    const OperationRecord& write = history[i];
    if (write.operation.name == "write" && write.operation.key == key &&
        write.outcome == Outcome::ok && write.completed_us < before_us)
      return &write;
  }
  return nullptr;
}

// Marks each recent stale read, and returns them as cases whose subject is the index in the
// history.
template <class P>
std::vector<NotableCase> mark_stale_reads(const View<P>& world, viz::Views& views) {
  std::vector<NotableCase> cases;
  const KnownWrites recent(world, viz::first_recent_operation(world));
  std::optional<KnownWrites> all;  // the recent writes alone can make a read seem stale
  for (std::int64_t i = first_pictured_operation(world); i < world.history().size(); ++i) {
    const OperationRecord& read = world.history()[i];
    if (!recent.miss(read)) continue;
    if (!all) all.emplace(world);
    if (!all->miss(read)) continue;
    const OperationRecord& missed = *write_before(world, read.operation.key, read.invoked_us);
    const Phrase sentence = phrase("{} read {}, although {} had already written {}.",
                                   {world.name(read.client), value_text(read.result),
                                    world.name(missed.client), missed.operation.argument});
    views.marks.push_back({read.completed_event, viz::Status::bad, views.text(phrase("stale read")),
                           views.text(sentence)});
    cases.push_back({read.completed_us, 2, i});
  }
  return cases;
}

struct NodeSet {
  std::string label;
  viz::Status status = viz::Status::plain;
  std::vector<NodeId> nodes;

  bool has(NodeId node) const { return std::find(nodes.begin(), nodes.end(), node) != nodes.end(); }
};

// Makes the sets the view's groups. The rows, each of which must have a node, are put in an order
// in which the members of the first set are neighbours, and also those of the last set.
inline void group_rows(const std::vector<NodeSet>& sets, viz::DataView& view) {
  if (sets.empty()) return;
  const NodeSet& first = sets.front();
  const NodeSet& last = sets.back();
  const bool overlap = std::any_of(first.nodes.begin(), first.nodes.end(),
                                   [&](NodeId node) { return last.has(node); });
  // The first row stays at the left, where the network usually has it too.
  const bool flips =
      !view.rows.empty() && !first.has(view.rows[0].node) && last.has(view.rows[0].node);
  const auto place = [&](const viz::Row& row) {
    if (first.has(row.node) != last.has(row.node)) return first.has(row.node) != flips ? 0 : 2;
    return first.has(row.node) || !overlap ? 1 : 3;
  };
  std::stable_sort(view.rows.begin(), view.rows.end(),
                   [&](const viz::Row& a, const viz::Row& b) { return place(a) < place(b); });
  for (const NodeSet& set : sets) {
    if (set.nodes.empty()) continue;
    viz::Group group{set.label, {}, set.status};
    for (std::size_t i = 0; i < view.rows.size(); ++i)
      if (set.has(view.rows[i].node)) group.rows.push_back(i);
    view.groups.push_back(std::move(group));
  }
}

inline viz::DataView& add_sides_view(viz::Views& views) {
  return views.add(viz::Kind::sets, views.text(phrase("Which side can answer")));
}

// A client with the outcome of its last completed request.
inline void add_client_row(const RunView& world, NodeId client, viz::Views& views,
                           viz::DataView& view) {
  viz::Row& row = view.row(client);
  for (std::int64_t i = world.history().size() - 1; i >= first_pictured_operation(world); --i) {
    const OperationRecord& last = world.history()[i];
    if (last.client != client || last.outcome == Outcome::pending) continue;
    const bool is_read = last.operation.name == "read";
    if (last.outcome == Outcome::ok) {
      row.add(value_text(is_read ? last.result : last.operation.argument));
      row.note = views.text(is_read ? phrase("last read") : phrase("last write"));
    } else {
      row.add("?").status = viz::Status::warning;
      row.note = views.text(last.completed_us == never_us ? phrase("Outcome unknown")
                                                          : phrase("timed out"));
    }
    return;
  }
}

struct ReplicaValue {
  NodeId id;
  VersionedCell cell;
};

// The present state: each client, with a set of the replicas that serve it. Requires: the first
// node of each set is its client.
inline void add_sides(const RunView& world, const std::vector<ReplicaValue>& replicas,
                      const std::vector<NodeSet>& sides, viz::Views& views, viz::DataView& view) {
  VersionedCell newest;
  for (const ReplicaValue& replica : replicas)
    if (replica.cell.is_newer_than(newest)) newest = replica.cell;
  if (!sides.empty()) add_client_row(world, sides[0].nodes[0], views, view);
  for (const ReplicaValue& replica : replicas) {
    const viz::Cell value = value_text(replica.cell.value.value_or(nothing));
    views.states.push_back({replica.id, value});
    viz::Row& row = view.row(replica.id, {value});
    // A replica that every client reaches is behind only for a moment.
    const bool is_apart = std::any_of(sides.begin(), sides.end(),
                                      [&](const NodeSet& side) { return !side.has(replica.id); });
    if (world.condition(replica.id) != Condition::up) {
      row.note = views.text(phrase("not running"));
    } else if (is_apart && newest.is_newer_than(replica.cell)) {
      row.note = views.text(phrase("out of date"));
      row.status = viz::Status::muted;
    } else {
      row.note = views.text(phrase("replica"));
    }
  }
  for (std::size_t i = 1; i < sides.size(); ++i)
    add_client_row(world, sides[i].nodes[0], views, view);
  group_rows(sides, view);
}

}  // namespace netsplit
