#include "core/scenario/switch_json.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "core/run/generator_switch.h"
#include "core/scenario/fault_model_json.h"
#include "core/scenario/workload_json.h"

namespace netsplit {
namespace {

constexpr std::size_t traffic_requests_max = 32;
constexpr std::int64_t traffic_weight_max = 1'000;

TrafficRequest read_traffic_request(const JsonCursor& at, const SetupNames& names) {
  at.only_keys({"request", "node", "weight", "arguments"});
  TrafficRequest entry;
  const auto request = at.require("request");
  const RequestInfo* info = request ? find_request(at, *request, {}, names) : nullptr;
  if (info == nullptr) return entry;
  entry.request = info->name;
  if (const auto nodes = at.find("node")) {
    entry.nodes = read_node_selection(*nodes, names);
    if (receivers_of(entry, names.setup, names.protocol).empty())
      nodes->fail("none of these nodes handles the request " + in_quotes(entry.request));
  }
  if (const auto weight = at.find("weight")) entry.weight = weight->integer(1, traffic_weight_max);
  if (const auto arguments = at.find("arguments")) {
    arguments->only_keys(info->arguments);
    for (const auto& [name, value] : arguments->members())
      entry.arguments.push_back(read_random_argument(name, value));
  }
  return entry;
}

Json traffic_request_json(const TrafficRequest& entry, const SetupNames& names) {
  Json json = Json::object();
  json["request"] = entry.request;
  for (const std::string& node : entry.nodes) {
    if (names_nodes(node, names)) json["node"].push_back(node);
  }
  if (entry.weight != 1) json["weight"] = entry.weight;
  for (const RandomArgument& argument : entry.arguments)
    json["arguments"][argument.name] = random_argument_json(argument);
  return json;
}

}  // namespace

void read_switch(const JsonCursor& line, const JsonCursor& rate, const SetupNames& names,
                 Input& input) {
  const Rate read = rate.json() == "off" ? Rate{} : read_rate(rate);
  input.ppm = read.count;
  input.duration_us = read.period_us;
  if (input.action == Action::traffic && read.is_on() && names.protocol.requests.empty())
    rate.fail("this protocol has no requests, so it cannot have traffic");
  GeneratorSpec spec;
  if (const auto requests = line.find("requests")) {
    spec.requests = requests->list(traffic_requests_max, read_traffic_request, names);
    if (spec.requests.empty()) requests->fail("expected at least one request");
  } else if (const auto model = line.find("fault_model")) {
    spec.faults = read_fault_model(*model, names);
  } else {
    return;
  }
  input.generated = share_spec(std::move(spec));
}

Json switch_rate_json(const Input& input) {
  return rate_of(input).is_on() ? rate_text(rate_of(input)) : "off";
}

void write_switch_spec(Json& line, const Input& input, const SetupNames& names) {
  if (input.generated == nullptr) return;
  if (input.action == Action::chaos)
    line["fault_model"] = fault_model_json(input.generated->faults, names);
  for (const TrafficRequest& entry : input.generated->requests)
    line["requests"].push_back(traffic_request_json(entry, names));
}

}  // namespace netsplit
