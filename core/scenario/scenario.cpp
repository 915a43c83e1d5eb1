// The scenario as a whole: what stands around the setup, and the keys in their canonical order.
#include "core/scenario/scenario.h"

#include <algorithm>

#include "core/base/plain_text.h"
#include "core/programs/recording/recording.h"
#include "core/run/clock_constants.h"
#include "core/run/generator_switch.h"
#include "core/run/random_requests.h"
#include "core/run/script_bundle.h"
#include "core/scenario/challenges/challenge_json.h"
#include "core/scenario/earlier_formats.h"
#include "core/scenario/fault_model_json.h"
#include "core/scenario/lessons/lesson_json.h"
#include "core/scenario/playgrounds/playground_json.h"
#include "core/scenario/registry.h"
#include "core/scenario/scenario_json.h"
#include "core/scenario/script_file.h"
#include "core/scenario/setup_json.h"
#include "core/scenario/workload_json.h"

namespace netsplit {
namespace {

constexpr std::int64_t speed_max_ppm = 1'000'000'000'000;

const std::vector<std::string>& scenario_keys() {
  static const std::vector<std::string> keys = {
      "netsplit", "id",         "title",        "chapter",    "order",       "summary",
      "protocol", "code",       "parameters",   "nodes",      "network",     "links",
      "seed",     "until",      "manual",       "script",     "expect",      "lesson",
      "stagings", "positions",  "compare",      "next",       "speed",       "original",
      "views",    "takeaway",   "lesson_view",  "claims",     "fault_model", "zones",
      "workload", "challenge",  "recording",    "playground", "regression",  "trace_hash",
      "defaults", "start_date", "restart_after"};
  return keys;
}

// "0.25x" is a quarter of real time.
std::int64_t read_speed(const JsonCursor& at) {
  std::string text = at.text(40);
  const std::string wrong =
      "expected a speed from \"0.000001x\" to \"1000000x\", found " + in_quotes(text);
  if (text.empty() || text.back() != 'x') {
    at.fail(wrong);
    return 1'000'000;
  }
  text.back() = 's';  // a speed in millionths is written as a duration in microseconds is
  const Result<Time> ppm = parse_duration(text);
  if (!ppm || ppm.value() < 1 || ppm.value() > speed_max_ppm) {
    at.fail(wrong);
    return 1'000'000;
  }
  return ppm.value();
}

std::string speed_text(std::int64_t speed_ppm) {
  std::string decimals = std::to_string(1'000'000 + speed_ppm % 1'000'000).substr(1);
  while (!decimals.empty() && decimals.back() == '0') decimals.pop_back();
  return std::to_string(speed_ppm / 1'000'000) + (decimals.empty() ? "" : ".") + decimals + "x";
}

std::vector<Expectation> read_expect(const JsonCursor& at) {
  std::vector<Expectation> expect;
  for (const auto& [property, value] : at.members()) {
    const std::string standing = value.text(40);
    const bool in_time = standing == "holds in time";
    if (standing != "holds" && standing != "violated" && standing != "any" && !in_time) {
      value.fail("expected \"holds\", \"holds in time\", \"violated\" or \"any\", found " +
                 in_quotes(standing));
    }
    const PropertyStatus status = standing == "violated" ? PropertyStatus::violated
                                  : standing == "any"    ? PropertyStatus::open
                                                         : PropertyStatus::holds;
    expect.push_back({property, status, in_time});
  }
  return expect;
}

std::vector<Position> read_positions(const JsonCursor& at, const SetupNames& names) {
  std::vector<Position> positions;
  for (const auto& [node, value] : at.members()) {
    if (names.nodes.find(node) == nobody) at.fail(names.nodes.unknown(node).text);
    const auto ends = value.items(2);
    if (ends.size() != 2) value.fail("expected two numbers from 0 to 1000, such as [500, 250]");
    if (at.failed()) break;
    positions.push_back({node, static_cast<std::int32_t>(ends[0].integer(0, 1000)),
                         static_cast<std::int32_t>(ends[1].integer(0, 1000))});
  }
  return positions;
}

std::vector<Zone> read_zones(const JsonCursor& at, const SetupNames& names) {
  std::vector<Zone> zones;
  for (const auto& [name, members] : at.members()) {
    Zone& zone = zones.emplace_back(Zone{name, {}});
    for (const JsonCursor& node : members.items(100)) {
      read_node(node, names);
      zone.nodes.push_back(node.text(80));
    }
  }
  return zones;
}

void read_around(const JsonCursor& root, SetupNames& names, Scenario& scenario) {
  if (const auto at = root.find("id")) scenario.id = at->id();
  if (const auto at = root.find("title")) scenario.title = at->text(title_bytes_max);
  if (const auto at = root.find("chapter")) scenario.chapter = at->text(title_bytes_max);
  if (const auto at = root.find("order")) {
    scenario.order = static_cast<std::int32_t>(at->integer(0, 9999));
  }
  if (const auto at = root.find("summary")) scenario.summary = at->text(text_bytes_max, true);
  if (const auto at = root.find("expect")) scenario.expect = read_expect(*at);
  if (const auto at = root.find("claims")) scenario.claims = read_property_names(*at);
  if (const auto at = root.find("fault_model")) scenario.fault_model = read_fault_model(*at, names);
  if (const auto at = root.find("zones")) scenario.zones = read_zones(*at, names);
  if (const auto at = root.find("lesson")) scenario.lesson = read_lesson(*at, names);
  if (const auto at = root.find("takeaway")) scenario.takeaway = read_takeaway(*at);
  if (const auto at = root.find("lesson_view")) scenario.lesson_view = read_lesson_detail(*at);
  if (const auto at = root.find("challenge"))
    scenario.challenge = share_challenge(read_challenge(*at, names));
  if (const auto at = root.find("playground")) scenario.playground = read_playground(*at, names);
  if (const auto at = root.find("stagings")) scenario.stagings = read_stagings(*at, names);
  if (const auto at = root.find("positions")) scenario.positions = read_positions(*at, names);
  if (const auto at = root.find("views")) scenario.views = at->texts(16, id_bytes_max);
  if (const auto at = root.find("compare")) scenario.compare = at->id();
  if (const auto at = root.find("next")) scenario.next = at->id();
  if (const auto at = root.find("speed")) scenario.speed_ppm = read_speed(*at);
}

bool uses_start_date(const Setup& setup) {
  return setup.protocol == script_protocol && setup.code.text != nullptr &&
         mentions_date(design_code(*setup.code.text));
}

const ProtocolInfo* read_protocol(const JsonCursor& root, Setup& setup) {
  const auto code = root.find("code");
  if (const auto events = root.find("recording")) {
    if (code || root.find("protocol")) events->fail("a recording has no protocol and no code");
    setup.protocol = recording_protocol;
    setup.code.text = std::make_shared<const std::string>(compact_json(events->json()));
    return &recording_info();
  }
  const auto at = code ? root.find("protocol") : root.require("protocol");
  if (at) setup.protocol = at->text(80);
  if (code) {
    if (at && setup.protocol != script_protocol)
      at->fail("with \"code\", the protocol must be \"script\" or omitted");
    setup.protocol = script_protocol;
    setup.code.text = std::make_shared<const std::string>(code->text(project_bytes_max, true));
  }
  if (const auto defaults = root.find("defaults"); defaults && !defaults->members().empty()) {
    if (!code) defaults->fail(phrase("only a design with parts has defaults"));
    setup.defaults = compact_json(defaults->json());
  }
  // Files from before this key keep their clock, which started at 0.
  const auto date = root.find("start_date");
  const std::int64_t date_ms = date ? date->integer(0, start_date_max_ms) : 0;
  if (uses_start_date(setup)) setup.start_date_ms = date_ms;
  if (root.failed()) return nullptr;
  const Result<ProtocolEntry> entry = protocol_of(setup);
  if (entry) return entry.value().info;
  (code ? root : *at).fail(entry.error_phrase());
  return nullptr;
}

// The format that the file says it has; `otherwise` where it says nothing.
std::int64_t read_version(const JsonCursor& root, std::int64_t otherwise) {
  const auto version = root.find("netsplit");
  if (!version) return otherwise;
  const std::int64_t format = version->integer(1, INT64_MAX);
  if (format > format_version && !version->failed()) {
    version->fail(
        phrase("this file was made by a later version of Netsplit; this one reads format {}",
               {format_version}));
  }
  return format;
}

void read_setup(const JsonCursor& root, const ProtocolInfo& protocol, Setup& setup) {
  if (const auto at = root.find("parameters")) setup.parameters = read_parameters(*at, protocol);
  // A regression test (core/verify/findings/regression.h) and an interview problem may use the
  // nodes that their code declares.
  const auto challenge = root.find("challenge");
  const bool is_interview = challenge && challenge->json().contains("rounds");
  if ((root.find("regression") || is_interview) && root.find("code") && !root.find("nodes")) {
    const Result<Scenario> declared = scenario_of_script(*setup.code.text, {});
    if (!declared) return root.fail(declared.error_phrase());
    setup.nodes = declared.value().setup.nodes;
  } else if (const auto at = root.require("nodes")) {
    setup.nodes = read_nodes(*at, protocol);
  }
  if (const auto at = root.find("network")) setup.network = read_network(*at);
  if (const auto at = root.find("seed")) setup.seed = at->natural();
  if (const auto at = root.find("until")) setup.until_us = at->duration(1, until_max_us);
  if (const auto at = root.find("manual")) setup.manual = at->flag();
  if (const auto at = root.find("restart_after"))
    setup.restart_after_us = at->json() == "never" ? never_us : at->duration(1, until_max_us);
}

}  // namespace

bool is_claimed(const Scenario& scenario, std::string_view property) {
  const std::vector<std::string>& claims = scenario.claims;
  return claims.empty() || property == "no_fault" ||
         std::find(claims.begin(), claims.end(), property) != claims.end();
}

SharedGeneratorSpec chaos_spec_of(const Scenario& scenario) {
  if (!scenario.fault_model || !scenario.fault_model->applies_to.empty()) return {};
  GeneratorSpec spec{{}, *scenario.fault_model};
  spec.faults.reason.clear();
  return share_spec(std::move(spec));
}

Json merge_patch_between(const Json& from, const Json& to) {
  Json patch = Json::object();
  for (auto entry = from.begin(); entry != from.end(); ++entry) {
    if (!to.contains(entry.key())) patch[entry.key()] = nullptr;
  }
  for (auto entry = to.begin(); entry != to.end(); ++entry) {
    const auto before = from.find(entry.key());
    if (before != from.end() && *before == entry.value()) continue;
    const bool both_objects =
        before != from.end() && before->is_object() && entry.value().is_object();
    patch[entry.key()] = both_objects ? merge_patch_between(*before, entry.value()) : entry.value();
  }
  return patch;
}

Result<Scenario> scenario_of_json(const Json& json, std::string_view where, int format) {
  Fault fault{std::string(where), {}};
  const JsonCursor root(json, "", fault);
  // A file from later is told so before its unknown keys are held against it.
  const std::int64_t version = read_version(root, format);
  root.only_keys(scenario_keys());
  Scenario scenario;
  const ProtocolInfo* protocol = root.failed() ? nullptr : read_protocol(root, scenario.setup);
  if (protocol != nullptr) read_setup(root, *protocol, scenario.setup);
  if (!root.failed()) {
    SetupNames names(scenario.setup, *protocol);
    if (const auto at = root.find("links")) scenario.setup.links = read_links(*at, names);
    if (const auto at = root.find("script")) scenario.setup.script = read_script(*at, names);
    if (const auto at = root.find("workload")) {
      scenario.setup.workload = read_workload(*at, names);
      set_schedule(scenario.setup, std::move(scenario.setup.script));
    }
    if (!root.failed()) read_around(root, names, scenario);
  }
  if (root.failed()) return Error{fault.message};
  std::vector<Input>& schedule = scenario.setup.script;
  const auto chaos = std::find_if(schedule.begin(), schedule.end(),
                                  [](const Input& input) { return input.action == Action::chaos; });
  if (chaos != schedule.end() && chaos->generated == nullptr)
    chaos->generated = chaos_spec_of(scenario);
  if (version == 1) read_as_format_1(root, scenario);
  const auto original = root.find("original");
  if (!original) return scenario;
  if (!original->json().is_object() || original->json().contains("original")) {
    original->fail("expected an object: a JSON merge patch that restores the original scenario");
    return Error{fault.message};
  }
  Json before = json;
  before.erase("original");
  before.merge_patch(original->json());
  Result<Scenario> read = scenario_of_json(before, std::string(where) + ": original", format);
  if (!read) return read;
  scenario.original.push_back(std::move(read).value());
  return scenario;
}

Json scenario_json(const Scenario& scenario) {
  const Setup& setup = scenario.setup;
  const Result<ProtocolEntry> entry = protocol_of(setup);
  NETSPLIT_ASSERT(entry);
  const SetupNames names(setup, *entry.value().info);
  Json json = Json::object();
  json["netsplit"] = format_version;
  if (!scenario.id.empty()) json["id"] = scenario.id;
  if (!scenario.title.empty()) json["title"] = scenario.title;
  if (!scenario.chapter.empty()) json["chapter"] = scenario.chapter;
  if (scenario.order != 0) json["order"] = scenario.order;
  if (!scenario.summary.empty()) json["summary"] = scenario.summary;
  if (is_recording(setup)) {
    json["recording"] = Json::parse(*setup.code.text, nullptr, false);
  } else {
    json["protocol"] = setup.protocol;
    if (setup.code.text != nullptr) json["code"] = *setup.code.text;
  }
  Json parameters = parameters_json(setup.parameters, *entry.value().info);
  if (!parameters.empty()) json["parameters"] = std::move(parameters);
  if (!setup.defaults.empty()) json["defaults"] = Json::parse(setup.defaults);
  if (setup.start_date_ms != 0 && uses_start_date(setup)) json["start_date"] = setup.start_date_ms;
  if (const std::optional<Time> after_us = setup.restart_after_us)
    json["restart_after"] = *after_us == never_us ? "never" : format_duration(*after_us);
  json["nodes"] = nodes_json(setup.nodes);
  if (setup.network != NetworkSpec{}) json["network"] = network_json(setup.network);
  if (!setup.links.empty()) json["links"] = links_json(setup.links, names);
  json["seed"] = setup.seed;
  json["until"] = format_duration(setup.until_us);
  if (setup.manual) json["manual"] = true;
  const std::optional<std::vector<Input>> listed = listed_entries(setup);
  const std::vector<Input>& schedule = listed ? *listed : setup.script;
  if (!schedule.empty()) json["script"] = script_json(schedule, names);
  if (listed) json["workload"] = workload_json(setup.workload, names);
  for (const Expectation& one : scenario.expect) {
    json["expect"][one.property] = one.in_time                             ? "holds in time"
                                   : one.standing == PropertyStatus::holds ? "holds"
                                   : one.standing == PropertyStatus::open  ? "any"
                                                                           : "violated";
  }
  if (!scenario.claims.empty()) json["claims"] = scenario.claims;
  if (scenario.fault_model) json["fault_model"] = fault_model_json(*scenario.fault_model, names);
  if (!scenario.lesson.empty()) json["lesson"] = lesson_json(scenario.lesson, names);
  if (scenario.takeaway != Takeaway{}) json["takeaway"] = takeaway_json(scenario.takeaway);
  if (scenario.lesson_view != LessonDetail{})
    json["lesson_view"] = lesson_detail_json(scenario.lesson_view);
  if (scenario.challenge) json["challenge"] = challenge_json(*scenario.challenge, names);
  if (scenario.playground) json["playground"] = playground_json(*scenario.playground, names);
  if (!scenario.stagings.empty()) json["stagings"] = stagings_json(scenario.stagings, names);
  for (const Position& one : scenario.positions) {
    json["positions"][one.node] = Json::array({one.x, one.y});
  }
  for (const Zone& zone : scenario.zones) {
    for (const std::string& node : zone.nodes) {
      if (names.nodes.find(node) != nobody) json["zones"][zone.name].push_back(node);
    }
  }
  if (!scenario.views.empty()) json["views"] = scenario.views;
  if (!scenario.compare.empty()) json["compare"] = scenario.compare;
  if (!scenario.next.empty()) json["next"] = scenario.next;
  if (scenario.speed_ppm != 1'000'000) json["speed"] = speed_text(scenario.speed_ppm);
  if (!scenario.original.empty())
    json["original"] = merge_patch_between(json, scenario_json(scenario.original.front()));
  return json;
}

Result<Scenario> parse_scenario(std::string_view json, std::string_view where, int format) {
  const Result<std::string> decoded = plain_text(std::string(json), where);
  if (!decoded) return decoded.failure();
  const std::string& text = decoded.value();
  const std::size_t first = text.find_first_not_of(" \t\r\n");
  const bool is_named_as_script =
      where.ends_with(".js") || where.ends_with(".mjs") || where.ends_with(".ts");
  if (is_named_as_script && first == std::string::npos)
    return Error{std::string(where) + ": " + phrase("the file is empty")};
  if (is_javascript(text) || (is_named_as_script && text[first] != '{'))
    return scenario_of_script(text, where);
  const Result<Json> parsed = parse_json(text, where);
  if (!parsed) return parsed.failure();
  return scenario_of_json(parsed.value(), where, format);
}

Result<std::vector<Input>> parse_script(std::string_view json, std::string_view where,
                                        const Setup& setup) {
  const Result<ProtocolEntry> entry = protocol_of(setup);
  NETSPLIT_ASSERT(entry);
  const Result<std::string> text = plain_text(std::string(json), where);
  if (!text) return text.failure();
  const Result<Json> parsed = parse_json(text.value(), where);
  if (!parsed) return parsed.failure();
  Fault fault{std::string(where), {}};
  SetupNames names(setup, *entry.value().info);
  std::vector<Input> script = read_script(JsonCursor(parsed.value(), "script", fault), names);
  if (!fault.message.empty()) return Error{fault.message};
  return script;
}

std::string write_scenario(const Scenario& scenario) {
  return pretty_json(scenario_json(scenario));
}

std::string write_script(const std::vector<Input>& script, const Setup& setup) {
  const Result<ProtocolEntry> entry = protocol_of(setup);
  NETSPLIT_ASSERT(entry);
  return pretty_json(script_json(script, SetupNames(setup, *entry.value().info)));
}

}  // namespace netsplit
