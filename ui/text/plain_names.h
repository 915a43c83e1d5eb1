// English labels for released identifiers that do not explain themselves.
#pragma once

#include <string>
#include <string_view>

namespace netsplit::ui {

// The label of a property, parameter or field. Any other identifier only loses its underscores.
std::string plain_name(std::string_view identifier);

}  // namespace netsplit::ui
