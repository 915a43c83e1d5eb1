#include "core/base/error_text.h"

#include <algorithm>
#include <utility>

#include "core/base/names.h"

namespace netsplit {

bool has_control_characters(std::string_view text, bool lines) {
  for (std::size_t i = 0; i < text.size(); ++i) {
    const auto byte = static_cast<unsigned char>(text[i]);
    if ((byte == '\n' || byte == '\t') && lines) continue;
    if (byte < 0x20 || byte == 0x7f) return true;
    const bool is_c1 =
        byte == 0xc2 && i + 1 < text.size() && static_cast<unsigned char>(text[i + 1]) < 0xa0;
    if (is_c1) return true;
  }
  return false;
}

Phrase quoted_phrase(std::string_view text) {
  constexpr std::size_t shown_max = 40;
  std::size_t end = std::min(text.size(), shown_max);
  while (end < text.size() && end > 0 && (static_cast<unsigned char>(text[end]) & 0xc0) == 0x80)
    --end;  // cut between UTF-8 characters
  std::string clean;
  for (const char c : text.substr(0, end)) {
    clean += static_cast<unsigned char>(c) < 0x20 || c == 0x7f ? '?' : c;
  }
  // A C1 control character has two bytes.
  for (std::size_t at = clean.find('\xc2'); at != std::string::npos;
       at = clean.find('\xc2', at + 1)) {
    if (has_control_characters(clean.substr(at, 2), false)) clean.replace(at, 2, "?");
  }
  return phrase("\"{}\"", {end < text.size() ? clean + "…" : clean});
}

Phrase expected_names(std::string_view name, std::span<const std::string> candidates) {
  const std::string near = nearest_name(name, candidates);
  if (!near.empty()) return phrase("did you mean \"{}\"?", {near});
  if (candidates.empty()) return phrase("expected nothing here");
  constexpr std::size_t listed_max = 12;
  Phrase names;
  for (std::size_t i = 0; i < candidates.size() && i < listed_max; ++i) {
    names += (i == 0 ? "" : ", ") + phrase("\"{}\"", {candidates[i]});
  }
  if (candidates.size() > listed_max) names += ", …";
  return candidates.size() == 1 ? phrase("expected {}", {names})
                                : phrase("expected one of {}", {names});
}

Phrase unknown_name(Phrase kind, std::string_view name, std::span<const std::string> candidates) {
  return phrase("there is no {} {}; {}",
                {std::move(kind), quoted_phrase(name), expected_names(name, candidates)});
}

}  // namespace netsplit
