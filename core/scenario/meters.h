// What a run has cost so far, in numbers that can be laid side by side: the engine's own meters and
// then the protocol's. docs/protocols.md says how a protocol adds one.
#pragma once

#include <string>
#include <vector>

#include "core/run/session.h"

namespace netsplit {

struct Reading {
  std::string_view name;  // "message_delays"
  std::string_view sentence;
  MeterUnit unit{};
  std::int64_t value = 0;
  std::string fault{};  // why the value says nothing
};

// In an order that does not change from run to run of a protocol. `trace` is the run's, and may
// reach beyond the session's moment; message delays are counted in it.
// Cost: a walk through the clients' history and the causes of its answers.
std::vector<Reading> read_meters(const Session& session, const Trace& trace);

// The names of all meters of the session's protocol.
std::vector<std::string> meter_names(const Session& session);

// "14", "1.1 kB", "412 ms", "0.0032 ¢": as a person reads it.
std::string format_reading(MeterUnit unit, std::int64_t value);

// The length of the chain of messages from the operation's invocation to its response, so a round
// trip is two (Lamport, "Lower bounds for asynchronous consensus", 2003). The chain follows causes
// rather than happens-before, which would add every heartbeat sent in the meantime. If a node
// queues a message until a timer fires, the trace does not link the two, so the count assumes it.
// Requires: the trace contains the response.
std::int64_t message_delays(const OperationRecord& record, const Trace& trace);

}  // namespace netsplit
