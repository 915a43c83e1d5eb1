#include "core/history/csv.h"

#include <algorithm>
#include <utility>

#include "core/base/names.h"
#include "core/history/edn.h"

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
    row.has_open_quote =
        row.has_open_quote || i == text.size() || content.find('\n') != content.npos;
    return false;
  }
  row.cells.back() = std::move(content);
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

// The cell as a value: whole in EDN or JSON, or else a text.
std::string value_of_cell(const std::string& cell) {
  if (cell.empty()) return "nil";
  EdnReader reader(cell, {});
  const Result<Datum> datum = reader.datum();
  if (datum.ok() && !reader.more() && datum.value().kind != Datum::Kind::word)
    return written(datum.value());
  return text_of(cell);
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
      column = trimmed(column);
      if (column.starts_with(':')) column.erase(0, 1);
      for (char& c : column) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
      if (column == "function" || column == "op" || column == "operation") column = "f";
      if (column == "client") column = "process";
    }
    const auto has = [&](const char* name) {
      return std::find(columns.begin(), columns.end(), name) != columns.end();
    };
    if (!has("process") || !has("type") || !has("f")) continue;
    separator = candidate;
    return columns;
  }
  return {};
}

Result<std::string> edn_of_csv(std::string_view rows, const std::vector<std::string>& columns,
                               char separator, std::string_view where, std::int64_t line) {
  std::string edn;
  for (std::size_t at = 0; at < rows.size();) {
    const std::size_t begun = at;
    auto [cells, has_open_quote] = read_csv_row(rows, at, separator);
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
        std::string cell = trimmed(cells[i]);
        const bool is_name = columns[i] == "type" || columns[i] == "f";
        if (is_name && cell.starts_with(':')) cell.erase(0, 1);
        edn += text_of(columns[i]) + ": " + (is_name ? text_of(cell) : value_of_cell(cell)) + " ";
      }
      edn += "}";
    }
    edn += std::string(lines, '\n');
    line += static_cast<std::int64_t>(lines);
  }
  return edn;
}

}  // namespace netsplit::check
