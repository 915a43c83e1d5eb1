// The catalogues as they were written, one for each language.
#pragma once

#include <array>
#include <string_view>

#include "ui/text/strings.h"

namespace netsplit::ui {

using Texts = std::array<std::string_view, sizeof(Strings) / sizeof(std::string_view)>;

const Strings& english();
const Strings& german();

}  // namespace netsplit::ui
