// Prints the page's texts in every language as a script, texts.js: run under Node when the site is
// built. So the catalogue is the only place that has them, and the page speaks before its program
// has arrived.
#include <cstdio>
#include <string_view>

#include "ui/text/page_english.h"
#include "ui/text/page_german.h"
#include "ui/text/strings.h"

using namespace netsplit::ui;

namespace {

void quoted(std::string_view text) {
  std::putchar('\'');
  for (const char c : text) {
    if (c == '\'' || c == '\\' || c == '\n') std::putchar('\\');
    std::putchar(c == '\n' ? 'n' : c);
  }
  std::putchar('\'');
}

void text(std::string_view name, std::string_view value) {
  std::printf("    %.*s: ", static_cast<int>(name.size()), name.data());
  quoted(value);
  std::puts(",");
}

}  // namespace

int main() {
  std::puts("// Written when the site was built, from the catalogue in ui/text.");
  std::puts("'use strict';\nvar netsplit_texts = {");
  for (std::size_t i = 0; i < languages.size(); ++i) {
    const PageStrings& page = i == 0 ? page_in_english : page_in_german;
    std::printf("  %.*s: {\n", static_cast<int>(languages[i].code.size()),
                languages[i].code.data());
#define NETSPLIT_PAGE_TEXT(name) text(#name, page.name);
    NETSPLIT_PAGE_TEXTS(NETSPLIT_PAGE_TEXT)
#undef NETSPLIT_PAGE_TEXT
    std::puts("  },");
  }
  std::puts("};");
  return 0;
}
