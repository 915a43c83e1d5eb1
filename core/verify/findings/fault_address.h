// Addresses a fault by the message that it hits or follows, instead of a message number and a time.
// Such an address survives an edit that adds other messages or shifts times.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/run/setup.h"

namespace netsplit {

inline constexpr std::string_view response_prefix = "response to ";

struct MessageAddress {
  std::string from;
  std::string to;
  std::string
      text;  // "Get(key=1)"; a response is named after its request: "response to Get(key=1)"
  std::int64_t text_number = 1;  // counts the messages on this link that have this text
  // The same without the fields. It is used if no message has a similar text any more.
  std::string type;
  std::int64_t type_number = 1;
  friend bool operator==(const MessageAddress&, const MessageAddress&) = default;
};

struct FaultAddress {
  std::size_t entry = 0;  // index into the schedule
  MessageAddress message;
  bool follows_arrival = false;  // otherwise it follows the sending of the message
  Time offset_us = 0;
  friend bool operator==(const FaultAddress&, const FaultAddress&) = default;
};

bool is_message_fault(const Input& entry);

// The index of the entry that ends the outage at index `begin`, or the size of the schedule.
std::size_t index_of_outage_end(const std::vector<Input>& schedule, std::size_t begin);

// The length of the delay or outage at this index; nothing for any other entry.
std::optional<Time> fault_length_us(const std::vector<Input>& schedule, std::size_t index);
// The schedule may have to be sorted afterwards. Requires: the entry has a length.
void set_fault_length(std::vector<Input>& schedule, std::size_t index, Time length_us);
// When the last entry or delay of the run ends.
Time end_of_faults_us(const Setup& run);

// Whether a search has added the entry to the scenario's setup `own`, and it is not a request.
bool is_injected_entry(Input entry, const Setup& own);

// Whether added entries pick a timer's duration, a handler's choices or the order of simultaneous
// events. Such entries are valid only in the run that they were written for.
bool prescribes_steps(const Setup& run, const Setup& own);
Setup without_prescribed_steps(Setup run, const Setup& own);

// Whether the run's links lose, duplicate or delay more than those of `own`. Such faults strike at
// random, so they have no address.
bool has_worse_links(Setup run, const Setup& own);

// The addresses of the faults that `run` adds to `own`, in the order in which the faults strike. A
// fault that precedes all messages of its nodes has no address.
// Requires: `run` is valid, and not in manual mode.
std::vector<FaultAddress> addresses_of_faults(const Setup& run, const Setup& own);

struct PlacedFaults {
  Setup run;
  std::vector<MessageAddress> missing;  // these messages are no longer sent
  std::vector<MessageAddress> guessed;  // these neither, but their faults hit the same type
};

// Moves the faults of `saved`, whose code may have changed, to their addresses. Outages keep their
// lengths, and the run continues for `more_us` beyond its old end and its last fault. A message is
// looked for in the first `search_steps` steps.
// Requires: `saved` is valid, and not in manual mode.
PlacedFaults place_faults(const Setup& saved, const Setup& own,
                          const std::vector<FaultAddress>& addresses, Time more_us,
                          std::uint64_t search_steps);

// Ends the injected outages that last until the end of `run`, so that the run can continue.
Setup with_ended_outages(Setup run, const Setup& own, bool crashes_are_permanent);

}  // namespace netsplit
