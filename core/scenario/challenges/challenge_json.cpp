#include "core/scenario/challenges/challenge_json.h"

#include <algorithm>

#include "core/base/error_text.h"
#include "core/base/lists.h"
#include "core/scenario/challenges/interview_json.h"
#include "core/scenario/lessons/lesson_json.h"

namespace netsplit {
namespace {

using KeyList = std::vector<std::string>;

constexpr Time move_amount_max_us = hours(24 * 365);
constexpr std::size_t workloads_max = 16;

KeyList keys_of_move(Action action) {
  KeyList keys{"count", "nodes"};
  if (is_message_move(action)) keys.push_back("messages");
  if (action == Action::delay || action == Action::clock_step) keys.push_back("by");
  if (action == Action::clock_drift) keys.push_back("ppm");
  if (action == Action::cut) keys.push_back("one_way");
  if (action == Action::alter) keys.insert(keys.end(), {"field", "value"});
  return keys;
}

KeyList read_message_types(const JsonCursor& at, const SetupNames& names) {
  const KeyList known = names_of(names.protocol.messages);
  KeyList types;
  for (const JsonCursor& item : at.items(64))
    types.push_back(item.name_among(phrase("message"), known));
  return types;
}

AllowedMove read_allowed_move(const JsonCursor& at, Action action, SetupNames& names) {
  AllowedMove move;
  move.action = action;
  const KeyList keys = keys_of_move(action);
  const auto needs = [&](const char* key) {
    const bool is_taken = std::find(keys.begin(), keys.end(), key) != keys.end();
    return is_taken ? at.require(key) : std::nullopt;
  };
  at.only_keys(keys);
  if (const auto count = at.find("count"))
    move.count = static_cast<std::int32_t>(count->integer(1, move_count_max));
  if (const auto nodes = at.find("nodes")) move.nodes = read_node_list(*nodes, names);
  if (const auto types = action == Action::alter ? at.require("messages") : at.find("messages"))
    move.messages = read_message_types(*types, names);
  if (const auto one_way = at.find("one_way")) move.one_way = one_way->flag();
  if (const auto by = needs("by")) move.by_us = by->duration(1, move_amount_max_us);
  if (const auto ppm = needs("ppm")) move.ppm = ppm->integer(1, drift_max_ppm);
  if (const auto field = needs("field")) move.field = field->text(80);
  if (const auto value = needs("value")) move.value = read_plain(*value);
  return move;
}

std::vector<AllowedMove> read_allowed_moves(const JsonCursor& at, SetupNames& names) {
  KeyList actions;
  for (const Action action : move_actions) actions.emplace_back(enumerator_name_of(action));
  at.only_keys(actions);
  std::vector<AllowedMove> moves;
  for (const auto& [name, rule] : at.members()) {
    if (at.failed()) break;
    const auto index = std::find(actions.begin(), actions.end(), name) - actions.begin();
    moves.push_back(read_allowed_move(rule, move_actions[index], names));
  }
  if (moves.empty()) at.fail("expected at least one move, such as \"drop\": {\"count\": 1}");
  return moves;
}

// Requires: the protocol has the parameter.
const ParameterInfo& parameter_named(const std::string& name, const SetupNames& names) {
  return *find_named(names.protocol.parameters, name);
}

std::vector<std::pair<std::string, JsonCursor>> parameter_members(const JsonCursor& at,
                                                                  const SetupNames& names) {
  at.only_keys(names_of(names.protocol.parameters));
  if (at.failed()) return {};
  return at.members();
}

std::vector<AllowedParameter> read_allowed_parameters(const JsonCursor& at,
                                                      const SetupNames& names) {
  std::vector<AllowedParameter> parameters;
  for (const auto& [name, values] : parameter_members(at, names)) {
    parameters.push_back({name, values.list(32, read_parameter, parameter_named(name, names))});
    if (parameters.back().values.size() < 2) values.fail("expected a list of at least two values");
  }
  return parameters;
}

CostLimit read_cost_limit(const JsonCursor& at) {
  at.only_keys({"measure", "per_request", "max"});
  CostLimit cost;
  if (const auto measure = at.require("measure")) cost.measure = snake_case(measure->text(80));
  if (const auto per_request = at.find("per_request")) cost.per_request = per_request->flag();
  if (const auto max = at.require("max")) {
    cost.is_duration = max->json().is_string();
    cost.max = cost.is_duration ? max->duration(0, time_max_us) : max->integer(0, INT64_MAX);
  }
  return cost;
}

ChallengeSolution read_solution(const JsonCursor& at, ChallengeKind kind, SetupNames& names) {
  at.only_keys(kind == ChallengeKind::break_it ? KeyList{"moves"} : KeyList{"parameters", "code"});
  ChallengeSolution solution;
  if (const auto moves = at.find("moves")) solution.moves = read_script(*moves, names);
  if (const auto parameters = at.find("parameters")) {
    for (const auto& [name, value] : parameter_members(*parameters, names))
      solution.parameters.emplace_back(name, read_parameter(value, parameter_named(name, names)));
  }
  if (const auto code = at.find("code")) {
    for (const JsonCursor& region : code->items(16)) {
      std::string& text = solution.code.emplace_back();
      for (const JsonCursor& line : region.items(2'000)) text += line.text(text_bytes_max) + "\n";
    }
  }
  return solution;
}

// The keys of a scenario that a workload can replace.
Json workload_keys_json(const Setup& setup, const ProtocolInfo& protocol) {
  const SetupNames names(setup, protocol);
  return {{"nodes", nodes_json(setup.nodes)},         {"network", network_json(setup.network)},
          {"links", links_json(setup.links, names)},  {"seed", setup.seed},
          {"until", format_duration(setup.until_us)}, {"script", script_json(setup.script, names)}};
}

// The workload inherits keys as JSON, because its own list of nodes may number them differently.
Setup read_grading_workload(const JsonCursor& given, const SetupNames& own) {
  Json json = workload_keys_json(own.setup, own.protocol);
  KeyList keys;
  for (const auto& item : json.items()) keys.push_back(item.key());
  given.only_keys(keys);
  if (given.failed()) return {};
  json.update(given.json());
  Fault fault{"with the keys that it inherits", {}};
  const JsonCursor merged(json, "", fault);
  const auto key = [&](const char* name) { return given.find(name).value_or(*merged.find(name)); };
  Setup setup;
  setup.nodes = read_nodes(key("nodes"), own.protocol);
  setup.network = read_network(key("network"));
  setup.seed = key("seed").natural();
  setup.until_us = key("until").duration(1, until_max_us);
  if (given.failed()) return {};
  SetupNames names(setup, own.protocol);
  setup.links = read_links(key("links"), names);
  setup.script = read_script(key("script"), names);
  if (merged.failed()) given.fail(fault.message);
  return setup;
}

Json grading_workload_json(const Setup& workload, const SetupNames& own) {
  const Json inherited = workload_keys_json(own.setup, own.protocol);
  Json json = workload_keys_json(workload, own.protocol);
  for (const auto& item : inherited.items()) {
    if (json[item.key()] == item.value()) json.erase(item.key());
  }
  return json;
}

Json allowed_move_json(const AllowedMove& move, const SetupNames& names) {
  Json json = {{"count", move.count}};
  if (!move.nodes.empty()) json["nodes"] = node_list_json(move.nodes, names);
  if (!move.messages.empty()) json["messages"] = move.messages;
  if (move.by_us != 0) json["by"] = format_duration(move.by_us);
  if (move.ppm != 0) json["ppm"] = move.ppm;
  if (move.one_way) json["one_way"] = true;
  if (move.action == Action::alter) {
    json["field"] = move.field;
    json["value"] = plain_json(move.value);
  }
  return json;
}

Json solution_json(const ChallengeSolution& solution, const SetupNames& names) {
  Json json = Json::object();
  if (!solution.moves.empty()) json["moves"] = script_json(solution.moves, names);
  for (const auto& [name, value] : solution.parameters)
    json["parameters"][name] = parameter_json(parameter_named(name, names), value);
  for (const std::string& text : solution.code) {
    Json lines = Json::array();
    for (std::size_t begin = 0; begin < text.size();) {
      const std::size_t end = std::min(text.find('\n', begin), text.size());
      lines.push_back(text.substr(begin, end - begin));
      begin = end + 1;
    }
    json["code"].push_back(std::move(lines));
  }
  return json;
}

}  // namespace

Challenge read_challenge(const JsonCursor& at, SetupNames& names) {
  Challenge challenge;
  if (const auto kind = at.require("kind")) challenge.kind = kind->choice<ChallengeKind>();
  const bool breaks = challenge.kind == ChallengeKind::break_it;
  const bool is_interview = challenge.kind == ChallengeKind::interview;
  KeyList keys{"kind", "goal", "runs", "states"};
  if (!is_interview) keys.insert(keys.end(), {"hints", "explanation", "solution"});
  if (is_interview)
    keys.insert(keys.end(), {"requirements", "lanes", "steps", "rounds", "answer"});
  else if (breaks)
    keys.insert(keys.end(), {"property", "moves", "answer"});
  else
    keys.insert(keys.end(), {"properties", "parameters", "cost", "workloads", "timed"});
  at.only_keys(keys);
  if (const auto goal = at.require("goal")) challenge.goal = goal->text(text_bytes_max);
  if (const auto runs = at.find("runs")) challenge.runs = runs->integer(1, 10'000'000);
  if (const auto states = at.find("states")) challenge.states = states->integer(1, 10'000'000);
  if (is_interview) {
    challenge.interview = read_interview(at);
    return challenge;
  }
  if (const auto named = at.require(breaks ? "property" : "properties")) {
    challenge.properties =
        breaks ? KeyList{snake_case(named->text(200))} : read_property_names(*named);
  }
  if (const auto moves = breaks ? at.require("moves") : std::nullopt)
    challenge.moves = read_allowed_moves(*moves, names);
  if (const auto parameters = at.find("parameters"))
    challenge.parameters = read_allowed_parameters(*parameters, names);
  if (const auto cost = breaks ? std::nullopt : at.require("cost"))
    challenge.cost = read_cost_limit(*cost);
  if (const auto workloads = at.find("workloads"))
    challenge.workloads = workloads->list(workloads_max, read_grading_workload, names);
  if (const auto timed = at.find("timed")) challenge.timed = timed->flag();
  if (const auto hints = at.find("hints")) challenge.hints = hints->texts(8, text_bytes_max);
  if (const auto text = at.find("explanation"))
    challenge.explanation = text->text(text_bytes_max, true);
  if (const auto solution = at.find("solution"))
    challenge.solution = read_solution(*solution, challenge.kind, names);
  if (const auto answer = at.find("answer")) {
    challenge.answered_impossible = answer->text(40) == "impossible";
    if (!challenge.answered_impossible) answer->fail("expected \"impossible\"");
  }
  return challenge;
}

Json challenge_json(const Challenge& challenge, const SetupNames& names) {
  const Challenge defaults;
  Json json = {{"kind", enumerator_name_of(challenge.kind)}, {"goal", challenge.goal}};
  if (challenge.kind == ChallengeKind::break_it)
    json["property"] = challenge.properties.front();
  else if (challenge.kind == ChallengeKind::fix_it)
    json["properties"] = challenge.properties;
  else
    json.update(interview_json(challenge.interview));
  for (const AllowedMove& move : challenge.moves)
    json["moves"][std::string(enumerator_name_of(move.action))] = allowed_move_json(move, names);
  for (const AllowedParameter& parameter : challenge.parameters) {
    for (const std::int64_t value : parameter.values) {
      json["parameters"][parameter.name].push_back(
          parameter_json(parameter_named(parameter.name, names), value));
    }
  }
  if (const auto& cost = challenge.cost) {
    json["cost"]["measure"] = cost->measure;
    if (cost->per_request) json["cost"]["per_request"] = true;
    json["cost"]["max"] = cost->is_duration ? Json(format_duration(cost->max)) : Json(cost->max);
  }
  for (const Setup& workload : challenge.workloads)
    json["workloads"].push_back(grading_workload_json(workload, names));
  if (challenge.timed) json["timed"] = true;
  if (challenge.runs != defaults.runs) json["runs"] = challenge.runs;
  if (challenge.states) json["states"] = *challenge.states;
  if (!challenge.hints.empty()) json["hints"] = challenge.hints;
  if (!challenge.explanation.empty()) json["explanation"] = challenge.explanation;
  if (challenge.solution) json["solution"] = solution_json(*challenge.solution, names);
  if (challenge.answered_impossible) json["answer"] = "impossible";
  return json;
}

}  // namespace netsplit
