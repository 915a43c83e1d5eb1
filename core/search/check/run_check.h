// A check of one protocol from beginning to end: explore, judge, and write down the ways found.
#pragma once

#include <memory>

#include "core/run/session.h"
#include "core/search/check/model/world_model.h"
#include "core/search/check/model_check.h"

namespace netsplit::check {

// Errors: what in the setup does not fit the protocol, or a check.
Result<std::unique_ptr<ModelCheck>> start_check(const CheckInputs& inputs);

// Runs a whole check, within the control's memory budget. Errors: those of start_check.
Result<CheckReport> check_world(const CheckedProtocol& protocol, const Setup& setup,
                                CheckOptions options, const SearchControl& control = {},
                                const ReportProgress& on_progress = {});

}  // namespace netsplit::check
