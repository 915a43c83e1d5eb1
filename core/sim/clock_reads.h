// Counts the handlers that read a clock. Only the sessions of scripts keep this count, so that the
// steps of compiled protocols do not pay for it.
#pragma once

#include <cstdint>
#include <optional>

#include "core/sim/world_session.h"

namespace netsplit {

// The base class of every session whose protocol is `script_protocol`.
class InterpretedSession : public WorldSession {
 public:
  virtual std::uint64_t clock_reads() const = 0;

 protected:
  using WorldSession::WorldSession;
};

// How many handlers have read a clock so far. Unknown for a compiled protocol.
inline std::optional<std::uint64_t> clock_reads_of(const Session& run) {
  if (run.setup().protocol != script_protocol) return std::nullopt;
  return static_cast<const InterpretedSession&>(run).clock_reads();
}

}  // namespace netsplit
