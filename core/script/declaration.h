// What a script says of itself when its module has been run: roles, messages, timers, requests,
// parameters, properties, meters, and the scenario it comes with.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/fields.h"
#include "core/base/packed.h"
#include "core/run/design_info.h"
#include "core/run/meter.h"
#include "core/run/parameter.h"
#include "core/run/property.h"
#include "core/run/protocol_info.h"

namespace netsplit::script {

// What is wrong in a script, and where: line and column count from 1; 0 where no line is to blame.
struct Fault {
  std::int32_t line = 0;
  std::int32_t column = 0;
  std::string text;          // one sentence: what, and what to write instead
  std::string in_file = {};  // "shop.js:5", if the line belongs to an imported file
  bool is_refusal = false;   // see ScriptError
  FIELDS(line, column, text, in_file, is_refusal)
};

struct Declaration {
  struct Role {
    std::string name;  // "LockService", as the class is called
    Shape shape{};
    Packed state;  // what it begins with
    FIELDS(name, shape, state)
  };
  struct Timer {
    std::string name;
    bool lease = false;
    FIELDS(name, lease)
  };
  struct Request {
    std::string name;
    Packed arguments;                  // a group: each with the value it has when none is given
    std::vector<std::uint16_t> roles;  // that understand it
    FIELDS(name, arguments, roles)
  };
  struct Parameter {
    std::string name;
    std::string sentence;
    Unit unit{};
    std::int64_t low = 0;
    std::int64_t high = 0;
    std::int64_t usual = 0;
    std::vector<std::string> choices;
    FIELDS(name, sentence, unit, low, high, usual, choices)
  };
  struct Property {
    std::string name;
    std::string sentence;
    PropertyKind kind{};
    FIELDS(name, sentence, kind)
  };
  struct Meter {
    std::string name;
    std::string sentence;
    MeterUnit unit{};
    bool stopwatch = false;  // asked of each node whether the clock runs there; these come last
    FIELDS(name, sentence, unit, stopwatch)
  };
  struct Link {
    std::int32_t one = 0;  // roles that talk, in either direction
    std::int32_t other = 0;
    FIELDS(one, other)
  };

  std::string title;
  std::string sentence;
  std::vector<Role> roles;
  std::vector<std::string> messages;
  std::vector<Timer> timers;
  std::vector<Request> requests;
  std::vector<Parameter> parameters;
  std::vector<Property> properties;
  std::vector<Meter> meters;
  std::optional<ObjectKind> history;
  std::string scenario;     // as JSON, with nodes, script, lesson …; empty where it has none
  std::vector<Link> links;  // empty: all roles talk
  bool tells_effects = false;
  bool value_is_node = false;                // of a client's operation
  std::vector<Fault> warnings;               // the mistakes that show without a run
  std::vector<std::string> built_in_events;  // the messages and timers that only Netsplit handles
  DesignInfo design;
  FIELDS(title, sentence, roles, messages, timers, requests, parameters, properties, meters,
         history, scenario, links, tells_effects, value_is_node, warnings, built_in_events, design)
};

}  // namespace netsplit::script
