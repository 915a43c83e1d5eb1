// The client operations and facts of a state, without their times.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "core/base/append_log.h"
#include "core/base/bytes.h"
#include "core/search/check/checked_protocol.h"

namespace netsplit::check {

// The history of a state, as properties see it.
using Records = AppendLog<OperationRecord, 64>;

// Records only whether one operation completed before another was invoked. An operation belongs to
// the round in which it was invoked, and a new round begins when an invocation follows a
// completion.
struct ClientHistory {
  struct Entry {
    std::uint32_t invoked = 0;    // round
    std::uint32_t completed = 0;  // round, or 0 if the operation has not completed
    std::int32_t client = 0;
    std::uint32_t number = 0;
    Operation operation;
    Outcome outcome = Outcome::pending;
    std::int64_t result = 0;
  };
  std::vector<Entry> entries;
  Facts facts;      // without their origin
  Records records;  // empty until build_records()

  // The history after one step of `client`.
  ClientHistory after(NodeId client, std::span<const HistoryEffect> effects) const;
  // Puts the entries of each round in a canonical order.
  void sort();
  void build_records();
  std::uint64_t hash() const;

  std::int64_t bytes_elsewhere() const {
    return static_cast<std::int64_t>(entries.size() * sizeof(entries[0])) +
           records.bytes_of_copy() + facts.bytes_of_copy();
  }
};

// A check knows only the order of operations, and nothing of their effects (took_effect). This
// tests whether a verdict depends on more, by asking again with other values in the same order.
// The test can miss a dependence. It is all that a C++ property allows; a script's reads are
// recorded as well.
bool reads_operation_details(const CheckedProtocol& protocol, std::size_t property, Moment moment,
                             const Verdict& verdict);

void write_effect(ByteWriter& writer, const HistoryEffect& effect);

}  // namespace netsplit::check
