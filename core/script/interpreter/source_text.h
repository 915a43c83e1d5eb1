// A script's source as words: where each stands, and what the language allows but a protocol must
// not do. It is no parser: QuickJS has read the source before.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/run/script_bundle.h"
#include "core/script/declaration.h"

namespace netsplit::script {

struct SourceToken {
  enum class Kind : std::uint8_t { word, text, sign };
  Kind kind{};
  std::int32_t depth = 0;  // of braces, brackets and parentheses around it
  std::size_t begin = 0;
  std::string_view text;  // of a text without its quotation marks
};

class SourceText {
 public:
  explicit SourceText(std::string source);
  SourceText(const SourceText&) = delete;

  const std::string& text() const { return source_; }
  const std::vector<SourceToken>& tokens() const { return tokens_; }

  bool has_async() const { return has_async_; }
  bool has_import() const { return has_import_; }
  // The imported files that follow the script's own code.
  const std::vector<BundledFile>& files() const { return files_; }
  std::string_view own_code() const;
  Fault top_level_await() const;

  // The first thing in it that would make a run depend on more than its setup.
  std::optional<Fault> refusal() const;
  // Names of the classes of its own code that stand in no other, in order.
  std::vector<std::string_view> classes() const;
  // Names that are declared outside of all functions and classes.
  std::vector<std::string_view> declared() const;
  // Whether a string outside the views has this text.
  bool has_text(std::string_view text) const;

  Fault fault_at(std::size_t offset, std::string text) const;
  // Where a class's field or method is written, or else the class.
  Fault fault_at_member(std::string_view of_class, std::string_view member, std::string text) const;
  // The byte at a place as QuickJS tells it: at a call's parenthesis, or at the dot before a name.
  std::size_t offset_of(std::int32_t line, std::int32_t column) const;
  // What is written there, back to where it begins: "this.grnt".
  std::string_view expression_before(std::size_t offset) const;
  // Where the word stands that is meant there, or else the name before or behind that sign.
  std::size_t word_at(std::size_t offset, std::string_view word) const;

 private:
  std::optional<Fault> unknown_fact() const;
  bool is_at(std::size_t index, std::string_view text) const;
  // Whether that token is this word, and not the name of a member.
  bool is_keyword(std::size_t index, std::string_view word) const;
  void read();
  std::size_t skip_text(std::size_t at, char quote) const;
  std::size_t skip_pattern(std::size_t at) const;
  bool pattern_may_begin() const;
  void add(SourceToken::Kind kind, std::size_t begin, std::size_t end);

  std::string source_;
  std::vector<SourceToken> tokens_;
  std::int32_t depth_ = 0;
  bool has_async_ = false;
  bool has_import_ = false;
  std::vector<BundledFile> files_;
};

}  // namespace netsplit::script
