// A recording: a run of real programs (`netsplit test`), saved as a list of events in a scenario
// file. It is data only, and recorded_run.h replays it. docs/testing-programs.md has the format.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/run/session.h"
#include "core/run/topology.h"

namespace netsplit {

// The protocol of a recording's setup. Setup::code then holds the events as JSON, not a script.
inline constexpr std::string_view recording_protocol = "recording";

// The one property of a recording, which has the verdict of the test.
inline constexpr std::string_view recording_property = "valid";
inline constexpr std::string_view recording_property_sentence =
    "The programs pass the checks of the test.";

inline bool is_recording(const Setup& setup) { return setup.protocol == recording_protocol; }

// The roles of every recording. A session's own protocol() also has the message types.
const ProtocolInfo& recording_info();

// Why a recording takes no faults, requests or searches.
Error recording_is_fixed();

}  // namespace netsplit

namespace netsplit::recording {

struct RecordedEvent {
  Event event;         // without stamps
  Row content;         // of a change to the network or to a clock
  std::string output;  // what the node wrote to standard error
};

struct RecordedMessage {
  MessageView view;
  Row content;
  std::uint32_t slot = 0;           // unique among the messages in flight
  std::uint32_t original_slot = 0;  // of a duplicate
  EventIndex end_event = no_event;
};

struct RecordedCall {
  OperationRecord record;  // complete; operation.key is the index in `calls`
  std::string request, result;
};

// The events, checked and linked to each other.
struct Recording {
  Topology topology;
  ProtocolInfo info;
  std::vector<RecordedEvent> events;
  std::vector<RecordedMessage> messages;  // message i has the id i + 1
  std::vector<RecordedCall> calls;
  std::vector<bool> links;  // at from * nodes + to: whether the link is drawn
  PropertyState verdict;    // from the step `first_step` on
};

Result<Recording> read_recording(const Setup& setup);

}  // namespace netsplit::recording
