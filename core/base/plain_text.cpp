#include "core/base/plain_text.h"

#include <cstddef>
#include <cstdint>

#include "core/base/utf8.h"

namespace netsplit {
namespace {

std::string from_utf16(std::string_view bytes) {
  const std::size_t high = bytes[0] == '\xfe' || bytes[0] == '\0' ? 0 : 1;
  const auto unit = [&](std::size_t at) -> std::uint32_t {
    if (at + 1 >= bytes.size()) return 0;
    return static_cast<unsigned char>(bytes[at + high]) * 256U +
           static_cast<unsigned char>(bytes[at + 1 - high]);
  };
  std::string text;
  for (std::size_t at = 0; at + 1 < bytes.size(); at += 2) {
    std::uint32_t code = unit(at);
    if (code >> 10 == 0x36 && unit(at + 2) >> 10 == 0x37) {  // a surrogate pair
      at += 2;
      code = 0x10000 + ((code & 0x3ff) << 10) + (unit(at) & 0x3ff);
    }
    append_utf8(text, code >> 11 == 0x1b ? 0xfffd : code);
  }
  return text;
}

}  // namespace

bool is_utf16(std::string_view bytes) {
  if (bytes.starts_with("\xff\xfe") || bytes.starts_with("\xfe\xff")) return true;
  const auto is_ascii = [&](std::size_t at, std::size_t zero) {
    const auto byte = static_cast<unsigned char>(bytes[at]);
    return bytes[zero] == '\0' && byte >= '\t' && byte < 0x7f;
  };
  return bytes.size() >= 4 &&
         ((is_ascii(0, 1) && is_ascii(2, 3)) || (is_ascii(1, 0) && is_ascii(3, 2)));
}

std::string plain_text(std::string_view bytes) {
  const std::string converted = is_utf16(bytes) ? from_utf16(bytes) : std::string(bytes);
  std::string_view rest = converted;
  if (rest.starts_with("\xef\xbb\xbf")) rest.remove_prefix(3);
  std::string text;
  text.reserve(rest.size());
  for (std::size_t end = rest.find('\r'); end != rest.npos; end = rest.find('\r')) {
    text += rest.substr(0, end);
    rest.remove_prefix(end + 1);
    if (!rest.starts_with('\n')) text += '\n';
  }
  return text += rest;
}

}  // namespace netsplit
