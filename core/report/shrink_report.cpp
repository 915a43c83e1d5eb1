#include "core/report/shrink_report.h"

#include <algorithm>

#include "core/base/hash.h"
#include "core/base/names.h"
#include "core/base/phrase.h"
#include "core/explain/explanation.h"
#include "core/report/check_text.h"
#include "core/report/compare.h"
#include "core/report/run_report.h"
#include "core/scenario/json_reader.h"
#include "core/scenario/node_names.h"
#include "core/scenario/registry.h"
#include "core/scenario/scenario_json.h"

namespace netsplit {
namespace {

std::uint64_t nodes_of(const Setup& setup) {
  std::uint64_t count = 0;
  for (const NodeGroup& group : setup.nodes) count += static_cast<std::uint64_t>(group.count);
  return count;
}

Phrase change(const Phrase& before, const Phrase& after) {
  return before == after ? phrase("still {}", {after}) : phrase("{} (was {})", {after, before});
}

// "2.5%" for 25,000 parts per million.
std::string ppm_as_percent(std::int64_t ppm) {
  std::string decimals = std::to_string(10'000 + ppm % 10'000).substr(1);
  while (!decimals.empty() && decimals.back() == '0') decimals.pop_back();
  return std::to_string(ppm / 10'000) + (decimals.empty() ? "" : ".") + decimals + "%";
}

std::string describe_latency(const Latency& latency) {
  const std::string base = format_duration(latency.base_us);
  if (latency.model == LatencyModel::fixed || latency.spread_us == 0) return base;
  if (latency.model == LatencyModel::uniform)
    return base + " to " + format_duration(latency.base_us + latency.spread_us) + " (uniform)";
  const char* delay = latency.model == LatencyModel::exponential
                          ? " plus an exponential delay with mean "
                          : " plus a long-tailed delay with median ";
  return base + delay + format_duration(latency.spread_us);
}

std::string describe_link(const LinkSpec& link) {
  std::string text = "latency " + describe_latency(link.latency);
  text += link.loss_ppm == 0 ? ", no loss" : ", loss " + ppm_as_percent(link.loss_ppm);
  if (link.duplicate_ppm != 0) text += ", duplication " + ppm_as_percent(link.duplicate_ppm);
  if (link.tamper_ppm != 0) text += ", tampering " + ppm_as_percent(link.tamper_ppm);
  if (link.fifo) text += ", FIFO";
  if (link.bytes_per_second != 0) {
    text += ", bandwidth " + with_commas(static_cast<std::uint64_t>(link.bytes_per_second)) +
            " bytes/s";
  }
  if (link.nanocents_per_byte != 0)
    text += ", cost " + std::to_string(link.nanocents_per_byte) + " nanocents/byte";
  return text;
}

std::string describe_clock(const ClockSpec& clock) {
  std::vector<std::string> parts;
  if (clock.drift_ppm != 0) parts.push_back("drift " + std::to_string(clock.drift_ppm) + " ppm");
  if (clock.offset_us != 0) parts.push_back("offset " + format_duration(clock.offset_us));
  if (clock.ntp) {
    parts.push_back("NTP every " + format_duration(clock.ntp_interval_us) + " with an error of " +
                    "up to " + format_duration(clock.ntp_error_us));
  }
  return parts.empty() ? "" : listed(parts);
}

// "client", or "server1..server3".
std::string group_names(const NodeGroup& group) {
  if (group.count == 1) return group.name;
  return group.name + "1.." + group.name + std::to_string(group.count);
}

std::string describe_parameters(const Setup& setup) {
  const Result<ProtocolEntry> protocol = protocol_of(setup);
  NETSPLIT_ASSERT(protocol);  // the setup has run
  if (protocol.value().info->parameters.empty()) return "none";
  std::vector<std::string> parts;
  for (const ParameterInfo& info : protocol.value().info->parameters) {
    const std::int64_t value = setting_value(setup, info);
    parts.push_back(std::string(info.name) + "=" + format_parameter(info, value));
    if (value != info.usual)
      parts.back() += " (default " + format_parameter(info, info.usual) + ")";
  }
  return listed(parts);
}

// One row for each value, with the label on the first.
std::string setup_rows(std::string label, const std::vector<std::string>& values) {
  constexpr std::size_t label_columns = 12;
  std::string text;
  for (const std::string& value : values) {
    label.resize(label_columns, ' ');
    text += label + value + "\n";
    label.clear();
  }
  return text;
}

}  // namespace

std::string describe_setup(const Setup& setup) {
  std::vector<std::string> nodes;
  std::vector<std::string> clocks;
  for (const NodeGroup& group : setup.nodes) {
    nodes.push_back(group_names(group) + " (" + group.role +
                    (group.joins_later ? ", joins later)" : ")"));
    const std::string clock = describe_clock(group.clock);
    if (!clock.empty()) clocks.push_back(group_names(group) + ": " + clock);
  }
  if (clocks.empty()) clocks.emplace_back("no drift or offset, unless the schedule sets one");

  std::vector<std::string> network = {describe_link(setup.network.link)};
  if (setup.network.on_cut == OnCut::hold)
    network.emplace_back("a cut link holds its messages until it is healed");
  const NodeIndex names(setup.nodes);
  for (const LinkException& link : setup.links) {
    network.push_back(names.name(link.from) + (link.both_ways ? " ↔ " : " → ") +
                      names.name(link.to) + ": " + describe_link(link.link));
  }
  if (setup.manual)
    network.emplace_back("manual mode: only the schedule delivers messages and fires timers");

  const std::string text =
      setup_rows("Protocol", {protocol_label(setup)}) + setup_rows("Nodes", {listed(nodes)}) +
      setup_rows("Parameters", {describe_parameters(setup)}) + setup_rows("Network", network) +
      setup_rows("Clocks", clocks) +
      setup_rows("Seed", {std::to_string(setup.seed) +
                          " (determines the random choices within this run)"}) +
      setup_rows("End", {format_duration(setup.until_us)});
  if (setup.script.empty()) return text + setup_rows("Schedule", {"empty"});
  return text + setup_rows("Schedule", {counted(setup.script.size(), "entry", "entries")}) +
         write_script(setup.script, setup);
}

std::string describe_violation(const PropertyState& state) {
  return "✗ " + property_lines(state.name, state.kind, verdict_text(state), state.sentence,
                               state.witness.why);
}

std::string describe_steps(const Setup& setup, std::string_view property) {
  const Explanation explanation = explain_run(*make_session(setup).value(), property);
  std::string text = explained_steps_text(explanation);
  for (const Phrase& remark : {explanation.faults, explanation.ending, explanation.left_out}) {
    if (!remark.empty()) text += "    " + remark.english() + "\n";
  }
  return text;
}

std::vector<CoverageLine> shrink_changes(const Setup& before, const Setup& after) {
  std::vector<CoverageLine> lines{
      {phrase("Number of schedule entries"), change(before.script.size(), after.script.size())},
      {phrase("Number of nodes"), change(nodes_of(before), nodes_of(after))}};
  if (!before.parameters.empty()) {
    lines.push_back({phrase("Non-default parameters"),
                     change(before.parameters.size(), after.parameters.size())});
  }
  lines.push_back({phrase("End time"),
                   change(format_duration(before.until_us), format_duration(after.until_us))});
  lines.push_back({phrase("Seed"), change(before.seed, after.seed)});
  return lines;
}

std::string shrink_text(const Scenario& original, const ShrunkScenario& result) {
  const auto& [property, shrunk, found] = result;
  std::string text = original.id.empty() ? std::string() : original.id + ": ";
  text += original.title.empty() ? protocol_label(original.setup) : original.title;
  text += "\nResult: " + property + " is still violated with " +
          counted(shrunk.setup.script.size(), "schedule entry", "schedule entries") + " and " +
          counted(nodes_of(shrunk.setup), "node", "nodes");
  text += shrunk.finished ? "\n\n" : "; shrinking stopped early, so a smaller run may exist\n\n";
  for (const PropertyState& state : found.properties) {
    if (state.name == property) text += describe_violation(state);
  }
  text += describe_steps(shrunk.setup, property) + "\n" + describe_setup(shrunk.setup) +
          "\nShrinking tried " + counted(static_cast<std::uint64_t>(shrunk.runs), "run", "runs") +
          ". Compared with the original:\n";
  for (const CoverageLine& line : shrink_changes(original.setup, shrunk.setup))
    text += "    " + line.label.english() + ": " + line.text.english() + "\n";
  text +=
      "Shrinking also simplifies the network settings and each schedule entry, where possible.\n";
  return text + (found.link.empty() ? "\nLink   none: " + found.no_link + "\n"
                                    : "\nLink   " + found.link + "\n");
}

std::string shrink_json(const Scenario& original, const ShrunkScenario& result) {
  const auto& [property, shrunk, found] = result;
  Json json = Json::object();
  json["property"] = property;
  json["runs"] = shrunk.runs;
  json["finished"] = shrunk.finished;
  json["inputs_before"] = original.setup.script.size();
  json["inputs"] = shrunk.setup.script.size();
  json["scenario"] = scenario_json(found.scenario);
  json["trace_hash"] = format_hash(found.trace_hash);
  if (!found.link.empty()) json["link"] = found.link;
  return pretty_json(json);
}

}  // namespace netsplit
