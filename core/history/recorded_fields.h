// The fields of one line of a history in EDN, JSON or CSV.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

namespace netsplit::check {

// Each value is a part of the history's text, as it is written. A missing field is empty.
struct RecordedFields {
  std::string_view process;
  std::string_view type;
  std::string_view function;
  std::string_view key;
  std::string_view value;
  std::string_view time;
  std::string_view index;
  std::string_view error;
  std::string_view final;
  std::string_view history;  // in a map of results, which holds the lines
  std::int64_t history_line = 0;
  // The names of the other fields with a value, except those that Jepsen adds for information.
  std::vector<std::string_view> ignored;
};

struct WrittenField {
  std::string_view name;
  std::string_view value;
  std::int64_t line = 0;
};

// A name may have any letter case. If two fields mean the same, the one with the standard name is
// used, and the other one is ignored.
RecordedFields sort_fields(const std::vector<WrittenField>& written);

}  // namespace netsplit::check
