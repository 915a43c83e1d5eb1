// What the desktop app draws over the window: modal questions, and a banner for an error that must
// stay visible.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "ui/toolkit/inputs.h"

namespace netsplit::ui {

struct Prompt {
  struct Answer {
    std::string name;  // of the control
    std::string_view label;
    std::function<void()> act = {};
  };
  std::string title;
  std::string text;
  // Enter chooses the first answer, and Escape the one named "cancel".
  std::vector<Answer> answers = {};
  // If set, the prompt has a text field, whose contents an answer finds in Prompts::typed().
  std::optional<std::string> field = {};
};

Prompt::Answer cancel_answer();

class Prompts {
 public:
  // The prompt covers those that are open, until it is answered.
  void ask(Prompt prompt);
  void close();  // the topmost prompt
  const Prompt* top() const { return open_.empty() ? nullptr : &open_.back(); }
  const std::string& typed() const { return typed_; }

  void show_error(std::string text);  // an empty text removes the banner
  const std::string& error() const { return error_; }

  // Call it before the rest of the frame. While a prompt is open, the rest sees no keys.
  void draw();
  bool is_settling() const { return frames_due_ > 0; }
  const Controls& controls() const { return controls_; }

 private:
  void start_afresh();
  void draw_banner();
  // Returns the chosen answer.
  std::optional<Prompt::Answer> draw_prompt(const Prompt& prompt);

  std::vector<Prompt> open_;
  std::string error_;
  std::string typed_;
  Controls controls_;
  Inputs fields_;
  int frames_due_ = 0;  // Dear ImGui needs a few frames to show and focus a new window
};

}  // namespace netsplit::ui
