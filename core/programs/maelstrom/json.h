// JSON values, held in the same type as the values of a history, so that `written` gives their EDN.
// Integers of any size and fractions keep their exact spelling.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/history/edn.h"

namespace netsplit::maelstrom {

using Value = check::Datum;
using Fields = std::vector<std::pair<std::string, Value>>;

Value integer(std::int64_t number);
Value text(std::string_view content);
Value keyword(std::string_view name);
Value list(std::vector<Value> items);
Value object(Fields fields);
// A message body: an object whose first field is "type".
Value body(std::string_view type, Fields fields = {});
// Requires: `map` is an object without this key.
void add_field(Value& map, std::string_view key, Value value);

// The field of an object; null if there is no such field or the field has another kind.
const Value* field_of(const Value& map, std::string_view key, Value::Kind kind);
// The field "type" of a body; empty if there is none.
std::string type_of(const Value& message_body);

// Errors: the column and what was expected there.
Result<Value> parse_value(std::string_view json);
// On one line, without spaces. Keywords become strings.
std::string json_text(const Value& value);

// Valid UTF-8 of about `bytes_max` bytes at most, with an ellipsis if the text is longer.
std::string abbreviated(std::string_view content, std::size_t bytes_max);

}  // namespace netsplit::maelstrom
