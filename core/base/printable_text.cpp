#include "core/base/printable_text.h"

#include <cstddef>

#include "core/base/error_text.h"
#include "core/base/escape.h"

namespace netsplit {

std::string printable_text(std::string_view text, bool coloured) {
  const auto byte = [&](std::size_t at) { return static_cast<unsigned char>(text[at]); };
  std::string printable;
  printable.reserve(text.size());
  for (std::size_t size = 0; !text.empty(); text.remove_prefix(size)) {
    size = 0;
    while (size < text.size() && byte(size) >= ' ' && byte(size) <= '~') ++size;
    if (size > 0) {
      printable += text.substr(0, size);
      continue;
    }
    size = first_character_size(text);
    if (coloured && text[0] == own_escape) {
      printable += '\033';
    } else if (size == 1 && byte(0) >= 0x80) {
      while (size < text.size() && (byte(size) & 0xc0) == 0x80) ++size;
      printable += "\uFFFD";
    } else if (has_control_characters(text.substr(0, size), true) && !text.starts_with("\r\n")) {
      constexpr std::string_view hex = "0123456789abcdef";
      printable += {'\\', 'u', '0', '0', hex[byte(size - 1) >> 4], hex[byte(size - 1) & 15]};
    } else {
      printable += text.substr(0, size);
    }
  }
  return printable;
}

}  // namespace netsplit
