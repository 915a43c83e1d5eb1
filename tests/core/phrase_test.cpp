#include "core/base/phrase.h"

#include <doctest/doctest.h>

#include <string>

#include "core/base/row_text.h"

namespace netsplit::test::phrase_test {
namespace {

Row leaf(const char* name, const char* text, Hint hint = Hint::number) {
  return {name, hint, text, 0, {}};
}
Row parent(const char* name, std::vector<Row> children, Hint hint = Hint::group) {
  return {name, hint, "", 0, std::move(children)};
}

}  // namespace

TEST_CASE("phrase: braces in an argument stay text, and only counts get separators") {
  CHECK(phrase("{} to {}", {"{}", 12345}).english() == "{} to 12345");
  CHECK(plural(1, "{} state", "{} states").english() == "1 state");
  CHECK(plural(1234567, "{} run {}", "{} runs {}", {"ago"}).english() == "1,234,567 runs ago");
}

TEST_CASE("phrase: encoding keeps the structure, and damaged input is refused") {
  const Phrase whole = phrase("{}: {}", {supplied("a:1"), plural(2000, "{} a", "{} b")}) + " v0:1:";
  const std::string text = encode_phrase(whole);
  const std::optional<Phrase> decoded = decode_phrase(text);
  REQUIRE(decoded);
  CHECK(decoded.value().english() == "a:1: 2,000 b v0:1:");
  CHECK(encode_phrase(decoded.value()) == text);
  for (std::size_t size = 0; size < text.size(); ++size)
    CHECK(!decode_phrase(text.substr(0, size)));
  CHECK(!decode_phrase(text + "v"));
  std::string nested;
  for (int depth = 0; depth < 100'000; ++depth) nested += "q1:0:";
  CHECK(!decode_phrase(nested + "v0:0:"));
}

TEST_CASE("phrase: a message prints its fields by name") {
  const Row entries = parent("entries", {parent("[0]", {leaf("term", "1")})}, Hint::list);
  const Row content =
      parent("", {leaf("lease_us", "5 s", Hint::time), leaf("owner", "none"), entries});
  CHECK(with_fields("Append", content).english() ==
        "Append(lease=5 s, owner=none, entries=[{term=1}])");
  CHECK(with_fields("Ping", parent("", {})).english() == "Ping");
}

TEST_CASE("phrase: only the changed fields of a node are listed, with their paths") {
  const Row before = parent("", {leaf("id", "1"), parent("disk", {leaf("term", "1")}),
                                 parent("votes", {leaf("a", "1")})});
  const Row after = parent("", {leaf("id", "1"), parent("disk", {leaf("term", "2")}),
                                parent("votes", {leaf("b", "2")})});
  CHECK(changed_fields(before, after).english() ==
        "disk.term: 1 → 2; votes.b: none → 2; votes.a: 1 → none");
  CHECK(changed_fields(before, before).empty());
}

}  // namespace netsplit::test::phrase_test
