// All that a run depends on. Two runs of equal setups are equal, event by event.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/run/clock.h"
#include "core/run/input.h"
#include "core/run/link_spec.h"

namespace netsplit {

// `count` nodes of one role. One node is called `name`; several are called name1, name2, …
struct NodeGroup {
  std::string name;
  std::string role;
  std::int32_t count = 1;
  bool joins_later = false;  // absent until an input lets it join
  ClockSpec clock;
  friend bool operator==(const NodeGroup&, const NodeGroup&) = default;
};

// Settings of one link that differ from the network's.
struct LinkException {
  NodeId from;
  NodeId to;
  bool both_ways = true;
  LinkSpec link;
  friend bool operator==(const LinkException&, const LinkException&) = default;
};

// An argument of a random request.
struct RandomArgument {
  enum class Kind : std::uint8_t { one_of, range, counter };
  std::string name;
  Kind kind{};
  std::vector<std::string> values;  // one_of
  std::int64_t low = 0;             // the smallest value of a range, or a counter's first value
  std::int64_t high = 0;
  friend bool operator==(const RandomArgument&, const RandomArgument&) = default;
};

// Requests that arrive as a Poisson process, `count` per `period_us` on average.
struct RandomRequests {
  std::string request;
  std::vector<NodeId> nodes;  // each request goes to one of them
  std::int64_t count = 1;
  Time period_us = seconds(1);
  Time from_us = 0;
  Time until_us = 0;
  std::vector<RandomArgument> arguments;
  friend bool operator==(const RandomRequests&, const RandomRequests&) = default;
};

// The text of a protocol that is a script, shared by all copies of a setup.
struct Code {
  std::shared_ptr<const std::string> text;  // null: the protocol is one of those that are compiled
  friend bool operator==(const Code& a, const Code& b) {
    return a.text == b.text || (a.text != nullptr && b.text != nullptr && *a.text == *b.text);
  }
};

// The protocol of a setup with a source.
inline constexpr std::string_view script_protocol = "script";
inline constexpr std::size_t code_bytes_max = 1 << 20;
// The limit for a script together with its project, and for a file that contains both.
inline constexpr std::size_t project_bytes_max = 24 << 20;

// Midnight UTC on 1 January 2026. That day is a Thursday like the first day of 1970, so days and
// weeks begin at the same times of a run with either date.
inline constexpr std::int64_t usual_start_date_ms = 1'767'225'600'000;
inline constexpr std::int64_t start_date_max_ms = 8'000'000'000'000;

struct Setup {
  std::string protocol;
  Code code;
  std::vector<std::pair<std::string, std::int64_t>> parameters;  // those that differ from defaults
  std::vector<NodeGroup> nodes;
  NetworkSpec network;
  std::vector<LinkException> links;
  std::uint64_t seed = 1;
  std::vector<Input> script;  // in the order they apply: by time, then as listed
  Time until_us = seconds(10);
  bool manual = false;  // latencies and timers are infinite: the script alone delivers and fires
  // Where some of the requests in `script` came from (core/run/random_requests.h).
  std::vector<RandomRequests> workload;
  // The defaults of a design that this run changes, as a JSON object; usually empty.
  std::string defaults;
  std::int64_t start_date_ms = usual_start_date_ms;  // a script's Date.now() at the time 0
  // How long a node stays down after an unhandled failure has crashed it; never_us is for ever.
  // Stored runs of 0.7.0 and earlier have no value, and such a failure ends only its function.
  std::optional<Time> restart_after_us;
  friend bool operator==(const Setup&, const Setup&) = default;
};

inline constexpr std::int32_t nodes_max = 1'000'000;
// A run that would go on beyond this many steps is stopped and says so. A protocol may have a
// lower limit of its own.
inline constexpr std::uint64_t steps_max = 20'000'000;

}  // namespace netsplit
