// The schedule entries that switch the two generators, Traffic and Chaos, and set their rates.
// The generators themselves are in core/sim. docs/formats.md describes their behaviour.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/run/fault_model.h"
#include "core/run/protocol_info.h"
#include "core/run/setup.h"

namespace netsplit {

// `count` events per `period_us` on average. A count of 0 means off.
struct Rate {
  std::int64_t count = 0;
  Time period_us = seconds(1);

  bool is_on() const { return count > 0; }
  // Requires: is_on().
  Time interval_us() const { return period_us / count; }
  friend bool operator==(const Rate&, const Rate&) = default;
};

// One kind of request in the traffic.
struct TrafficRequest {
  std::string request;
  std::vector<std::string> nodes;  // nodes, groups or roles; empty means all that handle it
  std::int64_t weight = 1;         // its share of the rate
  std::vector<RandomArgument> arguments;
  friend bool operator==(const TrafficRequest&, const TrafficRequest&) = default;
};

struct GeneratorSpec {
  std::vector<TrafficRequest> requests;  // for Action::traffic
  check::FaultModel faults;              // for Action::chaos
  friend bool operator==(const GeneratorSpec&, const GeneratorSpec&) = default;
};

SharedGeneratorSpec share_spec(GeneratorSpec spec);

inline bool is_switch(const Input& input) {
  return input.action == Action::traffic || input.action == Action::chaos;
}
bool has_switch(const Setup& setup);

// Without a spec, the generator keeps the spec that it had, or uses the default.
// Requires: `generator` is Action::traffic or Action::chaos.
Input switch_input(Action generator, Rate rate, SharedGeneratorSpec spec = {});
// Requires: is_switch(input).
inline Rate rate_of(const Input& input) { return {input.ppm, input.duration_us}; }

// The traffic of a schedule that names no requests. It consists of the requests that clients
// handle, or of all requests in a protocol without such clients. If the setup's own schedule uses
// some of these, only those are made, with the arguments that the schedule gives them. An argument
// named "value" gets a new number in each request.
std::vector<TrafficRequest> default_traffic(const Setup& setup, const ProtocolInfo& protocol);

// The nodes that receive the request. Names that the setup no longer has are ignored.
std::vector<NodeId> receivers_of(const TrafficRequest& request, const Setup& setup,
                                 const ProtocolInfo& protocol);

// The generators stop this long before the end of a run at most, so that the system can settle
// before its liveness properties are judged.
inline constexpr Time settling_time_max_us = seconds(30);
Time generators_end_us(Time until_us);

}  // namespace netsplit
