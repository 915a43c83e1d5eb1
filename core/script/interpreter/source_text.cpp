#include "core/script/interpreter/source_text.h"

#include <algorithm>
#include <array>
#include <utility>

#include "core/base/names.h"
#include "core/run/views_range.h"

namespace netsplit::script {
namespace {

using TokenKind = SourceToken::Kind;

bool begins_word(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' || c == '$' || c == '#' ||
         static_cast<unsigned char>(c) >= 0x80;
}
bool is_digit(char c) { return c >= '0' && c <= '9'; }
bool is_in_word(char c) { return (begins_word(c) && c != '#') || is_digit(c); }

}  // namespace

SourceText::SourceText(std::string source) : source_(std::move(source)) {
  read();
  for (std::size_t i = 0; i < tokens_.size(); ++i) {
    // Methods and fields may be named async or await.
    const bool is_member =
        is_at(i + 1, "(") || is_at(i + 1, "=") || is_at(i + 1, ";") || is_at(i + 1, ",");
    has_async_ = has_async_ || (!is_member && (is_keyword(i, "async") || is_keyword(i, "await")));
    const bool is_export_from = tokens_[i].depth == 0 && is_keyword(i, "from") &&
                                i + 1 < tokens_.size() && tokens_[i + 1].kind == TokenKind::text;
    has_import_ = has_import_ || is_keyword(i, "import") || is_export_from;
  }
  if (has_import_) files_ = bundled_files(source_);
}

bool SourceText::is_at(std::size_t index, std::string_view text) const {
  return index < tokens_.size() && tokens_[index].text == text;
}

bool SourceText::is_keyword(std::size_t index, std::string_view word) const {
  return is_at(index, word) && tokens_[index].kind == TokenKind::word &&
         (index == 0 || !is_at(index - 1, ".")) && !is_at(index + 1, ":");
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

void SourceText::add(TokenKind kind, std::size_t begin, std::size_t end) {
  tokens_.push_back({kind, depth_, begin, std::string_view(source_).substr(begin, end - begin)});
}

// A slash after a value divides; elsewhere a pattern begins.
bool SourceText::pattern_may_begin() const {
  static constexpr std::array<std::string_view, 8> before = {"return", "typeof", "case", "in",
                                                             "of",     "delete", "void", "else"};
  if (tokens_.empty()) return true;
  const SourceToken& last = tokens_.back();
  if (last.kind == TokenKind::text) return false;
  if (last.kind == TokenKind::word) return std::count(before.begin(), before.end(), last.text) != 0;
  return last.text != ")" && last.text != "]" && last.text != "}";
}

std::size_t SourceText::skip_text(std::size_t at, char quote) const {
  while (at < source_.size() && source_[at] != quote) at += source_[at] == '\\' ? 2 : 1;
  return std::min(at, source_.size());
}

std::size_t SourceText::skip_pattern(std::size_t at) const {
  for (bool in_class = false; at < source_.size() && source_[at] != '\n'; ++at) {
    if (source_[at] == '\\') {
      ++at;
    } else if (source_[at] == '/' && !in_class) {
      return at;
    } else if (source_[at] == '[' || source_[at] == ']') {
      in_class = source_[at] == '[';
    }
  }
  return std::min(at, source_.size());
}

void SourceText::read() {
  const std::string_view all = source_;
  std::vector<std::int32_t> templates;  // the depth at which each one's code began
  const auto go_on_in_template = [&](std::size_t at) {
    const std::size_t begin = at;
    while (at < all.size() && all[at] != '`' && all.substr(at, 2) != "${")
      at += all[at] == '\\' ? 2 : 1;
    at = std::min(at, all.size());
    add(TokenKind::text, begin, at);
    if (at < all.size() && all[at] == '$') {
      templates.push_back(depth_++);
      return at + 2;
    }
    return at + 1;
  };
  for (std::size_t at = 0; at < all.size();) {
    const char c = all[at];
    if (begins_word(c) || is_digit(c)) {
      const std::size_t begin = at++;
      while (at < all.size() && (is_in_word(all[at]) || (is_digit(c) && all[at] == '.'))) ++at;
      add(TokenKind::word, begin, at);
    } else if (c == '"' || c == '\'') {
      const std::size_t end = skip_text(at + 1, c);
      add(TokenKind::text, at + 1, end);
      at = end + 1;
    } else if (c == '`') {
      at = go_on_in_template(at + 1);
    } else if (all.substr(at, 2) == "//") {
      at = std::min(all.find('\n', at), all.size());
    } else if (all.substr(at, 2) == "/*") {
      at = std::min(all.find("*/", at + 2), all.size() - 2) + 2;
    } else if (c == '/' && pattern_may_begin()) {
      const std::size_t end = skip_pattern(at + 1);
      add(TokenKind::text, at + 1, end);
      at = end + 1;
    } else if (c == '}' && !templates.empty() && templates.back() == depth_ - 1) {
      depth_ = templates.back();
      templates.pop_back();
      at = go_on_in_template(at + 1);
    } else if (c == '}' || c == ')' || c == ']') {
      --depth_;
      add(TokenKind::sign, at, at + 1);
      ++at;
    } else {
      if (c > ' ') add(TokenKind::sign, at, at + 1);
      if (c == '{' || c == '(' || c == '[') ++depth_;
      ++at;
    }
  }
}

std::optional<Fault> SourceText::refusal() const {
  for (std::size_t i = 0; i < tokens_.size(); ++i) {
    const SourceToken& token = tokens_[i];
    const std::string_view word = token.text;
    if (!is_keyword(i, word)) continue;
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
    const bool is_generator = is_at(i + 1, "*") || (is_at(i + 1, "function") && is_at(i + 2, "*"));
    if ((word == "async" && is_generator) || (word == "for" && is_at(i + 1, "await"))) {
      return fault_at(token.begin,
                      "async generators and for await are not supported: use await in a loop");
    }
    if (is_digit(word.front()) && word.back() == 'n') {
      return fault_at(token.begin,
                      "BigInt is not supported, and numbers are exact up to 2^53: write " +
                          std::string(word.substr(0, word.size() - 1)) + " without the n");
    }
    if (word == "import" && (is_at(i + 1, "(") || is_at(i + 1, "."))) {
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
  for (std::size_t i = 2; i + 3 < tokens_.size(); ++i) {
    const std::string_view word = tokens_[i].text;
    const SourceToken& name = tokens_[i + 2];
    const bool is_written = tokens_[i + 1].text == "(" && name.kind == TokenKind::text &&
                            (tokens_[i + 3].text == "," || tokens_[i + 3].text == ")");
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
  for (std::size_t i = 0; i + 1 < tokens_.size() && tokens_[i].begin < own_code().size(); ++i) {
    const bool stands_alone = i == 0 || tokens_[i - 1].text != "=";
    if (tokens_[i].depth == 0 && tokens_[i].kind == TokenKind::word && tokens_[i].text == "class" &&
        tokens_[i + 1].kind == TokenKind::word && stands_alone)
      names.push_back(tokens_[i + 1].text);
  }
  return names;
}

std::vector<std::string_view> SourceText::declared() const {
  std::vector<std::string_view> names;
  for (std::size_t i = 0; i + 1 < tokens_.size(); ++i) {
    const std::string_view word = tokens_[i].text;
    if (tokens_[i].depth == 0 && tokens_[i].kind == TokenKind::word &&
        (word == "class" || word == "const" || word == "function") &&
        tokens_[i + 1].kind == TokenKind::word)
      names.push_back(tokens_[i + 1].text);
  }
  return names;
}

bool SourceText::has_text(std::string_view text) const {
  const auto views = views_range(source_);
  return std::any_of(tokens_.begin(), tokens_.end(), [&](const SourceToken& token) {
    const bool in_views = token.begin >= views.first && token.begin < views.second;
    return token.kind == TokenKind::text && token.text == text && !in_views;
  });
}

Fault SourceText::fault_at(std::size_t offset, std::string text) const {
  const std::string_view before = std::string_view(source_).substr(0, offset);
  const std::size_t line_end = before.rfind('\n');
  const std::string_view in_line =
      line_end == std::string_view::npos ? before : before.substr(line_end + 1);
  // Letters, not bytes.
  const auto column = std::count_if(in_line.begin(), in_line.end(), [](char c) {
    return (static_cast<unsigned char>(c) & 0xc0) != 0x80;
  });
  const auto line = static_cast<std::int32_t>(std::count(before.begin(), before.end(), '\n')) + 1;
  for (const BundledFile& file : files_) {
    if (offset >= file.begin && offset <= file.end)
      text += " (" + file.path + ":" + std::to_string(line - file.lines_before) + ")";
  }
  return {line, static_cast<std::int32_t>(column) + 1, std::move(text)};
}

Fault SourceText::fault_at_member(std::string_view of_class, std::string_view member,
                                  std::string text) const {
  std::optional<std::size_t> found;
  bool inside = false;
  for (std::size_t i = 1; i < tokens_.size(); ++i) {
    const SourceToken& token = tokens_[i];
    if (token.depth == 0 && token.kind == TokenKind::word && tokens_[i - 1].text == "class") {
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

std::string_view SourceText::expression_before(std::size_t offset) const {
  std::size_t begin = offset;
  const auto is_in_path = [&](char c) { return is_in_word(c) || c == '.' || c == '?'; };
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
    while (begin > 0 && is_in_word(source_[begin - 1])) --begin;
  return begin;
}

}  // namespace netsplit::script
