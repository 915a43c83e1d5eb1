// A paragraph in which glossary terms are links.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "ui/toolkit/widgets.h"

namespace netsplit::ui {

// Draws the text in body type, with the first mention of each term underlined. `terms` are English
// headwords, whatever the text's language. Returns the term that was pressed, or nothing.
std::string linked_paragraph(Controls& controls, Column& column, std::string_view text,
                             const std::vector<std::string>& terms);

}  // namespace netsplit::ui
