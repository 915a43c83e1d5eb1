#include "cli/commands/submission_table.h"

#include <algorithm>
#include <optional>
#include <set>
#include <sstream>

#include "cli/commands/table_layout.h"
#include "cli/shared/common.h"
#include "core/base/error_text.h"

namespace netsplit::cli {
namespace {

constexpr std::string_view link_sample = "v1.";

std::size_t links_in_row(const SpreadsheetRow& row) {
  return static_cast<std::size_t>(std::count_if(row.begin(), row.end(), has_link));
}

std::string row_label(std::size_t index) { return "row " + std::to_string(index + 1); }

std::string column_label(const SpreadsheetRow& headings, std::size_t column) {
  const std::string heading = cell_at(headings, column);
  return heading.empty() ? "column " + std::to_string(column + 1) : heading;
}

// The columns in which some row has one of several links.
std::set<std::size_t> competing_columns(TableRows rows) {
  std::set<std::size_t> columns;
  for (const SpreadsheetRow& row : rows) {
    if (links_in_row(row) < 2) continue;
    for (std::size_t i = 0; i < row.size(); ++i) {
      if (has_link(row[i])) columns.insert(i);
    }
  }
  return columns;
}

// A column that only repeats the assignment holds no solutions.
Result<std::size_t> solution_column(TableRows rows, const SpreadsheetRow& headings,
                                    const std::set<std::size_t>& competing,
                                    const Scenario& reference) {
  if (competing.empty()) return *column_with_most_links(rows);
  std::vector<std::size_t> columns;
  std::string labels;
  for (const std::size_t column : competing) {
    const bool has_attempt = std::any_of(rows.begin(), rows.end(), [&](const SpreadsheetRow& row) {
      return is_attempt(cell_at(row, column), reference);
    });
    if (!has_attempt) continue;
    labels += (columns.empty() ? "" : " and ") + in_quotes(column_label(headings, column));
    columns.push_back(column);
  }
  if (columns.size() < 2) return columns.empty() ? *competing.rbegin() : columns.front();
  return Error{"the solutions may be in " + labels + "; keep only one of these columns"};
}

// The lines of the cell that look like rows of the table. A student's answer may also repeat its
// link on several lines, as Moodle's footnotes do, but without a separator.
std::size_t rows_in_cell(const std::string& cell) {
  std::size_t count = 0;
  std::istringstream lines(cell);
  for (std::string line; std::getline(lines, line);)
    count += has_link(line) && line.find_first_of(",;\t") != line.npos ? 1 : 0;
  return count;
}

// Two stray quotes join the rows between them into one cell.
bool spans_several_links(const SpreadsheetRow& row) {
  return std::any_of(row.begin(), row.end(), [&](const std::string& cell) {
    const std::size_t joined_rows = cell.contains('\n') ? rows_in_cell(cell) : 0;
    return joined_rows > 1 || (joined_rows == 1 && links_in_row(row) > 1);
  });
}

// The first cells of a row, for a message.
std::string row_excerpt(const SpreadsheetRow& row) {
  constexpr std::size_t cells_max = 3;
  std::string excerpt;
  std::size_t count = 0;
  for (std::size_t i = 0; i < row.size(); ++i) {
    if (cell_at(row, i).empty()) continue;
    if (++count > cells_max) return excerpt + ", …";
    excerpt += (count > 1 ? ", " : "") + in_quotes(cell_at(row, i));
  }
  return excerpt;
}

// A student without a link can look just like a heading, so every row that is left out is named.
void note_ungraded_rows(const std::string& path, TableRows rows, std::size_t heading) {
  for (std::size_t i = 0; i <= heading; ++i) {
    if (filled_cell_count(rows[i]) == 0) continue;
    note(path + ", " + row_label(i) + " is " + (i == heading ? "" : "above ") +
         "the heading, and is not graded: " + row_excerpt(rows[i]));
  }
}

std::vector<Submission::Cell> other_cells(const SpreadsheetRow& row, const SpreadsheetRow& headings,
                                          std::size_t link_column) {
  std::vector<Submission::Cell> cells;
  for (std::size_t i = 0; i < std::max(row.size(), headings.size()); ++i) {
    const std::string text = cell_at(row, i);
    if (i != link_column && !(text.empty() && cell_at(headings, i).empty()))
      cells.push_back({column_label(headings, i), text});
  }
  return cells;
}

}  // namespace

bool is_table_text(const std::string& text, const Scenario& reference) {
  std::vector<SpreadsheetRow> rows = read_spreadsheet(text, link_sample);
  std::erase_if(rows, [](const SpreadsheetRow& row) { return filled_cell_count(row) == 0; });
  const auto has_attempt_in_own_cell = [&](const SpreadsheetRow& row) {
    for (std::size_t i = 0; i < row.size(); ++i) {
      const std::string cell = cell_at(row, i);
      if (!cell.contains(' ') && is_attempt(cell, reference)) return filled_cell_count(row) > 1;
    }
    return false;
  };
  const auto students = std::count_if(rows.begin(), rows.end(), has_attempt_in_own_cell);
  if (students != 1) return students > 1;
  return links_in_row(rows.front()) == 0 && filled_cell_count(rows.front()) > 1 &&
         std::all_of(rows.begin(), rows.end(),
                     [&](const SpreadsheetRow& row) { return row.size() == rows.front().size(); });
}

Result<std::vector<Submission>> submissions_in_table(const std::string& path,
                                                     const std::string& text,
                                                     const Scenario& reference) {
  const std::vector<SpreadsheetRow> rows = read_spreadsheet(text, link_sample);
  if (!column_with_most_links(rows))
    return Error{path + ": expected a column of share links, which contain \"#v1.\""};
  for (std::size_t i = 0; i < rows.size(); ++i) {
    if (!spans_several_links(rows[i])) continue;
    return Error{path + ", " + row_label(i) +
                 ": a cell spans several links; is there a stray quote?"};
  }
  const std::optional<std::size_t> heading = heading_row(rows, reference);
  if (heading) note_ungraded_rows(path, rows, *heading);
  const SpreadsheetRow headings = heading ? rows[*heading] : SpreadsheetRow();
  const std::size_t first = heading ? *heading + 1 : 0;
  const TableRows students = TableRows(rows).subspan(first);
  const std::set<std::size_t> competing = competing_columns(students);
  const Result<std::size_t> found = solution_column(students, headings, competing, reference);
  if (!found) return Error{path + ": " + found.error()};
  const NameColumns names = name_columns(students, headings);
  std::vector<Submission> submissions;
  for (std::size_t i = first; i < rows.size(); ++i) {
    const SpreadsheetRow& row = rows[i];
    // Exports that were joined into one file repeat the heading.
    if (filled_cell_count(row) == 0 || row == headings) continue;
    std::size_t column = found.value();
    // An unquoted comma in a name moves the link to the next column.
    const auto linked =
        static_cast<std::size_t>(std::find_if(row.begin(), row.end(), has_link) - row.begin());
    if (linked < row.size() && !competing.contains(linked)) column = linked;
    const std::string name = name_in(row, names, column);
    const std::string link = cell_at(row, column);
    submissions.push_back({name.empty() ? row_label(i) : name, path + ", " + row_label(i), link,
                           link.empty() ? "the row has no link" : "",
                           other_cells(row, headings, column)});
  }
  return submissions;
}

}  // namespace netsplit::cli
