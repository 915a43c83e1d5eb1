// Text that keeps its format string and arguments, so that the window can look up a translation by
// the format string. The command line prints english().
#pragma once

#include <concepts>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace netsplit {

// English with {} for each argument. It must be a literal at the call, because
// tests/ui/phrases_test.cpp reads the format strings from the sources.
struct PhraseFormat {
  consteval PhraseFormat(const char* literal) : text(literal) {}
  const char* text;
};

class Phrase {
 public:
  enum class Kind : std::uint8_t {
    verbatim,   // a name, a number or a user's text; never translated
    supplied,   // a protocol's own words, such as a property's name or a witness
    formatted,  // text() is the format string
    count,      // digits, printed with thousands separators
    sequence,   // the arguments, one after the other
  };

  Phrase() = default;
  // Strings and numbers convert to verbatim phrases.
  Phrase(std::string text);
  Phrase(std::string_view text) : Phrase(std::string(text)) {}
  Phrase(const char* text) : Phrase(std::string(text)) {}
  template <std::integral Number>
  requires(sizeof(Number) > 1) Phrase(Number number) : Phrase(std::to_string(number)) {}
  Phrase(Kind kind, std::string text, std::vector<Phrase> arguments);

  Phrase(const Phrase& other);
  Phrase(Phrase&& other) noexcept;
  Phrase& operator=(const Phrase& other);
  Phrase& operator=(Phrase&& other) noexcept;
  ~Phrase();

  Kind kind() const { return kind_; }
  const std::string& text() const { return text_; }
  const std::vector<Phrase>& arguments() const { return arguments_; }
  bool empty() const { return text_.empty() && arguments_.empty(); }
  std::string english() const;

  Phrase& operator+=(Phrase next);
  // Compares the English.
  friend bool operator==(const Phrase& a, const Phrase& b) { return a.english() == b.english(); }

 private:
  Kind kind_ = Kind::verbatim;
  std::string text_;
  std::vector<Phrase> arguments_;
};

Phrase operator+(Phrase first, Phrase second);

// phrase("{} sends {} to {}", {sender, message, receiver})
Phrase phrase(PhraseFormat format, std::vector<Phrase> arguments = {});

// plural(n, "{} state", "{} states"). The count is the first argument, and `more` follow it.
Phrase plural(std::uint64_t count, PhraseFormat one, PhraseFormat many,
              std::vector<Phrase> more = {});

Phrase supplied(std::string_view text);
Phrase count_phrase(std::uint64_t count);

// The parts that are not empty, with the separator between them.
Phrase joined(std::span<const Phrase> parts, std::string_view separator);
// "a", "a and b", or "a, b and c".
Phrase joined_with_and(std::span<const Phrase> parts);

// Serializes a phrase, so that a Worker can send it to the window.
std::string encode_phrase(const Phrase& whole);
// Empty if the text is not the result of encode_phrase.
std::optional<Phrase> decode_phrase(std::string_view text);

}  // namespace netsplit
