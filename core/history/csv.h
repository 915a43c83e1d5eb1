// Histories as tables: a header that names the columns, and a row for each line of a history.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"

namespace netsplit::check {

// The columns' names, in small letters, when the line is a header: it names at least `process`,
// `type` and `f`. Else empty. `separator`: what stands between them, a comma, semicolon or tab.
std::vector<std::string> csv_header(std::string_view line, char& separator);

// The rows after the header as maps in EDN, one a line, so that line numbers stay. Cells that are
// no value of EDN are texts; an empty one is nil.
Result<std::string> edn_of_csv(std::string_view rows, const std::vector<std::string>& columns,
                               char separator, std::string_view where, std::int64_t line);

}  // namespace netsplit::check
