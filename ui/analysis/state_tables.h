// The data views of a user's script that has no display code: the fields that have changed, and a
// table for each list of records.
#pragma once

#include <vector>

#include "core/run/session.h"

namespace netsplit::ui {

// The state of each node, or nothing if there are too many nodes for a table.
std::vector<Row> node_states(const Session& session);

// `initial` holds the node_states() at the start of the run. If it is empty, nothing is added.
void add_state_tables(viz::Views& views, const Session& session, const std::vector<Row>& initial);

}  // namespace netsplit::ui
