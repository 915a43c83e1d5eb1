#include "core/base/phrase.h"

#include <charconv>
#include <optional>
#include <utility>

#include "core/base/names.h"

namespace netsplit {
namespace {

constexpr int phrase_depth_max = 64;
constexpr std::string_view phrase_kind_letters = "vsfcq";

// Removes a decimal number and the colon after it from the start of `text`.
std::optional<std::size_t> take_length(std::string_view& text) {
  std::size_t number = 0;
  const char* const end = text.data() + text.size();
  const std::from_chars_result read = std::from_chars(text.data(), end, number);
  if (read.ec != std::errc() || read.ptr == end || *read.ptr != ':') return std::nullopt;
  text.remove_prefix(static_cast<std::size_t>(read.ptr - text.data()) + 1);
  return number;
}

std::optional<Phrase> take_phrase(std::string_view& text, int depth) {
  if (text.empty() || depth > phrase_depth_max) return std::nullopt;
  const std::size_t kind = phrase_kind_letters.find(text.front());
  text.remove_prefix(1);
  const std::optional<std::size_t> count = take_length(text);
  const std::optional<std::size_t> size = take_length(text);
  if (kind == std::string_view::npos || !count || !size || *size > text.size()) return std::nullopt;
  std::string own(text.substr(0, *size));
  text.remove_prefix(*size);
  std::vector<Phrase> arguments;
  for (std::size_t i = 0; i < *count; ++i) {
    std::optional<Phrase> argument = take_phrase(text, depth + 1);
    if (!argument) return std::nullopt;
    arguments.push_back(std::move(*argument));
  }
  return Phrase(static_cast<Phrase::Kind>(kind), std::move(own), std::move(arguments));
}

}  // namespace

Phrase::Phrase(std::string text) : text_(std::move(text)) {}

Phrase::Phrase(Kind kind, std::string text, std::vector<Phrase> arguments)
    : kind_(kind), text_(std::move(text)), arguments_(std::move(arguments)) {}

// Defined here so that the many callers do not each inline them.
Phrase::Phrase(const Phrase& other) = default;
Phrase::Phrase(Phrase&& other) noexcept = default;
Phrase& Phrase::operator=(const Phrase& other) = default;
Phrase& Phrase::operator=(Phrase&& other) noexcept = default;
Phrase::~Phrase() = default;

std::string Phrase::english() const {
  std::uint64_t count = 0;
  const bool is_count =
      kind_ == Kind::count &&
      std::from_chars(text_.data(), text_.data() + text_.size(), count).ec == std::errc();
  if (is_count) return with_commas(count);
  std::string result;
  std::string_view rest = text_;
  for (const Phrase& argument : arguments_) {
    const std::size_t gap = rest.find("{}");
    if (gap != std::string_view::npos) {
      result += rest.substr(0, gap);
      rest.remove_prefix(gap + 2);
    } else if (kind_ != Kind::sequence) {
      break;
    }
    result += argument.english();
  }
  return result += rest;
}

Phrase& Phrase::operator+=(Phrase next) {
  if (next.empty()) return *this;
  if (empty()) return *this = std::move(next);
  if (kind_ != Kind::sequence) {
    std::vector<Phrase> parts;
    parts.push_back(std::move(*this));
    *this = Phrase(Kind::sequence, {}, std::move(parts));
  }
  arguments_.push_back(std::move(next));
  return *this;
}

Phrase operator+(Phrase first, Phrase second) {
  first += std::move(second);
  return first;
}

Phrase phrase(PhraseFormat format, std::vector<Phrase> arguments) {
  return {Phrase::Kind::formatted, format.text, std::move(arguments)};
}

Phrase plural(std::uint64_t count, PhraseFormat one, PhraseFormat many, std::vector<Phrase> more) {
  more.insert(more.begin(), count_phrase(count));
  return phrase(count == 1 ? one : many, std::move(more));
}

Phrase supplied(std::string_view text) { return {Phrase::Kind::supplied, std::string(text), {}}; }

Phrase count_phrase(std::uint64_t count) {
  return {Phrase::Kind::count, std::to_string(count), {}};
}

Phrase joined(std::span<const Phrase> parts, std::string_view separator) {
  Phrase result;
  for (const Phrase& part : parts) {
    if (!result.empty() && !part.empty()) result += separator;
    result += part;
  }
  return result;
}

Phrase joined_with_and(std::span<const Phrase> parts) {
  if (parts.size() < 2) return joined(parts, "");
  return joined(parts.first(parts.size() - 1), ", ") + phrase(" and ") + parts.back();
}

// A letter for the kind, the number of arguments, the text's length, the text, the arguments.
std::string encode_phrase(const Phrase& whole) {
  std::string text(1, phrase_kind_letters[static_cast<std::size_t>(whole.kind())]);
  text += std::to_string(whole.arguments().size()) + ":" + std::to_string(whole.text().size()) +
          ":" + whole.text();
  for (const Phrase& argument : whole.arguments()) text += encode_phrase(argument);
  return text;
}

std::optional<Phrase> decode_phrase(std::string_view text) {
  std::optional<Phrase> whole = take_phrase(text, 0);
  if (!text.empty()) whole.reset();
  return whole;
}

}  // namespace netsplit
