#include "core/run/generator_switch.h"

#include <algorithm>
#include <memory>
#include <utility>

namespace netsplit {
namespace {

// Distinct from the small values that schedules tend to write.
constexpr std::int64_t first_traffic_value = 101;
constexpr std::size_t default_values_max = 16;
// Each receiver costs time in every step, so a large group gets traffic at its first nodes only.
constexpr std::size_t receivers_max = 64;

bool handles_request(const RequestInfo& request, const std::string& role) {
  return request.roles.empty() ||
         std::find(request.roles.begin(), request.roles.end(), role) != request.roles.end();
}

bool is_client_request(const RequestInfo& request, const ProtocolInfo& protocol) {
  return std::any_of(protocol.roles.begin(), protocol.roles.end(), [&](const RoleInfo& role) {
    return role.shape == Shape::client && handles_request(request, role.name);
  });
}

bool is_scheduled_request(const Input& input, const RequestInfo& request) {
  return input.action == Action::request && !input.by_hand && input.name == request.name;
}

RandomArgument default_argument(const std::string& name, const RequestInfo& request,
                                const Setup& setup) {
  if (name == "value") return {name, RandomArgument::Kind::counter, {}, first_traffic_value, 0};
  RandomArgument argument{name, RandomArgument::Kind::one_of, {}, 0, 0};
  std::vector<std::string>& values = argument.values;
  for (const Input& input : setup.script) {
    if (!is_scheduled_request(input, request)) continue;
    for (const auto& [given, value] : input.arguments) {
      const bool is_new = std::find(values.begin(), values.end(), value) == values.end();
      if (given == name && is_new && values.size() < default_values_max) values.push_back(value);
    }
  }
  return argument;
}

// Keeps the requests for which `keep` holds, unless it holds for none.
template <class Keep>
void prefer_requests(std::vector<RequestInfo>& requests, Keep keep) {
  if (std::none_of(requests.begin(), requests.end(), keep)) return;
  std::erase_if(requests, [&](const RequestInfo& request) { return !keep(request); });
}

}  // namespace

bool SharedGeneratorSpec::operator==(const SharedGeneratorSpec& other) const {
  return get() == other.get() || (get() != nullptr && other.get() != nullptr && **this == *other);
}

SharedGeneratorSpec share_spec(GeneratorSpec spec) {
  return {std::make_shared<const GeneratorSpec>(std::move(spec))};
}

bool has_switch(const Setup& setup) {
  return std::any_of(setup.script.begin(), setup.script.end(), is_switch);
}

Input switch_input(Action generator, Rate rate, SharedGeneratorSpec spec) {
  Input input;
  input.action = generator;
  input.ppm = rate.count;
  input.duration_us = rate.is_on() ? rate.period_us : Rate{}.period_us;
  input.generated = std::move(spec);
  return input;
}

std::vector<TrafficRequest> default_traffic(const Setup& setup, const ProtocolInfo& protocol) {
  std::vector<RequestInfo> requests = protocol.requests;
  prefer_requests(requests,
                  [&](const RequestInfo& request) { return is_client_request(request, protocol); });
  prefer_requests(requests, [&](const RequestInfo& request) {
    return std::any_of(setup.script.begin(), setup.script.end(),
                       [&](const Input& input) { return is_scheduled_request(input, request); });
  });
  std::vector<TrafficRequest> traffic;
  for (const RequestInfo& request : requests) {
    TrafficRequest& made = traffic.emplace_back();
    made.request = request.name;
    for (const std::string& name : request.arguments) {
      RandomArgument argument = default_argument(name, request, setup);
      if (argument.kind == RandomArgument::Kind::counter || !argument.values.empty())
        made.arguments.push_back(std::move(argument));
    }
  }
  return traffic;
}

std::vector<NodeId> receivers_of(const TrafficRequest& request, const Setup& setup,
                                 const ProtocolInfo& protocol) {
  const auto info =
      std::find_if(protocol.requests.begin(), protocol.requests.end(),
                   [&](const RequestInfo& known) { return known.name == request.request; });
  if (info == protocol.requests.end()) return {};
  check::FaultBounds named;
  named.nodes = request.nodes;
  const std::vector<bool> is_named = check::nodes_within(named, setup.nodes);
  const bool names_any = std::find(is_named.begin(), is_named.end(), true) != is_named.end();
  std::vector<NodeId> receivers;
  std::int32_t first = 0;
  for (const NodeGroup& group : setup.nodes) {
    const std::int32_t end = first + group.count;
    for (std::int32_t node = first; node < end && receivers.size() < receivers_max; ++node) {
      const bool wanted = !names_any || is_named[static_cast<std::size_t>(node)];
      if (wanted && handles_request(*info, group.role)) receivers.push_back({node});
    }
    first = end;
  }
  return receivers;
}

Time generators_end_us(Time until_us) {
  return until_us - std::min(until_us / 3, settling_time_max_us);
}

}  // namespace netsplit
