#include "core/report/run_report.h"

#include <algorithm>

#include "core/base/hash.h"
#include "core/base/names.h"
#include "core/report/report_json.h"
#include "core/run/faulty_property.h"
#include "core/run/property_text.h"
#include "core/run/script_bundle.h"
#include "core/scenario/lessons/lesson.h"
#include "core/scenario/meters.h"
#include "core/scenario/registry.h"
#include "core/verify/drivers/headless_run.h"

namespace netsplit {
namespace {

Json row_json(const Row& row) {
  switch (row.hint) {
    case Hint::flag:
      return row.number != 0;
    case Hint::number:
    case Hint::time:
    case Hint::token:
    case Hint::epoch:
    case Hint::log_index:
      return row.number;
    case Hint::node:
      return row.number < 0 ? Json() : Json(row.text);
    case Hint::text:
      return row.text.size() >= 2 ? row.text.substr(1, row.text.size() - 2) : row.text;
    case Hint::choice:
      return row.text;
    case Hint::lock:
      return row.number == 0 ? Json() : Json(row.text);
    case Hint::none:
      return row.text.empty() || row.text == "none" ? Json() : Json(row.text);
    case Hint::list:
    case Hint::log: {
      Json json = Json::array();
      for (const Row& child : row.children) json.push_back(row_json(child));
      return json;
    }
    case Hint::group: {
      Json json = Json::object();
      for (const Row& child : row.children) json[child.name] = row_json(child);
      return json;
    }
  }
  return nullptr;
}

Json counters_json(const Counters& counters) {
  Json json = Json::object();
  for (const Member& member : schema_of<Counters>.members) {
    const std::int64_t count = integer_in(*member.schema, detail::part(&counters, member.offset));
    json[std::string(member.name)] = static_cast<std::uint64_t>(count);
  }
  return json;
}

Json meters_json(const Session& session, const Trace& trace) {
  Json json = Json::array();
  const std::vector<Reading> readings = read_meters(session, trace);
  const std::int64_t own = std::ssize(readings) - std::ssize(session.protocol().meters);
  for (std::int64_t i = 0; i < std::ssize(readings); ++i) {
    const Reading& reading = readings[static_cast<std::size_t>(i)];
    json.push_back({{"name", reading.name},
                    {"unit", enumerator_name_of(reading.unit)},
                    {"value", reading.value},
                    {"sentence", reading.sentence}});
    if (i < own) continue;
    if (!reading.fault.empty()) json.back()["fault"] = reading.fault;
    const std::vector<std::int64_t> parts = session.meter_by_node(i - own);
    for (std::int32_t node = 0; node < std::ssize(parts); ++node) {
      const std::int64_t part = parts[static_cast<std::size_t>(node)];
      if (part != 0) json.back()["by_node"][session.node_name(NodeId{node})] = part;
    }
  }
  return json;
}

Json property_json(const Session& session, const JudgedProperty& property) {
  const PropertyState& state = property.state;
  Json json = Json::object();
  json["name"] = state.name;
  json["kind"] = enumerator_name_of(state.kind);
  json["sentence"] = state.sentence;
  json["standing"] = enumerator_name_of(state.standing);
  if (property.expected && *property.expected != PropertyStatus::open)
    json["expected"] = enumerator_name_of(*property.expected);
  json["as_expected"] = property.as_expected;
  if (!state.witness.why.empty()) json["why"] = state.witness.why;
  for (const NodeId node : state.witness.nodes) json["nodes"].push_back(session.node_name(node));
  for (const EventIndex event : state.witness.events) json["events"].push_back(event);
  if (state.kind == PropertyKind::budget) json["measured"] = state.witness.measured;
  if (state.first_event != no_event) {
    json["first_step"] = state.first_step;
    json["first_event"] = state.first_event;
    json["first_us"] = state.first_us;
  }
  return json;
}

}  // namespace

std::string report_heading(const Scenario& scenario, const std::string& detail) {
  const std::string protocol = protocol_label(scenario.setup);
  const std::string title = scenario.title.empty() ? protocol : scenario.title;
  std::string notes = title == protocol || protocol == untitled_script ? "" : protocol;
  if (!detail.empty()) notes += (notes.empty() ? "" : ", ") + detail;
  return (scenario.id.empty() ? "" : scenario.id + ": ") + title +
         (notes.empty() ? "" : "  (" + notes + ")") + "\n";
}

std::string description_line(std::string_view name, std::string_view description,
                             std::size_t indent) {
  if (description.empty() || words(description) == words(name) + ".") return {};
  return std::string(indent, ' ') + std::string(description) + "\n";
}

std::string property_lines(std::string_view name, PropertyKind kind, const std::string& status,
                           std::string_view description, const std::string& why) {
  return std::string(name) + " (" + kind_phrase(kind).english() + "): " + status + "\n" +
         description_line(name, description) + (why.empty() ? "" : "    Why: " + why + "\n");
}

std::string lines_by_kind(const std::string& label,
                          const std::vector<const PropertyState*>& properties) {
  std::string text;
  for (const PropertyKind kind : {PropertyKind::always, PropertyKind::finally,
                                  PropertyKind::sometimes, PropertyKind::budget}) {
    std::vector<std::string> names;
    for (const PropertyState* state : properties) {
      if (state->kind == kind) names.emplace_back(state->name);
    }
    if (!names.empty())
      text += label + " (" + kind_phrase(kind).english() + "): " + listed(names) + "\n";
  }
  return text;
}

std::string event_json(const Session& session, const Trace& trace, EventIndex index) {
  const Event& event = trace[index];
  Json json = Json::object();
  json["event"] = event.index;
  json["step"] = event.step;
  json["at_us"] = event.at_us;
  json["kind"] = enumerator_name_of(event.kind);
  const std::string label = event_label(session, event);
  if (!label.empty()) json["label"] = label;
  if (event.node != nobody) json["node"] = session.node_name(event.node);
  if (event.peer != nobody) json["peer"] = session.node_name(event.peer);
  const bool is_operation = event.kind == EventKind::invoke || event.kind == EventKind::complete;
  if (event.message != 0) json[is_operation ? "operation" : "message"] = event.message;
  if (event.cause != no_event) json["cause"] = event.cause;
  if (event.previous != no_event) json["previous"] = event.previous;
  if (event.loss != LossReason::none) json["loss"] = enumerator_name_of(event.loss);
  if (event.node != nobody && event.lamport != 0) {
    json["wall_us"] = event.wall_us;
    json["lamport"] = event.lamport;
    const std::vector<std::uint32_t> vector = trace.vector_stamp(index);
    if (!vector.empty()) json["vector"] = vector;
    json["hybrid"] = Json::array({event.hybrid_us, event.hybrid_count});
  }
  if (!event.payload.empty()) json["content"] = row_json(session.describe_payload(event));
  json["sentence"] = sentence_of(session, event);
  if (!trace.output(index).empty()) json["output"] = trace.output(index);
  return compact_json(json);
}

std::string report_json(const Scenario& scenario, const HeadlessRun& run, const std::string& link,
                        const std::optional<Comparison>& compared) {
  const Session& session = *run.session;
  Json json = report_start_json(scenario);
  json["seed"] = scenario.setup.seed;
  const bool differs = compared && compared->outcome == Reproduction::differs;
  const RunVerdict verdict = differs ? RunVerdict::not_as_expected : verdict_on(run.properties);
  json["as_expected"] = verdict == RunVerdict::as_expected;
  json["verdict"] = enumerator_name_of(verdict);
  json["properties"] = Json::array();
  for (const JudgedProperty& property : run.properties) {
    json["properties"].push_back(property_json(session, property));
  }
  if (run.lesson_flaws) json["lesson_flaws"] = *run.lesson_flaws;
  json["counters"] = counters_json(session.counters());
  json["meters"] = meters_json(session, run.trace);
  json["ending"] = enumerator_name_of(session.ending());
  if (session.ending() == Ending::too_many_steps)
    json["limit"] = {{"name", "steps"}, {"value", session.steps()}, {"option", "--steps"}};
  json["end_us"] = session.now_us();
  json["steps"] = session.steps();
  json["events"] = session.events();
  json["trace_hash"] = format_hash(session.trace_hash());
  json["state_hash"] = format_hash(session.state_hash());
  if (!link.empty()) json["link"] = link;
  if (compared) {
    json["reproduced"] = compared->outcome == Reproduction::reproduced;
    json["comparison"] = compared->sentence.english();
  }
  return pretty_json(json);
}

}  // namespace netsplit
