// Fields that take text or one of a few choices. What does not fit is refused by one sentence below
// the field, and what was typed stays to be mended.
#pragma once

#include <map>
#include <span>
#include <string>
#include <string_view>

#include "ui/text/translation.h"
#include "ui/toolkit/widgets.h"

namespace netsplit::ui {

struct Inputs {
  std::string active;  // the field that is being typed into
  std::string typed;
  std::string asked;  // a field that shall take the keyboard
  struct Refusal {
    std::string text;      // what was typed
    std::string sentence;  // what was expected
  };
  std::map<std::string, Refusal> refused;  // by field
  bool by_enter = false;                   // how the last field was left

  // Whoever pressed Enter goes on typing in it: the next letters are no shortcuts.
  void refuse(const std::string& name, std::string text, const Phrase& sentence) {
    if (by_enter) asked = name;
    refused[name] = {std::move(text), translated(sentence)};
  }
};

// True when something else was entered: by Enter, or by leaving the field. `entered` is only then
// written to. The caller refuses it or takes it.
bool text_field(Controls& controls, Inputs& fields, const std::string& name, const Rect& rect,
                std::string_view shown, std::string& entered, Type type = Type::mono,
                std::string_view hint = {});
// The sentence of a refused field, if any, below it.
void refusal(Inputs& fields, const std::string& name, Column& column);

// A field whose every letter counts at once; `text` is what stands in it. True on Enter.
bool search_field(Controls& controls, std::string_view name, const Rect& rect,
                  std::string_view hint, std::span<char> text);

// One of a few choices, all shown side by side; the chosen one's number, or the pressed one's.
std::size_t segments(Controls& controls, const std::string& name, const Rect& rect,
                     std::span<const std::string> choices, std::size_t chosen);
// One of many choices, in a menu that opens below.
std::size_t dropdown(Controls& controls, const std::string& name, const Rect& rect,
                     std::span<const std::string> choices, std::size_t chosen);
// On or off.
bool toggle(Controls& controls, const std::string& name, const Rect& rect, bool on);

}  // namespace netsplit::ui
