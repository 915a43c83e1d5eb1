// The calls and parts that a script contains, whether or not any run uses them.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/fields.h"

namespace netsplit {

struct DesignInfo {
  // A call to another node, at its opening parenthesis.
  struct Call {
    std::int32_t line = 0;
    std::int32_t column = 0;
    FIELDS(line, column)
  };
  struct Part {
    std::int32_t role = 0;
    bool is_client = false;
    bool may_always_fail = false;  // the author does not expect this client's calls to succeed
    bool submits_twice = false;
    bool never_fails = false;  // a provider whose option `errors` is off
    FIELDS(role, is_client, may_always_fail, submits_twice, never_fails)
  };

  std::vector<Call> calls;
  std::vector<Part> parts;
  FIELDS(calls, parts)
};

}  // namespace netsplit
