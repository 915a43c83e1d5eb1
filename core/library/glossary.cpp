#include "core/library/glossary.h"

#include <algorithm>
#include <string>

#include "core/base/spelling.h"

namespace netsplit {
namespace {

constexpr unsigned char latin_lead_byte = 0xC3;  // of the accented letters in UTF-8

bool is_ascii_word_letter(char c) {
  return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '_';
}

// Requires: the text is in lower case.
bool is_in_word_at(std::string_view text, std::size_t at) {
  const auto is_lead = [&](std::size_t i) {
    return static_cast<unsigned char>(text[i]) == latin_lead_byte;
  };
  return is_ascii_word_letter(text[at]) || is_lead(at) || (at > 0 && is_lead(at - 1));
}

}  // namespace

const GlossaryEntry* find_term(std::string_view term) {
  for (const GlossaryEntry& entry : glossary()) {
    if (entry.term == term) return &entry;
  }
  return nullptr;
}

std::optional<TextRange> find_mention(std::string_view text, const GlossaryEntry& entry) {
  const std::string lower = lower_case(text);
  const std::string spellings =
      lower_case(std::string(entry.term) + "|" + std::string(entry.forms));
  std::optional<TextRange> first;
  for (std::string_view rest = spellings; !rest.empty();) {
    const std::string_view form = rest.substr(0, rest.find('|'));
    rest.remove_prefix(std::min(form.size() + 1, rest.size()));
    std::size_t begin = form.empty() ? std::string::npos : lower.find(form);
    while (begin != std::string::npos && begin > 0 && is_in_word_at(lower, begin - 1))
      begin = lower.find(form, begin + 1);
    if (begin == std::string::npos) continue;
    std::size_t end = begin + form.size();
    while (end < lower.size() && is_in_word_at(lower, end)) ++end;
    if (!first || begin < first->begin || (begin == first->begin && end > first->end))
      first = TextRange{begin, end};
  }
  return first;
}

}  // namespace netsplit
