// What the commands share: exit statuses, how input is found, how text is laid out.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/library/share_link.h"
#include "core/scenario/scenario.h"
#include "core/verify/drivers/headless_run.h"
#include "core/verify/drivers/search_options.h"

namespace netsplit {
struct CoverageLine;
struct SavedFinding;
}  // namespace netsplit

namespace netsplit::cli {

// `undecided`: a limit stopped the run before there was a verdict.
enum ExitStatus : int { as_expected = 0, not_as_expected = 1, bad_input = 2, undecided = 3 };

inline ExitStatus exit_status_of(RunVerdict verdict, bool allow_undecided = false) {
  if (verdict == RunVerdict::not_as_expected) return not_as_expected;
  return verdict == RunVerdict::undecided && !allow_undecided ? undecided : as_expected;
}

// Writes "netsplit: sentence" to standard error.
void note(std::string_view sentence);
// The same, of what ends the program.
int refuse(std::string_view sentence);

struct Source {
  Scenario scenario;
  std::optional<ShareLink> link;                       // when it came from one
  std::shared_ptr<SavedFinding> regression = nullptr;  // when its file is a regression test
};

// A scenario of the library by its id, a file ("-" is standard input), or a link; with the
// parameters that each --set gives, as "key=value" or several with commas between them.
// Errors: what was wrong with it, or the nearest id when it is none of the three.
Result<Source> open_source(const std::string& what, const std::vector<std::string>& set = {});
// The same for a search, which needs what Traffic and Chaos generate as entries of the schedule.
Result<Source> open_source_to_search(const std::string& what, const std::vector<std::string>& set);
// The same, but a link's run is not replayed. `open_source` reports a link that does not reproduce;
// the caller of this one has to.
Result<Source> open_source_unverified(const std::string& what,
                                      const std::vector<std::string>& set = {});
// A sentence when the link's run no longer comes out as it did; otherwise empty.
std::string link_mismatch(const ShareLink& link);

// Reads a file, or standard input for "-". A parser refuses a scenario that exceeds the default.
// No output of the command can replace the file from then on.
Result<std::string> read_input(const std::string& path, std::size_t bytes_max = 4 << 20);
// The same, decoded by plain_text. A longer file is an error.
Result<std::string> read_text_input(const std::string& path, std::size_t bytes_max = 4 << 20);

// Parse an option's text into `value`, which keeps its default if the text is empty.
template <class Number>
Status take_number(const char* option, const std::string& text, std::uint64_t low,
                   std::uint64_t high, Number& value) {
  if (text.empty()) return Done{};
  const Result<std::uint64_t> number = number_in_range(std::string("--") + option, text, low, high);
  if (!number) return number.failure();
  value = static_cast<Number>(number.value());
  return Done{};
}

// Standard output is a terminal and the reader has not asked for plain text (no-color.org).
bool wants_colour();

// Writes to standard output. Here and in a note, the text passes through printable_text.
void print(std::string_view text, bool coloured = false);
// The status a command ends with: `status`, or bad_input when what it printed did not all arrive,
// which is told then.
int printed(int status);

// How many columns the text takes, for text without wide characters.
std::size_t columns_of(std::string_view text);
std::string pad_right(std::string text, std::size_t columns);
std::string pad_left(std::string text, std::size_t columns);
// Left-aligned columns. Requires: there is a row, and all rows have the same length.
std::string table_text(const std::vector<std::vector<std::string>>& rows);
std::string coverage_text(const std::vector<CoverageLine>& lines, std::size_t label_columns);
// " --set a=1 --set b=2", quoted for a shell.
std::string repeated_option(const char* name, const std::vector<std::string>& values);

// Reports on standard error the parts of its experiment that a link has lost, if there are any.
void note_dropped_parts(const ShareLink& link);

}  // namespace netsplit::cli
