#include "core/run/script_tokens.h"

#include <algorithm>

#include "core/base/names.h"

namespace netsplit {
namespace {

class SourceLexer {
 public:
  SourceLexer(std::string_view source, std::vector<SourceToken>& tokens)
      : source_(source), tokens_(tokens) {}

  // Reads the token, comment or white space at `at`, and returns the offset after it.
  std::size_t read(std::size_t at) {
    const std::string_view rest = source_.substr(at);
    const char c = rest.front();
    if (is_word_byte(c) || c == '#') return read_word(at);
    if (c == '"' || c == '\'' || c == '`') return read_text(at + 1, c);
    if (rest.starts_with("//")) return source_.find('\n', at);
    if (rest.starts_with("/*")) return std::min(source_.find("*/", at + 2), source_.size()) + 2;
    if (c == '/' && expects_operand()) {
      if (const std::size_t end = end_of_pattern(at + 1); end != std::string_view::npos)
        return add(SourceToken::Kind::text, at + 1, end) + 1;
    }
    if (c == '}' || c == ')' || c == ']') --depth_;
    if (c == '}' && !templates_.empty() && templates_.back() == depth_) {
      templates_.pop_back();
      return read_text(at + 1, '`');
    }
    if (c > ' ') add(SourceToken::Kind::sign, at, at + 1);
    if (c == '{' || c == '(' || c == '[') ++depth_;
    return at + 1;
  }

 private:
  // Returns `end`.
  std::size_t add(SourceToken::Kind kind, std::size_t begin, std::size_t end) {
    const char opener = kind == SourceToken::Kind::text ? source_[begin - 1] : '\0';
    tokens_.push_back({kind, opener, depth_, begin, source_.substr(begin, end - begin)});
    return end;
  }

  std::size_t read_word(std::size_t begin) {
    const bool is_number = source_[begin] >= '0' && source_[begin] <= '9';
    std::size_t at = begin + 1;
    while (at < source_.size() && (is_word_byte(source_[at]) || (is_number && source_[at] == '.')))
      ++at;
    return add(SourceToken::Kind::word, begin, at);
  }

  std::size_t read_text(std::size_t begin, char quote) {
    std::size_t at = begin;
    for (; at < source_.size() && source_[at] != quote; at += source_[at] == '\\' ? 2 : 1) {
      if (quote != '`' || !source_.substr(at).starts_with("${")) continue;
      add(SourceToken::Kind::text, begin, at);
      templates_.push_back(depth_++);
      return at + 2;
    }
    return add(SourceToken::Kind::text, begin, at) + 1;
  }

  // A slash after an operand is a division.
  bool expects_operand() const {
    constexpr std::string_view keywords[] = {"return", "typeof", "case", "in",
                                             "of",     "delete", "void", "else"};
    if (tokens_.empty()) return true;
    const SourceToken& last = tokens_.back();
    if (last.kind == SourceToken::Kind::text)
      return source_.substr(std::min(last.begin + last.text.size(), source_.size()))
          .starts_with("${");
    if (last.kind == SourceToken::Kind::word)
      return std::find(std::begin(keywords), std::end(keywords), last.text) != std::end(keywords);
    return last.text != ")" && last.text != "]" && last.text != "}";
  }

  // The slash that ends a regular expression, or npos if the line has none, as after `i++ /`.
  std::size_t end_of_pattern(std::size_t at) const {
    for (bool in_class = false; at < source_.size() && source_[at] != '\n'; ++at) {
      if (source_[at] == '\\') {
        ++at;
      } else if (source_[at] == '/' && !in_class) {
        return at;
      } else if (source_[at] == '[' || source_[at] == ']') {
        in_class = source_[at] == '[';
      }
    }
    return std::string_view::npos;
  }

  std::string_view source_;
  std::vector<SourceToken>& tokens_;
  std::int32_t depth_ = 0;
  std::vector<std::int32_t> templates_;  // the depth outside each open `${`
};

}  // namespace

SourceTokens::SourceTokens(std::string_view source) : source_(source) {
  SourceLexer lexer(source, all_);
  for (std::size_t at = 0; at < source.size();) at = lexer.read(at);
  match_brackets();
}

void SourceTokens::match_brackets() {
  std::vector<TokenIndex> open;
  for (TokenIndex i = 0; i < size(); ++i) {
    Links& own = links_.emplace_back(Links{i, -1});
    if (is(i, {")", "]", "}"}) && !open.empty()) {
      own.partner = open.back();
      links_[static_cast<std::size_t>(open.back())].partner = i;
      open.pop_back();
    }
    if (!open.empty()) own.parent = open.back();
    if (is(i, {"(", "[", "{"})) open.push_back(i);
  }
}

const SourceToken* SourceTokens::find(std::string_view text) const {
  const auto found =
      std::find_if(begin(), end(), [&](const SourceToken& token) { return token.text == text; });
  return found == end() ? nullptr : &*found;
}

bool SourceTokens::is_string(TokenIndex i) const {
  return has(i) && ((*this)[i].opener == '"' || (*this)[i].opener == '\'');
}

bool SourceTokens::is(TokenIndex i, Texts texts) const {
  return has(i) && !is_text(i) &&
         std::find(texts.begin(), texts.end(), (*this)[i].text) != texts.end();
}

bool SourceTokens::is_keyword(TokenIndex i, std::string_view word) const {
  return is_word(i) && is(i, {word}) && !is(i - 1, {"."}) && !is(i + 1, {":"});
}

std::pair<std::size_t, std::size_t> SourceTokens::views_range() const {
  constexpr std::string_view head = "\n/** @type {Views} */\nexport const views = (world) => {\n";
  constexpr std::string_view tail = "\n};\n";
  for (TokenIndex i = 0; i < size(); ++i) {
    const std::size_t body = (*this)[i].begin + 2;
    if (!is(i, {"{"}) || !source_.substr(0, body).ends_with(head)) continue;
    const std::size_t last_line = (*this)[partner(i)].begin - 1;
    if (source_.substr(last_line).starts_with(tail))
      return {body - head.size(), last_line + tail.size()};
  }
  return {0, 0};
}

bool is_word_byte(char c) {
  return detail::is_name_character(c) || c == '$' || static_cast<unsigned char>(c) >= 0x80;
}

SourcePlace source_place(std::string_view source, std::size_t offset) {
  SourcePlace place{1, 1};
  for (const char c : source.substr(0, offset)) {
    if (c == '\n') {
      place = {place.line + 1, 1};
    } else if ((static_cast<unsigned char>(c) & 0xc0) != 0x80) {
      ++place.column;
    }
  }
  return place;
}

}  // namespace netsplit
