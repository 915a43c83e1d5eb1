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

inline bool has_node_semantics(std::string_view source) {
  return source.ends_with(node_semantics_line);
}

// Requires: the setup has a script.
inline Setup with_node_semantics(Setup setup) {
  setup.code.text =
      std::make_shared<const std::string>(*setup.code.text + std::string(node_semantics_line));
  return setup;
}

}  // namespace netsplit
