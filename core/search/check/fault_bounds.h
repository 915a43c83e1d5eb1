// Translates what a fault model allows into the bounds of the timed or the untimed check.
#pragma once

#include <cstdint>
#include <optional>

#include "core/run/faults/fault_rules.h"
#include "core/search/check/check.h"

namespace netsplit::check {

// Sets the bounds on faults; `options.timed` selects the check. With `total`, a run has at most so
// many faults besides the schedule's. Without it, a kind that the model does not limit happens as
// often as its `max_at_once` says, or else once.
void allow_faults(CheckOptions& options, const FaultRules& rules, const Setup& setup,
                  std::optional<std::uint32_t> total = std::nullopt);

// The kinds of fault that a check with these options explores.
FaultSet injected_kinds(const CheckOptions& options);

}  // namespace netsplit::check
