// A linear search in a short list.
#pragma once

#include <algorithm>
#include <string_view>

namespace netsplit {

// The first element whose member `name` has this value, or null.
template <class List>
auto* find_named(List& list, std::string_view name) {
  const auto found =
      std::find_if(list.begin(), list.end(), [&](const auto& one) { return one.name == name; });
  return found == list.end() ? nullptr : &*found;
}

}  // namespace netsplit
