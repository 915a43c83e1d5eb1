#include "core/scenario/playgrounds/playground_json.h"

#include <string>
#include <utility>
#include <vector>

#include "core/base/error_text.h"
#include "core/scenario/lessons/lesson_json.h"

namespace netsplit {
namespace {

constexpr std::size_t knobs_max = 4;
constexpr std::size_t knob_values_max = 16;
constexpr std::size_t suggestions_max = 3;
constexpr std::size_t suggested_actions_max = 16;
constexpr std::size_t goals_max = 4;
constexpr std::size_t goal_events_max = 16;
constexpr std::size_t solution_moves_max = 8;
constexpr std::size_t remedy_settings_max = 16;
constexpr std::size_t storyline_moments_max = 12;

const ParameterInfo* require_setting(const JsonCursor& at, const std::string& name,
                                     const SetupNames& names) {
  const ParameterInfo* info = find_setting(names.protocol, name);
  if (info != nullptr) return info;
  std::vector<std::string> known = names_of(names.protocol.parameters);
  known.insert(known.end(), {"network.latency", "network.loss"});
  at.fail(unknown_name(phrase("parameter"), name, known));
  return nullptr;
}

Knob read_knob(const JsonCursor& at, const SetupNames& names) {
  at.only_keys({"name", "label", "values"});
  Knob knob;
  const auto name = at.require("name");
  if (!name) return knob;
  knob.name = name->text(80);
  const ParameterInfo* info = require_setting(*name, knob.name, names);
  if (info == nullptr) return knob;
  if (const auto label = at.find("label")) knob.label = label->text(80);
  if (const auto values = at.find("values")) {
    knob.values = values->list(knob_values_max, read_parameter, *info);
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

Action read_action_name(const JsonCursor& at, const std::vector<Action>& allowed) {
  const std::string text = at.text(40);
  std::string expected;
  for (const Action action : allowed) {
    if (text == enumerator_name_of(action)) return action;
    if (!expected.empty()) expected += action == allowed.back() ? " or " : ", ";
    expected += in_quotes(enumerator_name_of(action));
  }
  at.fail("expected " + expected + ", found " + in_quotes(text));
  return allowed.front();
}

Suggestion read_suggestion(const JsonCursor& at, SetupNames& names) {
  at.only_keys({"title", "when", "strike", "then", "for"});
  Suggestion suggestion;
  if (const auto title = at.require("title")) suggestion.title = title->text(title_bytes_max);
  if (const auto when = at.find("when")) suggestion.when = when->text(40);
  if (const auto strike = at.find("strike")) {
    suggestion.strike = read_action_name(*strike, {Action::crash, Action::pause, Action::isolate});
    if (suggestion.when.empty()) strike->fail(R"("strike" needs "when", which selects the node)");
  }
  if (const auto actions = at.find("then"))
    suggestion.then = actions->list(suggested_actions_max, read_action, names);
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

Exercise read_exercise(const JsonCursor& at, SetupNames& names) {
  at.only_keys({"prompt", "answer", "tools"});
  Exercise exercise;
  if (const auto prompt = at.require("prompt")) {
    prompt->only_keys({"title", "text", "highlight", "terms"});
    exercise.prompt = read_lesson_step(*prompt, names);
  }
  if (const auto answer = at.require("answer")) exercise.answer = answer->text(text_bytes_max);
  const auto tools = at.find("tools");
  if (!tools) return exercise;
  for (const JsonCursor& item : tools->items(list_max)) {
    const Action tool =
        read_action_name(item, {Action::crash, Action::pause, Action::isolate, Action::cut,
                                Action::drop, Action::duplicate, Action::delay});
    for (const Action earlier : exercise.tools) {
      if (target_of_tool(earlier) == target_of_tool(tool))
        item.fail("expected at most one tool each for nodes, links and messages");
    }
    exercise.tools.push_back(tool);
  }
  return exercise;
}

Json exercise_json(const Exercise& exercise, const SetupNames& names) {
  Json json = Json::object();
  json["prompt"] = lesson_step_json(exercise.prompt, names);
  json["answer"] = exercise.answer;
  for (const Action tool : exercise.tools)
    json["tools"].push_back(std::string(enumerator_name_of(tool)));
  return json;
}

Settings read_settings(const JsonCursor& at, const SetupNames& names, bool allows_lists = false) {
  Settings settings;
  for (const auto& [name, value] : at.members()) {
    const ParameterInfo* info = require_setting(value, name, names);
    if (info == nullptr) continue;
    const bool is_list = allows_lists && value.json().is_array() && !value.json().empty();
    for (const JsonCursor& item : is_list ? value.items(knob_values_max) : std::vector{value})
      settings.emplace_back(name, read_parameter(item, *info));
  }
  if (settings.empty()) at.fail("expected at least one parameter");
  return settings;
}

Json settings_json(const Settings& settings, const SetupNames& names) {
  Json json = Json::object();
  for (const auto& [name, value] : settings) {
    if (const ParameterInfo* info = find_setting(names.protocol, name))
      json[name].push_back(parameter_json(*info, value));
  }
  for (Json& values : json) {
    if (values.size() == 1) values = Json(values.front());
  }
  return json;
}

Remedy read_remedy(const JsonCursor& at, const SetupNames& names) {
  at.only_keys({"name", "against", "with", "changes", "on", "replay"});
  Remedy remedy;
  if (const auto name = at.require("name")) remedy.name = name->text(80);
  if (const auto against = at.find("against")) {
    remedy.against = against->choice<LiveStatus>();
    if (remedy.against != LiveStatus::violated && remedy.against != LiveStatus::blocked)
      against->fail(R"(expected "violated" or "blocked")");
  }
  const auto with = at.find("with");
  const auto changes = at.find("changes");
  if (with.has_value() == changes.has_value()) {
    at.fail(R"(expected either "with" or "changes")");
  } else if (changes) {
    if (changes->members().empty()) changes->fail("expected at least one key of a scenario");
    remedy.changes = compact_json(changes->json());
  } else if (with->json().is_array() && !with->json().empty()) {
    remedy.settings = with->list(remedy_settings_max, read_settings, names, false);
  } else {
    remedy.settings.push_back(read_settings(*with, names));
  }
  if (const auto on = at.find("on")) {
    remedy.is_applied = on->flag();
    if (!changes) on->fail(R"("on" needs "changes")");
  }
  if (const auto replay = at.find("replay")) remedy.is_replayed = replay->flag();
  return remedy;
}

Json remedy_json(const Remedy& remedy, const SetupNames& names) {
  Json json = Json::object();
  json["name"] = remedy.name;
  if (remedy.against != LiveStatus::violated)
    json["against"] = std::string(enumerator_name_of(remedy.against));
  for (const Settings& settings : remedy.settings)
    json["with"].push_back(settings_json(settings, names));
  if (remedy.settings.size() == 1) json["with"] = settings_json(remedy.settings.front(), names);
  if (!remedy.changes.empty()) json["changes"] = parse_json(remedy.changes, "").value();
  if (remedy.is_applied) json["on"] = true;
  if (!remedy.is_replayed) json["replay"] = false;
  return json;
}

GoalStep read_goal_step(const JsonCursor& at, const SetupNames& names, bool is_first) {
  if (at.json().is_string() && !is_first) return at.duration(1, until_max_us);
  at.only_keys({"event", "node", "peer", "label"});
  return read_occurrence(at, names);
}

MeterRange read_meter_range(const JsonCursor& at) {
  at.only_keys({"name", "min", "max"});
  MeterRange range;
  if (const auto name = at.require("name")) range.name = name->text(80);
  if (const auto min = at.find("min")) range.min = min->integer(INT64_MIN, INT64_MAX);
  if (const auto max = at.find("max")) range.max = max->integer(range.min, INT64_MAX);
  return range;
}

NodeCount read_node_count(const JsonCursor& at) {
  at.only_keys({"state", "min"});
  NodeCount count;
  if (const auto state = at.require("state")) count.state = state->text(40);
  if (const auto min = at.find("min")) count.min = min->integer(1, INT32_MAX);
  return count;
}

// A move is the index of a listed suggestion, or a suggestion of its own. A duration before it is
// a time to wait.
std::vector<PlannedMove> read_solution_moves(const JsonCursor& at, SetupNames& names,
                                             const std::vector<Suggestion>& listed) {
  std::vector<PlannedMove> moves;
  PlannedMove move;
  for (const JsonCursor& item : at.items(solution_moves_max)) {
    if (item.json().is_string()) {
      move.wait_us = item.duration(1, until_max_us);
      continue;
    }
    if (item.json().is_object() || listed.empty()) {
      move.suggestion = read_suggestion(item, names);
    } else {
      move.listed = static_cast<std::size_t>(item.integer(0, std::ssize(listed) - 1));
      if (*move.listed < listed.size()) move.suggestion = listed[*move.listed];
    }
    moves.push_back(std::exchange(move, {}));
  }
  if (move.wait_us != 0) at.fail("expected a move after the last duration");
  return moves;
}

GoalSolution read_goal_solution(const JsonCursor& at, SetupNames& names,
                                const std::vector<Suggestion>& listed) {
  at.only_keys({"title", "with", "moves"});
  GoalSolution solution;
  if (const auto title = at.find("title")) solution.title = title->text(title_bytes_max);
  if (const auto with = at.find("with")) solution.with = read_settings(*with, names);
  if (const auto moves = at.find("moves"))
    solution.moves = read_solution_moves(*moves, names, listed);
  return solution;
}

// Another design may lack the parameters that the settings name.
void add_known_settings(Json& json, const Settings& settings, const SetupNames& names) {
  if (Json known = settings_json(settings, names); !known.empty()) json["with"] = std::move(known);
}

Json goal_solution_json(const GoalSolution& solution, const SetupNames& names) {
  Json json = Json::object();
  if (!solution.title.empty()) json["title"] = solution.title;
  add_known_settings(json, solution.with, names);
  for (const PlannedMove& move : solution.moves) {
    if (move.wait_us != 0) json["moves"].push_back(format_duration(move.wait_us));
    json["moves"].push_back(move.listed ? Json(*move.listed)
                                        : suggestion_json(move.suggestion, names));
  }
  return json;
}

// Requires: the playground's suggestions and its remedy have been read.
Goal read_goal(const JsonCursor& at, SetupNames& names, const Playground& playground) {
  at.only_keys({"title", "id", "status", "for", "after", "when", "unless", "with", "meter", "shows",
                "nodes", "remedy", "pair", "confirmation", "hint", "solution"});
  const bool has_remedy = playground.remedy.has_value();
  Goal goal;
  if (const auto id = at.find("id")) goal.id = id->text(40);
  if (const auto hint = at.find("hint")) goal.hint = hint->text(text_bytes_max);
  if (const auto solution = at.find("solution"))
    goal.solution = read_goal_solution(*solution, names, playground.suggestions);
  if (const auto title = at.require("title")) goal.title = title->text(title_bytes_max);
  if (const auto text = at.require("confirmation")) goal.confirmation = text->text(text_bytes_max);
  if (const auto status = at.find("status")) {
    goal.status = status->choice<LiveStatus>();
    if (goal.status == LiveStatus::prevented && !has_remedy)
      status->fail(R"("prevented" needs the playground's "remedy")");
  }
  if (const auto when = at.find("when")) goal.when = read_occurrence(*when, names);
  if (const auto with = at.find("with")) goal.with = read_settings(*with, names, true);
  if (const auto after = at.find("after")) {
    for (const JsonCursor& item : after->items(goal_events_max))
      goal.after.push_back(read_goal_step(item, names, goal.after.empty()));
  }
  if (const auto unless = at.find("unless")) {
    goal.unless = unless->list(goal_events_max, read_occurrence, names);
    if (goal.after.empty()) unless->fail(R"("unless" needs "after")");
  }
  if (const auto meter = at.find("meter")) goal.meter = read_meter_range(*meter);
  if (const auto shows = at.find("shows")) goal.shows = shows->choice<viz::Status>();
  if (const auto length = at.find("for")) {
    goal.for_us = length->duration(1, until_max_us);
    if (!goal.status) length->fail(R"("for" needs "status")");
  }
  if (const auto nodes = at.find("nodes")) goal.nodes = read_node_count(*nodes);
  if (const auto remedy = at.find("remedy")) {
    goal.remedy = remedy->flag();
    if (!has_remedy) remedy->fail(R"("remedy" needs the playground's "remedy")");
  }
  if (const auto pair = at.find("pair")) goal.pair = pair->choice<EventOrder>();
  if (!goal.status && !goal.when && goal.after.empty() && !goal.nodes && !goal.pair)
    at.fail(R"(expected "status", "after", "when", "nodes" or "pair")");
  return goal;
}

Json goal_json(const Goal& goal, const SetupNames& names) {
  Json json = Json::object();
  json["title"] = goal.title;
  if (!goal.id.empty()) json["id"] = goal.id;
  if (goal.status) json["status"] = std::string(enumerator_name_of(*goal.status));
  if (goal.for_us != 0) json["for"] = format_duration(goal.for_us);
  for (const GoalStep& step : goal.after) {
    if (const Time* wait_us = std::get_if<Time>(&step))
      json["after"].push_back(format_duration(*wait_us));
    else
      json["after"].push_back(occurrence_json(std::get<Occurrence>(step)));
  }
  if (goal.when) json["when"] = occurrence_json(*goal.when);
  for (const Occurrence& excluded : goal.unless)
    json["unless"].push_back(occurrence_json(excluded));
  if (goal.meter) {
    json["meter"]["name"] = goal.meter->name;
    if (goal.meter->min != INT64_MIN) json["meter"]["min"] = goal.meter->min;
    if (goal.meter->max != INT64_MAX) json["meter"]["max"] = goal.meter->max;
  }
  if (goal.shows) json["shows"] = std::string(enumerator_name_of(*goal.shows));
  if (goal.nodes) {
    json["nodes"]["state"] = goal.nodes->state;
    json["nodes"]["min"] = goal.nodes->min;
  }
  if (goal.remedy) json["remedy"] = *goal.remedy;
  if (goal.pair) json["pair"] = std::string(enumerator_name_of(*goal.pair));
  add_known_settings(json, goal.with, names);
  json["confirmation"] = goal.confirmation;
  if (!goal.hint.empty()) json["hint"] = goal.hint;
  if (goal.solution) json["solution"] = goal_solution_json(*goal.solution, names);
  return json;
}

Storyline read_storyline(const JsonCursor& at, SetupNames& names, bool has_remedy) {
  at.only_keys({"moments", "titles"});
  Storyline storyline;
  if (const auto titles = at.find("titles")) storyline.titles = titles->texts(2, title_bytes_max);
  const auto moments = at.require("moments");
  if (!moments) return storyline;
  for (const JsonCursor& item : moments->items(storyline_moments_max)) {
    item.only_keys({"button", "then", "at", "text", "compare"});
    const StorylineMoment before =
        storyline.moments.empty() ? StorylineMoment{} : storyline.moments.back();
    if (!before.then.empty()) item.fail(R"(expected no further moment after one with "then")");
    StorylineMoment& moment = storyline.moments.emplace_back();
    if (const auto button = item.find("button")) moment.button = button->text(title_bytes_max);
    if (const auto time = item.require("at"))
      moment.at_us = time->duration(storyline.moments.front().at_us, until_max_us);
    if (const auto text = item.require("text")) moment.text = text->text(text_bytes_max);
    if (const auto compare = item.find("compare")) moment.is_compared = compare->flag();
    if (moment.is_compared && (!has_remedy || storyline.titles.size() != 2))
      item.fail(R"("compare" needs the playground's "remedy", and two "titles")");
    const auto actions = item.find("then");
    if (!actions) continue;
    if (storyline.moments.size() == 1 || moment.at_us <= before.at_us)
      item.fail(R"("then" needs a moment with an earlier time just before this one)");
    moment.then = actions->list(suggested_actions_max, read_action, names);
  }
  if (storyline.moments.size() < 2) moments->fail("expected at least two moments");
  return storyline;
}

Json storyline_json(const Storyline& storyline, const SetupNames& names) {
  Json json = Json::object();
  if (!storyline.titles.empty()) json["titles"] = storyline.titles;
  for (const StorylineMoment& moment : storyline.moments) {
    Json item = Json::object();
    if (!moment.button.empty()) item["button"] = moment.button;
    for (const Input& input : moment.then) item["then"].push_back(action_json(input, names));
    item["at"] = format_duration(moment.at_us);
    item["text"] = moment.text;
    if (moment.is_compared) item["compare"] = true;
    json["moments"].push_back(std::move(item));
  }
  return json;
}

}  // namespace

Playground read_playground(const JsonCursor& at, SetupNames& names) {
  at.only_keys({"start", "controls", "suggestions", "exercise", "goals", "remedy", "picture",
                "conclusion", "lesson", "storyline"});
  Playground playground;
  if (const auto start = at.find("start")) playground.start_us = start->duration(0, until_max_us);
  if (const auto knobs = at.find("controls"))
    playground.knobs = knobs->list(knobs_max, read_knob, names);
  if (const auto suggestions = at.find("suggestions"))
    playground.suggestions = suggestions->list(suggestions_max, read_suggestion, names);
  if (const auto exercise = at.find("exercise"))
    playground.exercise = read_exercise(*exercise, names);
  if (const auto remedy = at.find("remedy")) playground.remedy = read_remedy(*remedy, names);
  if (const auto goals = at.find("goals"))
    playground.goals = goals->list(goals_max, read_goal, names, playground);
  if (const auto storyline = at.find("storyline")) {
    playground.storyline = read_storyline(*storyline, names, playground.remedy.has_value());
    if (!playground.storyline->moments.empty())
      playground.start_us = playground.storyline->moments.front().at_us;
    if (playground.exercise || !playground.goals.empty())
      storyline->fail(R"(a playground with a "storyline" cannot have "goals" or an "exercise")");
  }
  if (const auto picture = at.find("picture")) playground.picture = picture->text(title_bytes_max);
  if (const auto text = at.find("conclusion")) playground.conclusion = text->text(text_bytes_max);
  if (const auto lesson = at.find("lesson")) playground.lesson = lesson->text(80);
  return playground;
}

Json playground_json(const Playground& playground, const SetupNames& names) {
  Json json = Json::object();
  if (playground.start_us != 0 && !playground.storyline)
    json["start"] = format_duration(playground.start_us);
  for (const Knob& knob : playground.knobs) {
    if (const ParameterInfo* info = find_setting(names.protocol, knob.name))
      json["controls"].push_back(knob_json(knob, *info));
  }
  for (const Suggestion& suggestion : playground.suggestions)
    json["suggestions"].push_back(suggestion_json(suggestion, names));
  if (playground.exercise) json["exercise"] = exercise_json(*playground.exercise, names);
  if (playground.remedy) json["remedy"] = remedy_json(*playground.remedy, names);
  for (const Goal& goal : playground.goals) json["goals"].push_back(goal_json(goal, names));
  if (playground.storyline) json["storyline"] = storyline_json(*playground.storyline, names);
  if (!playground.picture.empty()) json["picture"] = playground.picture;
  if (!playground.conclusion.empty()) json["conclusion"] = playground.conclusion;
  if (!playground.lesson.empty()) json["lesson"] = playground.lesson;
  return json;
}

}  // namespace netsplit
