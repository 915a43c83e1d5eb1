#include "core/history/csv.h"

#include <algorithm>
#include <utility>

#include "core/base/names.h"
#include "core/base/spelling.h"
#include "core/history/edn.h"
#include "core/history/number_spelling.h"

namespace netsplit::check {
namespace {

// Reads the cell whose opening quote is at `at`, and moves `at` to the cell's last character.
// Returns false if the quote is malformed.
bool read_quoted_cell(std::string_view text, std::size_t& at, char separator, CsvRow& row) {
  std::string content;
  std::size_t i = at + 1;
  for (; i < text.size() && (text[i] != '"' || text.substr(i, 2) == "\"\""); ++i) {
    content += text[i];
    if (text[i] == '"') ++i;
  }
  const std::size_t end = text.find_first_not_of(separator == '\t' ? " \r" : " \t\r", i + 1);
  const bool ends_cell = end == text.npos || text[end] == separator || text[end] == '\n';
  if (i == text.size() || !ends_cell) {
    row.has_open_quote = row.has_open_quote || i == text.size() || content.contains('\n');
    return false;
  }
  row.cells.back() = std::move(content);
  row.quoted.push_back(row.cells.size() - 1);
  at = std::min(end, text.size()) - 1;
  return true;
}

std::string trimmed(const std::string& text) {
  const std::size_t from = text.find_first_not_of(" \t");
  if (from == std::string::npos) return {};
  return text.substr(from, text.find_last_not_of(" \t") + 1 - from);
}

std::string text_of(const std::string& words) {
  Datum text;
  text.kind = Datum::Kind::text;
  text.text = words;
  return written(text);
}

// Whether the whole cell is a value in EDN or JSON. A comment or a stray comma makes it a string.
bool is_notation(const std::string& cell) {
  const Result<std::string_view> text = EdnReader(cell, {}).datum_text();
  if (!text || text.value() != cell) return false;
  const Result<Datum> datum = EdnReader(cell, {}).datum();
  const bool is_tagged_atom = cell.starts_with('#') && cell.find_first_of("\"[({") == cell.npos;
  return datum.ok() && !is_tagged_atom;
}

// The cell in EDN. A bare word is a string, both alone and in a list. Numbers keep their spelling.
std::string value_of_cell(std::string cell) {
  if (cell.empty()) return "nil";
  if (whole_number(cell)) return cell;
  if (!is_notation(cell)) return text_of(cell);
  if (cell.contains('\n')) cell = written(EdnReader(cell, {}).datum().value());
  std::string edn;
  std::size_t copied = 0;
  for_each_atom(cell, [&](std::string_view atom) {
    if (atom.find_first_of(":#\"") == 0 || is_named_literal(atom) || canonical_number(atom)) return;
    const auto begin = static_cast<std::size_t>(atom.data() - cell.data());
    edn += cell.substr(copied, begin - copied) + text_of(std::string(atom));
    copied = begin + atom.size();
  });
  return edn + cell.substr(copied);
}

// `appends`: the history appends to strings, so that 0 and 1 make 01, which is not a number.
std::string edn_of_cell(const std::string& column, const std::string& content, bool is_quoted,
                        bool appends) {
  const std::string cell = trimmed(content);
  if (column == "type" || column == "f") return text_of(cell.substr(cell.starts_with(':') ? 1 : 0));
  const bool is_data = column == "value" || column == "key";
  if (is_data && is_quoted && cell != content && cell.find_first_of("[({") != 0)
    return text_of(content);
  const bool keeps_digits = is_data ? appends && column == "value" : !whole_number(cell);
  return keeps_digits && canonical_number(cell) ? text_of(cell) : value_of_cell(cell);
}

bool has_append(std::string_view rows, const std::vector<std::string>& columns, char separator) {
  if (!lower_case(rows).contains("append")) return false;
  const auto f =
      static_cast<std::size_t>(std::find(columns.begin(), columns.end(), "f") - columns.begin());
  for (std::size_t at = 0; at < rows.size();) {
    const std::vector<std::string> cells = read_csv_row(rows, at, separator).cells;
    if (f < cells.size() && lower_case(trimmed(cells[f])).ends_with("append")) return true;
  }
  return false;
}

}  // namespace

CsvRow read_csv_row(std::string_view text, std::size_t& at, char separator) {
  CsvRow row{std::vector<std::string>(1)};
  for (; at < text.size() && text[at] != '\n'; ++at) {
    const bool opens_cell = text[at] == '"' && row.cells.back().find_first_not_of(' ') == text.npos;
    if (opens_cell && read_quoted_cell(text, at, separator, row)) continue;
    if (text[at] == separator) {
      row.cells.emplace_back();
    } else if (text[at] != '\r') {
      row.cells.back() += text[at];
    }
  }
  at = std::min(at + 1, text.size());
  return row;
}

std::vector<std::string> csv_header(std::string_view line, char& separator) {
  for (const char candidate : {',', ';', '\t'}) {
    std::size_t at = 0;
    std::vector<std::string> columns = read_csv_row(line, at, candidate).cells;
    for (std::string& column : columns) {
      column = lower_case(trimmed(column));
      if (column.starts_with(':')) column.erase(0, 1);
      if (column == "function" || column == "op" || column == "operation") column = "f";
      if (column == "client") column = "process";
    }
    if (!std::ranges::contains(columns, "process") || !std::ranges::contains(columns, "type") ||
        !std::ranges::contains(columns, "f"))
      continue;
    separator = candidate;
    return columns;
  }
  return {};
}

Result<std::string> edn_of_csv(std::string_view rows, const std::vector<std::string>& columns,
                               char separator, std::string_view where, std::int64_t line) {
  const bool appends = has_append(rows, columns, separator);
  std::string edn;
  for (std::size_t at = 0; at < rows.size();) {
    const std::size_t begun = at;
    auto [cells, has_open_quote, quoted] = read_csv_row(rows, at, separator);
    const std::string_view row = rows.substr(begun, at - begun);
    const auto lines = static_cast<std::size_t>(std::count(row.begin(), row.end(), '\n'));
    if (has_open_quote) {
      if (at < rows.size()) return fault_at(where, line, "a quote in this row is never closed");
      // The file was cut off inside the last cell's quotes.
      std::size_t start = 0;
      cells =
          read_csv_row(std::string(row.substr(0, row.find('\n'))) + '"', start, separator).cells;
    }
    const bool empty = std::all_of(cells.begin(), cells.end(),
                                   [](const std::string& cell) { return trimmed(cell).empty(); });
    if (!empty && cells.size() > columns.size()) {
      return fault_at(where, line,
                      "this row has " + counted(cells.size(), "cell", "cells") +
                          ", but the header has " + counted(columns.size(), "column", "columns"));
    }
    if (!empty) {
      edn += "{";
      for (std::size_t i = 0; i < cells.size(); ++i) {
        const bool is_quoted = std::binary_search(quoted.begin(), quoted.end(), i);
        edn += text_of(columns[i]) + ": " + edn_of_cell(columns[i], cells[i], is_quoted, appends) +
               " ";
      }
      edn += "}";
    }
    edn += std::string(lines, '\n');
    line += static_cast<std::int64_t>(lines);
  }
  return edn;
}

}  // namespace netsplit::check
