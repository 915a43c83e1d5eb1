// The page's catalogues. Their texts stand one after the other and are found when they are first
// asked for: a table of their addresses would hardly compress.
#include "ui/text/catalogues.h"

namespace netsplit::ui {

// By language; a zero ends each text. Written by web/tool.
extern const char* const joined_texts[];

namespace {

// Without the page's own texts, which it has in a script.
Strings taken_apart(Language language) {
  Texts texts;
  const char* next = joined_texts[static_cast<int>(language)];
  for (std::size_t i = 0; i < texts_of_window; ++i) {
    texts[i] = next;
    next += texts[i].size() + 1;
  }
  return __builtin_bit_cast(Strings, texts);
}

}  // namespace

const Strings& english() {
  static const Strings all = taken_apart(Language::english);
  return all;
}

const Strings& german() {
  static const Strings all = taken_apart(Language::german);
  return all;
}

}  // namespace netsplit::ui
