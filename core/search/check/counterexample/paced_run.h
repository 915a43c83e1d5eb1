// Turns a counterexample of the untimed check into an ordinary timed run of the scenario. Requests
// keep their times and timers their durations. Messages are delayed until the path delivers them.
#pragma once

#include <cstdint>

#include "core/run/setup.h"
#include "core/search/check/checked_protocol.h"

namespace netsplit::check {

// `path` is a setup in manual mode. The run follows the path as far as time allows, so the caller
// must test whether it still violates the property. After the path, the remaining messages arrive,
// and with `restarts` the crashed nodes restart. `seed` makes the handlers' random choices.
Setup paced_setup(const CheckedProtocol& protocol, const Setup& scenario, const Setup& path,
                  bool restarts, std::uint64_t seed);

}  // namespace netsplit::check
