// Concurrent writes: two regions change the same value at once, and somebody should notice.
//
// Each region takes writes on its own and sends what it wrote to the others. When a copy arrives,
// is it newer than what is there, older, or neither? Wall clocks and Lamport clocks always name a
// newer one, and the other write is gone without a trace. Vector clocks are comparable only where
// one writer knew of the other's write; else the writes are concurrent, the region keeps both, and
// whoever writes next has seen both and settles it.
//
// Source: Parker et al., "Detection of mutual inconsistency in distributed systems" (IEEE TSE
// 1983); DeCandia et al., "Dynamo: Amazon's highly available key-value store" (SOSP 2007), section
// 4.4. Simplified: one value; whoever writes has read what the region holds; a copy that the
// network loses is not sent again.
#pragma once

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "core/sim/data_views.h"
#include "core/sim/protocol.h"
#include "core/sim/view.h"

namespace netsplit::vector_conflict {

enum class Compare : std::uint8_t { wall_clock, lamport, vector };

struct Params {
  Compare compare = Compare::vector;
  FIELDS(compare)
};

using Vector = PerNode<std::int64_t>;

// Which write it was: whose, and how many that region had made. Only for the properties.
struct WriteId {
  NodeId writer;
  std::int64_t number = 0;
  FIELDS(writer, number)
  friend bool operator<(const WriteId& a, const WriteId& b) {
    return a.number != b.number ? a.number < b.number : a.writer < b.writer;
  }
};

// One write, as it is kept and sent.
struct Version {
  std::int64_t value = 0;
  NodeId writer;
  Vector vector;  // for each region, how many of its writes the writer knew, with this one
  std::int64_t lamport = 0;
  Time wall_us = 0;
  Hidden<WriteId> id;
  Hidden<std::set<WriteId>> known;  // to the writer, when it wrote: the truth about causes
  FIELDS(value, writer, vector, lamport, wall_us, id, known)
};

// clang-format off
// Messages.
struct Copy { Version version; FIELDS(version) };
using Message = std::variant<Copy>;

// A person's request.
struct Write { std::int64_t value = 1; FIELDS(value) };
// clang-format on
using Request = std::variant<Write>;
using Timer = std::variant<Never>;

using Ctx = Context<Message, Timer, Params>;

inline bool at_most(const Vector& a, const Vector& b) {
  for (std::size_t i = 0; i < a.size(); ++i) {
    if (a[i] > b[i]) return false;
  }
  return true;
}

// Is `a` an earlier version than `b`, by what the parameter names?
inline bool earlier(Compare compare, const Version& a, const Version& b) {
  switch (compare) {
    case Compare::wall_clock:
      return std::pair(a.wall_us, a.writer) < std::pair(b.wall_us, b.writer);
    case Compare::lamport:
      return std::pair(a.lamport, a.writer) < std::pair(b.lamport, b.writer);
    case Compare::vector:
      return at_most(a.vector, b.vector) && a.vector != b.vector;
  }
  return false;
}

struct Region {
  static constexpr Shape shape = Shape::storage;

  struct Disk {
    std::vector<Version> versions;  // more than one: a conflict that nobody has settled
    std::int64_t writes = 0;
    std::int64_t lamport = 0;
    Vector vector;
    Hidden<std::set<WriteId>> known;
    Hidden<std::int64_t> conflicts{};  // ever, for the meter
    FIELDS(versions, writes, lamport, vector, known, conflicts)
  } disk;
  std::int64_t conflicts = 0;  // that it noticed since it started

  // Also after a crash, and of a region that left and comes back: it goes on counting.
  void start(Ctx& ctx) { disk.vector.resize(static_cast<std::size_t>(ctx.node_count())); }

  // Whoever writes has seen what is here, all of it, and replaces it.
  void on(Ctx& ctx, const Write& request) {
    start(ctx);  // a schedule entry with `after_step` can issue a request before `start` has run
    const auto self = static_cast<std::size_t>(ctx.self().value);
    const std::uint32_t number = ctx.invoke({"write", 0, request.value, 0});
    ++disk.writes;
    ++disk.lamport;
    ++disk.vector[self];
    const Version version{request.value, ctx.self(),       disk.vector,
                          disk.lamport,  ctx.wall_clock(), {{ctx.self(), disk.writes}},
                          disk.known};
    disk.known.value.insert(version.id.value);
    disk.versions = {version};
    for (const NodeId other : ctx.all<Region>()) {
      if (other != ctx.self()) ctx.send(other, Copy{version});
    }
    ctx.complete(number, Outcome::ok);
  }

  void on(Ctx& ctx, NodeId, const Copy& m) {
    const Compare compare = ctx.params().compare;
    const Version& version = m.version;
    disk.lamport = std::max(disk.lamport, version.lamport) + 1;
    for (std::size_t i = 0; i < disk.vector.size(); ++i)
      disk.vector[i] = std::max(disk.vector[i], version.vector[i]);
    disk.known.value.insert(version.known.value.begin(), version.known.value.end());
    disk.known.value.insert(version.id.value);
    std::erase_if(disk.versions,
                  [&](const Version& one) { return earlier(compare, one, version); });
    const bool stale = std::any_of(
        disk.versions.begin(), disk.versions.end(),
        [&](const Version& one) { return one.id == version.id || earlier(compare, version, one); });
    if (stale) return;
    if (!disk.versions.empty()) {
      ++conflicts;
      ++disk.conflicts.value;
    }
    disk.versions.push_back(version);
  }

  std::string caption(NodeNames) const {
    std::string text;
    for (const Version& version : disk.versions)
      text += (text.empty() ? "" : " or ") + std::to_string(version.value);
    if (disk.versions.size() > 1) return "conflict: " + text;
    return text.empty() ? "empty" : "holds " + text;
  }
  FIELDS(disk, conflicts)
};

struct Protocol;

// Always: no write is replaced by one whose writer did not know it.
inline Verdict no_lost_write(const View<Protocol>& view);
// Always: what is kept side by side is concurrent in truth.
inline Verdict no_false_conflict(const View<Protocol>& view);
// Sometimes: a region holds two versions.
inline Verdict conflict_seen(const View<Protocol>& view);
inline std::int64_t conflicts(const View<Protocol>& view);
inline void add_views(const View<Protocol>& world, viz::Views& views);

struct Protocol {
  using Message = vector_conflict::Message;
  using Timer = vector_conflict::Timer;
  using Request = vector_conflict::Request;
  using Node = std::variant<Region>;
  using Params = vector_conflict::Params;
  static constexpr std::string_view name = "vector_conflict";
  static constexpr std::string_view title = "Concurrent writes";
  static constexpr std::string_view sentence =
      "Regions accept writes independently, replicate them to each other, and use timestamps to "
      "decide which version is newer.";
  static constexpr std::int32_t nodes_max = 64;

  static std::vector<Parameter<Params>> parameters() {
    return {
        choice_parameter<&Params::compare>("compare",
                                           "The clock that a region uses to order two versions. "
                                           "Only vector clocks detect concurrent writes.")};
  }
  static std::vector<Property<Protocol>> properties() {
    return {
        {"no_lost_write",
         "No lost writes: a write is overwritten only by a writer that has seen it.",
         PropertyKind::always, no_lost_write},
        {"no_false_conflict",
         "No false conflicts: two versions are kept as siblings only if their writes were "
         "concurrent.",
         PropertyKind::always, no_false_conflict},
        {"conflict_seen", "At least one region detects a conflict.", PropertyKind::sometimes,
         conflict_seen},
    };
  }
  static std::vector<Meter<Protocol>> meters() {
    return {{"conflicts", MeterUnit::count, "Number of times a region detected a conflict.",
             conflicts}};
  }
  static void views(const View<Protocol>& world, viz::Views& views) { add_views(world, views); }
  static std::string describe(const OperationRecord& record, NodeNames) {
    return "write " + std::to_string(record.operation.argument);
  }
};

inline std::int64_t conflicts(const View<Protocol>& view) {
  return view.sum<Region>([](const Region& region) { return region.disk.conflicts.value; });
}

inline Verdict no_lost_write(const View<Protocol>& view) {
  Verdict verdict = holds();
  view.for_each_changed<Region>([&](NodeId id, const Region& region) {
    for (const WriteId& write : region.disk.known.value) {
      const auto keeps = [&](const Version& one) {
        return one.id.value == write || one.known.value.contains(write);
      };
      if (std::any_of(region.disk.versions.begin(), region.disk.versions.end(), keeps)) continue;
      verdict = violated(phrase("{} discarded {}'s write {}, although no remaining version was "
                                "written by a writer that had seen it.",
                                {view.name(id), view.name(write.writer), write.number}),
                         {id, write.writer});
      return;
    }
  });
  return verdict;
}

inline Verdict no_false_conflict(const View<Protocol>& view) {
  Verdict verdict = holds();
  view.for_each_changed<Region>([&](NodeId id, const Region& region) {
    for (const Version& a : region.disk.versions) {
      for (const Version& b : region.disk.versions) {
        if (!b.known.value.contains(a.id.value)) continue;
        verdict = violated(
            phrase("{} keeps {} and {} as siblings, although the writer of {} had seen {}.",
                   {view.name(id), a.value, b.value, b.value, a.value}),
            {id, a.writer, b.writer});
      }
    }
  });
  return verdict;
}

inline Verdict conflict_seen(const View<Protocol>& view) {
  Verdict verdict = not_seen();
  view.for_each_changed<Region>([&](NodeId id, const Region& region) {
    if (region.disk.versions.size() < 2) return;
    const Version& a = region.disk.versions[0];
    const Version& b = region.disk.versions[1];
    verdict =
        seen(phrase("{} holds two concurrent versions: {} from {} and {} from {}.",
                    {view.name(id), a.value, view.name(a.writer), b.value, view.name(b.writer)}),
             {id});
  });
  return verdict;
}

// What regions compare versions by.
inline viz::Cell stamp_of(Compare compare, const Version& version) {
  if (compare == Compare::wall_clock) return format_time_for_people(version.wall_us);
  if (compare == Compare::lamport) return viz::number(version.lamport);
  return viz::vector({version.vector.begin(), version.vector.end()});
}

// A write is lost if a region dropped it for a version whose writer had not seen it.
inline void add_fate(const View<Protocol>& world, const WriteId& write, viz::Row& row) {
  bool held = false, sibling = false, lost = false;
  world.for_each<Region>([&](NodeId, const Region& region) {
    bool covered = !region.disk.known.value.contains(write);
    for (const Version& version : region.disk.versions) {
      const bool same = version.id.value == write;
      held |= same;
      sibling |= same && region.disk.versions.size() > 1;
      covered |= same || version.known.value.contains(write);
    }
    lost |= !covered;
  });
  if (lost || sibling) {
    row.add(lost ? "lost" : "concurrent").status = lost ? viz::Status::bad : viz::Status::good;
  } else {
    row.add(held ? viz::Cell("current") : viz::muted("superseded"));
  }
}

// What the window shows: the versions that each region holds, and what became of recent writes.
inline void add_views(const View<Protocol>& world, viz::Views& views) {
  constexpr std::size_t writes_shown = 4;
  const Compare compare = world.params().compare;
  const char* stamp = compare == Compare::vector ? "vector" : "timestamp";
  views.own_logical_clocks = true;
  if (!views.wants("versions")) return;
  viz::DataView& held = views.table("Stored versions", {"region", "value", stamp});
  world.for_each<Region>([&](NodeId id, const Region& region) {
    if (region.disk.versions.empty()) held.row(id, {viz::muted("empty")});
    std::string values;
    for (const Version& version : region.disk.versions) {
      values += (values.empty() ? "" : " | ") + std::to_string(version.value);
      viz::Row& row = &version == region.disk.versions.data() ? held.row(id) : held.row("sibling");
      row.add(viz::number(version.value)).add(stamp_of(compare, version));
    }
    // By default a node shows the stamp of its own last write, which it may no longer store.
    if (!values.empty()) views.states.push_back({id, values});
  });
  std::vector<Version> writes;
  viz::for_each_event<Copy>(world, views, EventKind::send, [&](const Event& event, const Copy& m) {
    if (!writes.empty() && writes.back().id == m.version.id) return;
    views.stamps.push_back({event.index, stamp_of(compare, m.version)});
    writes.push_back(m.version);
  });
  viz::DataView& table = views.table("Writes", {"region", "value", stamp, "result"});
  for (std::size_t i = writes.size() - std::min(writes.size(), writes_shown); i < writes.size();
       ++i) {
    const Version& write = writes[i];
    add_fate(world, write.id.value,
             table.row(write.writer, {viz::number(write.value), stamp_of(compare, write)}));
  }
}

}  // namespace netsplit::vector_conflict
