// Follows a design that never goes idle far beyond its scenario. The other searches stop soon after
// their last fault, so they miss what a janitor or a `ttl` does much later.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "core/search/fuzz/run_judge.h"

namespace netsplit::fuzz {

struct LateViolation {
  Finding finding;
  // The run skipped the repetitions of its loops, so `finding.setup` is too long to replay.
  bool is_forecast = false;
};

// Simulates many steps without any fault. If the run then repeats exactly, it skips to each
// remaining timer. `initial` is at the beginning of its run.
std::optional<LateViolation> find_late_violation(const Session& initial, const RunJudge& judge,
                                                 const SearchControl& control);

// Continues a copy of the run for weeks, in ever longer leaps over the repetitions of its loops. A
// leap can expire a deadline that the loops would have renewed, so the result is only a forecast.
std::optional<Finding> forecast_violation(const Session& run, const RunJudge& judge,
                                          const SearchControl& control, std::uint64_t& steps);

// Whether a script that seems stuck may act later, in a period of the day or the week that the
// ordinary run cannot reach. Requires: the run has ended, and violates this liveness property.
bool may_wait_for_time_of_day(const Session& run, std::size_t property,
                              const SearchControl& control);

// Simulates the forecast's run without leaps. The result is not `complete` if that takes too long.
JudgedRun test_forecast(const Session& initial, const Finding& forecast, const RunJudge& judge,
                        const SearchControl& control);

}  // namespace netsplit::fuzz
