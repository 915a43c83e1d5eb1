// The CSV reader (RFC 4180), and histories as tables: a header that names the columns, and a row
// for each line of a history.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"

namespace netsplit::check {

struct CsvRow {
  std::vector<std::string> cells;
  bool has_open_quote = false;           // a malformed quote is not closed on its line
  std::vector<std::size_t> quoted = {};  // the indexes of the cells in quotes
};

// Reads the row that begins at `at`, and moves `at` past it. A quoted cell may contain the
// separator, line breaks and doubled quotes. A malformed quote is ordinary text, so that one
// damaged row does not swallow the rows after it.
CsvRow read_csv_row(std::string_view text, std::size_t& at, char separator);

// The columns' names, in small letters, when the line is a header: it names at least `process`,
// `type` and `f`. Else empty. `separator`: what stands between them, a comma, semicolon or tab.
std::vector<std::string> csv_header(std::string_view line, char& separator);

// The rows after the header as maps in EDN, one a line, so that line numbers stay. Cells that are
// no value of EDN are texts; an empty one is nil.
Result<std::string> edn_of_csv(std::string_view rows, const std::vector<std::string>& columns,
                               char separator, std::string_view where, std::int64_t line);

}  // namespace netsplit::check
