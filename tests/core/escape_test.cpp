#include "core/base/escape.h"

#include <doctest/doctest.h>

#include <string>

namespace netsplit::test::escape_test {

TEST_CASE("escape: XML markup becomes entities and other text is unchanged") {
  CHECK(xml_escaped("<a href=\"x\">&</a>") == "&lt;a href=&quot;x&quot;&gt;&amp;&lt;/a&gt;");
  CHECK(xml_escaped("one\ttwo\nthree") == "one&#9;two&#10;three");
  CHECK(xml_escaped("Zoë 東京 🙂") == "Zoë 東京 🙂");
}

TEST_CASE("escape: XML gets no forbidden character and no invalid UTF-8") {
  CHECK(xml_escaped(std::string("a\0b\x1b", 4)) == "a\uFFFDb\uFFFD");
  CHECK(xml_escaped("\xef\xbf\xbf") == "\uFFFD");              // U+FFFF
  CHECK(xml_escaped("\xe6\x9d") == "\uFFFD\uFFFD");            // truncated
  CHECK(xml_escaped("\xe0\x80\xbc") == "\uFFFD\uFFFD\uFFFD");  // an overlong "<"
  CHECK(xml_escaped("\xed\xa0\x80") == "\uFFFD\uFFFD\uFFFD");  // a surrogate
}

TEST_CASE("escape: a shell word is quoted only when it needs quotes") {
  CHECK(shell_quoted("lease=2s") == "lease=2s");
  CHECK(shell_quoted("") == "''");
  CHECK(shell_quoted("#v1.abc") == "'#v1.abc'");
  CHECK(shell_quoted("$(rm x)") == "'$(rm x)'");
  CHECK(shell_quoted("it's") == "'it'\\''s'");
}

}  // namespace netsplit::test::escape_test
