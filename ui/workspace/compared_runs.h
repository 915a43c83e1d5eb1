// The names of the runs that a comparison shows beside the open run.
#pragma once

#include <string_view>

namespace netsplit::ui {

// Whether the name is "parameter=value", and not the id of a scenario.
inline bool is_assignment(std::string_view what) {
  return what.find('=') != std::string_view::npos;
}

}  // namespace netsplit::ui
