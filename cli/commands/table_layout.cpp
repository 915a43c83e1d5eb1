#include "cli/commands/table_layout.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string_view>

#include "cli/commands/submissions.h"
#include "cli/shared/common.h"
#include "core/base/spelling.h"

namespace netsplit::cli {
namespace {

// A `number` is an id, and a `measure` is a timestamp, a duration or a mark.
enum class CellKind : std::uint8_t { empty, text, number, measure, email, url };

bool is_ascii_digit(char c) { return c >= '0' && c <= '9'; }
bool is_ascii_lower(char c) { return c >= 'a' && c <= 'z'; }
bool is_ascii_upper(char c) { return c >= 'A' && c <= 'Z'; }
bool is_letter_byte(char c) {
  return is_ascii_lower(c) || is_ascii_upper(c) || static_cast<unsigned char>(c) >= 0x80;
}

CellKind kind_of_cell(const std::string& cell) {
  const bool is_one_word = !cell.contains(' ') && !cell.contains('\n');
  if (is_one_word && (has_link(cell) || cell.contains("://"))) return CellKind::url;
  if (is_one_word && cell.contains('@')) return CellKind::email;
  const auto digits = std::count_if(cell.begin(), cell.end(), is_ascii_digit);
  const auto letters = std::count_if(cell.begin(), cell.end(), is_letter_byte);
  if (digits + letters == 0) return CellKind::empty;  // also a placeholder such as "-"
  // "Group 12" and "Sheet 2027" are text, but "s123456" and "8 January 2027 10:00" are not.
  constexpr std::ptrdiff_t digits_in_text_max = 4;
  constexpr std::ptrdiff_t letters_in_date_max = 36;
  if (letters > letters_in_date_max || (letters > 0 && digits <= digits_in_text_max))
    return CellKind::text;
  return cell.find_first_of(":/.,") == cell.npos ? CellKind::number : CellKind::measure;
}

std::size_t width_of_table(TableRows rows) {
  std::size_t width = 0;
  for (const SpreadsheetRow& row : rows) width = std::max(width, row.size());
  return width;
}

// The most frequent kind of cell in each column, among the rows that have a link.
std::vector<CellKind> column_kinds(TableRows rows) {
  std::vector<std::map<CellKind, std::size_t>> counts(width_of_table(rows));
  for (const SpreadsheetRow& row : rows) {
    if (std::none_of(row.begin(), row.end(), has_link)) continue;
    for (std::size_t i = 0; i < row.size(); ++i) {
      const CellKind kind = kind_of_cell(cell_at(row, i));
      if (kind != CellKind::empty) ++counts[i][kind];
    }
  }
  std::vector<CellKind> kinds;
  for (const auto& column : counts) {
    const auto most = std::max_element(column.begin(), column.end(),
                                       [](auto a, auto b) { return a.second < b.second; });
    kinds.push_back(most == column.end() ? CellKind::empty : most->first);
  }
  return kinds;
}

// A form's question may have many digits, as in "Your link (due 15/01/2027)".
bool can_label_links(const std::string& cell) {
  const bool has_words =
      cell.contains(' ') && std::any_of(cell.begin(), cell.end(), is_letter_byte);
  return has_words || kind_of_cell(cell) == CellKind::text;
}

// A heading capitalises its labels alike, unlike the row "Ann, none yet".
bool is_remark_beside_name(const SpreadsheetRow& row, std::size_t link_column) {
  const std::string remark = cell_at(row, link_column);
  const std::string name = cell_at(row, link_column == 0 ? 1 : 0);
  return remark.contains(' ') && is_ascii_lower(remark.front()) && name.size() > 1 &&
         is_ascii_upper(name[0]) && is_ascii_lower(name[1]);
}

enum class HeadingEvidence : std::uint8_t { none, possible, contrasts_with_data };

// Compares the first row with the rows below it. A heading has text above the links, and also above
// timestamps, numbers and email addresses, where a student without a link has such values.
HeadingEvidence heading_evidence(TableRows rows) {
  const SpreadsheetRow& row = rows.front();
  const TableRows below = rows.subspan(1);
  const std::optional<std::size_t> link_column = column_with_most_links(below);
  if (!link_column || !can_label_links(cell_at(row, *link_column))) return HeadingEvidence::none;
  const std::vector<CellKind> kinds = column_kinds(below);
  std::size_t labels = 0;
  std::size_t values = 0;
  for (std::size_t i = 0; i < kinds.size(); ++i) {
    if (i == *link_column || kinds[i] == CellKind::empty || kinds[i] == CellKind::text) continue;
    const CellKind kind = kind_of_cell(cell_at(row, i));
    if (kind == CellKind::text) ++labels;
    if (kind == kinds[i]) ++values;
  }
  if (labels > values) return HeadingEvidence::contrasts_with_data;
  const bool is_remark_repeated =
      std::any_of(below.begin(), below.end(), [&](const SpreadsheetRow& other) {
        return other != row && cell_at(other, *link_column) == cell_at(row, *link_column);
      });
  if (values > 0 || is_remark_repeated || is_remark_beside_name(row, *link_column))
    return HeadingEvidence::none;
  return HeadingEvidence::possible;
}

bool heading_mentions(const std::string& heading, std::initializer_list<const char*> words) {
  const std::string lower = lower_case(heading);
  return std::any_of(words.begin(), words.end(),
                     [&](const char* word) { return lower.contains(word); });
}

std::vector<std::size_t> columns_headed(const char* word, const SpreadsheetRow& headings,
                                        const std::vector<CellKind>& kinds) {
  std::vector<std::size_t> columns;
  for (std::size_t i = 0; i < std::min(headings.size(), kinds.size()); ++i) {
    const bool holds_names = kinds[i] == CellKind::text || lower_case(cell_at(headings, i)) == word;
    if (holds_names && heading_mentions(headings[i], {word}) &&
        !heading_mentions(headings[i], {"file", "assignment", "course", "challenge"}))
      columns.push_back(i);
  }
  return columns;
}

// Two students may share a surname, but three equal cells are rather a course or a status.
bool is_constant_column(TableRows students, std::size_t column) {
  constexpr std::size_t equal_cells_min = 3;
  std::set<std::string> values;
  std::size_t count = 0;
  for (const SpreadsheetRow& row : students) {
    if (filled_cell_count(row) == 0) continue;
    values.insert(cell_at(row, column));
    ++count;
  }
  return values.size() == 1 && count >= equal_cells_min;
}

// The number of students that these columns tell apart.
std::size_t distinct_row_count(TableRows students, const std::vector<std::size_t>& columns) {
  std::set<std::vector<std::string>> distinct;
  for (const SpreadsheetRow& row : students) {
    if (filled_cell_count(row) == 0) continue;
    std::vector<std::string> cells;
    cells.reserve(columns.size());
    for (const std::size_t column : columns) cells.push_back(cell_at(row, column));
    distinct.insert(std::move(cells));
  }
  return distinct.size();
}

// A heading such as "Team name" can mislead, so it does not count if it leaves students alike whom
// a column of text further to the left tells apart.
bool names_groups(TableRows students, const std::vector<std::size_t>& named,
                  const std::vector<CellKind>& kinds) {
  const std::size_t named_count = distinct_row_count(students, named);
  for (std::size_t i = 0; i < named.front(); ++i) {
    if (kinds[i] == CellKind::text && distinct_row_count(students, {i}) > named_count) return true;
  }
  return false;
}

}  // namespace

std::string cell_at(const SpreadsheetRow& row, std::size_t column) {
  if (column >= row.size()) return {};
  std::string_view cell = row[column];
  for (std::size_t size = 0; size != cell.size();) {
    size = cell.size();
    for (const std::string_view space : {" ", "\t", "\n", "\f", "\u00A0", "\u200B", "\uFEFF"}) {
      if (cell.starts_with(space)) cell.remove_prefix(space.size());
      if (cell.ends_with(space)) cell.remove_suffix(space.size());
    }
  }
  return std::string(cell);
}

std::size_t filled_cell_count(const SpreadsheetRow& row) {
  std::size_t count = 0;
  for (std::size_t i = 0; i < row.size(); ++i) count += cell_at(row, i).empty() ? 0 : 1;
  return count;
}

bool is_attempt(const std::string& cell, const Scenario& reference) {
  return has_link(cell) && !is_assignment(cell, reference);
}

std::optional<std::size_t> column_with_most_links(TableRows rows) {
  std::vector<std::size_t> links(width_of_table(rows));
  for (const SpreadsheetRow& row : rows) {
    for (std::size_t i = 0; i < row.size(); ++i) links[i] += has_link(row[i]) ? 1 : 0;
  }
  const auto most = std::max_element(links.begin(), links.end());
  if (most == links.end() || *most == 0) return std::nullopt;
  return static_cast<std::size_t>(most - links.begin());
}

std::optional<std::size_t> heading_row(TableRows rows, const Scenario& reference) {
  constexpr std::size_t title_rows_max = 50;
  std::optional<std::size_t> best;
  std::size_t best_cells = 0;
  std::size_t attempt_cells = 0;  // in the fullest row so far that has an attempt
  for (std::size_t i = 0; i < std::min(rows.size(), title_rows_max); ++i) {
    const SpreadsheetRow& row = rows[i];
    const std::size_t cells = filled_cell_count(row);
    if (std::any_of(row.begin(), row.end(),
                    [&](const std::string& cell) { return is_attempt(cell, reference); })) {
      if (best) break;
      attempt_cells = std::max(attempt_cells, cells);
      continue;
    }
    const HeadingEvidence evidence = heading_evidence(rows.subspan(i));
    if (evidence == HeadingEvidence::none) continue;
    const bool follows_blank_row = i > 0 && filled_cell_count(rows[i - 1]) == 0;
    // A link above the heading, such as a model solution, must be set apart from the table.
    const bool is_set_apart =
        cells > attempt_cells &&
        (follows_blank_row || evidence == HeadingEvidence::contrasts_with_data);
    if (attempt_cells > 0 && !is_set_apart) continue;
    // A title has fewer cells than the heading, or a blank row after it.
    if (cells > best_cells || (cells == best_cells && follows_blank_row && row != rows[*best])) {
      best = i;
      best_cells = cells;
    }
  }
  return best;
}

NameColumns name_columns(TableRows students, const SpreadsheetRow& headings) {
  const std::vector<CellKind> kinds = column_kinds(students);
  NameColumns columns;
  columns.named = columns_headed("name", headings, kinds);
  if (columns.named.empty()) columns.named = columns_headed("student", headings, kinds);
  if (!columns.named.empty() && names_groups(students, columns.named, kinds)) columns.named.clear();
  for (std::size_t i = 0; i < kinds.size(); ++i) {
    if (kinds[i] != CellKind::measure && !is_constant_column(students, i))
      columns.varying.push_back(i);
  }
  return columns;
}

std::string name_in(const SpreadsheetRow& row, const NameColumns& columns,
                    std::size_t link_column) {
  std::string name;
  const auto add_cell = [&](std::size_t column) {
    const std::string cell = cell_at(row, column);
    if (column == link_column || cell.empty() || has_link(cell)) return;
    name += (name.empty() ? "" : " ") + cell;
  };
  for (const std::size_t column : columns.named) add_cell(column);
  if (!name.empty()) return name;
  constexpr std::size_t name_columns_max = 48;  // a longer text is a comment
  for (const std::size_t column : columns.varying) {
    if (columns_of(cell_at(row, column)) <= name_columns_max) add_cell(column);
  }
  if (!name.empty()) return name;
  for (std::size_t column = 0; column < row.size(); ++column) add_cell(column);
  return name;
}

}  // namespace netsplit::cli
