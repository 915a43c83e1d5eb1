// What the window shows: the key's replicas on a ring, and the quorum of each recent operation.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "core/protocols/parts/register_views.h"
#include "core/protocols/quorum_register/client.h"
#include "core/protocols/quorum_register/pictures.h"
#include "core/protocols/quorum_register/replica.h"
#include "core/sim/data_views.h"

namespace netsplit::quorum_register {

inline constexpr std::size_t ring_members_max = 8;
inline constexpr std::int64_t operations_shown = 4;

inline std::string value_and_version(const Cell& cell) {
  if (!cell.value) return "empty";
  return std::to_string(*cell.value) + " (v" + std::to_string(cell.version.value) + ")";
}

// How `cell` first reached the replica. Empty if its writer delivered it.
template <class P>
std::string repair_of(const View<P>& world, const viz::Views& views, NodeId id, std::int64_t key,
                      const Cell& cell) {
  std::string how;
  bool found = false;
  viz::for_each_event<Store>(world, views, EventKind::deliver,
                             [&](const Event& event, const Store& m) {
                               if (found || event.node != id || m.key != key || m.cell != cell)
                                 return;
                               found = true;
                               if (world.template as<Replica>(event.peer) != nullptr) {
                                 how = "Hinted handoff";
                               } else if (event.peer != cell.writer.value) {
                                 how = m.tag == 0 ? "Read repair" : "Write-back";
                               }
                               if (!how.empty())
                                 how += ": " + world.name(event.peer) + " → " + world.name(id);
                             });
  return how;
}

// The first N replicas are the preference list of every key. The others are spares.
template <class P>
void add_replicas(const View<P>& world, std::int64_t key, viz::Views& views) {
  const Params& params = world.params();
  std::vector<NodeId> members;
  Cell newest;
  world.template for_each<Replica>([&](NodeId id, const Replica& replica) {
    if (std::ssize(members) < params.copies || members.size() < ring_members_max)
      members.push_back(id);
    const Cell cell = cell_at(replica, key);
    if (cell.is_newer_than(newest)) newest = cell;
  });
  const bool fits = !members.empty() && members.size() <= ring_members_max;
  viz::DataView& ring = views.add(fits ? viz::Kind::ring : viz::Kind::table,
                                  "Replicas: N = " + std::to_string(params.copies) +
                                      ", R = " + std::to_string(params.read_quorum) +
                                      ", W = " + std::to_string(params.write_quorum));
  ring.key_before = 0;
  ring.key = key == 0 ? "key" : "key " + std::to_string(key);
  for (const NodeId id : members) {
    const Replica& replica = *world.template as<Replica>(id);
    const Cell cell = cell_at(replica, key);
    const bool is_spare = std::ssize(ring.rows) >= params.copies;
    viz::Row& row = ring.row(id);
    row.note = is_spare ? "spare" : value_and_version(cell);
    if (is_spare) {
      row.status = viz::Status::muted;
      for (const Replica::Kept& hint : replica.disk.kept) {
        if (hint.key != key) continue;
        row.note = "hint for " + world.name(hint.home);
        row.status = viz::Status::good;
      }
    } else if (versions_conflict(cell, newest)) {
      row.status = viz::Status::bad;
      ring.say("Conflict: two values have version " + std::to_string(cell.version.value) + ".",
               viz::Status::bad);
    } else if (newest.is_newer_than(cell)) {
      row.status = viz::Status::warning;
    } else if (const std::string how = repair_of(world, views, id, key, cell); !how.empty()) {
      row.status = viz::Status::good;
      if (ring.note.empty()) ring.say(how, viz::Status::good);
    }
    if (!fits) row.add(row.note);
  }
}

// The replicas whose responses of type M reached the client before the operation completed.
template <class M, class P>
std::string quorum_of(const View<P>& world, const viz::Views& views,
                      const OperationRecord& record) {
  std::string names;
  for (const auto& [id, m] : responses_to<M>(world, views, record, world.node_count()))
    names += (names.empty() ? "" : " ") + world.name(id);
  return names;
}

template <class P>
void add_views(const View<P>& world, viz::Views& views) {
  views.saved_only_if(world.params().save, "replica");
  views.saved_only_if(world.params().save, "client");
  const auto& history = world.history();
  const bool any = history.size() > history.first();
  const std::int64_t key = any ? history[history.size() - 1].operation.key : 0;
  if (wants_picture(views, "quorums")) add_quorums_picture(world, views);
  if (views.wants("replicas")) add_replicas(world, key, views);
  if (!views.wants("operations")) return;
  viz::DataView& table = views.table("Operations", {"client", "operation", "responses", "result"});
  const KnownWrites writes(world, viz::first_recent_operation(world));
  for (std::int64_t i = std::max(history.first(), history.size() - operations_shown);
       i < history.size(); ++i) {
    const OperationRecord& record = history[i];
    if (record.operation.key != key) continue;
    std::string quorum;
    if (record.operation.name == "write") quorum = quorum_of<Stored>(world, views, record);
    if (quorum.empty() && (record.operation.name == "read" || record.outcome == Outcome::failed))
      quorum = quorum_of<Held>(world, views, record);
    viz::Row& row = add_register_operation(world, writes, record, table);
    row.cells.insert(row.cells.begin() + 1, quorum);
  }
}

}  // namespace netsplit::quorum_register
