// The calls and parts that a script contains, whether or not any run uses them.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/fields.h"

namespace netsplit {

struct DesignInfo {
  struct Part {
    std::int32_t role = 0;
    bool is_client = false;
    bool may_always_fail = false;  // the author does not expect this client's calls to succeed
    bool is_built_in = false;      // the script has written none of its methods
    std::vector<std::string> unstated = {};  // the options that the design leaves to a default
    std::int64_t start_range_us = 0;         // of a client whose option `at` is a range
    std::int64_t call_interval_us = 0;       // a client's option `every`
    // The rest is what the part declares to the model checker; see `static reductions` in part.js.
    bool assigns_instances = false;
    std::vector<std::string> serial_fields = {};
    std::vector<std::string> reads = {};
    std::vector<std::string> locking_fields = {};
    std::string transaction_counter = {};
    std::string open_transactions = {};
    FIELDS(role, is_client, may_always_fail, is_built_in, unstated, start_range_us,
           call_interval_us, assigns_instances, serial_fields, reads, locking_fields,
           transaction_counter, open_transactions)
  };

  std::vector<std::int64_t> calls;  // the offsets of their opening parentheses in the source
  std::vector<Part> parts;
  std::vector<std::int64_t> classes;      // the offset of each role's class; 0 if it is imported
  bool has_shared_initial_state = false;  // a field begins as a constant or as another field
  // Those of `script`, `faultModel`, `longestFault` and `clockSkew` that design() has filled in.
  std::vector<std::string> unstated;
  FIELDS(calls, parts, classes, has_shared_initial_state, unstated)

  // Null if the role is a service.
  const Part* part_of(std::int32_t role) const {
    for (const Part& part : parts) {
      if (part.role == role) return &part;
    }
    return nullptr;
  }
};

// `owner` is a design or one of its parts.
bool leaves_unstated(const auto& owner, std::string_view option) {
  return std::find(owner.unstated.begin(), owner.unstated.end(), option) != owner.unstated.end();
}

}  // namespace netsplit
