// From when to when the test had something broken, told from what its nemesis did.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/fields.h"
#include "core/history/history_reader.h"

namespace netsplit::check {

struct FaultBand {
  std::string what;       // "partition", "kill"
  std::int64_t from = 0;  // places in the history
  std::int64_t to = 0;    // INT64_MAX: until its end
  FIELDS(what, from, to)
};

// `start-partition` to `stop-partition`, `kill` to `start`, `pause` to `resume`, and so on. What is
// neither begun nor ended is a band of one moment. By their beginnings.
std::vector<FaultBand> fault_bands(const std::vector<RecordedFault>& faults);

}  // namespace netsplit::check
