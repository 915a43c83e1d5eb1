// The hidden fields with which the script runtime implements calls. No identifier contains a #, so
// they cannot collide with a script's own fields. The names are part of the trace hash.
#pragma once

#include <array>
#include <string_view>

namespace netsplit::call_fields {

inline constexpr std::string_view prefix = "_#";

// --- In messages, timers and the tickets of suspended handlers ----------------------------------

// The number of an awaited call. A call with callbacks has its number in the visible field `call`.
inline constexpr std::string_view call = "_#call";
// Marks a request: the list of its caller and its callee.
inline constexpr std::string_view route = "_#route";
// Marks a response: the node that was called.
inline constexpr std::string_view callee = "_#callee";
// Marks a timeout or a sleep: the lowest number that no other one for the same callee had.
inline constexpr std::string_view slot = "_#slot";
// Marks an event that ends an await, and says how to read its result.
inline constexpr std::string_view wait = "_#wait";
// In a request from a project's code: the offset of its call, and that call's callee and arguments.
inline constexpr std::string_view site = "_#at";
inline constexpr std::string_view wording = "_#as";

// --- In a node's state --------------------------------------------------------------------------

// The number of the last call to each callee. It survives a crash.
inline constexpr std::string_view numbers = "_#numbers";
// The calls with callbacks that have not ended, by callee.
inline constexpr std::string_view pending = "_#pending";
// The count of ctx.uniqueId(). It survives a crash.
inline constexpr std::string_view ids = "_#ids";
// The state of the parts' client libraries, by part.
inline constexpr std::string_view memories = "_#memories";
// The snapshot of the async handlers in progress, and the lines at which they wait.
inline constexpr std::string_view suspended = "_#suspended";
inline constexpr std::string_view lines = "_#lines";

inline constexpr std::array of_node{numbers, pending, ids, memories, suspended, lines};

// --- In any value, but only with the semantics of Node.js (core/base/node_semantics.h) -----------

// A group with one of these two fields is a collection in the order of its insertions.
inline constexpr std::string_view ordered_set = "_#set";
inline constexpr std::string_view ordered_map = "_#map";  // lists each key and then its value
// A group with a label and a value. The values with the same label are one object.
inline constexpr std::string_view shared = "_#shared";

}  // namespace netsplit::call_fields
