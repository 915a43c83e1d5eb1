// What turns a scenario into a playground: the window starts it at once, lets it run without an
// end, and offers its controls and suggestions. docs/lessons.md describes the keys.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/run/parameter.h"
#include "core/run/protocol_info.h"
#include "core/run/setup.h"
#include "core/scenario/lesson_step.h"

namespace netsplit {

// A setting that is always visible: a parameter, or "network.latency" or "network.loss".
struct Knob {
  std::string name;
  std::string label;
  std::vector<std::int64_t> values;  // to choose from; empty means a range around the scenario's
  friend bool operator==(const Knob&, const Knob&) = default;
};

// A fault that the user can inject with one click.
struct Suggestion {
  std::string title;
  std::string when;              // waits until a node that is up has this state; empty means now
  std::optional<Action> strike;  // what then happens to that node
  std::vector<Input> then;       // `at_us` and `by_hand` mean nothing here
  Time for_us = 0;               // the faults are ended after this time; 0 means that they stay
  friend bool operator==(const Suggestion&, const Suggestion&) = default;
};

// A question that playing answers. The lesson view shows a playground that has one.
struct Exercise {
  LessonStep prompt;  // the question as its title, with a text, highlights and terms
  std::string answer;
  std::vector<Action> tools;  // what a click does: at most one for a node, a link and a message
  friend bool operator==(const Exercise&, const Exercise&) = default;
};

enum class ToolTarget : std::uint8_t { node, link, message };

constexpr bool is_message_move(Action action) {
  return action >= Action::drop && action <= Action::alter;
}

constexpr ToolTarget target_of_tool(Action tool) {
  if (tool == Action::cut) return ToolTarget::link;
  return is_message_move(tool) ? ToolTarget::message : ToolTarget::node;
}

struct Playground {
  Time start_us = 0;  // the window skips the system's start-up before this time
  std::vector<Knob> knobs;
  std::vector<Suggestion> suggestions;
  std::optional<Exercise> exercise;
  friend bool operator==(const Playground&, const Playground&) = default;
};

// The protocol's parameters and the two network settings can be read and set alike.
// Returns null for an unknown name.
const ParameterInfo* find_setting(const ProtocolInfo& protocol, std::string_view name);
std::int64_t setting_value(const Setup& setup, const ParameterInfo& info);
void set_setting(Setup& setup, const ParameterInfo& info, std::int64_t value);

}  // namespace netsplit
