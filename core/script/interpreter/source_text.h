// A script's source as words: where each stands, and what the language allows but a protocol must
// not do. It is no parser: QuickJS has read the source before.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/run/script_bundle.h"
#include "core/run/script_tokens.h"
#include "core/script/declaration.h"

namespace netsplit::script {

class SourceText {
 public:
  explicit SourceText(std::string source);
  SourceText(const SourceText&) = delete;

  const std::string& text() const { return source_; }
  const SourceTokens& tokens() const { return tokens_; }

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
  bool declares(std::string_view name) const;
  // Whether a string outside the views has this text.
  bool has_text(std::string_view text) const;

  Fault fault_at(std::size_t offset, std::string text) const;
  // "shop.js:5" for a line of an imported file; otherwise empty.
  std::string place_in_file(std::int32_t line) const;
  // Where a class's field or method is written, or else the class.
  Fault fault_at_member(std::string_view of_class, std::string_view member, std::string text) const;
  // The byte at a place as QuickJS tells it: at a call's parenthesis, or at the dot before a name.
  std::size_t offset_of(std::int32_t line, std::int32_t column) const;
  // QuickJS places a call whose result is returned at its `return`. This gives the parenthesis of
  // such a call, and leaves any other offset as it is.
  std::size_t call_at(std::size_t offset) const;
  // What is written there, back to where it begins: "this.grnt".
  std::string_view expression_before(std::size_t offset) const;
  // Where the word stands that is meant there, or else the name before or behind that sign.
  std::size_t word_at(std::size_t offset, std::string_view word) const;

 private:
  std::optional<Fault> unknown_fact() const;

  std::string source_;
  SourceTokens tokens_{source_};
  std::pair<std::size_t, std::size_t> views_ = tokens_.views_range();
  bool has_async_ = false;
  bool has_import_ = false;
  std::vector<BundledFile> files_;
};

}  // namespace netsplit::script
