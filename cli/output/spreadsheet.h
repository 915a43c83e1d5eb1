// Tables as spreadsheet programs export and import them (RFC 4180).
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace netsplit::cli {

using SpreadsheetRow = std::vector<std::string>;

// The separator is a comma, a semicolon or a tab. Rows without any text are kept, so that a row's
// index matches the spreadsheet. `sample` is text that a row of data contains.
// Requires: the text comes from plain_text.
std::vector<SpreadsheetRow> read_spreadsheet(std::string_view text, std::string_view sample);

// Comma-separated UTF-8. A cell that a spreadsheet would run or alter gets a leading
// apostrophe, and a file with non-ASCII text gets the byte order mark that Excel needs.
std::string write_csv(const std::vector<SpreadsheetRow>& rows);

}  // namespace netsplit::cli
