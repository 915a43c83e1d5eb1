#include "ui/text/strings.h"

#include <algorithm>

#include "core/base/names.h"

namespace netsplit::ui {
namespace {

Language current = Language::english;

std::string grouped_digits(std::string digits) {
  for (std::size_t at = digits.size(); at > 3; at -= 3) digits.insert(at - 3, no_break_space);
  return digits;
}

// "2.6", also at the end of a sentence. "2.6s" is how users type a duration, so it does not count.
bool is_decimal_number(std::string_view word) {
  if (word.ends_with('.')) word.remove_suffix(1);
  const std::size_t point = word.find_first_not_of("0123456789");
  return point > 0 && point != word.npos && word[point] == '.' && point + 1 < word.size() &&
         word.find_first_not_of("0123456789", point + 1) == word.npos;
}

// Whether a slash or a backslash is between the spaces around this position.
bool is_in_path(std::string_view text, std::size_t at) {
  text = text.substr(0, text.find(' ', at));
  return text.find_first_of("/\\", text.rfind(' ') + 1) != text.npos;
}

}  // namespace

Language language() { return current; }
void set_language(Language language) { current = language; }

Language language_of(std::string_view tag) {
  const std::string_view code = tag.substr(0, tag.find_first_of("-_.@"));
  const auto found = std::find_if(languages.begin(), languages.end(),
                                  [&](const LanguageInfo& each) { return each.code == code; });
  return found == languages.end() ? Language::english
                                  : static_cast<Language>(found - languages.begin());
}

std::string in_plain_words(std::string_view sentence) {
  std::string text(sentence);
  std::replace(text.begin(), text.end(), '_', ' ');
  return text;
}

std::string grouped(std::uint64_t number) { return grouped_digits(std::to_string(number)); }

std::string with_grouped_numbers(std::string_view sentence) {
  constexpr std::size_t digits_most = 19;
  std::string text;
  for (std::size_t at = 0; at < sentence.size();) {
    std::size_t end = at;
    while (end < sentence.size() && sentence[end] >= '0' && sentence[end] <= '9') ++end;
    const std::size_t digits = end - at;
    const bool fraction = at > 0 && sentence[at - 1] == '.';
    if (digits > 4 && digits < digits_most && !fraction) {
      text += grouped_digits(std::string(sentence.substr(at, digits)));
    } else {
      text += sentence.substr(at, std::max<std::size_t>(digits, 1));
    }
    at = std::max(end, at + 1);
  }
  return text;
}

std::string with_decimal_sign(std::string text) {
  if (current != Language::german) return text;
  const auto digit = [](char sign) { return sign >= '0' && sign <= '9'; };
  const auto in_name = [&](char sign) {
    return digit(sign) || sign == '.' || sign == '_' || (sign >= 'a' && sign <= 'z') ||
           (sign >= 'A' && sign <= 'Z');
  };
  for (std::size_t at = 0; at < text.size();) {
    if (!in_name(text[at])) {
      ++at;
      continue;
    }
    std::size_t end = at;
    while (end < text.size() && in_name(text[end])) ++end;
    const std::string_view word = std::string_view(text).substr(at, end - at);
    if (is_decimal_number(word) && !is_in_path(text, at)) text[at + word.find('.')] = ',';
    at = end;
  }
  return text;
}

std::string duration_text(Time duration_us) {
  if (duration_us == never_us) return std::string(t("never"));
  return with_decimal_sign(format_time_for_people(duration_us));
}

std::string branch_name(std::string_view name) {
  constexpr std::string_view numbered = "branch ";
  if (name == "first run") return std::string(t("first run"));
  if (!name.starts_with(numbered)) return std::string(name);
  const std::string_view number = name.substr(numbered.size());
  const bool digits = !number.empty() && number.find_first_not_of("0123456789") == number.npos;
  return digits ? t("branch {}", {number}) : std::string(name);
}

}  // namespace netsplit::ui
