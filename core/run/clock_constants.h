// The constants that a script combines with the readings of a clock. A deadline that is stored as
// data sets no timer, so only the script's text suggests when it falls. The results are guesses,
// which may suggest a run, a warning or an untried start time, but never make a verdict pass or
// fail.
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

#include "core/base/time.h"
#include "core/run/script_tokens.h"

namespace netsplit {

bool mentions_date(std::string_view source);

struct ClockConstant {
  Time length_us = 0;      // a date counts from the usual start date
  std::size_t offset = 0;  // of its first use
};

// The constants that are added to a reading, subtracted from one, or compared with one. Each length
// appears once, in the order of the source.
std::vector<ClockConstant> clock_constants(const SourceTokens& tokens);

// The offsets at which Date.now() is compared with a constant that is too small to be a date. Zero
// does not count, because it usually means "never".
std::vector<std::size_t> comparisons_with_small_dates(const SourceTokens& tokens);

}  // namespace netsplit
