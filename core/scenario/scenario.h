// A scenario: a setup with what a reader needs to understand it. The same data is shown in the
// library, run by the headless tests, and carried by a link.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/result.h"
#include "core/run/fault_model.h"
#include "core/run/property.h"
#include "core/run/setup.h"
#include "core/scenario/lessons/lesson_step.h"
#include "core/scenario/playgrounds/playground.h"

namespace netsplit {

inline constexpr int format_version = 2;

struct Expectation {
  std::string property;
  PropertyStatus standing{};  // at the end of the run; open: it does not matter
  // It holds with this scenario's times. A check, in which all may take any time, may violate it.
  bool in_time = false;
  friend bool operator==(const Expectation&, const Expectation&) = default;
};

// Where a node is drawn, in thousandths of the network's width and height.
struct Position {
  std::string node;
  std::int32_t x = 500;
  std::int32_t y = 500;
  friend bool operator==(const Position&, const Position&) = default;
};

// Nodes that are drawn inside one labelled outline, such as a data centre.
struct Zone {
  std::string name;
  std::vector<std::string> nodes;
  friend bool operator==(const Zone&, const Zone&) = default;
};

struct Challenge;  // core/scenario/challenges/challenge.h

// A scenario's challenge, shared by all copies of the scenario and compared by value.
struct SharedChallenge : std::shared_ptr<const Challenge> {
  bool operator==(const SharedChallenge& other) const;
};

struct Scenario {
  std::string id;          // "lock-gc-pause"
  std::string title;       // "The lock that lies"
  std::string chapter;     // "5 Fencing"; the library is grouped and ordered by it
  std::int32_t order = 0;  // within the chapter
  std::string summary;     // one or two sentences
  Setup setup;
  std::vector<Expectation> expect;
  std::vector<std::string> claims;  // the properties promised beyond this one run; empty means all
  std::optional<check::FaultModel> fault_model;
  std::vector<LessonStep> lesson;
  Takeaway takeaway;
  LessonDetail lesson_view;
  SharedChallenge challenge;  // null in an ordinary scenario
  std::optional<Playground> playground;
  std::vector<Staging> stagings;
  std::vector<Position> positions;
  std::vector<Zone> zones;
  std::vector<std::string> views;  // which of the optional views are shown; empty: all
  std::string compare;             // id of the scenario that shows the remedy (or the naive system)
  std::string next;                // id of the next experiment
  std::int64_t speed_ppm = 1'000'000;  // playing speed to start with: 1 000 000 is real time
  // One at most: what the lesson was written for, where the run was changed since. A scenario of
  // the library is known by its id instead.
  std::vector<Scenario> original;
  friend bool operator==(const Scenario&, const Scenario&) = default;
};

// `no_fault`, which reports a script's errors, is always claimed.
bool is_claimed(const Scenario& scenario, std::string_view property);

// What Chaos injects unless its switch names a model: the scenario's fault model, if that model
// applies to every property. Null means the default faults.
SharedGeneratorSpec chaos_spec_of(const Scenario& scenario);

// Reads a scenario written by a person. Unknown keys are refused with their path and the nearest
// known key; names of nodes, parameters and requests are checked against the protocol.
// Errors: one sentence that starts with `where` and the line or path, such as
// "lock.json: script[2].node: there is no node "alcie"; did you mean "alice"?".
// `format`: of a file that does not say which it has.
Result<Scenario> parse_scenario(std::string_view json, std::string_view where, int format = 1);

// A script alone (`--script FILE`): the array under a scenario's "script" key.
Result<std::vector<Input>> parse_script(std::string_view json, std::string_view where,
                                        const Setup& setup);

// The canonical text: parse_scenario(write_scenario(s)) == s, and the shortest spelling wins.
// Parameters that have their usual value are left out. Requires: the protocol is registered.
std::string write_scenario(const Scenario& scenario);

// The canonical text of a script alone, as parse_script reads it. Requires: as above.
std::string write_script(const std::vector<Input>& script, const Setup& setup);

}  // namespace netsplit
