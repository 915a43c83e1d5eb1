// Inspected values as text with their field names, for event descriptions and counterexamples.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/base/inspect.h"
#include "core/base/phrase.h"

namespace netsplit {

// `2`, `[1, 2]` or `{term=1}`.
Phrase printed_value(const Row& row);

// `Vote(term=2, granted=no)`, or only the name when there are no fields. Every field of the message
// is printed, because `value=none` can be the result of a read. Nested values omit absent fields.
Phrase with_fields(std::string_view name, const Row& content);

// `"lease over"` or `"retry" (attempt=2)`: a timer or a request, whose name is written as words.
Phrase quoted_with_fields(std::string_view name, const Row& content);

struct FieldChange {
  std::string field;  // its path, without the indexes of logs
  bool is_time = false;
  bool is_decrease = false;  // of a number, or of the length of a list
  Phrase text;               // `role: follower → candidate`
};
std::vector<FieldChange> field_changes(const Row& before, const Row& after);

// `role: follower → candidate; disk.log[2]: none → {term=1}`. Empty when the rows are equal.
Phrase changed_fields(const Row& before, const Row& after);

}  // namespace netsplit
