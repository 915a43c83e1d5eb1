// The window's language, and numbers and names formatted in it.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/time.h"
#include "ui/text/translation.h"

namespace netsplit::ui {

enum class Language : std::uint8_t { english, german };

struct LanguageInfo {
  std::string_view code;  // ISO 639-1
  std::string_view name;  // in the language itself
};
inline constexpr std::array<LanguageInfo, 2> languages{{{"en", "English"}, {"de", "Deutsch"}}};

// The window's language; English at first.
Language language();
void set_language(Language language);
// The language of a tag as systems and browsers give it ("de_AT.UTF-8", "de-CH"); English when it
// is none of ours.
Language language_of(std::string_view tag);

// A space at which no line breaks.
inline constexpr std::string_view no_break_space = "\xC2\xA0";

// "1 204 331", which no line of a paragraph breaks.
std::string grouped(std::uint64_t number);
// A sentence with its long numbers grouped.
std::string with_grouped_numbers(std::string_view sentence);

// The same with the decimal sign of the window's language: "2,6 s" for "2.6 s". An address or a
// name with points in it stays as it is.
std::string with_decimal_sign(std::string text);

// "7.412 s", "120 ms", "never".
std::string duration_text(Time duration_us);

// A branch's name; those that the engine gives ("first run", "branch 2") are translated.
std::string branch_name(std::string_view name);

// A sentence in which names such as "answer_limit" are read as words.
std::string in_plain_words(std::string_view sentence);

}  // namespace netsplit::ui
