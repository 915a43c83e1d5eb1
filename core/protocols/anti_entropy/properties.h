// What is asked of replicas that compare and mend each other, and what it costs.
#pragma once

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/protocols/anti_entropy/replica.h"
#include "core/protocols/parts/last_writes.h"
#include "core/sim/oracles.h"
#include "core/sim/stale_reads.h"

namespace netsplit::anti_entropy {

// In how many keys the two differ, and the first of these.
inline std::pair<std::int64_t, std::int64_t> difference(const Replica& one, const Replica& other) {
  const std::vector<Cell>&a = one.disk.cells, &b = other.disk.cells;
  std::int64_t count = 0, first = 0;
  for (std::size_t key = std::min(a.size(), b.size()); key-- > 0;) {
    if (a[key] == b[key]) continue;
    ++count;
    first = static_cast<std::int64_t>(key);
  }
  return {count, first};
}

// Finally: all replicas have the same.
template <class P>
Verdict converged(const View<P>& view) {
  if (all_alike<Replica>(
          view, [](const Replica& one) -> auto& { return one.disk.cells; }))
    return holds();
  return of_every_two<Replica>(
      view, [&](NodeId a, NodeId b, const Replica& one, const Replica& other) -> Phrase {
        const auto [count, first] = difference(one, other);
        if (count == 0) return {};
        if (count == 1)
          return phrase("{} and {} differ in key {}.", {view.name(a), view.name(b), first});
        return phrase("{} and {} differ in {} keys, starting with key {}.",
                      {view.name(a), view.name(b), count, first});
      });
}

// Always: what is stored under a key was written to it.
template <class P>
Verdict written(const View<P>& view) {
  using KeyValue = std::pair<std::int64_t, std::optional<std::int64_t>>;
  auto& writes = view.template notes<std::set<KeyValue>>();
  view.for_each_changed_operation([&](const OperationRecord& one) {
    if (one.operation.name == "write") writes.insert({one.operation.key, one.operation.argument});
  });
  Verdict verdict = holds();
  view.template for_each_changed<Replica>([&](NodeId id, const Replica& one) {
    std::int64_t key = -1;
    for (const Cell& cell : one.disk.cells) {
      ++key;
      if (!cell.value || !verdict.holds) continue;
      if (writes.contains(KeyValue{key, cell.value})) continue;
      verdict =
          violated(phrase("{} stores {} under key {}, but no client wrote that value to that key.",
                          {view.name(id), *cell.value, key}),
                   {id});
    }
  });
  return verdict;
}

// Finally: the last write of each key that was done is on some replica. Replicas that agree may
// agree on what it should have replaced.
template <class P>
Verdict no_lost_write(const View<P>& view) {
  return last_writes_kept<Replica>(
      view, [](const Replica& one, std::int64_t key, std::int64_t value) {
        const auto at = static_cast<std::size_t>(key);
        return at < one.disk.cells.size() && one.disk.cells[at].value == value;
      });
}

// The sum of a counter over the replicas.
template <class P, Hidden<std::int64_t> Replica::Disk::*counter>
std::int64_t total(const View<P>& view) {
  return view.template sum<Replica>([](const Replica& one) { return (one.disk.*counter).value; });
}

template <class P>
std::int64_t keys_apart(const View<P>& view) {
  std::int64_t most = 0;
  std::vector<const Replica*> unlike;  // one of each kind
  view.template for_each<Replica>([&](NodeId, const Replica& one) {
    for (const Replica* other : unlike) {
      if (one.disk.cells == other->disk.cells) return;
      most = std::max(most, difference(one, *other).first);
    }
    unlike.push_back(&one);
  });
  return most;
}

// The newest cell of each key, wherever it is.
struct Newest {
  std::vector<Cell> cells;
  std::vector<NodeId> holders;  // one of each

  template <class P>
  bool count(const View<P>& view, NodeId id, const Replica& one) {
    if (!has_lost(id, one.disk.cells)) return take(id, one.disk.cells);
    *this = {};
    view.template for_each<Replica>(
        [&](NodeId at, const Replica& each) { take(at, each.disk.cells); });
    return true;
  }
  bool has_lost(NodeId id, const std::vector<Cell>& own) const {
    for (std::size_t key = 0; key < cells.size(); ++key)
      if (holders[key] == id && (key >= own.size() || cells[key].is_newer_than(own[key])))
        return true;
    return false;
  }
  bool take(NodeId id, const std::vector<Cell>& own) {
    cells.resize(std::max(cells.size(), own.size()));
    holders.resize(cells.size(), nobody);
    bool newer = false;
    for (std::size_t key = 0; key < own.size(); ++key) {
      if (!own[key].is_newer_than(cells[key])) continue;
      cells[key] = own[key];
      holders[key] = id;
      newer = true;
    }
    return newer;
  }
};

template <class P>
bool behind(const View<P>& view, NodeId node) {
  const Replica* own = view.template as<Replica>(node);
  if (own == nullptr) return false;
  const std::vector<Cell>&a = own->disk.cells, &b = view.template tally<Replica, Newest>().cells;
  bool lacks = false;
  for (std::size_t key = 0; key < a.size() && !lacks; ++key) lacks = b[key].is_newer_than(a[key]);
  return lacks;
}

}  // namespace netsplit::anti_entropy
