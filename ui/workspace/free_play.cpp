#include "ui/workspace/free_play.h"

#include <algorithm>
#include <initializer_list>
#include <string>
#include <utility>
#include <vector>

#include "core/base/error_text.h"
#include "core/base/names.h"
#include "core/library/library.h"
#include "core/run/generator_switch.h"
#include "core/scenario/registry.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

// The window moves the end as it plays; this is the end of a saved copy that was never played.
constexpr Time free_play_end_us = seconds(60);

// The smallest network in which the library shows the protocol: every role that it needs is there.
// One in which all goes well is preferred.
const Scenario* smallest_scenario(std::string_view protocol) {
  const auto rank = [](const Scenario& scenario) {
    const bool breaks =
        std::any_of(scenario.expect.begin(), scenario.expect.end(),
                    [](const Expectation& one) { return one.standing != PropertyStatus::holds; });
    return std::pair(breaks, scenario.setup.nodes.size());
  };
  const Scenario* best = nullptr;
  for (const Scenario& scenario : library()) {
    if (scenario.setup.protocol != protocol) continue;
    if (best == nullptr || rank(scenario) < rank(*best)) best = &scenario;
  }
  return best;
}

// A playground's timings and traffic are made for a run without an end.
const Scenario* playground_of(std::string_view protocol) {
  for (const Scenario& playground : playgrounds()) {
    if (playground.setup.protocol == protocol) return &playground;
  }
  return nullptr;
}

// The count of messages or calls after which a protocol that makes its own load would fall silent.
const ParameterInfo* load_limit_of(const ProtocolInfo& protocol) {
  if (protocol.name == "name_service") return find_setting(protocol, "calls");
  if (protocol.name == "rolling_upgrade") return find_setting(protocol, "orders");
  if (protocol.name == "replica_fanout") return find_setting(protocol, "updates");
  return nullptr;
}

TrafficRequest fixed_request(std::string name,
                             std::initializer_list<std::pair<const char*, int>> arguments) {
  TrafficRequest request;
  request.request = std::move(name);
  for (const auto& [argument, value] : arguments)
    request.arguments.push_back({argument, RandomArgument::Kind::range, {}, value, value});
  return request;
}

// The experiments move so much money that steady traffic would empty an account within seconds.
std::vector<TrafficRequest> steady_traffic(const Setup& shown, const ProtocolInfo& protocol) {
  if (protocol.name == "group_transfer") return {fixed_request("transfer_amount", {{"amount", 1}})};
  if (protocol.name != "payments") return default_traffic(shown, protocol);
  std::vector<TrafficRequest> round;
  for (const int from : {1, 2, 3})
    round.push_back(fixed_request("pay", {{"amount", 5}, {"from", from}, {"to", from % 3 + 1}}));
  return round;
}

// Takes the experiment's system, and makes the kinds of requests that its schedule makes.
void take_system(const Scenario& shown, const ProtocolInfo& protocol, Scenario& free) {
  free.speed_ppm = shown.speed_ppm;
  free.setup.nodes = shown.setup.nodes;
  free.setup.parameters = shown.setup.parameters;
  free.setup.network = shown.setup.network;
  free.positions = shown.positions;
  free.views = shown.views;
  free.playground.emplace();
  // The experiments of Multi-Paxos suppress elections, and the first one of payments is unsafe.
  if (protocol.name == "multi_paxos" || protocol.name == "payments") free.setup.parameters.clear();
  const ParameterInfo* load_limit = load_limit_of(protocol);
  if (load_limit != nullptr) set_setting(free.setup, *load_limit, load_limit->high);
  if (load_limit != nullptr || protocol.requests.empty()) {
    free.setup.script = {switch_input(Action::chaos, {})};  // a switch makes the run open-ended
    return;
  }
  const Time interval_us = shown.speed_ppm * (protocol.name == "group_transfer" ? 8 : 2);
  const Rate rate{std::max<std::int64_t>(1, minutes(1) / interval_us), minutes(1)};
  free.setup.script = {
      switch_input(Action::traffic, rate, share_spec({steady_traffic(shown.setup, protocol), {}}))};
}

}  // namespace

Result<Scenario> free_play_of(std::string_view protocol) {
  const ProtocolEntry* entry = find_protocol(protocol);
  if (entry == nullptr) {
    std::vector<std::string> known;
    for (const ProtocolEntry& each : protocols()) known.push_back(each.info->name);
    return Error{unknown_name(phrase("protocol"), protocol, known)};
  }
  Scenario free;
  if (const Scenario* playground = playground_of(protocol)) {
    free = *playground;
    free.id.clear();
    free.chapter.clear();
    free.order = 0;
  } else if (const Scenario* shown = smallest_scenario(protocol)) {
    take_system(*shown, *entry->info, free);
  } else {
    for (const RoleInfo& role : entry->info->roles) {
      NodeGroup& node = free.setup.nodes.emplace_back();
      node.name = node.role = role.name;
    }
  }
  free.title = t("Free play: {}", {translated(entry->info->title)});
  free.summary = entry->info->sentence;
  free.setup.protocol = entry->info->name;
  free.setup.until_us = free_play_end_us;
  return free;
}

void start_from_one_node(Scenario& free, std::string_view role) {
  NodeGroup first;
  first.name = first.role = role;
  free.setup.nodes = {first};
  free.setup.script = {switch_input(Action::chaos, {})};
  free.positions.clear();
  if (!free.playground) return;
  free.playground->start_us = 0;
  free.playground->suggestions.clear();
}

}  // namespace netsplit::ui
