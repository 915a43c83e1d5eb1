// Checks that the invocations and responses of a history belong together. A mistyped cell can
// separate an operation from its response, and so hide a violation.
#pragma once

#include "core/history/history_reader.h"

namespace netsplit::check {

// Adds warnings about responses without an invocation, invocations without a response, and
// responses that contradict the value of their invocation.
void check_pairing(RecordedHistory& history);

}  // namespace netsplit::check
