// What the window shows: where replicas differ, key by key or in their Merkle trees, and how much
// anti-entropy has sent.
#pragma once

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "core/protocols/anti_entropy/properties.h"
#include "core/protocols/anti_entropy/replica.h"
#include "core/protocols/parts/register_views.h"
#include "core/sim/data_views.h"

namespace netsplit::anti_entropy {

inline constexpr std::size_t replica_columns_max = 4;
inline constexpr std::int64_t tree_depth_shown = 5;

struct Started {  // a replica that has its cells
  NodeId id;
  const Replica* replica = nullptr;
};

template <class P>
std::vector<Started> started_replicas(const View<P>& world) {
  std::vector<Started> replicas;
  world.template for_each<Replica>([&](NodeId id, const Replica& replica) {
    if (std::ssize(replica.disk.cells) == world.params().keys) replicas.push_back({id, &replica});
  });
  return replicas;
}

inline Cell newest_at(const std::vector<Started>& replicas, std::size_t key) {
  Cell newest;
  for (const Started& one : replicas)
    if (one.replica->disk.cells[key].is_newer_than(newest)) newest = one.replica->disk.cells[key];
  return newest;
}

inline viz::Cell value_of(const Cell& cell, const Cell& newest) {
  const viz::Cell value = cell.value ? viz::number(*cell.value) : viz::Cell("–");
  if (versions_conflict(cell, newest)) return viz::bad(value);
  return newest.is_newer_than(cell) ? viz::warning(value) : value;
}

// A row for each key that was written, and a column for each of the first few replicas.
inline void add_keys(const RunView& world, const Params& params,
                     const std::vector<Started>& replicas, viz::Views& views) {
  viz::DataView& table = views.table("Values at each replica", {""});
  const std::size_t columns = std::min(replicas.size(), replica_columns_max);
  for (std::size_t i = 0; i < columns; ++i) table.columns.push_back(world.name(replicas[i].id));
  std::int64_t divergent = 0;
  for (std::size_t key = 0; key < static_cast<std::size_t>(params.keys); ++key) {
    const Cell newest = newest_at(replicas, key);
    if (!newest.value) continue;
    viz::Row& row = table.row("key " + std::to_string(key));
    bool differs = false;
    for (const Started& one : replicas) {
      const Cell& cell = one.replica->disk.cells[key];
      differs |= cell != newest;
      if (row.cells.size() < columns) row.add(value_of(cell, newest));
    }
    divergent += differs ? 1 : 0;
  }
  if (divergent == 0) return;
  std::size_t hints = 0;
  for (const Started& one : replicas) hints += one.replica->disk.kept.size();
  table.say(
      "Divergent keys: " + std::to_string(divergent) + ". Hints left: " + std::to_string(hints) +
          ".",
      hints == 0 && params.exchange == Exchange::nothing ? viz::Status::bad : viz::Status::warning);
}

struct TreeComparison {
  Started first, other;
  std::int64_t first_place_in_flight = INT64_MAX;  // this and later places are not yet compared
};

// Two replicas that are descending their trees or repairing a difference, or else the first replica
// and the one that differs most from it. Requires: at least two replicas.
template <class P>
TreeComparison shown_comparison(const View<P>& world, const std::vector<Started>& replicas) {
  TreeComparison shown{replicas[0], replicas[1]};
  std::int64_t most = 0;
  for (const Started& one : replicas) {
    const std::int64_t count = difference(*shown.first.replica, *one.replica).first;
    if (count > most) shown.other = one;
    most = std::max(most, count);
  }
  const auto follow = [&](NodeId from, NodeId to, std::int64_t place) {
    std::vector<Started> ends;
    for (const Started& one : replicas)
      if (one.id == from || one.id == to) ends.push_back(one);
    if (ends.size() == 2) shown = {ends[0], ends[1], place};
  };
  world.template for_each_message<Hashes>([&](NodeId from, NodeId to, const Hashes& m) {
    if (!m.places.empty() && m.places[0].place > HashTree::root)
      follow(from, to, m.places[0].place);
  });
  world.template for_each_message<Cells>(
      [&](NodeId from, NodeId to, const Cells&) { follow(from, to, INT64_MAX); });
  return shown;
}

// Marks the hashes that are in flight, and blanks the levels below them.
inline void show_descent(std::int64_t first_place_in_flight, viz::Row& row) {
  for (std::int64_t place = first_place_in_flight; place <= std::ssize(row.cells); ++place) {
    const viz::Cell& parent = row.cells[static_cast<std::size_t>(place / 2 - 1)];
    row.cells[static_cast<std::size_t>(place - 1)] =
        parent.status == viz::Status::warning ? viz::Cell("?") : viz::muted("");
  }
}

// Below equal hashes, an exchange compares nothing.
inline void add_tree(const RunView& world, const Params& params, const TreeComparison& shown,
                     viz::Views& views) {
  const auto& [first, other, first_place_in_flight] = shown;
  const HashTree tree{params.keys, params.depth, params.hash_bits};
  const std::int64_t leaves = std::int64_t{1} << std::min(params.depth, tree_depth_shown);
  viz::DataView& view = views.add(viz::Kind::tree, "Merkle trees compared");
  viz::Row& row = view.row(world.name(first.id) + " – " + world.name(other.id));
  std::int64_t ranges = 0;
  for (std::int64_t place = HashTree::root; place < 2 * leaves; ++place) {
    const bool compared =
        place == HashTree::root ||
        row.cells[static_cast<std::size_t>(place / 2 - 1)].status == viz::Status::warning;
    if (!compared) {
      row.add(viz::muted(""));
    } else if (tree.hash_at(place, first.replica->disk.cells) ==
               tree.hash_at(place, other.replica->disk.cells)) {
      row.add(viz::good("="));
    } else {
      row.add(viz::warning("≠"));
      ranges += place >= leaves ? 1 : 0;
    }
  }
  row.note = std::to_string(ranges) + " of " + std::to_string(leaves) + " key ranges differ";
  show_descent(first_place_in_flight, row);
  if (first_place_in_flight < 2 * leaves)
    view.say(views.text(phrase("The next level's hashes are in flight.")));
  const bool are_equal = difference(*first.replica, *other.replica).first == 0;
  if (are_equal || row.cells[0].status != viz::Status::good) return;
  row.note = "hash collision";
  row.status = viz::Status::bad;
}

// The latest write, if it was acknowledged, followed all others, and is on no replica.
inline const OperationRecord* lost_write(const RunView& world,
                                         const std::vector<Started>& replicas) {
  const auto& history = world.history();
  const OperationRecord* last = nullptr;
  Time others_end_us = -1;
  for (std::int64_t i = viz::first_recent_operation(world); i < history.size(); ++i) {
    if (history[i].operation.name != "write") continue;
    if (last != nullptr) {
      others_end_us =
          std::max(others_end_us, last->outcome == Outcome::ok ? last->completed_us : never_us);
    }
    last = &history[i];
  }
  if (last == nullptr || last->outcome != Outcome::ok || others_end_us >= last->invoked_us)
    return nullptr;
  const auto key = static_cast<std::size_t>(last->operation.key);
  for (const Started& one : replicas) {
    const std::vector<Cell>& cells = one.replica->disk.cells;
    if (key >= cells.size() || cells[key].value == last->operation.argument) return nullptr;
  }
  return last;
}

// After a read, a replica sends its cell to the others, and takes a newer one from their responses.
template <class P>
void explain_read_repair(const View<P>& world, const viz::Views& views, viz::DataView& table) {
  struct Served {
    Time at_us = -1;
    bool sent = false;
    Cell cell;
  };
  std::map<std::pair<NodeId, std::int64_t>, Served> reads;  // the latest, by replica and key
  viz::for_each_event<Get>(world, views, EventKind::deliver, [&](const Event& event, const Get& m) {
    reads[{event.node, m.key}].at_us = event.at_us;
  });
  viz::for_each_event<Store>(world, views, EventKind::send,
                             [&](const Event& event, const Store& m) {
                               Served& read = reads[{event.node, m.key}];
                               if (read.at_us == event.at_us) read = {event.at_us, true, m.cell};
                             });
  viz::for_each_event<Stored>(
      world, views, EventKind::deliver, [&](const Event& event, const Stored& m) {
        const Served& read = reads[{event.node, m.key}];
        if (!read.sent || event.at_us < read.at_us || !m.cell.is_newer_than(read.cell)) return;
        table.say("Read repair then updated key " + std::to_string(m.key) + " on " +
                      world.name(event.node) + ".",
                  viz::Status::good);
      });
}

template <class P>
void add_operations(const View<P>& world, const std::vector<Started>& replicas, viz::Views& views) {
  const bool one_key = world.params().keys == 1;
  viz::DataView& table = views.table("Operations", {"client", "operation", "result"});
  if (!one_key) table.columns.insert(table.columns.begin() + 1, "key");
  const KnownWrites writes(world, viz::first_recent_operation(world));
  const OperationRecord* lost = lost_write(world, replicas);
  const auto& history = world.history();
  for (std::int64_t i = std::max(history.first(), history.size() - (one_key ? 5 : 2));
       i < history.size(); ++i) {
    viz::Row& row = add_register_operation(world, writes, history[i], table);
    if (&history[i] == lost) {
      row.cells.back() = "ok, then lost";
      row.status = viz::Status::bad;
    }
    if (!one_key) row.cells.insert(row.cells.begin(), viz::number(history[i].operation.key));
  }
  if (world.params().read_repair && !one_key) explain_read_repair(world, views, table);
}

template <class P>
void add_views(const View<P>& world, viz::Views& views) {
  if (!views.wants("replicas")) return;
  const Params& params = world.params();
  const std::vector<Started> replicas = started_replicas(world);
  if (params.keys == 1) return add_operations(world, replicas, views);
  if (params.exchange == Exchange::hash_tree && replicas.size() > 1) {
    add_tree(world, params, shown_comparison(world, replicas), views);
  } else {
    add_keys(world, params, replicas, views);
  }
  if (params.exchange == Exchange::nothing) return add_operations(world, replicas, views);
  viz::DataView& plot = views.plot("Sent by anti-entropy");
  plot.series("values", total<P, &Replica::Disk::cells_shipped>(world));
  if (params.exchange == Exchange::hash_tree)
    plot.series("hashes", total<P, &Replica::Disk::hashes_sent>(world));
}

}  // namespace netsplit::anti_entropy
