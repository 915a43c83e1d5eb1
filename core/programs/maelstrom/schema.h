// The shapes of the responses that clients accept (jepsen-io/maelstrom, doc/workloads.md).
#pragma once

#include <string>

#include "core/programs/maelstrom/plan.h"

namespace netsplit::maelstrom {

struct Conformance {
  // What a response that cannot be used should have contained. Empty if it can be used.
  std::string expected;
  // Why Maelstrom, which is stricter, would refuse the response. Empty if it would not.
  std::string objection;
};

// Requires: the response's type is the type of one of the workload's requests, with "_ok".
Conformance check_response(const std::string& workload, const Invocation& invocation,
                           const Value& response);

// Why Maelstrom would refuse the fields of a message around its body; empty if it would not.
std::string objection_to_envelope(const Value& message);

}  // namespace netsplit::maelstrom
