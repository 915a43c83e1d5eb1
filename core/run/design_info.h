// The calls and parts that a script contains, whether or not any run uses them.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/fields.h"

namespace netsplit {

struct DesignInfo {
  struct Part {
    std::int32_t role = 0;
    bool is_client = false;
    bool may_always_fail = false;  // the author does not expect this client's calls to succeed
    bool submits_twice = false;
    bool never_fails = false;  // a provider whose option `errors` is off
    FIELDS(role, is_client, may_always_fail, submits_twice, never_fails)
  };

  std::vector<std::int64_t> calls;  // the offsets of their opening parentheses in the source
  std::vector<Part> parts;
  FIELDS(calls, parts)
};

}  // namespace netsplit
