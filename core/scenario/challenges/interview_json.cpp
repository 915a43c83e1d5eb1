#include "core/scenario/challenges/interview_json.h"

#include <utility>

#include "core/scenario/lessons/lesson_json.h"

namespace netsplit {
namespace {

constexpr std::size_t interview_name_bytes_max = 80;
constexpr std::size_t interview_items_max = 24;
constexpr std::size_t interview_rounds_max = 9;

std::string text_under(const JsonCursor& at, const char* key) {
  const auto found = at.find(key);
  return found ? found->text(text_bytes_max) : "";
}

std::string required_text(const JsonCursor& at, const char* key) {
  const auto found = at.require(key);
  std::string text = text_under(at, key);
  if (found && text.empty()) found->fail("expected a text that is not empty");
  return text;
}

std::vector<std::string> names_under(const JsonCursor& at, const char* key) {
  const auto found = at.find(key);
  if (!found) return {};
  return found->texts(interview_items_max, interview_name_bytes_max);
}

std::size_t round_under(const JsonCursor& at) {
  const auto found = at.find("round");
  return found ? static_cast<std::size_t>(found->integer(1, interview_rounds_max)) : 1;
}

std::string required_id(const JsonCursor& at) {
  const auto found = at.require("id");
  return found ? found->id() : "";
}

template <class Read>
auto list_under(const JsonCursor& at, const char* key, std::size_t count_max, Read read) {
  const auto found = at.require(key);
  if (!found) return std::vector<decltype(read(at))>();
  auto list = found->list(count_max, read);
  if (list.empty()) found->fail("expected a list with at least one entry");
  return list;
}

// The code is one line, or a list of lines.
void read_step_code(const JsonCursor& at, StepOption& option) {
  if (const auto code = at.require("code"); code && code->json().is_array()) {
    for (const std::string& line : code->texts(interview_items_max, text_bytes_max))
      option.code += (option.code.empty() ? "" : "\n") + line;
    if (option.code.size() > text_bytes_max)
      code->fail("expected at most " + std::to_string(text_bytes_max) + " bytes of code");
  } else if (code) {
    option.code = code->text(text_bytes_max, true);
  }
  option.close = text_under(at, "close");
  option.after = names_under(at, "after");
}

StepOption read_step_option(const JsonCursor& at) {
  at.only_keys({"id", "text", "code", "close", "after", "round"});
  StepOption option;
  option.id = required_id(at);
  option.text = required_text(at, "text");
  option.round = round_under(at);
  read_step_code(at, option);
  return option;
}

InterviewStep read_interview_step(const JsonCursor& at) {
  InterviewStep step;
  if (at.find("options")) {
    at.only_keys({"id", "name", "text", "lanes", "round", "options", "undoes"});
    step.options = list_under(at, "options", interview_items_max, read_step_option);
  } else if (at.find("closes")) {
    at.only_keys({"id", "name", "text", "lanes", "round", "closes"});
    step.options.emplace_back();
    step.closes = text_under(at, "closes");
  } else {
    at.only_keys({"id", "name", "text", "lanes", "round", "code", "close", "after", "undoes"});
    read_step_code(at, step.options.emplace_back());
  }
  step.id = required_id(at);
  step.name = required_text(at, "name");
  step.text = at.find("text") ? text_under(at, "text") : step.name;
  step.lanes = names_under(at, "lanes");
  step.round = round_under(at);
  step.undoes = text_under(at, "undoes");
  if (step.text.contains("{}") != at.find("options").has_value())
    at.fail(R"(expected {} in "text" if the step has "options", and only then)");
  return step;
}

InterviewLane read_interview_lane(const JsonCursor& at) {
  at.only_keys({"id", "title", "ending", "round"});
  return {required_id(at), required_text(at, "title"), text_under(at, "ending"), round_under(at)};
}

AnswerSteps read_answer_steps(const JsonCursor& at) {
  AnswerSteps steps;
  for (const auto& [lane, list] : at.members()) {
    std::vector<std::string> chosen = list.texts(interview_items_max, interview_name_bytes_max);
    if (!chosen.empty()) steps[lane] = std::move(chosen);
  }
  return steps;
}

TalkingPoint read_talking_point(const JsonCursor& at) {
  if (at.json().is_string()) return {at.text(text_bytes_max), {}, {}};
  at.only_keys({"text", "with", "without"});
  return {required_text(at, "text"), names_under(at, "with"), names_under(at, "without")};
}

InterviewRound read_interview_round(const JsonCursor& at) {
  at.only_keys({"situation", "properties", "hints", "solution", "tempting", "say"});
  InterviewRound round;
  round.situation = required_text(at, "situation");
  if (const auto names = at.require("properties")) round.properties = read_property_names(*names);
  if (const auto hints = at.find("hints")) round.hints = hints->texts(8, text_bytes_max);
  if (const auto solution = at.find("solution")) round.solution = read_answer_steps(*solution);
  if (at.find("tempting"))
    round.tempting = list_under(at, "tempting", interview_items_max, read_answer_steps);
  if (at.find("say")) round.say = list_under(at, "say", interview_items_max, read_talking_point);
  return round;
}

// Leaves out the keys that have their default value.
Json without_defaults(const Json& object) {
  Json kept = Json::object();
  for (const auto& item : object.items()) {
    const Json& value = item.value();
    const bool is_empty =
        value.is_string() ? value.get_ref<const std::string&>().empty() : value.empty();
    if (!is_empty && value != 1) kept[item.key()] = value;
  }
  return kept;
}

Json step_option_json(const StepOption& option) {
  Json json = without_defaults({{"id", option.id},
                                {"text", option.text},
                                {"round", option.round},
                                {"after", option.after},
                                {"close", option.close}});
  json["code"] = option.code;
  return json;
}

Json interview_step_json(const InterviewStep& step) {
  Json json = without_defaults({{"id", step.id},
                                {"name", step.name},
                                {"text", step.text},
                                {"lanes", step.lanes},
                                {"round", step.round},
                                {"closes", step.closes},
                                {"undoes", step.undoes}});
  if (!step.closes.empty()) return json;
  for (const StepOption& option : step.options) {
    if (option.id.empty())
      json.update(step_option_json(option));
    else
      json["options"].push_back(step_option_json(option));
  }
  return json;
}

Json interview_round_json(const InterviewRound& round) {
  Json json = without_defaults({{"situation", round.situation},
                                {"properties", round.properties},
                                {"hints", round.hints},
                                {"solution", round.solution},
                                {"tempting", round.tempting}});
  for (const TalkingPoint& point : round.say) {
    json["say"].push_back(
        without_defaults({{"text", point.text}, {"with", point.with}, {"without", point.without}}));
  }
  return json;
}

}  // namespace

Interview read_interview(const JsonCursor& challenge) {
  Interview interview;
  if (const auto requirements = challenge.require("requirements")) {
    for (const auto& [property, sentence] : requirements->members())
      interview.requirements[snake_case(property)] = sentence.text(text_bytes_max);
  }
  interview.lanes = list_under(challenge, "lanes", interview_items_max, read_interview_lane);
  interview.steps = list_under(challenge, "steps", interview_items_max, read_interview_step);
  interview.rounds = list_under(challenge, "rounds", interview_rounds_max, read_interview_round);
  if (challenge.failed()) return {};
  for (InterviewStep& step : interview.steps) {
    if (step.lanes.empty()) step.lanes = {interview.lanes.front().id};
  }
  if (const auto answer = challenge.find("answer")) {
    answer->only_keys({"round", "steps"});
    interview.answer.round = round_under(*answer);
    if (const auto steps = answer->find("steps"))
      interview.answer.steps = read_answer_steps(*steps);
  }
  return interview;
}

Json interview_json(const Interview& interview) {
  Json json = {{"requirements", interview.requirements}};
  for (const InterviewLane& lane : interview.lanes) {
    json["lanes"].push_back(without_defaults(
        {{"id", lane.id}, {"title", lane.title}, {"ending", lane.ending}, {"round", lane.round}}));
  }
  for (const InterviewStep& step : interview.steps)
    json["steps"].push_back(interview_step_json(step));
  for (const InterviewRound& round : interview.rounds)
    json["rounds"].push_back(interview_round_json(round));
  const Answer& answer = interview.answer;
  if (answer != Answer{})
    json["answer"] = without_defaults({{"round", answer.round}, {"steps", answer.steps}});
  return json;
}

}  // namespace netsplit
