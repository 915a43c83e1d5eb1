// The last step of every report, whether it is printed, saved or copied.
#pragma once

#include <string>
#include <string_view>

namespace netsplit {

// Stands for ESC in Netsplit's own colours and hyperlinks. No string of a script has this byte, so
// a script cannot send escape sequences to the terminal.
inline constexpr char own_escape = '\xff';

// Valid UTF-8 without control characters, except for tabs and line ends ("\n" and "\r\n"). Other
// control characters are spelled as in JSON, so JSON keeps its meaning. An invalid sequence, such
// as half of a surrogate pair, becomes U+FFFD. If the text is `coloured`, own_escape becomes ESC.
std::string printable_text(std::string_view text, bool coloured = false);

}  // namespace netsplit
