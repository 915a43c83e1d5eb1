// A scenario's "fault_model" as JSON and in words.
#pragma once

#include <string>
#include <vector>

#include "core/run/fault_model.h"
#include "core/scenario/setup_json.h"

namespace netsplit {

// Whether this is the name of a node, a group or a role of the setup.
bool names_nodes(const std::string& name, const SetupNames& names);
// One such name, or a list of them.
std::vector<std::string> read_node_selection(const JsonCursor& at, const SetupNames& names);

check::FaultModel read_fault_model(const JsonCursor& at, const SetupNames& names);
// Leaves out the names of nodes that the setup no longer has.
Json fault_model_json(const check::FaultModel& model, const SetupNames& names);

// "crash (nodes worker, max_count 2), loss", or "every fault but clock_step".
std::string fault_model_text(const check::FaultModel& model);

}  // namespace netsplit
