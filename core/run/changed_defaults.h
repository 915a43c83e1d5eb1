// A setup can change defaults that its design leaves unsaid, such as a provider's option `errors`.
// The interpreter gets these changes as a last line after the source.
#pragma once

#include <string>
#include <string_view>

#include "core/run/setup.h"

namespace netsplit {

inline constexpr std::string_view changed_defaults_line = "\n//# defaults: ";

// Requires: the setup has a script.
inline std::string source_with_defaults(const Setup& setup) {
  if (setup.defaults.empty()) return *setup.code.text;
  return *setup.code.text + std::string(changed_defaults_line) + setup.defaults;
}

// The JSON text of the changes, or nothing.
inline std::string_view defaults_in(std::string_view source) {
  const std::size_t line = source.rfind('\n');
  if (line == source.npos || !source.substr(line).starts_with(changed_defaults_line)) return {};
  return source.substr(line + changed_defaults_line.size());
}

inline std::string_view without_defaults(std::string_view source) {
  return defaults_in(source).empty() ? source : source.substr(0, source.rfind('\n'));
}

}  // namespace netsplit
