// What a script with async handlers says about its messages and its parts, in the terms of its
// source code. The explanation of a run is made from it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "core/base/fields.h"
#include "core/base/ids.h"

namespace netsplit {

struct NarratedMessage {
  enum class Kind : std::uint8_t { one_way, request, result, failure };
  Kind kind{};
  std::int64_t call = 0;  // the caller's number for its call to this receiver
  // In JavaScript: the arguments without parentheses, or the result, which is empty for undefined.
  std::string text;
  std::string transaction;  // the id of the database transaction that a statement belongs to
  bool is_read = false;     // the request only reads the receiver's data
  std::string function;     // the call in a project's own code that has sent the request
  std::string brief;  // for a card: what the request is about, the result, or the error's code
  FIELDS(kind, call, text, transaction, is_read, function, brief)
};

// Something that a handler did, and that the trace does not show.
struct HandlerNote {
  enum class Kind : std::uint8_t {
    calls,       // `number` is the call's, and `offset` its place in the source, or 0
    times_out,   // `number` is the call's
    waits,       // in ctx.until()
    wakes,       // `number` counts the node's waits in ctx.until(), from the oldest
    ends_delay,  // a queue's timer releases a message for its first delivery
    // The node crashes because of an unhandled failure. `offset` is where this step has created it,
    // or 0. `number` is 1 if a call has failed in this step.
    fails,
  };
  Kind kind{};
  NodeId node;
  NodeId callee;
  std::int64_t number = 0;
  std::size_t offset = 0;
};

}  // namespace netsplit
