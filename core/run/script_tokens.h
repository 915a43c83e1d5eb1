// The lexer for JavaScript text. It needs no interpreter, accepts any text, and does not parse: a
// slash after `)` or `}` is always a division, although a regular expression may begin there.
#pragma once

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <string_view>
#include <utility>
#include <vector>

namespace netsplit {

struct SourceToken {
  // A word is a name or a number. A text is a string, a regular expression or a piece of a
  // template. Every other character outside comments and white space is a sign of its own.
  enum class Kind : std::uint8_t { word, text, sign };
  Kind kind{};
  char opener = 0;         // the character before a text: a quote, `/`, or the `}` in a template
  std::int32_t depth = 0;  // the number of brackets around the token
  std::size_t begin = 0;
  std::string_view text;  // without quotes
};

// A token's index. The queries of SourceTokens accept any index, and find nothing beyond the ends.
using TokenIndex = std::ptrdiff_t;

class SourceTokens {
 public:
  using Texts = std::initializer_list<std::string_view>;

  // Requires: the source outlives the tokens.
  explicit SourceTokens(std::string_view source);

  auto begin() const { return all_.begin(); }
  auto end() const { return all_.end(); }
  TokenIndex size() const { return std::ssize(all_); }
  // Requires: the token exists.
  const SourceToken& operator[](TokenIndex i) const { return all_[static_cast<std::size_t>(i)]; }
  // The first token of any kind with this text, or null.
  const SourceToken* find(std::string_view text) const;

  bool is_word(TokenIndex i) const { return has(i) && (*this)[i].kind == SourceToken::Kind::word; }
  bool is_text(TokenIndex i) const { return has(i) && (*this)[i].kind == SourceToken::Kind::text; }
  // Whether the token is a string in single or double quotes.
  bool is_string(TokenIndex i) const;
  // Whether the token is one of these words or signs.
  bool is(TokenIndex i, Texts texts) const;
  // Whether the token is this word, and is not the name of a member.
  bool is_keyword(TokenIndex i, std::string_view word) const;
  bool is_assignment(TokenIndex i) const { return is(i, {"="}) && !is(i + 1, {"=", ">"}); }
  bool is_arrow(TokenIndex i) const { return is(i, {"="}) && is(i + 1, {">"}); }
  // The matching bracket, or `i` itself if there is none.
  TokenIndex partner(TokenIndex i) const { return has(i) ? links(i).partner : i; }
  // The innermost opening bracket around the token, or -1.
  TokenIndex parent(TokenIndex i) const { return has(i) ? links(i).parent : -1; }

  // The offsets at which the script's views begin and end; the text between them cannot influence
  // a run. The range is empty unless the views are laid out as in the library's scripts.
  std::pair<std::size_t, std::size_t> views_range() const;

 private:
  struct Links {
    TokenIndex partner;
    TokenIndex parent;
  };
  bool has(TokenIndex i) const { return i >= 0 && i < size(); }
  const Links& links(TokenIndex i) const { return links_[static_cast<std::size_t>(i)]; }
  void match_brackets();

  std::string_view source_;
  std::vector<SourceToken> all_;
  std::vector<Links> links_;
};

// Whether the byte can continue a name. Every non-ASCII byte can.
bool is_word_byte(char c);

// Both numbers count from 1, and the column counts characters.
struct SourcePlace {
  std::int32_t line = 0;
  std::int32_t column = 0;
};
SourcePlace source_place(std::string_view source, std::size_t offset);

}  // namespace netsplit
