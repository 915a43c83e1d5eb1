// What a protocol that is written as a script works with: its values are of no compiled types, so
// each is packed (core/base/packed.h) and says which of the script's kinds it is.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/packed.h"
#include "core/run/setup.h"
#include "core/sim/context.h"

namespace netsplit::script {

class CheckedVerdicts;
class Script;
class Warnings;

// A node's state: a group of its fields, `disk` among them where the role has one. After a crash
// only `disk` is there; what is missing is as the role begins with it.
struct Node {
  std::uint16_t kind = 0;  // the role, in the order of the declaration
  Packed content;
  std::size_t index() const { return kind; }
  friend bool operator==(const Node&, const Node&) = default;
};

// A message, a timer or a request: a group of its arguments.
struct Event {
  std::uint16_t kind = 0;  // in the order of the declaration
  Packed content;
  std::size_t index() const { return kind; }
  friend bool operator==(const Event&, const Event&) = default;
};

// What it takes on the wire.
inline std::int64_t size_in_bytes(const Event& event) { return packed_size(event.content.bytes); }

// See core/script/engine/reference_runs.h.
struct ReferenceRuns {
  Setup setup;  // without a schedule
  std::mutex guard;
  std::map<std::string, std::string> outcomes;
};
// The changed defaults of a reference run begin with this text.
inline constexpr std::string_view reference_default = R"({"referenceRun":")";

struct Parameters {
  std::shared_ptr<const Script> script;
  std::vector<std::int64_t> values;                // in the order of the declaration
  std::shared_ptr<CheckedVerdicts> verdicts = {};  // in a check
  Warnings* warnings = nullptr;                    // the script's
  ReferenceRuns* references = nullptr;             // the script's, if it may need any
  std::optional<Time> restart_after_us = {};       // the setup's
};

using ScriptContext = Context<Event, Event, Parameters>;

}  // namespace netsplit::script
