// One operation as a line of text: `0 :invoke :write 3`, in whatever a log puts before it.
#pragma once

#include <optional>
#include <string_view>

namespace netsplit::check {

struct LogLine {
  std::string_view process;  // a whole number, a text, or a keyword such as :nemesis
  std::string_view type;     // without its colon, as the next
  std::string_view function;
  std::string_view rest;  // the value, and what may stand after it
};

// None when the line speaks of something else. `function` is empty where the line ends early.
std::optional<LogLine> operation_in(std::string_view line);

// Whether the line has the shape of an operation, even if its process or its type is mistyped.
bool resembles_operation(std::string_view line);

}  // namespace netsplit::check
