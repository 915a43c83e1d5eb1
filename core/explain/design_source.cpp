#include "core/explain/design_source.h"

#include <algorithm>
#include <cctype>

namespace netsplit::explain {
namespace {

constexpr std::int64_t whole_function_lines_max = 30;
constexpr std::int64_t context_lines = 3;  // around a call in a longer function
constexpr std::int64_t definition_lines_max = 15;
constexpr std::size_t excerpt_lines_max = 70;
constexpr std::size_t excerpt_line_bytes_max = 240;

// Cuts between two UTF-8 characters.
std::string shortened_line(std::string_view line) {
  if (line.size() <= excerpt_line_bytes_max) return printable(line);
  std::size_t end = excerpt_line_bytes_max;
  while (end > 0 && (static_cast<unsigned char>(line[end]) & 0xc0) == 0x80) --end;
  return printable(line.substr(0, end)) + "…";
}

// The key `chargedOnce` defines the property `charged_once`.
std::string folded_name(std::string_view name) {
  std::string folded;
  for (const char c : name) {
    if (c != '_') folded += static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  }
  return folded;
}

}  // namespace

std::string printable(std::string_view text) {
  std::string result(text);
  std::replace_if(
      result.begin(), result.end(),
      [](char c) { return static_cast<unsigned char>(c) < 0x20 || c == 0x7f; }, ' ');
  return result;
}

DesignSource::DesignSource(const Setup& setup, const ExplainOptions& options)
    : code_(setup.code),
      text_(code_.text != nullptr ? std::string_view(*code_.text) : std::string_view()),
      file_(options.file),
      step_numbers_(options.step_numbers) {
  for (std::size_t i = 0; i < text_.size(); ++i) {
    if (text_[i] == '\n') line_starts_.push_back(i + 1);
  }
}

std::int64_t DesignSource::line_at(std::size_t offset) const {
  if (offset == 0 || offset >= text_.size()) return 0;
  return std::upper_bound(line_starts_.begin(), line_starts_.end(), offset) - line_starts_.begin();
}

std::size_t DesignSource::commit_offset(std::size_t offset) const {
  const TokenIndex open = token_at(offset);
  if (!step_numbers_ || !tokens_.is(open - 1, {"transaction"})) return offset;
  return tokens_[tokens_.partner(open)].begin;
}

const BundledFile* DesignSource::file_of(std::int64_t line) const {
  const auto file = std::find_if(files_.rbegin(), files_.rend(),
                                 [&](const BundledFile& one) { return line > one.lines_before; });
  return file == files_.rend() ? nullptr : &*file;
}

int DesignSource::main_line(std::int64_t line) const {
  const bool exists = line > 0 && line <= std::ssize(line_starts_);
  return exists && file_of(line) == nullptr ? static_cast<int>(line) : 0;
}

std::size_t DesignSource::step_number(std::int64_t line) const {
  return step_numbers_ && step_numbers_->contains(line) ? step_numbers_->at(line) : 0;
}

bool DesignSource::has_name(std::int64_t line) const {
  return step_numbers_ ? step_numbers_->contains(line) : line != 0;
}

Phrase DesignSource::named_line(std::int64_t line) const {
  if (const std::size_t step = step_number(line); step > 0) return phrase("step {}", {step});
  const BundledFile* file = file_of(line);
  if (file == nullptr) return phrase("line {}", {line});
  return printable(file->path) + ":" + std::to_string(line - file->lines_before);
}

Phrase DesignSource::named_lines(std::span<const std::int64_t> lines) const {
  std::vector<Phrase> names;
  for (const std::int64_t line : lines) names.push_back(named_line(line));
  return joined(names, ", ");
}

Phrase DesignSource::place(std::int64_t line) const {
  if (!has_name(line)) return {};
  if (file_.empty() || file_of(line) != nullptr) return named_line(line);
  return printable(file_) + ":" + std::to_string(line);
}

TokenIndex DesignSource::token_at(std::size_t offset) const {
  const auto token = std::partition_point(
      tokens_.begin(), tokens_.end(), [&](const SourceToken& one) { return one.begin < offset; });
  return token - tokens_.begin();
}

std::pair<std::string_view, std::string_view> DesignSource::object_and_method(
    std::size_t offset) const {
  const TokenIndex open = token_at(offset);
  if (!tokens_.is(open, {"("}) || !tokens_.is_word(open - 1) || !tokens_.is(open - 2, {"."}) ||
      !tokens_.is_word(open - 3))
    return {};
  return {tokens_[open - 3].text, tokens_[open - 1].text};
}

bool DesignSource::ignores_result(std::size_t offset) const {
  const TokenIndex open = token_at(offset);
  TokenIndex first = open - 1;
  while (tokens_.is(first - 1, {"."})) first -= 2;
  return tokens_.is(first - 1, {"await"}) && tokens_.is(first - 2, {";", "{", "}", ")", "else"});
}

bool DesignSource::is_class_body(TokenIndex brace) const {
  return tokens_.is(brace, {"{"}) &&
         (tokens_.is_keyword(brace - 2, "class") || tokens_.is_keyword(brace - 2, "extends"));
}

std::int64_t DesignSource::line_of(TokenIndex token) const {
  return line_at(std::max<std::size_t>(tokens_[token].begin, 1));
}

TokenIndex DesignSource::outermost_bracket(TokenIndex token) const {
  while (tokens_.parent(token) >= 0) token = tokens_.parent(token);
  return token;
}

std::int64_t DesignSource::catching_line(std::size_t offset) const {
  const TokenIndex open = token_at(offset);
  // A query of supabase-js returns its error, and throws it only if the code asks for that.
  bool returns_error = has_project(text_) && tokens_.is(open - 1, {"from", "rpc"});
  for (TokenIndex end = tokens_.partner(open); returns_error && tokens_.is(end + 1, {"."});
       end = std::max(tokens_.partner(end + 3), end + 2))
    returns_error = !tokens_.is(end + 2, {"throwOnError"});
  if (returns_error) return 0;
  TokenIndex before = open;
  while (before >= 0 && !tokens_.is(before, {"await", ";", "try"})) --before;
  for (TokenIndex i = open; i >= 0; i = tokens_.parent(i)) {
    if (tokens_.is(i - 1, {"allSettled", "any", "race", "quorum", "retry"})) return 0;
    const TokenIndex next = tokens_.partner(i) + 1;
    if (tokens_.is(next, {"."}) && tokens_.is(next + 1, {"catch"})) return line_of(next + 1);
    if (tokens_.is_keyword(i - 1, "try") && tokens_.is(next, {"catch"}))
      return tokens_.is(before, {"await"}) ? line_of(next) : 0;
  }
  return 0;
}

bool DesignSource::may_catch(std::size_t offset) const {
  const TokenIndex call = token_at(offset);
  const TokenIndex own = outermost_bracket(call);
  const auto may_retry_call = [&](TokenIndex retry) {
    for (TokenIndex i = retry; i < tokens_.partner(retry + 1); ++i) {
      if (i == call || tokens_.is(i, {"this"})) return true;
    }
    return !is_class_body(own);
  };
  for (TokenIndex i = 0; i < tokens_.size(); ++i) {
    if (!tokens_.is(i, {"catch", "then", "allSettled", "any", "race", "quorum"}) &&
        !(tokens_.is(i, {"retry"}) && may_retry_call(i)))
      continue;
    const TokenIndex other = outermost_bracket(i);
    if (other == own || !is_class_body(other) || !is_class_body(own)) return true;
  }
  return false;
}

bool DesignSource::add_if_short(TokenIndex first, TokenIndex last,
                                std::set<std::int64_t>& lines) const {
  if (line_of(last) - line_of(first) >= definition_lines_max) return false;
  for (std::int64_t line = line_of(first); line <= line_of(last); ++line) lines.insert(line);
  return true;
}

// Also adds the top-level constants and functions that the definition names.
void DesignSource::add_definition(TokenIndex first, TokenIndex last,
                                  std::set<std::int64_t>& lines) const {
  if (!add_if_short(first, last, lines)) return;
  std::set<std::string_view> names;
  for (TokenIndex i = first; i <= last; ++i) {
    if (tokens_.is_word(i) && !tokens_.is(i - 1, {"."})) names.insert(tokens_[i].text);
  }
  const auto begins_statement = [&](TokenIndex i) {
    return tokens_.parent(i) < 0 &&
           tokens_.is(i, {"const", "let", "function", "class", "export", "import"});
  };
  for (TokenIndex i = 0; i + 1 < tokens_.size(); ++i) {
    if (!begins_statement(i) || !tokens_.is(i, {"const", "function"}) ||
        !names.contains(tokens_[i + 1].text))
      continue;
    TokenIndex end = i + 1;
    while (end + 1 < tokens_.size() && !begins_statement(end + 1)) ++end;
    add_if_short(i, end, lines);
  }
}

void DesignSource::add_property_and_nodes(std::string_view property,
                                          std::set<std::int64_t>& lines) const {
  for (TokenIndex i = 0; i < tokens_.size(); ++i) {
    if (tokens_.is_keyword(i, "design") && tokens_.is(i + 1, {"("}))
      add_definition(i, tokens_.partner(i + 1), lines);
    const TokenIndex list = tokens_.parent(i);
    if (property.empty() || !tokens_.is(list - 2, {"always", "eventually"}) ||
        !tokens_.is(i - 1, {"{", ","}) || folded_name(tokens_[i].text) != folded_name(property))
      continue;
    TokenIndex last = i;
    while (last + 1 < tokens_.partner(list) && !tokens_.is(last + 1, {","}))
      last = std::max(last + 1, tokens_.partner(last + 1));
    add_definition(i, last, lines);
    if (lines.contains(line_of(i))) lines.insert({line_of(list), line_of(tokens_.partner(list))});
  }
}

// A call outside a method or a top-level function, as in a client's options, gets only its line.
void DesignSource::add_function_around(TokenIndex token, std::set<std::int64_t>& lines) const {
  const std::int64_t own = line_of(token);
  lines.insert(own);
  TokenIndex body = token;
  while (tokens_.parent(body) >= 0 && !is_class_body(tokens_.parent(body)))
    body = tokens_.parent(body);
  if (!tokens_.is(body, {"{"}) || !tokens_.is(body - 1, {")", ">"})) return;
  if (tokens_.parent(body) >= 0) lines.insert(line_of(tokens_.parent(body)));
  const std::int64_t first = line_of(body);
  const std::int64_t last = line_of(tokens_.partner(body));
  lines.insert(first);
  for (std::int64_t line = first; line <= last; ++line) {
    if (last - first < whole_function_lines_max || std::abs(line - own) <= context_lines)
      lines.insert(line);
  }
}

std::vector<SourceLine> DesignSource::excerpt(const std::set<std::size_t>& offsets,
                                              const std::set<std::string>& methods,
                                              std::string_view property,
                                              const std::set<std::int64_t>& unreached_lines) const {
  std::set<std::int64_t> lines;
  for (const std::size_t offset : offsets) {
    if (line_at(offset) > 0 && token_at(offset) < tokens_.size())
      add_function_around(token_at(offset), lines);
  }
  for (TokenIndex i = 0; i < tokens_.size(); ++i) {
    const TokenIndex body = tokens_.partner(i + 1) + 1;
    if (tokens_.is(i + 1, {"("}) && tokens_.is(body, {"{"}) && is_class_body(tokens_.parent(i)) &&
        methods.contains(std::string(tokens_[i].text)))
      add_function_around(body, lines);
  }
  if (lines.size() > excerpt_lines_max) {
    lines.clear();
    for (const std::size_t offset : offsets) lines.insert(line_at(offset));
  }
  add_property_and_nodes(property, lines);
  lines.erase(0);
  std::vector<SourceLine> excerpt;
  for (const std::int64_t line : lines) {
    std::string_view text = text_.substr(line_starts_[static_cast<std::size_t>(line - 1)]);
    text = text.substr(0, text.find_first_of("\r\n"));
    const BundledFile* file = file_of(line);
    excerpt.push_back({file != nullptr ? printable(file->path) : "",
                       static_cast<int>(line - (file != nullptr ? file->lines_before : 0)),
                       shortened_line(text), unreached_lines.contains(line)});
  }
  return excerpt;
}

}  // namespace netsplit::explain
