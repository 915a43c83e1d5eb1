// Finds the heading and the students' names in a table of submissions. The heading is recognised by
// the structure of the table, so it can be in any language.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "cli/output/spreadsheet.h"
#include "core/scenario/scenario.h"

namespace netsplit::cli {

using TableRows = std::span<const SpreadsheetRow>;

// The cell without the white space around it, which includes no-break and zero-width spaces.
std::string cell_at(const SpreadsheetRow& row, std::size_t column);

std::size_t filled_cell_count(const SpreadsheetRow& row);

// Whether the cell is a link to something other than the unchanged challenge.
bool is_attempt(const std::string& cell, const Scenario& reference);

std::optional<std::size_t> column_with_most_links(TableRows rows);

// The index of the row that labels the columns. The rows above it are titles, which may have links
// of their own, such as the link to the assignment.
std::optional<std::size_t> heading_row(TableRows rows, const Scenario& reference);

// The columns that name the students. If the headings do not tell, these are all the columns that
// can distinguish students.
struct NameColumns {
  std::vector<std::size_t> named;
  std::vector<std::size_t> varying;
};
NameColumns name_columns(TableRows students, const SpreadsheetRow& headings);

// Empty if the row has nothing but its link.
std::string name_in(const SpreadsheetRow& row, const NameColumns& columns, std::size_t link_column);

}  // namespace netsplit::cli
