// A check of one protocol from beginning to end: explore, judge, and write down the ways found.
#pragma once

#include "core/check/check.h"
#include "core/check/checked_protocol.h"
#include "core/check/model/world_model.h"
#include "core/run/session.h"

namespace netsplit::check {

// Errors: what in the setup does not fit the protocol, or a check.
Result<CheckReport> check_world(const CheckedProtocol& protocol, const Setup& setup,
                                const CheckOptions& options, const Executor& execute,
                                const OnProgress& on_progress);

}  // namespace netsplit::check
