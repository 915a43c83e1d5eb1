// The untimed model's clocks stand still, so a node that waits for a deadline waits forever. A
// liveness counterexample makes a claim about the future, which replaying its steps cannot confirm.
// These functions test whether that claim could rest on the frozen clocks.
#pragma once

#include "core/search/check/model/world_model.h"

namespace netsplit::check {

// Whether a handler reads a clock in some continuation without further faults.
// Requires: the search has explored all those continuations.
bool reads_clock_later(const WorldModel& model, const WorldModel::State& state);

// Whether the run of `replay` ends with the same kinds of timers and messages pending as `frozen`.
bool ends_with_same_events(const CheckedProtocol& protocol, const Setup& replay,
                           const WorldBase& frozen);

}  // namespace netsplit::check
