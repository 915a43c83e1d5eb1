// The timed check from beginning to end: search, build the counterexamples, and report.
#pragma once

#include <memory>

#include "core/search/check/model_check.h"

namespace netsplit::check {

// Requires: options.timed is set, and the protocol accepts the setup.
// Errors: the setup uses a feature that the timed check does not model.
Result<std::unique_ptr<ModelCheck>> start_timed_check(const CheckInputs& inputs,
                                                      std::shared_ptr<const Topology> topology);

}  // namespace netsplit::check
