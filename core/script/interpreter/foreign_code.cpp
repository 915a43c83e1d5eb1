#include "core/script/interpreter/foreign_code.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

namespace netsplit::script {
namespace {

std::optional<std::size_t> markdown_fence(const std::string& text) {
  if (text.starts_with("```")) return 0;
  const std::size_t found = text.find("\n```");
  if (found == std::string::npos) return std::nullopt;
  return found + 1;
}

// Requires: the parser has stopped on this token's line.
bool is_typescript(const SourceTokens& tokens, TokenIndex i, std::size_t error_offset) {
  const bool declares = tokens.is(i, {"interface", "enum", "type", "declare", "abstract", "private",
                                      "public", "protected", "readonly"});
  const bool converts = tokens.is(i, {"as", "satisfies", "implements"});
  if ((declares || converts) && tokens.is_word(i + 1)) return tokens[i].begin <= error_offset;
  if (tokens.is(i, {"<"}) && tokens.is_word(i + 1) && tokens.is(i + 2, {",", ">"})) return true;
  if (tokens.is(i, {"!"})) return tokens.is(i + 1, {".", ";", ")"});
  // The parser stops at an annotation's colon, or at the name or parameters before it.
  const TokenIndex colon = tokens.partner(i) + 1;
  if (tokens[i].begin != error_offset) return false;
  return (tokens.is(i, {":"}) && tokens.is_word(i + 1)) ||
         (tokens.is(colon, {":"}) && !tokens.is(tokens.parent(i), {"{"}));
}

bool is_syntax_error(std::string_view text) {
  const auto starts = {"expecting", "unexpected", "unsupported keyword",
                       "invalid",   "missing",    "variable name expected"};
  return std::any_of(starts.begin(), starts.end(),
                     [&](const char* start) { return text.starts_with(start); });
}

}  // namespace

Fault with_likely_cause(const SourceText& source, Fault fault) {
  const std::string& text = source.text();
  if (const auto fence = markdown_fence(text))
    return source.fault_at(*fence, "``` is Markdown: remove this line, and the one after the code");
  if (fault.line == 0 || !is_syntax_error(fault.text)) return fault;
  const std::size_t offset = source.offset_of(fault.line, fault.column);
  const std::size_t begin = source.offset_of(fault.line, 1);
  const std::size_t end = std::min(text.find('\n', begin), text.size());
  for (const std::string quote : {"“", "„", "‘", "”", "’"}) {
    if (const std::size_t found = text.find(quote, offset); found < end)
      return source.fault_at(found, quote + " is a typographic quote: write \" or ' instead");
  }
  const SourceTokens& tokens = source.tokens();
  for (TokenIndex i = 0; i < tokens.size() && tokens[i].begin < end; ++i) {
    if (tokens[i].begin < begin || !is_typescript(tokens, i, offset)) continue;
    fault.text +=
        ": this looks like TypeScript, so remove the types or move them to JSDoc comments";
    break;
  }
  return fault;
}

std::string_view replacement_for_global(std::string_view name) {
  constexpr std::string_view modules = "use import and export";
  constexpr std::string_view timers = "use ctx.sleep(), or ctx.after() and ctx.cancel()";
  constexpr std::string_view strings = "use strings";
  constexpr std::pair<std::string_view, std::string_view> replacements[] = {
      {"require", modules},
      {"module", modules},
      {"exports", modules},
      {"process", "read settings from ctx.parameters, and the time from ctx.clock()"},
      {"performance", "use ctx.clock()"},
      {"fetch", "call a service or the part Api through ctx.parts"},
      {"AbortController", "pass the option timeout to the call"},
      {"AbortSignal", "pass the option timeout to the call"},
      {"setImmediate", timers},
      {"clearInterval", timers},
      {"Buffer", strings},
      {"TextEncoder", strings},
      {"URL", strings},
      {"btoa", strings},
      {"Intl", "use template strings"}};
  for (const auto& [global, replacement] : replacements) {
    if (global == name) return replacement;
  }
  return {};
}

bool is_built_in_error_name(std::string_view name) {
  return name == "TypeError" || name == "ReferenceError" || name == "RangeError" ||
         name == "SyntaxError" || name == "URIError" || name == "InternalError";
}

}  // namespace netsplit::script
