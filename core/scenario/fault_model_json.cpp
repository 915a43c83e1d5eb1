#include "core/scenario/fault_model_json.h"

#include <algorithm>
#include <vector>

namespace netsplit {
namespace {

using check::FaultBounds;
using check::FaultKind;
using check::FaultModel;

constexpr std::size_t listed_names_max = 1'000;
constexpr std::size_t reason_bytes_max = 400;
constexpr std::int64_t fault_count_max = 1'000;

std::string name_of_kind(std::uint32_t kind) {
  return std::string(enumerator_name_of(static_cast<FaultKind>(kind)));
}

std::vector<std::string> bound_keys(FaultKind kind) {
  switch (kind) {
    case FaultKind::pause:
      return {"nodes", "max_count", "max_at_once", "max_duration"};
    case FaultKind::crash:
      return {"nodes", "max_count", "max_at_once", "max_duration", "permanent"};
    case FaultKind::lost_disk:
      return {"nodes", "max_count"};
    case FaultKind::unsynced_writes:
    case FaultKind::clock_step:
      return {"nodes", "max_count", "max_duration"};
    case FaultKind::clock_drift:
      return {"nodes", "max_ppm"};
    case FaultKind::loss:
    case FaultKind::duplicate:
      return {"max_count", "max_ppm"};
    case FaultKind::reorder:
      return {"max_duration"};
    default:
      return {"max_count", "max_at_once", "max_duration"};
  }
}

FaultBounds read_bounds(const JsonCursor& at, FaultKind kind, const SetupNames& names) {
  FaultBounds bounds;
  if (!at.json().is_object()) {
    bounds.allowed = at.flag();
    return bounds;
  }
  at.only_keys(bound_keys(kind));
  if (const auto nodes = at.find("nodes")) bounds.nodes = read_node_selection(*nodes, names);
  if (const auto count = at.find("max_count"))
    bounds.max_count = count->integer(0, fault_count_max);
  if (const auto count = at.find("max_at_once")) bounds.max_at_once = count->integer(1, nodes_max);
  if (const auto time = at.find("max_duration"))
    bounds.max_duration_us = time->duration(0, time_max_us);
  if (const auto ppm = at.find("max_ppm")) bounds.max_ppm = ppm->integer(0, 1'000'000);
  if (const auto permanent = at.find("permanent")) bounds.permanent = permanent->flag();
  if (bounds.permanent && bounds.max_duration_us)
    at.fail(R"(a permanent crash has no end; expected either "permanent" or "max_duration")");
  return bounds;
}

Json bounds_json(const FaultBounds& bounds) {
  Json json = Json::object();
  if (!bounds.nodes.empty()) json["nodes"] = bounds.nodes;
  if (bounds.max_count) json["max_count"] = *bounds.max_count;
  if (bounds.max_at_once) json["max_at_once"] = *bounds.max_at_once;
  if (bounds.max_duration_us) json["max_duration"] = format_duration(*bounds.max_duration_us);
  if (bounds.max_ppm) json["max_ppm"] = *bounds.max_ppm;
  if (bounds.permanent) json["permanent"] = true;
  return bounds.allowed && !json.empty() ? json : Json(bounds.allowed);
}

std::string bounds_text(const FaultBounds& bounds) {
  std::vector<std::string> parts;
  if (!bounds.nodes.empty()) parts.push_back("only " + listed(bounds.nodes));
  if (bounds.max_count) parts.push_back("at most " + std::to_string(*bounds.max_count));
  if (bounds.max_at_once) parts.push_back(std::to_string(*bounds.max_at_once) + " at a time");
  if (bounds.max_duration_us) parts.push_back("up to " + format_duration(*bounds.max_duration_us));
  if (bounds.max_ppm) parts.push_back("up to " + std::to_string(*bounds.max_ppm) + " ppm");
  if (bounds.permanent) parts.emplace_back("permanent");
  return parts.empty() ? "" : " (" + listed(parts) + ")";
}

}  // namespace

bool names_nodes(const std::string& name, const SetupNames& names) {
  const std::vector<NodeGroup>& groups = names.setup.nodes;
  return names.nodes.find(name) != nobody ||
         std::any_of(groups.begin(), groups.end(), [&](const NodeGroup& group) {
           return group.name == name || group.role == name;
         });
}

std::vector<std::string> read_node_selection(const JsonCursor& at, const SetupNames& names) {
  std::vector<std::string> nodes;
  const bool is_one = at.json().is_string();
  for (const JsonCursor& item : is_one ? std::vector{at} : at.items(listed_names_max)) {
    nodes.push_back(item.text(80));
    if (!names_nodes(nodes.back(), names)) item.fail(names.nodes.unknown(nodes.back()).text);
  }
  if (nodes.empty()) at.fail("expected at least one node, group or role");
  return nodes;
}

FaultModel read_fault_model(const JsonCursor& at, const SetupNames& names) {
  std::vector<std::string> keys = {"reason", "applies_to", "others"};
  for (std::uint32_t kind = 0; kind < check::fault_kinds; ++kind)
    keys.push_back(name_of_kind(kind));
  at.only_keys(keys);
  FaultModel model;
  if (const auto reason = at.find("reason")) model.reason = reason->text(reason_bytes_max);
  if (const auto properties = at.find("applies_to"))
    model.applies_to = read_property_names(*properties);
  if (const auto others = at.find("others")) model.others = others->flag();
  for (std::uint32_t kind = 0; kind < check::fault_kinds; ++kind) {
    if (const auto bounds = at.find(name_of_kind(kind).c_str()))
      model.kinds[kind] = read_bounds(*bounds, static_cast<FaultKind>(kind), names);
  }
  // A zero bound on crashes is no contradiction: it turns the disk faults off as well.
  const auto is_enabled = [&](FaultKind kind) {
    const std::optional<FaultBounds>& listed = model.kinds[static_cast<std::size_t>(kind)];
    return listed ? listed->allowed : model.allows(kind);
  };
  for (const FaultKind kind : {FaultKind::lost_disk, FaultKind::unsynced_writes}) {
    if (is_enabled(kind) && !is_enabled(FaultKind::crash)) {
      at.fail(in_quotes(enumerator_name_of(kind)) +
              " happens during a crash, so the model must also allow \"crash\"");
    }
    if (model.allows(kind) && model.bounds(FaultKind::crash).permanent) {
      at.fail(in_quotes(enumerator_name_of(kind)) +
              " shows only after a restart, so crashes cannot be permanent");
    }
  }
  return model;
}

Json fault_model_json(const FaultModel& model, const SetupNames& names) {
  Json json = Json::object();
  if (!model.reason.empty()) json["reason"] = model.reason;
  if (!model.applies_to.empty()) json["applies_to"] = model.applies_to;
  for (std::uint32_t kind = 0; kind < check::fault_kinds; ++kind) {
    if (!model.kinds[kind]) continue;
    FaultBounds bounds = model.bounds(static_cast<FaultKind>(kind));
    const auto removed = std::erase_if(
        bounds.nodes, [&](const std::string& name) { return !names_nodes(name, names); });
    if (removed > 0 && bounds.nodes.empty()) bounds.allowed = false;
    json[name_of_kind(kind)] = bounds_json(bounds);
  }
  if (model.others) json["others"] = true;
  return json;
}

std::string fault_model_text(const FaultModel& model) {
  std::vector<std::string> allowed;
  std::vector<std::string> excluded;
  for (std::uint32_t kind = 0; kind < check::fault_kinds; ++kind) {
    if (!model.kinds[kind]) continue;
    const FaultBounds& bounds = model.bounds(static_cast<FaultKind>(kind));
    if (model.allows(static_cast<FaultKind>(kind))) {
      allowed.push_back(name_of_kind(kind) + bounds_text(bounds));
    } else {
      excluded.push_back(name_of_kind(kind));
    }
  }
  if (model.others) {
    allowed.push_back(std::string(allowed.empty() ? "every fault" : "every other fault") +
                      (excluded.empty() ? "" : " but " + listed(excluded)));
  }
  const std::string scope =
      model.applies_to.empty() ? "" : "for " + listed(model.applies_to) + ": ";
  return scope + (allowed.empty() ? "no faults besides the schedule" : listed(allowed));
}

}  // namespace netsplit
