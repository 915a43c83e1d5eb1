// What a lesson is made of, as data: steps tied to the run, what they speak of, what they wait for,
// and questions whose answers are read off the run. lesson.h holds them against one.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/run/input.h"
#include "core/run/property.h"
#include "core/run/trace/event.h"

namespace netsplit {

// Something that happens in a run: a property comes to stand so, or else an event. Parts of an
// event that are empty fit any.
struct Occurrence {
  std::string property;  // "": an event
  PropertyStatus standing = PropertyStatus::violated;
  EventKind event{};
  std::string node;
  std::string peer;        // of messages and links, the other end
  std::string label;       // as the trace names it: "Granted", "lease_over", "ok", "cut"
  std::string unless_set;  // a field of the message, timer or request that must not be true
  friend bool operator==(const Occurrence&, const Occurrence&) = default;
};

// What the reader is asked to do: an input of their own, or a parameter to set.
struct Task {
  std::optional<Input> input;  // `at_us` and `by_hand` mean nothing here
  std::string parameter;       // when there is no input
  std::int64_t value = 0;
  friend bool operator==(const Task&, const Task&) = default;
};

// What a step speaks of.
struct Highlight {
  enum class Kind : std::uint8_t { node, link, field, property, message, panel, view };
  Kind kind{};
  std::string node;   // of a node or a field; a link's first end; a message's sender
  std::string other;  // a link's second end; a message's receiver
  std::string name;   // a field ("disk.value"), a property, a message's type, a panel, a view
  std::optional<Time> since_us = {};  // where the space-time diagram begins
  friend bool operator==(const Highlight&, const Highlight&) = default;
};

// Where the answer to a question stands in the run, at a moment.
struct Reveal {
  enum class Kind : std::uint8_t {
    none,
    field,      // of `node`: as the inspector shows it
    property,   // the first of two answers when it holds, the second when it is violated
    happened,   // the first of two answers when `happened` has been by then, else the second
    meter,      // the number that the run has counted under `name`
    messages,   // how many were sent that fit `from`, `to`, `label`
    operation,  // what became of an operation of the client `node`: "ok", "failed", …
    result,     // … and with which number it was answered
  };
  Kind kind = Kind::none;
  std::string node;         // messages: the sender
  std::string peer;         // messages: the receiver
  std::string name;         // of the field, property, meter or message's type
  std::int64_t number = 1;  // which of the client's operations, from 1
  Occurrence happened;
  Time at_us = 0;
  // What the run must say for each of the answers; empty: the answers themselves.
  std::vector<std::string> values;
  friend bool operator==(const Reveal&, const Reveal&) = default;
};

// A step begins at its moment and, where it names one, with an occurrence from then on. It lasts
// until the next one begins, and not before the reader has done what it asks for.
struct LessonStep {
  std::string title;
  std::string text;
  Time at_us = 0;
  std::optional<Occurrence> when;
  std::vector<Highlight> highlight;
  std::string question;  // predict-then-reveal: "" when there is none
  std::vector<std::string> answers;
  Reveal reveal;
  std::optional<Task> wait;
  std::string button;                     // the task's label; empty: made from the action
  std::vector<std::string> explanations;  // one for each answer, or none
  std::vector<std::string> terms;         // glossary entries that the text links to
  friend bool operator==(const LessonStep&, const LessonStep&) = default;
};

// The end of a lesson. A lesson has none when `text` is empty.
struct Takeaway {
  std::string text;     // the conclusion, in two sentences
  std::string used_in;  // where real systems meet or apply it
  std::string source;   // one thing to read
  std::string url;      // of the source: empty, or starting with "https://"
  friend bool operator==(const Takeaway&, const Takeaway&) = default;
};

// What places an event along a node's line.
enum class DiagramAxis : std::uint8_t { true_time, wall_clock, logical };

// What the space-time diagram of a lesson or a playground shows.
struct DiagramDetail {
  DiagramAxis axis = DiagramAxis::true_time;
  std::vector<std::string> nodes;     // from top to bottom; empty means all
  std::vector<std::string> messages;  // by type; empty means all that are not hidden
  friend bool operator==(const DiagramDetail&, const DiagramDetail&) = default;
};

// How much of a run the lesson view draws. The lab always draws all of it.
struct LessonDetail {
  using Names = std::optional<std::vector<std::string>>;  // without a list, all are drawn
  Names fields;                              // on nodes and messages, by their last name: "term"
  Names timers;                              // as rings
  std::vector<std::string> views;            // in place of the scenario's choice
  std::vector<std::string> hidden_messages;  // background traffic, by type
  std::map<std::string, std::string> names;  // in labels, in place of a type or a field
  bool captions = true;
  DiagramDetail diagram;
  friend bool operator==(const LessonDetail&, const LessonDetail&) = default;
};

// A one-key jump to the moment where it gets interesting, and what is then done there.
struct Staging {
  std::string title;
  Time at_us = 0;
  std::optional<Occurrence> when;  // the first from `at_us` on
  std::vector<Input> then;         // `at_us` and `by_hand` mean nothing here
  friend bool operator==(const Staging&, const Staging&) = default;
};

// The panels that a step may point at.
const std::vector<std::string>& panel_names();

}  // namespace netsplit
