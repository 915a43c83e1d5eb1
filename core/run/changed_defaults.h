// A setup can change defaults that its design leaves unsaid, such as a provider's option `errors`,
// and its start date. The interpreter gets each of these as a last line after the source.
#pragma once

#include <string>
#include <string_view>
#include <utility>

#include "core/run/setup.h"

namespace netsplit {

inline constexpr std::string_view changed_defaults_line = "\n//# defaults: ";
inline constexpr std::string_view start_date_line = "\n//# start date: ";

// Requires: the setup has a script.
inline std::string source_with_defaults(const Setup& setup) {
  std::string source = *setup.code.text;
  if (setup.start_date_ms != usual_start_date_ms)
    source.append(start_date_line).append(std::to_string(setup.start_date_ms));
  if (!setup.defaults.empty()) source.append(changed_defaults_line).append(setup.defaults);
  return source;
}

struct SourceWithDefaults {
  explicit SourceWithDefaults(std::string_view whole) : code(whole) {
    defaults = take_last_line(changed_defaults_line);
    start_date = take_last_line(start_date_line);
  }

  std::string_view code;
  std::string_view defaults;    // the JSON text of the changes, or nothing
  std::string_view start_date;  // in milliseconds, or nothing

 private:
  std::string_view take_last_line(std::string_view prefix) {
    const std::size_t line = code.rfind('\n');
    if (line == code.npos || !code.substr(line).starts_with(prefix)) return {};
    return std::exchange(code, code.substr(0, line)).substr(line + prefix.size());
  }
};

}  // namespace netsplit
