// The lexer for JavaScript text, and the search for imports that uses it.
#include "core/run/script_tokens.h"

#include <doctest/doctest.h>

#include <string>

#include "core/run/script_bundle.h"

namespace netsplit::test::script_tokens_test {
namespace {

// The tokens with a space after each, and the texts in angle brackets.
std::string spelled(std::string_view source) {
  std::string all;
  for (const SourceToken& token : SourceTokens(source)) {
    const std::string text(token.text);
    all += token.kind == SourceToken::Kind::text ? "<" + text + "> " : text + " ";
  }
  return all;
}

}  // namespace

TEST_CASE("script tokens: comments, strings, templates and regular expressions hide brackets") {
  CHECK(spelled("a /* { */ 1.5 // }\n'\\'{'") == "a 1.5 <\\'{> ");
  CHECK(spelled("`a${ { b: `c` } }d`") == "<a> { b : <c> } <d> ");
  CHECK(spelled("return /[/]{/ ; a / b / c") == "return <[/]{> ; a / b / c ");
  CHECK(spelled("f(i++ / 2)") == "f ( i + + / 2 ) ");
  CHECK(spelled("`a${/'/.test(b)}` / 2") == "<a> <'> . test ( b ) <> / 2 ");
}

TEST_CASE("script tokens: a source may end anywhere") {
  const std::string source = "f({ a: `b${'c\\n'}`, d: /e\\// /* f */ })) // g";
  for (std::size_t size = 0; size <= source.size(); ++size) {
    const std::string start = source.substr(0, size);
    const SourceTokens tokens(start);
    for (TokenIndex i = -1; i <= tokens.size(); ++i) CHECK(tokens.partner(tokens.partner(i)) == i);
  }
}

TEST_CASE("script tokens: imports are found in any layout, but not in comments or templates") {
  std::string paths;
  const auto read = [&](const std::string& path) {
    paths += path + " ";
    return Result<std::string>(std::string(path == "lib/a.js" ? "import './c.js';" : ""));
  };
  CHECK(
      with_imported_files("import { A } from\n './lib/a.js'; import './b.js';\n"
                          "/*\nimport './no.js'\n*/ `\nimport './no.js'\n`",
                          read));
  CHECK(paths == "lib/a.js b.js lib/c.js ");
}

}  // namespace netsplit::test::script_tokens_test
