// Makes arbitrary text safe to place in an XML document or on a shell command line.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace netsplit {

// Escapes text for XML 1.0 content or a double-quoted attribute. Control characters that XML
// forbids and bytes that are not valid UTF-8 become U+FFFD.
std::string xml_escaped(std::string_view text);

// The number of bytes in the UTF-8 character that starts `text`; 1 for an invalid byte.
// Requires: `text` is not empty.
std::size_t first_character_size(std::string_view text);

// Quotes a word so that a POSIX shell reads it back unchanged. Plain words get no quotes.
std::string shell_quoted(std::string_view word);

}  // namespace netsplit
