// Finds the calls and the running handlers in the steps of a script that awaits calls.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "core/explain/step_text.h"

namespace netsplit::explain {

inline constexpr std::size_t no_index = SIZE_MAX;

// One execution of a method, across its awaits. A background loop gets one for each round.
struct RunningHandler {
  NodeId node;
  std::string name;
  std::size_t first_round = no_index;  // its own index, unless it is a later round of a loop
  std::size_t serves = no_index;       // the exchange that started it
  std::vector<std::size_t> exchanges;  // those that it sent
  std::vector<std::size_t> steps;      // whose changes are its doing
  std::size_t last_step = 0;           // in which it ran, or at which it was still waiting
  bool is_background = false;          // a start or a timer began it
  bool has_slept = false;              // since its last call
};

// A call with its response, or a one-way message. A duplicated request makes a second exchange.
// The members that end in `_step` are indexes of steps, or `no_step`.
struct Exchange {
  EventIndex send = no_event;
  NodeId from;
  NodeId to;
  std::string name;
  NarratedMessage request;
  NarratedMessage response;
  std::size_t offset = 0;  // of the call in the source
  std::size_t caller = no_index;
  std::size_t callee = no_index;
  std::size_t sent_step = no_step;
  std::size_t request_step = no_step;  // the request arrives, is lost, or stays in flight
  std::size_t responded_step = no_step;
  std::size_t response_step = no_step;  // as request_step
  std::size_t timeout_step = no_step;
  bool precedes_loop = false;  // its handler makes it once, and then enters a loop
};

struct CallGraph {
  std::vector<RunningHandler> handlers;
  std::vector<Exchange> exchanges;
  std::vector<std::size_t> handler_of_step;
  std::vector<std::size_t> exchange_of_step;  // for a message, and for the timeout of a call
};

bool has_awaited_calls(const Session& run, const Trace& trace);
bool is_part(const Session& run, NodeId node);
bool is_client_part(const Session& run, NodeId node);

// Covers the inspected steps. Requires: has_awaited_calls.
CallGraph call_graph_of(const InspectedRun& run);

}  // namespace netsplit::explain
