// Scenario files and share links in the forms that editors, shells, chat and mail give them.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "core/base/plain_text.h"
#include "core/library/library.h"
#include "core/library/share_link.h"

namespace netsplit::test::saved_text_test {
namespace {

std::string replaced(const std::string& text, char from, const std::string& to) {
  std::string result;
  for (const char c : text) result += c == from ? to : std::string(1, c);
  return result;
}

std::string as_utf16(std::u16string_view text, bool big_endian) {
  std::string bytes;
  for (const char16_t unit : text) {
    bytes += static_cast<char>(big_endian ? unit >> 8 : unit & 255);
    bytes += static_cast<char>(big_endian ? unit & 255 : unit >> 8);
  }
  return bytes;
}

// The text, or why there is none.
std::string decoded(const std::string& bytes) {
  const Result<std::string> text = plain_text(bytes, "a.txt");
  return text ? text.value() : text.error();
}

std::string wrapped(const std::string& text, const std::string& separator) {
  std::string result;
  for (std::size_t at = 0; at < text.size(); at += 20)
    result += (at == 0 ? "" : separator) + text.substr(at, 20);
  return result;
}

}  // namespace

TEST_CASE("plain text: UTF-16, byte order marks, CRLF and CR become UTF-8 with LF") {
  for (const bool big_endian : {false, true})
    CHECK(decoded(as_utf16(u"\uFEFFaß€\U0001F600\r\n", big_endian)) == "aß€\U0001F600\n");
  CHECK(decoded("\uFEFFa\r\n\r\nb\r") == "a\n\nb\n");
  CHECK(decoded("\U0001F600") == "\U0001F600");
  CHECK(decoded("").empty());
}

TEST_CASE("plain text: any other encoding is refused with its cause, and never guessed") {
  CHECK(decoded("a\rJ\xfcrgen") ==
        "a.txt: the file is not UTF-8 (line 2 has an invalid byte); save it as UTF-8");
  for (const char* invalid : {"caf\xc3", "\xc0\xaf", "\xed\xa0\x80", "\xf4\x90\x80\x80"})
    CHECK(decoded(invalid).contains("is not UTF-8"));
  for (const bool big_endian : {false, true}) {
    CHECK(decoded(as_utf16(u"{}\r\n", big_endian)).contains("UTF-16 without a byte-order mark"));
    for (const char16_t* lone_surrogate : {u"\uFEFF\xD800x", u"\uFEFFx\xD800", u"\uFEFF\xDC00x"})
      CHECK(decoded(as_utf16(lone_surrogate, big_endian)).contains("is not UTF-16"));
    CHECK(decoded(as_utf16(u"\uFEFFab", big_endian) + "c").contains("is not UTF-16"));
  }
  CHECK(decoded(std::string("\xff\xfe\0\0a\0\0\0", 8)).contains("UTF-32"));
}

TEST_CASE("scenario files: one saved on Windows is the same scenario") {
  const std::string text = R"({"protocol": "gossip",
  "nodes": [{"name": "n", "role": "peer", "count": 3}]})";
  const Result<Scenario> expected = parse_scenario(text, "a.json");
  REQUIRE_MESSAGE(expected.ok(), expected.error());
  const std::string crlf = replaced(text, '\n', "\r\n");
  const Result<Scenario> read = parse_scenario(
      as_utf16(u"\uFEFF" + std::u16string(crlf.begin(), crlf.end()), false), "a.json");
  REQUIRE_MESSAGE(read.ok(), read.error());
  CHECK(read.value() == expected.value());
}

TEST_CASE("scenario files: a refusal names comments, curly quotes and no-break spaces") {
  const auto refusal = [](const char* text) { return parse_scenario(text, "a.json").error(); };
  CHECK(refusal("{\n  // mine\n}") ==
        "a.json: line 2, column 3: not JSON: this is a comment; JSON has none");
  CHECK(refusal("{\u201Cprotocol\u201D: 1}").find("a curly quotation mark") != std::string::npos);
  CHECK(refusal("{'protocol': 1}").find("a single quotation mark") != std::string::npos);
  CHECK(refusal("{\"protocol\":\u00A01}").find("a no-break space") != std::string::npos);
}

TEST_CASE("share links: one that chat or mail has mangled opens, and a damaged one does not") {
  ShareLink link;
  link.scenario = *find_scenario("lock-gc-pause");
  link.scenario.summary = "A summary that is long enough to make the link span several lines.";
  const std::string text = encode_share_link(link).value();
  const std::string url = "https://example.org/lab/" + text;
  const auto forms = [](const std::string& whole) {
    return std::vector<std::string>{
        whole + ".",
        "(" + whole + ")",
        "<" + whole + ">",
        "[this run](" + whole + "), please",
        "See " + whole + " and tell me why",
        "_" + whole + "_",
        wrapped(whole, "\r\n"),
        wrapped(whole, "\n> ") + "\n> Thanks",
        wrapped(whole, "=\n"),
        wrapped(whole, "%20"),
        wrapped(whole, "\u200B"),
        replaced(whole, '_', "\\_"),
        "https://example.com/?u=" + replaced(whole, '#', "%23") + "&a=1"};
  };
  for (const std::string& mangled : forms(url)) {
    CAPTURE(mangled);
    const Result<ShareLink> read = decode_share_link(mangled);
    REQUIRE_MESSAGE(read.ok(), read.error());
    CHECK(read.value() == link);
  }
  for (const std::string& mangled : forms(url.substr(0, 50) + url.substr(54)))
    CHECK_MESSAGE(!decode_share_link(mangled).ok(), mangled);
}

}  // namespace netsplit::test::saved_text_test
