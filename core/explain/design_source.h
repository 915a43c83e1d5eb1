// The source code of a script, as far as an explanation quotes it. An offset or a line refers to
// the script together with the files that it imports (core/run/script_bundle.h).
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/explain/explanation.h"
#include "core/run/script_bundle.h"
#include "core/run/script_tokens.h"

namespace netsplit::explain {

// Replaces the control characters in a user's text with spaces.
std::string printable(std::string_view text);

class DesignSource {
 public:
  // The source is empty for a compiled protocol.
  DesignSource(const Setup& setup, const ExplainOptions& options);

  // 0 for the offset 0, which stands for a call that no user code made.
  std::int64_t line_at(std::size_t offset) const;
  // Where the reader sees the commit of the transaction that begins at `offset`. A candidate has a
  // step of its own for it, at the end of the transaction.
  std::size_t commit_offset(std::size_t offset) const;
  // The line itself, or 0 if it belongs to an imported file.
  int main_line(std::int64_t line) const;
  // 0 unless the line belongs to a step of ExplainOptions::step_numbers.
  std::size_t step_number(std::int64_t line) const;
  // Whether the reader knows the line. A candidate knows only the lines of the steps.
  bool has_name(std::int64_t line) const;
  // "line 14", "step 2", or "util.js:3" in an imported file.
  Phrase named_line(std::int64_t line) const;
  Phrase named_lines(std::span<const std::int64_t> lines) const;
  // As named_line, but with the name of the main file if that is known.
  Phrase place(std::int64_t line) const;

  // Returns `db` and `get` if the offset is at the parenthesis of `ctx.parts.db.get(…)`. Both are
  // empty if the call has another form.
  std::pair<std::string_view, std::string_view> object_and_method(std::size_t offset) const;
  // Whether the call is a statement of its own, so that nothing reads its result.
  bool ignores_result(std::size_t offset) const;

  // The line of the `catch` around the call in its own method, or 0.
  std::int64_t catching_line(std::size_t offset) const;
  // Whether the call's class, or code outside classes, has any means to catch a failure.
  bool may_catch(std::size_t offset) const;

  // The functions around these calls, the methods with these names, the property, and the design's
  // nodes. The last two are left out if they are long.
  std::vector<SourceLine> excerpt(const std::set<std::size_t>& offsets,
                                  const std::set<std::string>& methods, std::string_view property,
                                  const std::set<std::int64_t>& unreached_lines) const;

 private:
  TokenIndex token_at(std::size_t offset) const;
  bool is_class_body(TokenIndex brace) const;
  std::int64_t line_of(TokenIndex token) const;
  TokenIndex outermost_bracket(TokenIndex token) const;
  bool add_if_short(TokenIndex first, TokenIndex last, std::set<std::int64_t>& lines) const;
  void add_definition(TokenIndex first, TokenIndex last, std::set<std::int64_t>& lines) const;
  void add_property_and_nodes(std::string_view property, std::set<std::int64_t>& lines) const;
  void add_function_around(TokenIndex token, std::set<std::int64_t>& lines) const;
  const BundledFile* file_of(std::int64_t line) const;

  Code code_;
  std::string_view text_;
  std::string file_;
  std::optional<StepNumbers> step_numbers_;
  SourceTokens tokens_{text_};
  std::vector<BundledFile> files_ = bundled_files(text_);
  std::vector<std::size_t> line_starts_{0};
};

}  // namespace netsplit::explain
