#include "core/verify/drivers/checking_setup.h"

#include <string>
#include <utility>

#include "core/base/names.h"
#include "core/scenario/node_names.h"
#include "core/scenario/registry.h"
#include "core/scenario/scenario_json.h"
#include "core/search/check/checked_protocol.h"
#include "core/verify/drivers/check_search.h"

namespace netsplit {
namespace {

// Converts a script's `scenario.small` to the form of an entry of checking_setups.json.
Result<Json> declaration_of_script(Json small) {
  const auto refuse = [](const char* text) { return Error{std::string("scenario.small") + text}; };
  if (!small.is_object()) return refuse(": expected an object");
  if (small.contains("parameters") && !small["parameters"].is_object())
    return refuse(".parameters: expected an object");
  Json declared = Json::object();
  if (small.contains("timed")) {
    if (!small["timed"].is_boolean()) return refuse(".timed: expected true or false");
    declared["timed"] = small["timed"];
  }
  declared["repeats"] = check::CheckOptions{}.repeats;
  if (small.contains("repeats")) {
    if (!small["repeats"].is_number_unsigned() || small["repeats"].get<std::uint64_t>() > 1'000'000)
      return refuse(".repeats: expected a whole number from 0 to 1000000");
    declared["repeats"] = small["repeats"];
  }
  small.erase("timed");
  small.erase("repeats");
  declared["scenario"] = std::move(small);
  return declared;
}

Result<Json> small_setup_declaration(const Setup& setup, const ProtocolEntry& protocol) {
  const ProtocolInfo& info = *protocol.info;
  if (!info.scenario.empty()) {
    const Result<Json> own = parse_json(info.scenario, "scenario");
    if (own && own.value().contains("small")) return declaration_of_script(own.value()["small"]);
  }
  const bool is_script = setup.code.text != nullptr;
  const std::string& name = is_script ? info.title : setup.protocol;
  Result<Json> all = parse_json(checking_setups_text(), "checking_setups.json");
  if (!all) return all.failure();
  if (all.value().contains(name)) return std::move(all.value()[name]);
  const char* remedy = is_script ? "; declare one as \"small\" in the script's scenario"
                       : protocol.checked->needs_trace
                           ? ", because its properties read the trace of a single run; use a sweep"
                           : "; use a scenario with fewer nodes and requests";
  return Error{std::string("this protocol has no small setup") + remedy};
}

}  // namespace

Phrase CheckingSetup::description() const {
  const NodeIndex nodes(scenario.setup.nodes);
  std::vector<std::string> names;
  for (NodeId id{0}; id.value < nodes.count(); ++id.value) names.push_back(nodes.name(id));
  return phrase(
      "the protocol's small setup, with your parameters but with its own nodes ({}), schedule and "
      "faults. The verdicts apply to this setup only, and may differ for your scenario",
      {listed(names)});
}

Result<CheckingSetup> checking_setup_of(const Scenario& scenario) {
  const Result<ProtocolEntry> protocol = protocol_of(scenario.setup);
  if (!protocol) return protocol.failure();
  Result<Json> declaration = small_setup_declaration(scenario.setup, protocol.value());
  if (!declaration) return declaration.failure();
  Json& declared = declaration.value();
  Json own = scenario_json(scenario);
  Json json = std::move(declared["scenario"]);
  for (const char* key : {"protocol", "code"}) {
    if (own.contains(key)) json[key] = own[key];
  }
  std::vector<std::string> overridden;
  for (const auto& [parameter, value] : own["parameters"].items()) {
    if (!json["parameters"].contains(parameter)) json["parameters"][parameter] = value;
    if (json["parameters"][parameter] != value) overridden.push_back(parameter);
  }
  json["title"] = protocol.value().info->title + " (small setup)";
  Result<Scenario> small = scenario_of_json(json, "the small setup", format_version);
  if (!small) return small.failure();
  CheckingSetup setup{std::move(small).value(), declared.value("timed", false),
                      declared.value("repeats", 0u), std::move(overridden)};
  // An untimed check may violate a property that relies on timing.
  for (const Expectation& expectation : scenario.expect) {
    if (expectation.in_time && !setup.timed) setup.scenario.expect.push_back(expectation);
  }
  return setup;
}

bool should_offer_small_setup(const Scenario& scenario, const check::CheckReport& report) {
  const check::Stop stop = report.exploration.stop;
  const bool reached_limit = stop != check::Stop::complete && stop != check::Stop::violation;
  if (!reached_limit || check_verdict_of(scenario, report).outcome != RunVerdict::undecided)
    return false;
  const Result<CheckingSetup> small = checking_setup_of(scenario);
  return small && small.value().scenario.setup != scenario.setup;
}

}  // namespace netsplit
