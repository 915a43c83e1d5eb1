#include "cli/output/spreadsheet.h"

#include <algorithm>
#include <map>
#include <utility>

#include "core/history/csv.h"

namespace netsplit::cli {
namespace {

bool is_non_ascii(char c) { return static_cast<unsigned char>(c) >= 0x80; }

struct ParsedSheet {
  std::vector<SpreadsheetRow> rows;
  std::size_t regularity = 0;  // higher with the right separator
};

// The right separator splits the rows of data, gives many rows their width, and stands next to the
// quotes. A title has another width, and the wrong separators occur only in some cells.
ParsedSheet parse_sheet(std::string_view text, char separator, std::string_view sample) {
  ParsedSheet sheet;
  std::map<std::size_t, std::size_t> rows_of_width;
  std::size_t quoted_cells = 0;
  std::size_t agreeing_rows = 0;
  std::vector<std::size_t> data_widths;
  for (std::size_t at = 0; at < text.size();) {
    check::CsvRow row = check::read_csv_row(text, at, separator);
    const bool is_data =
        std::any_of(row.cells.begin(), row.cells.end(),
                    [&](const std::string& cell) { return cell.contains(sample); });
    ++rows_of_width[row.cells.size()];
    quoted_cells += row.quoted.size();
    if (is_data && row.cells.size() > 1) data_widths.push_back(row.cells.size());
    sheet.rows.push_back(std::move(row.cells));
  }
  for (const std::size_t width : data_widths)
    agreeing_rows = std::max(agreeing_rows, rows_of_width[width]);
  sheet.regularity = data_widths.size() + agreeing_rows + quoted_cells;
  return sheet;
}

// A spreadsheet would drop the zeros of "007", expand "1E5" and round a long number.
bool is_altered_as_number(const std::string& cell) {
  if (cell.size() < 2 || cell.find_first_not_of("0123456789eE") != cell.npos || cell[0] > '9')
    return false;
  return cell[0] == '0' || cell.size() > 15 || cell.find_first_of("eE") != cell.npos;
}

}  // namespace

std::vector<SpreadsheetRow> read_spreadsheet(std::string_view text, std::string_view sample) {
  // Excel's convention: the first line may name the separator.
  if (text.starts_with("sep=") && text.find('\n') == 5)
    return parse_sheet(text.substr(5), text[4], sample).rows;
  // Cells contain commas more often than semicolons or tabs, so a comma must fit strictly better.
  ParsedSheet best = parse_sheet(text, '\t', sample);
  for (const char separator : {';', ','}) {
    ParsedSheet other = parse_sheet(text, separator, sample);
    if (other.regularity > best.regularity) best = std::move(other);
  }
  return std::move(best.rows);
}

std::string write_csv(const std::vector<SpreadsheetRow>& rows) {
  std::string text;
  for (const SpreadsheetRow& row : rows) {
    for (std::size_t i = 0; i < row.size(); ++i) {
      std::string cell = row[i];
      const std::size_t first = cell.find_first_not_of(" \t\r\n");
      if (first != cell.npos &&
          (std::string_view("=+-@").contains(cell[first]) || is_altered_as_number(cell)))
        cell.insert(0, "'");
      const bool needs_quotes = cell.find_first_of(",;\t\"\r\n") != cell.npos;
      text += i > 0 ? "," : "";
      text += needs_quotes ? "\"" : "";
      for (const char c : cell) text.append(c == '"' ? 2 : 1, c);
      text += needs_quotes ? "\"" : "";
    }
    text += "\r\n";
  }
  return std::any_of(text.begin(), text.end(), is_non_ascii) ? "\xEF\xBB\xBF" + text : text;
}

}  // namespace netsplit::cli
