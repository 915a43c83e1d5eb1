// A history whose lines are not in the order of their :time, such as the files of several clients
// joined one after the other.
#pragma once

#include <vector>

#include "core/history/history_reader.h"
#include "core/history/recorded_time.h"

namespace netsplit::check {

// `times` has the :time of each line that was read, by its place from 1. If they contradict the
// order of the lines, the operations and faults get their places from the times. Nothing changes
// when an operation lacks a time, or when a client's own times go backwards.
// Returns whether the times were used.
bool order_by_time(RecordedHistory& history, const std::vector<RecordedTime>& times);

}  // namespace netsplit::check
