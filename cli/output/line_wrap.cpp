#include "cli/output/line_wrap.h"

#include <algorithm>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <sstream>

#include "cli/shared/common.h"
#include "core/base/platform/platform.h"

namespace netsplit::cli {
namespace {

constexpr std::size_t label_columns_max = 18;
constexpr std::size_t terminal_columns_min = 40;

// Zero if standard output is not a terminal, or the terminal does not report its size.
std::size_t terminal_columns() {
  if (!platform::is_terminal(stdout)) return 0;
  if (const char* text = std::getenv("COLUMNS")) {
    const Result<std::uint64_t> columns = number_in_range("COLUMNS", text, 1, UINT16_MAX);
    if (columns) return static_cast<std::size_t>(columns.value());
  }
  return platform::terminal_width();
}

// The indentation, with a label or a step number if two spaces follow it, or with a verdict mark.
std::string_view prefix_of(std::string_view line) {
  for (const std::string_view mark : {"✓ ", "✗ ", "? "}) {
    if (line.starts_with(mark)) return mark;
  }
  const std::size_t indent = std::min(line.find_first_not_of(' '), line.size());
  const std::size_t body = line.find_first_not_of(' ', line.find("  ", indent));
  return line.substr(0, body <= label_columns_max ? body : indent);
}

bool must_stay_whole(std::string_view body) {
  return body.starts_with("netsplit ") || body.contains(", run netsplit ") ||
         body.starts_with('{') || body.contains("#v1.") || body.contains("  ");
}

}  // namespace

std::string wrap_words(std::string_view prefix, std::string_view text, std::size_t columns) {
  const std::size_t indent = columns_of(prefix);
  std::string lines;
  std::string line(prefix);
  std::istringstream stream{std::string(text)};
  for (std::string word; stream >> word;) {
    if (std::string value; word == "[default:" && stream >> value) word += " " + value;
    if (columns_of(line) > indent && columns_of(line) + 1 + columns_of(word) > columns) {
      lines += line + "\n";
      line.assign(indent, ' ');
    }
    line += (columns_of(line) > indent ? " " : "") + word;
  }
  return lines + line + "\n";
}

void print_report(std::string_view report, bool coloured) {
  const std::size_t columns = terminal_columns();
  if (columns < terminal_columns_min) return print(report, coloured);
  std::string text;
  std::istringstream stream{std::string(report)};
  for (std::string line; std::getline(stream, line);) {
    const std::string_view prefix = prefix_of(line);
    const std::string_view body = std::string_view(line).substr(prefix.size());
    text += columns_of(line) <= columns || must_stay_whole(body)
                ? line + "\n"
                : wrap_words(prefix, body, columns);
  }
  print(text, coloured);
}

}  // namespace netsplit::cli
