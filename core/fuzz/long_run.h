// Follows a design that never goes idle far beyond its scenario, without any fault. The other
// searches stop soon after their last fault, so they miss what a janitor or a `ttl` does much
// later.
#pragma once

#include <optional>

#include "core/fuzz/run_judge.h"

namespace netsplit::fuzz {

struct LateViolation {
  Finding finding;
  // The run skipped the repetitions of its loops, so `finding.setup` is too long to replay.
  bool is_forecast = false;
};

// Simulates many steps. If the run then repeats exactly, it skips to each remaining timer.
// `initial` is at the beginning of its run.
std::optional<LateViolation> find_late_violation(const Session& initial, const RunJudge& judge,
                                                 const SearchControl& control);

}  // namespace netsplit::fuzz
