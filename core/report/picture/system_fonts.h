// The system's fonts, by Pango. It is loaded when a letter first needs it, so that a server which
// draws no such names needs neither the library nor a font. Not in a browser.
#pragma once

#include <string>

namespace netsplit::picture {

void use_system_fonts();

// A sentence about the first letters that could not be set, and what to install; empty while all
// were.
const std::string& missing_letters();

}  // namespace netsplit::picture
