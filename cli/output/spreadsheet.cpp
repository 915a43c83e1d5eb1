#include "cli/output/spreadsheet.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/base/plain_text.h"
#include "core/base/utf8.h"
#include "core/history/csv.h"

namespace netsplit::cli {
namespace {

bool is_non_ascii(char c) { return static_cast<unsigned char>(c) >= 0x80; }

// Bytes that are not UTF-8 are taken for Windows-1252, which Excel writes by default.
std::string as_utf8(std::string_view text) {
  constexpr std::u16string_view from_0x80 = u"€?‚ƒ„…†‡ˆ‰Š‹Œ?Ž??‘’“”•–—˜™š›œ?žŸ";
  std::string result;
  while (!text.empty()) {
    const std::size_t size = first_character_size(text);
    if (size == 1 && is_non_ascii(text[0])) {
      const unsigned byte = static_cast<unsigned char>(text[0]);
      append_utf8(result, byte < 0xA0 ? from_0x80[byte - 0x80] : byte);
    } else {
      result += text.substr(0, size);
    }
    text.remove_prefix(size);
  }
  return result;
}

// Judges by the lines from the first one with the sample onwards, since a title may come before.
char separator_of(std::string_view text, std::string_view sample) {
  constexpr std::string_view candidates = ",;\t";
  if (const std::size_t at = text.find(sample); at != text.npos)
    text.remove_prefix(text.rfind('\n', at) + 1);
  std::size_t counts[3] = {};
  bool is_quoted = false;
  for (const char c : text) {
    is_quoted = c == '"' ? !is_quoted : is_quoted && c != '\n';
    if (const std::size_t at = candidates.find(c); at != candidates.npos && !is_quoted)
      ++counts[at];
  }
  // Commas also occur in the cells of a file with another separator, but not the other way round.
  const auto lines = static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n'));
  if (counts[2] > lines / 2) return '\t';
  return counts[1] > lines / 2 ? ';' : ',';
}

// A spreadsheet would drop the zeros of "007", expand "1E5" and round a long number.
bool is_altered_as_number(const std::string& cell) {
  if (cell.size() < 2 || cell.find_first_not_of("0123456789eE") != cell.npos || cell[0] > '9')
    return false;
  return cell[0] == '0' || cell.size() > 15 || cell.find_first_of("eE") != cell.npos;
}

}  // namespace

std::vector<SpreadsheetRow> read_spreadsheet(std::string_view bytes, std::string_view sample) {
  std::string text = as_utf8(plain_text(bytes));
  const char separator = separator_of(text, sample);
  if (text.starts_with("sep=")) text.erase(0, text.find('\n'));
  std::vector<SpreadsheetRow> rows;
  for (std::size_t at = 0; at < text.size();)
    rows.push_back(check::read_csv_row(text, at, separator).cells);
  return rows;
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
