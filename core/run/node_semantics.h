// Saving a state sorts its Maps, Sets and keys, and copies its shared objects. Netsplit can run a
// script a second time without doing so, to find out whether Node.js would behave differently.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "core/run/setup.h"

namespace netsplit {

// The second script differs only in this last line, so it has the same lines and offsets.
inline constexpr std::string_view node_semantics_line = "\n//# semantics: Node.js";
// Properties may rely on the documented order, so they get that of Node.js only with this line.
inline constexpr std::string_view node_properties_line = "\n//# semantics: Node.js, in properties";

inline bool has_node_semantics(std::string_view source) {
  return source.ends_with(node_semantics_line) || source.ends_with(node_properties_line);
}

// Requires: the setup has a script.
inline Setup with_node_semantics(Setup setup, std::string_view line = node_semantics_line) {
  setup.code.text = std::make_shared<const std::string>(*setup.code.text + std::string(line));
  return setup;
}

}  // namespace netsplit
