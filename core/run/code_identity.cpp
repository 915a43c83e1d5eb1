#include "core/run/code_identity.h"

#include <algorithm>
#include <memory>
#include <string>
#include <utility>

#include "core/run/script_tokens.h"

namespace netsplit {
namespace {

struct RewordedLine {
  std::uint64_t hash;
  std::string_view released;
};

constexpr RewordedLine reworded_lines[] = {
#include "core/run/reworded_lines.inc"
};

// The hashes of their identifying code.
constexpr std::uint64_t corrected_scripts[] = {
    0x175b7d14ff98358f,  // scenarios/9-next/generals.js
    0xfaadf53de3cb4a7f,  // scenarios/9-next/sessions.js
    0x2e25e33178b96590,  // scenarios/9-next/snapshot.js
    0x06d1f18c867ae764,  // scenarios/9-next/swim.js
    0x261324ace75b91e4,  // scenarios/11-designs/recharge.js
    0x989476a0cb1ce1fe,  // scenarios/11-designs/stock.js
};

std::string_view released_line(std::string_view line) {
  const std::uint64_t hash = code_hash(line);
  for (const RewordedLine& row : reworded_lines) {
    if (row.hash == hash) return row.released;
  }
  return line;
}

}  // namespace

std::uint64_t code_hash(std::string_view text) {
  std::uint64_t hash = 14695981039346656037U;
  for (const char c : text) hash = (hash ^ static_cast<unsigned char>(c)) * 1099511628211U;
  return hash;
}

bool was_corrected(const Code& code) {
  return code.text != nullptr &&
         std::count(std::begin(corrected_scripts), std::end(corrected_scripts),
                    code_hash(*identifying_code(code).text)) != 0;
}

Code identifying_code(const Code& code) {
  if (code.text == nullptr) return code;
  const auto [begin, end] = SourceTokens(*code.text).views_range();
  if (begin == end) return code;  // every reworded script has views
  const std::string text = code.text->substr(0, begin) + code.text->substr(end);
  std::string released;
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t line = std::min(text.find_first_not_of(" \n", at), text.size());
    const std::size_t line_end = std::min(text.find('\n', line), text.size());
    released.append(text, at, line - at);
    released += released_line(std::string_view(text).substr(line, line_end - line));
    at = line_end;
  }
  return {std::make_shared<const std::string>(std::move(released))};
}

}  // namespace netsplit
