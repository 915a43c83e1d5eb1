#include "core/script/interpreter/source_text.h"

#include <algorithm>
#include <utility>

#include "core/base/names.h"

namespace netsplit::script {

SourceText::SourceText(std::string source) : source_(std::move(source)) {
  for (TokenIndex i = 0; i < tokens_.size(); ++i) {
    // Methods and fields may be named async or await.
    if (tokens_.is_keyword(i, "async") || tokens_.is_keyword(i, "await"))
      has_async_ = has_async_ || !tokens_.is(i + 1, {"(", "=", ";", ","});
    // The callback of a timer is saved like an async handler.
    for (const std::string_view name :
         {"setTimeout", "clearTimeout", "setInterval", "clearInterval"}) {
      if (tokens_.is_keyword(i, name) && !tokens_.is(tokens_.partner(i + 1) + 1, {"{"}))
        has_async_ = has_async_ || !declares(name);
    }
    const bool is_export_from =
        tokens_[i].depth == 0 && tokens_.is_keyword(i, "from") && tokens_.is_text(i + 1);
    has_import_ = has_import_ || tokens_.is_keyword(i, "import") || is_export_from;
  }
  if (has_import_) files_ = bundled_files(source_);
}

std::string_view SourceText::own_code() const {
  return std::string_view(source_).substr(0, files_.empty() ? source_.size() : files_[0].marker);
}

Fault SourceText::top_level_await() const {
  const SourceToken* outermost = nullptr;
  for (const SourceToken& token : tokens_) {
    if (token.text == "await" && (outermost == nullptr || token.depth < outermost->depth))
      outermost = &token;
  }
  return fault_at(outermost != nullptr ? outermost->begin : 0,
                  "await is allowed only in async functions: move this code into a handler");
}

std::optional<Fault> SourceText::refusal() const {
  for (TokenIndex i = 0; i < tokens_.size(); ++i) {
    const SourceToken& token = tokens_[i];
    const std::string_view word = token.text;
    if (!tokens_.is_keyword(i, word)) continue;
    if (token.depth == 0 && (word == "let" || word == "var") && i + 1 < tokens_.size()) {
      return fault_at(token.begin, "global variables are not allowed: make " +
                                       std::string(tokens_[i + 1].text) +
                                       " a field of a role, or a const if it never changes");
    }
    if (word.front() == '#' && word.size() > 1) {
      return fault_at(
          token.begin,
          std::string(word) +
              " is private, and private fields are not saved between handlers: rename it to " +
              std::string(word.substr(1)));
    }
    const bool is_generator = tokens_.is(i + (tokens_.is(i + 1, {"function"}) ? 2 : 1), {"*"});
    if ((word == "async" && is_generator) || (word == "for" && tokens_.is(i + 1, {"await"}))) {
      return fault_at(token.begin,
                      "async generators and for await are not supported: use await in a loop");
    }
    if (word.front() >= '0' && word.front() <= '9' && word.back() == 'n') {
      return fault_at(token.begin,
                      "BigInt is not supported, and numbers are exact up to 2^53: write " +
                          std::string(word.substr(0, word.size() - 1)) + " without the n");
    }
    if (word == "import" && tokens_.is(i + 1, {"(", "."})) {
      return fault_at(token.begin,
                      "import() and import.meta are not supported: write an import declaration");
    }
  }
  return unknown_fact();
}

// A property that reads a misspelt fact would hold for ever. Only names that are written out tell.
std::optional<Fault> SourceText::unknown_fact() const {
  std::vector<std::string> established;
  std::vector<const SourceToken*> asked;
  for (TokenIndex i = 2; i + 3 < tokens_.size(); ++i) {
    const std::string_view word = tokens_[i].text;
    const SourceToken& name = tokens_[i + 2];
    const bool is_written =
        tokens_.is(i + 1, {"("}) && tokens_.is_text(i + 2) && tokens_.is(i + 3, {",", ")"});
    if (word == "establish") {
      if (!is_written) return std::nullopt;
      established.emplace_back(name.text);
    } else if (is_written && (word == "facts" || word == "neverTwo") &&
               tokens_[i - 2].text != "this") {
      asked.push_back(&name);
    }
  }
  for (const SourceToken* token : asked) {
    const std::string name(token->text);
    if (std::count(established.begin(), established.end(), name) != 0) continue;
    const std::string meant = nearest_name(name, established);
    return fault_at(token->begin,
                    "no handler establishes the fact " + name +
                        (meant.empty() ? ": call ctx.establish(name, key, value) in a handler"
                                       : ": did you mean " + meant + "?"));
  }
  return std::nullopt;
}

std::vector<std::string_view> SourceText::classes() const {
  std::vector<std::string_view> names;
  for (TokenIndex i = 0; i + 1 < tokens_.size() && tokens_[i].begin < own_code().size(); ++i) {
    if (tokens_[i].depth == 0 && tokens_.is(i, {"class"}) && tokens_.is_word(i + 1) &&
        !tokens_.is(i - 1, {"="}))
      names.push_back(tokens_[i + 1].text);
  }
  return names;
}

std::vector<std::string_view> SourceText::declared() const {
  std::vector<std::string_view> names;
  for (TokenIndex i = 0; i + 1 < tokens_.size(); ++i) {
    if (tokens_[i].depth == 0 && tokens_.is(i, {"class", "const", "function"}) &&
        tokens_.is_word(i + 1))
      names.push_back(tokens_[i + 1].text);
  }
  return names;
}

bool SourceText::declares(std::string_view name) const {
  const std::vector<std::string_view> names = declared();
  return std::find(names.begin(), names.end(), name) != names.end();
}

bool SourceText::has_text(std::string_view text) const {
  return std::any_of(tokens_.begin(), tokens_.end(), [&](const SourceToken& token) {
    const bool in_views = token.begin >= views_.first && token.begin < views_.second;
    return token.kind == SourceToken::Kind::text && token.text == text && !in_views;
  });
}

Fault SourceText::fault_at(std::size_t offset, std::string text) const {
  const auto [line, column] = source_place(source_, offset);
  return {line, column, std::move(text), place_in_file(line)};
}

std::string SourceText::place_in_file(std::int32_t line) const {
  for (auto file = files_.rbegin(); file != files_.rend(); ++file) {
    if (line > file->lines_before)
      return file->path + ":" + std::to_string(line - file->lines_before);
  }
  return {};
}

Fault SourceText::fault_at_member(std::string_view of_class, std::string_view member,
                                  std::string text) const {
  std::optional<std::size_t> found;
  bool inside = false;
  for (TokenIndex i = 1; i < tokens_.size(); ++i) {
    const SourceToken& token = tokens_[i];
    if (token.depth == 0 && tokens_.is_word(i) && tokens_.is(i - 1, {"class"})) {
      inside = token.text == of_class;
      if (inside) found = token.begin;
    }
    if (inside && token.depth == 1 && token.text == member) return fault_at(token.begin, text);
  }
  if (!found) return {0, 0, std::move(text)};
  return fault_at(*found, std::move(text));
}

std::size_t SourceText::offset_of(std::int32_t line, std::int32_t column) const {
  std::size_t at = 0;
  for (; line > 1; --line) {
    const std::size_t end = source_.find('\n', at);
    if (end == std::string::npos) return source_.size();
    at = end + 1;
  }
  for (; column > 1 && at < source_.size(); --column) {
    do {
      ++at;
    } while (at < source_.size() && (static_cast<unsigned char>(source_[at]) & 0xc0) == 0x80);
  }
  return at;
}

std::size_t SourceText::call_at(std::size_t offset) const {
  const auto token = std::partition_point(
      tokens_.begin(), tokens_.end(), [&](const SourceToken& one) { return one.begin < offset; });
  TokenIndex i = token - tokens_.begin();
  if (!tokens_.is(i, {"return"})) return offset;
  for (++i; i < tokens_.size() && !tokens_.is(i, {";", "}"}); i = tokens_.partner(i) + 1) {
    // A word after a call begins the next statement, even without a semicolon.
    const TokenIndex next = tokens_.partner(i) + 1;
    if (tokens_.is(i, {"("}) && (tokens_.is(next, {";", "}"}) || tokens_.is_word(next)))
      return tokens_[i].begin;
  }
  return offset;
}

std::string_view SourceText::expression_before(std::size_t offset) const {
  std::size_t begin = offset;
  const auto is_in_path = [&](char c) { return is_word_byte(c) || c == '.' || c == '?'; };
  while (begin > 0 && is_in_path(source_[begin - 1])) --begin;
  return std::string_view(source_).substr(begin, offset - begin);
}

std::size_t SourceText::word_at(std::size_t offset, std::string_view word) const {
  if (offset >= source_.size()) return offset;
  const std::size_t line_end = std::min(source_.find('\n', offset), source_.size());
  for (const SourceToken& token : tokens_) {
    if (!word.empty() && token.begin >= offset && token.begin < line_end && token.text == word)
      return token.begin;
  }
  if (source_[offset] == '.') return offset + 1;
  std::size_t begin = offset;
  if (source_[offset] == '(')
    while (begin > 0 && is_word_byte(source_[begin - 1])) --begin;
  return begin;
}

}  // namespace netsplit::script
