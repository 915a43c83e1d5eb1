// Explains a failure in terms of the run's operations, messages and faults.
#pragma once

#include <string>
#include <vector>

#include "core/programs/maelstrom/results.h"

namespace netsplit::maelstrom {

// "c7 → n2: broadcast 3: ok"
std::string operation_text(const Journal& journal, std::size_t operation);
// `n2 → n3 {"type":"gossip"}`
std::string message_text(const Journal& journal, std::size_t message);

// Names the first lost element, the nodes that lack it, and the messages that carried it.
// Requires: `lost` is not empty.
Anomaly explain_lost(const Journal& journal, const std::vector<LostElement>& lost);

// Adds the stale response of a service on which one of the anomaly's operations may have relied.
void explain_stale_response(Anomaly& anomaly, const Journal& journal);

// Requires: a message storm ended the run.
Anomaly explain_storm(const Journal& journal);

// The journal's error, with the end of the node's standard error.
Anomaly explain_program_error(const Journal& journal);

// The plan's operations and faults in the order of time, one per line, and the first few messages
// that were lost.
std::vector<std::string> outline_of(const Journal& journal, const TestOptions& options);

}  // namespace netsplit::maelstrom
