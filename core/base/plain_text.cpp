#include "core/base/plain_text.h"

#include <algorithm>
#include <cstddef>
#include <cwchar>
#include <locale>
#include <utility>

namespace netsplit {
namespace {

// C++20 deprecates this facet without a replacement. It is the only validating converter that all
// our platforms have: MinGW has no iconv, and a static glibc cannot load its UTF-16 module.
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wdeprecated-declarations"
const auto& unicode_converter() {
  return std::use_facet<std::codecvt<char16_t, char, std::mbstate_t>>(std::locale::classic());
}
#pragma GCC diagnostic pop

// The text up to the first invalid character.
struct DecodedText {
  std::string text;
  bool is_complete = false;
};

DecodedText decode_utf8(std::string bytes) {
  std::mbstate_t state{};
  const auto valid_size = static_cast<std::size_t>(
      unicode_converter().length(state, bytes.data(), bytes.data() + bytes.size(), bytes.size()));
  const bool is_complete = valid_size == bytes.size();
  bytes.resize(valid_size);
  return {std::move(bytes), is_complete};
}

DecodedText decode_utf16(std::string_view bytes, bool is_big_endian) {
  std::u16string units(bytes.size() / 2, u'\0');
  for (std::size_t i = 0; i < units.size(); ++i) {
    const auto first = static_cast<unsigned char>(bytes[2 * i]);
    const auto second = static_cast<unsigned char>(bytes[2 * i + 1]);
    units[i] = static_cast<char16_t>(is_big_endian ? first << 8 | second : second << 8 | first);
  }
  constexpr std::size_t bytes_per_unit_max = 3;
  std::string text(bytes_per_unit_max * units.size(), '\0');
  std::mbstate_t state{};
  const char16_t* const units_end = units.data() + units.size();
  const char16_t* read_end = nullptr;
  char* written_end = nullptr;
  unicode_converter().out(state, units.data(), units_end, read_end, text.data(),
                          text.data() + text.size(), written_end);
  text.resize(static_cast<std::size_t>(written_end - text.data()));
  return {std::move(text), read_end == units_end && bytes.size() % 2 == 0};
}

// Works in place, because a history can have hundreds of megabytes.
void normalise_line_ends(std::string& text) {
  std::size_t size = std::min(text.find('\r'), text.size());
  for (std::size_t i = size; i < text.size(); ++i) {
    const bool is_return = text[i] == '\r';
    if (is_return && text[i + 1] == '\n') continue;
    text[size++] = is_return ? '\n' : text[i];
  }
  text.resize(size);
}

}  // namespace

Result<std::string> plain_text(std::string bytes, std::string_view where) {
  const bool is_big_endian = bytes.starts_with("\xfe\xff");
  const bool is_utf16 = is_big_endian || bytes.starts_with("\xff\xfe");
  DecodedText decoded =
      is_utf16 ? decode_utf16(bytes, is_big_endian) : decode_utf8(std::move(bytes));
  std::string& text = decoded.text;
  // A zero byte is valid UTF-8, and a log may end in some after a crash, so only the first line
  // tells.
  if (std::string_view(text).substr(0, text.find_first_of("\r\n")).contains('\0')) {
    return Error{
        phrase("{}: the file is binary, UTF-32, or UTF-16 without a byte-order mark; save it as "
               "UTF-8 text",
               {where})};
  }
  normalise_line_ends(text);
  if (!decoded.is_complete) {
    const auto line = 1 + std::count(text.begin(), text.end(), '\n');
    return Error{phrase("{}: the file is not {} (line {} has an invalid byte); save it as UTF-8",
                        {where, is_utf16 ? "UTF-16" : "UTF-8", line})};
  }
  constexpr std::string_view byte_order_mark = "\uFEFF";
  if (text.starts_with(byte_order_mark)) text.erase(0, byte_order_mark.size());
  return std::move(text);
}

}  // namespace netsplit
