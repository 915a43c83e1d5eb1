// Breaks long lines at spaces, for --help and for reports on a terminal.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace netsplit::cli {

// Fills lines with the words of `text`. The first line starts with `prefix`, and the others are
// indented to match.
std::string wrap_words(std::string_view prefix, std::string_view text, std::size_t columns);

// Prints a report. On a terminal, long lines are wrapped below their label or indentation, except
// for commands, share links and JSON, which people copy. A pipe or a file gets unbroken lines, so
// that grep finds a whole statement. `coloured` is as for print().
void print_report(std::string_view report, bool coloured = false);

}  // namespace netsplit::cli
