// What must hold, and the witness when it does not.
#pragma once

#include <concepts>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/fields.h"
#include "core/base/ids.h"
#include "core/base/phrase.h"
#include "core/base/time.h"

namespace netsplit {

enum class PropertyKind : std::uint8_t {
  always,     // checked after every step
  finally,    // checked when nothing is left to happen, or at the end of the run
  sometimes,  // must be seen at least once by the end
  budget,     // a measured number that must stay within a limit, checked at the end
};

// Says that a verdict reports an error in a script, and not a violation by the protocol.
struct ScriptError {
  enum class Kind : std::uint8_t { none, in_property, in_handler };
  Kind kind = Kind::none;
  std::int32_t line = 0;  // in the bundled source; 0 if it is unknown
  std::int32_t column = 0;
  bool is_refusal = false;  // the code is not wrong, but Netsplit cannot test it
  friend bool operator==(const ScriptError&, const ScriptError&) = default;
};

// One look of a property at the world. `why` names nodes, fields and values in one sentence.
// What to do about a violation. Only the built-in comparison with reference runs says so.
struct Advice {
  std::string fix;
  std::string accept;  // the code that would accept the violation instead
  FIELDS(fix, accept)
};

struct Verdict {
  bool holds = true;
  std::string why;
  std::vector<NodeId> nodes;
  std::vector<EventIndex> events;
  std::int64_t measured = 0;  // of a budget, in the unit of its sentence
  bool decided = true;        // false: a limit stopped the judging, and `holds` says nothing
  std::shared_ptr<const Phrase> why_source =
      nullptr;  // the Phrase that `why` was made from, if any
  ScriptError error = {};
  Advice advice = {};

  // `why` in the form that the window translates. If `why` was given as a string or was changed
  // afterwards, the result is supplied(why).
  Phrase why_phrase() const;
};

inline Verdict holds() { return {}; }
inline Verdict violated(std::string why, std::vector<NodeId> nodes = {},
                        std::vector<EventIndex> events = {}) {
  return Verdict{false, std::move(why), std::move(nodes), std::move(events)};
}
inline Verdict undecided(std::string why) {
  return Verdict{true, std::move(why), {}, {}, 0, false};
}
// For *sometimes*: the moment has come.
inline Verdict seen(std::string why, std::vector<NodeId> nodes = {}) {
  return Verdict{true, std::move(why), std::move(nodes), {}};
}
inline Verdict not_seen() { return Verdict{false, {}, {}, {}}; }
inline Verdict measured(std::int64_t value, std::int64_t limit, std::string why) {
  return Verdict{value <= limit, std::move(why), {}, {}, value};
}

namespace detail {
Verdict phrased_verdict(bool holds, Phrase&& why, std::vector<NodeId>&& nodes,
                        std::vector<EventIndex>&& events);
}  // namespace detail

// The same with a Phrase, which the window translates by its format string. These are templates so
// that a call with a string literal, which also converts to a Phrase, stays unambiguous.
template <std::same_as<Phrase> Text>
Verdict violated(Text why, std::vector<NodeId> nodes = {}, std::vector<EventIndex> events = {}) {
  return detail::phrased_verdict(false, std::move(why), std::move(nodes), std::move(events));
}
template <std::same_as<Phrase> Text>
Verdict seen(Text why, std::vector<NodeId> nodes = {}) {
  return detail::phrased_verdict(true, std::move(why), std::move(nodes), {});
}
template <std::same_as<Phrase> Text>
Verdict undecided(Text why) {
  Verdict verdict = detail::phrased_verdict(true, std::move(why), {}, {});
  verdict.decided = false;
  return verdict;
}
template <std::same_as<Phrase> Text>
Verdict measured(std::int64_t value, std::int64_t limit, Text why) {
  Verdict verdict = detail::phrased_verdict(value <= limit, std::move(why), {}, {});
  verdict.measured = value;
  return verdict;
}

enum class PropertyStatus : std::uint8_t {
  open,   // not decided yet, or (always) a limit stopped the judging
  holds,  // always: so far; the others: decided
  violated,
};

// A property of a run, as it stands after the steps so far.
struct PropertyState {
  std::string_view name;
  std::string_view sentence;
  PropertyKind kind{};
  bool of_history = false;  // looks at the clients' history alone
  PropertyStatus standing = PropertyStatus::open;
  Verdict witness;                    // of the first violation, or of what was seen
  std::uint64_t first_step = 0;       // the step that decided it
  EventIndex first_event = no_event;  // the last event of that step
  Time first_us = 0;
};

}  // namespace netsplit
