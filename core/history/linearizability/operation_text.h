// The operations, values and clients of a history, in words.
#pragma once

#include <string>

#include "core/history/linearizability/linearizability.h"

namespace netsplit::check {

// "write 3", "read nil", "cas 1 to 2: refused"; with what it was answered. Of a longer text the
// middle is left out.
std::string describe(const History& history, const HistoryOperation& operation,
                     std::size_t text_bytes_max = 60);

// A value as the history writes it, whole.
std::string value_name(const History& history, std::int64_t value);

// "process 3" of a file, the node's name of a run.
std::string client_name(const History& history, std::int32_t client);

}  // namespace netsplit::check
