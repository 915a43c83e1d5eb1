// The trace hash: of every event's time, kind, nodes, message, cause, Lamport number and content.
#pragma once

#include <cstdint>

#include "core/base/hash.h"
#include "core/run/trace/event.h"

namespace netsplit {

class TraceHash {
 public:
  void add(const Event& event) {
    hasher_.integer(static_cast<std::uint64_t>(event.at_us));
    hasher_.integer(static_cast<std::uint64_t>(event.kind) |
                    static_cast<std::uint64_t>(event.loss) << 8 |
                    static_cast<std::uint64_t>(event.label) << 16 |
                    static_cast<std::uint64_t>(static_cast<std::uint32_t>(event.node.value)) << 32);
    hasher_.integer(static_cast<std::uint64_t>(static_cast<std::uint32_t>(event.peer.value)) |
                    event.lamport << 32);
    hasher_.integer(event.message ^ static_cast<std::uint64_t>(event.cause) << 32);
    // What a clock shows is part of the run; most clocks are perfect and show what is hashed
    // already.
    if (event.node != nobody && event.wall_us != event.at_us)
      hasher_.integer(static_cast<std::uint64_t>(event.wall_us));
    if (!event.payload.empty()) hasher_.text(event.payload);
  }

  std::uint64_t digest() const { return hasher_.digest(); }

 private:
  Hasher hasher_;
};

}  // namespace netsplit
