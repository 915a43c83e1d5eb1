// What the cards and pictures of replicated registers share: the stale reads.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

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

struct ReplicaValue {
  NodeId id;
  VersionedCell cell;
};

}  // namespace netsplit
