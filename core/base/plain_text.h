// Text files as editors and shells save them, converted to the one form that the parsers read.
#pragma once

#include <string>
#include <string_view>

namespace netsplit {

// By its byte order mark, or by a zero byte in each of its first two ASCII characters.
bool is_utf16(std::string_view bytes);

// UTF-8 without a byte order mark, with "\n" in place of "\r\n" and of a lone "\r". The input is
// UTF-8 or UTF-16.
std::string plain_text(std::string_view bytes);

}  // namespace netsplit
