// The CSV reader that histories and tables of submissions share.
#include "core/history/csv.h"

#include <doctest/doctest.h>

#include <string>

namespace netsplit::test::csv_test {
namespace {

std::string cells_of(std::string_view text) {
  std::string all;
  for (std::size_t at = 0; at < text.size(); all += "/") {
    for (const std::string& cell : check::read_csv_row(text, at, ',').cells)
      all += "<" + cell + ">";
  }
  return all;
}

}  // namespace

TEST_CASE("csv: a quoted cell may contain separators, line breaks and doubled quotes") {
  CHECK(cells_of("a, \"b,\n\"\"c\"\"\" ,\r\n\"\"") == "<a><b,\n\"c\"><>/<>/");
}

TEST_CASE("csv: a stray quote does not swallow the rows after it") {
  CHECK(cells_of("\"a,b\n\"c\",d\n\"") == "<\"a><b>/<c><d>/<\">/");
}

TEST_CASE("csv: an open quote is an error in a history, except in its last row") {
  const auto edn = [](const char* rows) {
    return check::edn_of_csv(rows, {"a", "b"}, ',', "h", 2);
  };
  CHECK(edn("1,2\n1,\"[2, 3]\n").value() == edn("1,2\n1,\"[2, 3]\"\t\n").value());
  CHECK(edn("1,\"2").value() == edn("1,2").value());
  CHECK(edn("1,\"x\n1,2\n").error().ends_with("a quote in this row is never closed"));
}

}  // namespace netsplit::test::csv_test
