#include "core/scenario/playground_json.h"

#include <string>
#include <utility>
#include <vector>

#include "core/scenario/lesson_json.h"

namespace netsplit {
namespace {

constexpr std::size_t knobs_max = 4;
constexpr std::size_t knob_values_max = 16;
constexpr std::size_t suggestions_max = 3;
constexpr std::size_t suggested_actions_max = 16;

Knob read_knob(const JsonCursor& at, const SetupNames& names) {
  at.only_keys(std::vector<std::string>{"name", "label", "values"});
  Knob knob;
  const auto name = at.require("name");
  if (!name) return knob;
  knob.name = name->text(80);
  const ParameterInfo* info = find_setting(names.protocol, knob.name);
  if (info == nullptr) {
    std::vector<std::string> known = names_of(names.protocol.parameters);
    known.insert(known.end(), {"network.latency", "network.loss"});
    name->fail("there is no parameter " + in_quotes(knob.name) + "; " +
               expected_names(knob.name, known));
    return knob;
  }
  if (const auto label = at.find("label")) knob.label = label->text(80);
  if (const auto values = at.find("values")) {
    for (const JsonCursor& value : values->items(knob_values_max))
      knob.values.push_back(read_parameter(value, *info));
    if (knob.values.size() < 2) values->fail("expected at least two values");
  }
  return knob;
}

Json knob_json(const Knob& knob, const ParameterInfo& info) {
  Json json = Json::object();
  json["name"] = knob.name;
  if (!knob.label.empty()) json["label"] = knob.label;
  for (const std::int64_t value : knob.values)
    json["values"].push_back(parameter_json(info, value));
  return json;
}

Action read_strike(const JsonCursor& at) {
  const std::string text = at.text(40);
  for (const Action action : {Action::crash, Action::pause, Action::isolate}) {
    if (text == enumerator_name_of(action)) return action;
  }
  at.fail(R"(expected "crash", "pause" or "isolate", found )" + in_quotes(text));
  return Action::crash;
}

Suggestion read_suggestion(const JsonCursor& at, SetupNames& names) {
  at.only_keys(std::vector<std::string>{"title", "when", "strike", "then", "for"});
  Suggestion suggestion;
  if (const auto title = at.require("title")) suggestion.title = title->text(title_bytes_max);
  if (const auto when = at.find("when")) suggestion.when = when->text(40);
  if (const auto strike = at.find("strike")) {
    suggestion.strike = read_strike(*strike);
    if (suggestion.when.empty()) strike->fail(R"("strike" needs "when", which selects the node)");
  }
  if (const auto actions = at.find("then")) {
    for (const JsonCursor& line : actions->items(suggested_actions_max))
      suggestion.then.push_back(read_action(line, names));
  }
  if (!suggestion.strike && suggestion.then.empty()) at.fail(R"(expected "strike" or "then")");
  if (const auto length = at.find("for")) suggestion.for_us = length->duration(1, until_max_us);
  return suggestion;
}

Json suggestion_json(const Suggestion& suggestion, const SetupNames& names) {
  Json json = Json::object();
  json["title"] = suggestion.title;
  if (!suggestion.when.empty()) json["when"] = suggestion.when;
  if (suggestion.strike) json["strike"] = std::string(enumerator_name_of(*suggestion.strike));
  for (const Input& input : suggestion.then) json["then"].push_back(action_json(input, names));
  if (suggestion.for_us != 0) json["for"] = format_duration(suggestion.for_us);
  return json;
}

}  // namespace

Playground read_playground(const JsonCursor& at, SetupNames& names) {
  at.only_keys(std::vector<std::string>{"start", "controls", "suggestions"});
  Playground playground;
  if (const auto start = at.find("start")) playground.start_us = start->duration(0, until_max_us);
  if (const auto knobs = at.find("controls")) {
    for (const JsonCursor& item : knobs->items(knobs_max))
      playground.knobs.push_back(read_knob(item, names));
  }
  if (const auto suggestions = at.find("suggestions")) {
    for (const JsonCursor& item : suggestions->items(suggestions_max))
      playground.suggestions.push_back(read_suggestion(item, names));
  }
  return playground;
}

Json playground_json(const Playground& playground, const SetupNames& names) {
  Json json = Json::object();
  if (playground.start_us != 0) json["start"] = format_duration(playground.start_us);
  for (const Knob& knob : playground.knobs) {
    if (const ParameterInfo* info = find_setting(names.protocol, knob.name))
      json["controls"].push_back(knob_json(knob, *info));
  }
  for (const Suggestion& suggestion : playground.suggestions)
    json["suggestions"].push_back(suggestion_json(suggestion, names));
  return json;
}

}  // namespace netsplit
