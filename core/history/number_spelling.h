// Decides when two spellings in a history are one number, and warns where the file leaves that
// open.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace netsplit::check {

struct RecordedHistory;

// The one spelling of a decimal number, without rounding: "2.5" for 2.50, +25e-1 and Clojure's
// 2.5M, and "7" for 007, 7.0 and 7N. Empty if the text is not a number.
std::optional<std::string> canonical_number(std::string_view text);

// Whether the text is nil, null, true or false.
bool is_named_literal(std::string_view text);

// Visits the numbers, strings, symbols, keywords and tags of a value in EDN or JSON, as views into
// `value`. A string includes its quotes. The keys of JSON objects are left out.
void for_each_atom(std::string_view value, const std::function<void(std::string_view)>& visit);

// Warns of two spellings whose author may disagree with canonical_number: 007 and 7, which may be
// different identifiers, and 0.1 and 0.10000000000000001, which are the same double. If the file
// has no types (CSV), any two spellings of a number may be different strings, such as 1.1 and 1.10.
// Also warns of a literal beside a string that spells it, such as 7 and "7", or true and "TRUE".
void warn_of_ambiguous_spellings(RecordedHistory& history, bool is_untyped);

}  // namespace netsplit::check
