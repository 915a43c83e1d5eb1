// A history whose lines are not in the order of their :time, such as the files of several clients
// joined one after the other.
#pragma once

#include <cstdint>
#include <vector>

#include "core/history/history_reader.h"

namespace netsplit::check {

inline constexpr std::int64_t no_recorded_time = INT64_MIN;

// `times` has the :time of each line that was read, by its place from 1. If they contradict the
// order of the lines, the operations and faults get their places from the times. Nothing changes
// when an operation lacks a time, or when a client's own times go backwards.
// Returns whether the times were used.
bool order_by_time(RecordedHistory& history, const std::vector<std::int64_t>& times);

}  // namespace netsplit::check
