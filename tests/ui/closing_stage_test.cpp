// Plays the closing stages of the course, and checks their goals and their answers.
//
// closing_stage_plays.json lists the plays of each lesson's stage. A play is a value of the stage's
// parameter, followed by steps:
//
//   "press NAME"       clicks a control
//   "click TYPE"       clicks the next message of this type, and then the action that it offers
//   "wait S"           plays for S seconds
//   "sees S PATTERN"   the stage shows a match of the regular expression within S seconds
//   "never S PATTERN"  the stage keeps playing for S seconds, and never shows a match
//   "stops S"          the run pauses at a violation within S seconds
//   "choose VALUE"     changes the parameter
//   "meets S N [PATTERN]"  the run pauses within S seconds, confirms goal N, and shows a match
//
// A play fails if any other step meets a goal.
#include <doctest/doctest.h>

#include <algorithm>
#include <cstddef>
#include <fstream>
#include <regex>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include "core/library/course.h"
#include "core/library/library.h"
#include "core/scenario/playgrounds/remedy_trial.h"
#include "tests/script/experiments.h"
#include "tests/ui/harness.h"
#include "ui/analysis/shown_violation.h"
#include "ui/workspace/knobs.h"
#include "ui/workspace/live.h"

namespace netsplit::ui::closing_stage_test {
namespace {

using nlohmann::json;

constexpr double frame_s = 0.1;  // the longest step that playback takes
constexpr int frames_per_look = 5;

json read_plays() {
  std::ostringstream text;
  text << std::ifstream("tests/ui/closing_stage_plays.json").rdbuf();
  return parse_state(text.str());
}

// The evidence, the views and the nodes' captions, with one line for each row.
std::string stage_text(const json& state) {
  std::string text;
  for (const json& line : state["lesson"]["evidence"]) text += line.get<std::string>() + "\n";
  for (const json& view : state["views"]) {
    for (const json& line : view["lines"]) text += line.get<std::string>() + "\n";
  }
  for (const json& node : state["nodes"]) {
    for (const char* part : {"caption", "card"})
      text += node["name"].get<std::string>() + ": " + node[part].get<std::string>() + "\n";
  }
  return text;
}

bool has_stopped(const json& state) { return state["live"]["at_violation"] == true; }

std::string confirmation_of(const json& state) {
  return state["lesson"]["closing_stage"]["confirmation"];
}

template <class Condition>
bool holds_within(Harness& window, double duration_s, Condition condition) {
  const int looks = static_cast<int>(duration_s / (frame_s * frames_per_look));
  for (int look = 0; look < looks; ++look) {
    window.frames(frames_per_look, frame_s);
    if (condition(window.seen())) return true;
  }
  return false;
}

// The window spreads the seek to the stage's start over as many frames as the machine needs.
void reach_start(Harness& window) {
  const Time start_us =
      find_scenario(window.seen()["scenario"]["id"].get<std::string>())->playground->start_us;
  for (int i = 0; i < 1'000 && window.seen()["time_us"].get<Time>() < start_us; ++i)
    window.frames();
}

void open_stage(Harness& window, const std::string& id) {
  REQUIRE(window.app->open_lesson(id).ok());
  window.frames(3);
  reach_start(window);
  const json state = window.seen();
  REQUIRE(state["lesson"].contains("closing_stage"));
  CHECK(state["live"]["open_ended"] == true);
}

// Presses the value's button, or its notch on the slider.
void choose_value(Harness& window, const std::string& value) {
  const std::string name = "value." + value;
  const json state = window.seen();
  std::vector<std::string> names;
  for (const json& button : state["lesson"]["closing_stage"]["buttons"]) {
    if (button["name"].get<std::string>().starts_with("value.")) names.push_back(button["name"]);
  }
  const auto notch = std::find(names.begin(), names.end(), name);
  REQUIRE_MESSAGE(notch != names.end(), json(names).dump());
  if (const json slider = Harness::named(state["controls"], "guide.slider"); !slider.is_null()) {
    const double part =
        static_cast<double>(notch - names.begin()) / static_cast<double>(names.size() - 1);
    window.click(slider["x"].get<double>() + 8 + part * (slider["w"].get<double>() - 16),
                 slider["y"].get<double>() + slider["h"].get<double>() / 2);
  } else {
    REQUIRE(window.press(name));
  }
  reach_start(window);
  REQUIRE(Harness::named(window.seen()["lesson"]["closing_stage"]["buttons"], name)["on"] == true);
}

bool clicks_message(Harness& window, const json& state, const std::string& type) {
  for (const json& message : state["messages"]) {
    if (!message["label"].get<std::string>().starts_with(type)) continue;
    window.click(message["x"], message["y"]);
    return window.press("action.drop") || window.press("action.duplicate") ||
           window.press("action.delay");
  }
  return false;
}

// `expected` is "N" or "N PATTERN".
bool pauses_at_goal(Harness& window, double duration_s, const std::string& expected) {
  holds_within(window, duration_s, [](const json& state) { return state["playing"] == false; });
  const json state = window.seen();
  const std::size_t index = std::stoul(expected) - 1;
  const Scenario* stage = find_scenario(state["scenario"]["id"].get<std::string>());
  return state["playing"] == false &&
         state["lesson"]["closing_stage"]["goals"][index]["met"] == true &&
         confirmation_of(state) == stage->playground->goals.at(index).confirmation &&
         (expected.size() == 1 ||
          std::regex_search(stage_text(state), std::regex(expected.substr(2))));
}

// The indexes of the goals that some play meets within its first `steps_max` steps.
std::set<std::size_t> goals_played(const json& plays, std::size_t steps_max) {
  std::set<std::size_t> goals;
  for (const json& play : plays) {
    for (std::size_t i = 1; i < play.size() && i <= steps_max; ++i) {
      std::istringstream words(play[i].get<std::string>());
      std::string verb, duration;
      std::size_t number = 0;
      if (words >> verb >> duration >> number && verb == "meets") goals.insert(number - 1);
    }
  }
  return goals;
}

std::set<std::size_t> goals_met_without_faults(const Scenario& stage) {
  constexpr Time watched_s = 60;
  Timeline timeline = open_timeline(stage).value();
  const std::vector<Goal>& goals = stage.playground->goals;
  const auto& chosen = stage.lesson_view.views.empty() ? stage.views : stage.lesson_view.views;
  std::set<std::size_t> met;
  for (Time second = 0; second <= watched_s; ++second) {
    timeline.seek_time(stage.playground->start_us + second * playback_second_us(stage));
    const viz::Views views = timeline.session().views(&timeline.trace(), chosen);
    const RunMoment moment{stage, timeline.session(), timeline.trace(), views,
                           timeline.cursor_us()};
    const LiveReport report = assess(moment);
    for (std::size_t i = 0; i < goals.size(); ++i) {
      if (meets_goal(goals[i], moment, report)) met.insert(i);
    }
  }
  return met;
}

bool performs_step(Harness& window, const std::string& step) {
  std::istringstream words(step);
  std::string verb, argument, pattern;
  words >> verb >> argument >> std::ws;
  std::getline(words, pattern);
  if (verb == "press") return window.press(argument);
  if (verb == "choose") {
    choose_value(window, argument);
    return true;
  }
  if (verb == "click") {
    return holds_within(window, 10,
                        [&](const json& state) { return clicks_message(window, state, argument); });
  }
  const double duration_s = std::stod(argument);
  if (verb == "wait") {
    window.frames(static_cast<int>(duration_s / frame_s), frame_s);
    return window.seen()["playing"] == true;
  }
  if (verb == "meets") return pauses_at_goal(window, duration_s, pattern);
  if (verb == "stops")
    return holds_within(window, duration_s, has_stopped) && confirmation_of(window.seen()).empty();
  const std::regex expression(pattern);
  const auto matches = [&](const json& state) {
    return std::regex_search(stage_text(state), expression);
  };
  if (verb == "sees") return holds_within(window, duration_s, matches);
  REQUIRE(verb == "never");
  return !holds_within(window, duration_s, [&](const json& state) {
    return state["playing"] == false || matches(state);
  });
}

void check_play(Harness& window, const std::string& lesson, const json& play, int idle_frames) {
  const std::string name = lesson + " " + play.dump();
  CAPTURE(name);
  CAPTURE(idle_frames);
  open_stage(window, "try-" + lesson);
  choose_value(window, play[0]);
  window.frames(idle_frames, frame_s);
  for (std::size_t i = 1; i < play.size(); ++i) {
    if (performs_step(window, play[i])) continue;
    FAIL_CHECK(play[i].dump() << " failed. The stage shows:\n"
                              << stage_text(window.seen()) << confirmation_of(window.seen()));
    return;
  }
  if (goals_played(json::array({play}), SIZE_MAX).empty())
    CHECK(confirmation_of(window.seen()) == "");
}

}  // namespace

TEST_CASE("closing stages: every lesson of the course has one, with one parameter and goals") {
  for (const std::string& error : library_errors(Collection::closing)) FAIL_CHECK(error);
  CHECK(closing_stages().size() == course().size());
  const json plays = read_plays();
  for (const CourseStep& step : course()) {
    const std::string lesson(step.scenario);
    CAPTURE(lesson);
    const Scenario* stage = find_scenario(closing_stage_of(step));
    REQUIRE(stage != nullptr);
    REQUIRE(stage->playground.has_value());
    CHECK(stage->playground->exercise.has_value());
    CHECK(stage->playground->knobs.size() == 1);
    CHECK(stage->title == find_scenario(lesson)->title);
    std::set<std::string> values;
    for (const json& play : plays.value(lesson, json::array()))
      values.insert(play[0].get<std::string>());
    CHECK(values.size() >= 2);
    CHECK_FALSE(stage->playground->goals.empty());
    CHECK(goals_played(plays.value(lesson, json::array()), SIZE_MAX).size() ==
          stage->playground->goals.size());
  }
}

TEST_CASE("closing stages: playing shows what the answer says") {
  const json plays = read_plays();
  Harness window(1366, 768);
  for (const auto& [lesson, lesson_plays] : plays.items()) {
    for (const json& play : lesson_plays) {
      check_play(window, lesson, play, 0);
      if (!play[1].get<std::string>().starts_with("press")) continue;
      // A button must have its effect whenever it is pressed.
      for (const int idle_frames : {17, 38}) check_play(window, lesson, play, idle_frames);
    }
  }
}

// A play that begins with "meets" declares that the goal is about the parameter alone.
TEST_CASE("closing stages: no goal is met by waiting, nor a goal about a fault by a setting") {
  const json plays = read_plays();
  for (Scenario stage : closing_stages()) {
    CAPTURE(stage.id);
    const std::set<std::size_t> faultless = goals_played(plays.at(stage.id.substr(4)), 1);
    const Knob& knob = stage.playground->knobs.front();
    const Timeline timeline = open_timeline(stage).value();
    const ParameterInfo& info = *find_setting(timeline.session().protocol(), knob.name);
    const std::int64_t initial = setting_value(stage.setup, info);
    for (const std::int64_t value : knob_values(knob, info, initial, initial)) {
      CAPTURE(value);
      set_setting(stage.setup, info, value);
      for (const std::size_t goal : goals_met_without_faults(stage)) {
        CAPTURE(goal);
        CHECK(value != initial);
        CHECK(faultless.contains(goal));
      }
    }
  }
}

TEST_CASE("closing stages: a goal keeps its evidence on screen, and is remembered") {
  Harness window(390, 844, false, false, "en", true);
  check_play(window, "2pc-blocking", {"on", "press suggestion.1", "meets 12 2"}, 0);
  window.frames(150, frame_s);
  CHECK(performs_step(window, "meets 1 2 committed; Unlocked"));
  open_stage(window, "try-2pc-blocking");
  const json goals = window.seen()["lesson"]["closing_stage"]["goals"];
  CHECK(goals[0]["met"] == false);
  CHECK(goals[1]["met"] == true);
}

TEST_CASE("closing stages: a met goal moves no control, and ends the request for a new fault") {
  for (const ImVec2 size : {ImVec2(1366, 768), ImVec2(390, 844)}) {
    Harness window(size.x, size.y);
    for (const Scenario& stage : closing_stages()) {
      CAPTURE(stage.id);
      CAPTURE(size.x);
      open_stage(window, stage.id);
      const auto first_control_y = [&] {
        const json state = window.seen();
        const std::string name = state["lesson"]["closing_stage"]["buttons"][0]["name"];
        json control = Harness::named(state["controls"], "guide.slider");
        if (control.is_null()) control = Harness::named(state["controls"], name);
        return control["y"].get<double>();
      };
      const double before = first_control_y();
      for (int look = 0; look < 200 && confirmation_of(window.seen()).empty(); ++look) {
        window.app->command("next_move");
        window.frames(frames_per_look, frame_s);
      }
      REQUIRE_FALSE(confirmation_of(window.seen()).empty());
      CHECK(std::abs(first_control_y() - before) < 8);  // of a button that is 44 px high
      CHECK(window.seen()["toast"].get<std::string>().find("Inject") == std::string::npos);
    }
  }
}

TEST_CASE("closing stages: left alone for ten minutes, each stays busy and violates nothing") {
  for (const Scenario& stage : closing_stages()) {
    CAPTURE(stage.id);
    Result<Timeline> opened = open_timeline(stage);
    REQUIRE(opened.ok());
    Timeline& timeline = opened.value();
    const auto sent_after = [&](Time playback_s) {
      const Time time_us = stage.playground->start_us + playback_s * stage.speed_ppm;
      timeline.seek_time(time_us);
      REQUIRE(timeline.cursor_us() == time_us);
      return timeline.session().counters().sent;
    };
    const auto sent = sent_after(590);
    CHECK(sent_after(600) > sent);
    for (const PropertyState& property : timeline.session().properties()) {
      if (is_watched(stage, property)) CHECK(property.standing != PropertyStatus::violated);
    }
  }
}

TEST_CASE("closing stages: a new value restarts the run, and the next fault does not fork it") {
  Harness window(1366, 768);
  open_stage(window, "try-lost-response");
  window.frames(50, frame_s);
  choose_value(window, "1.5s");
  CHECK(window.seen()["time_us"].get<Time>() < seconds(2));
  const json buttons = window.seen()["lesson"]["closing_stage"]["buttons"];
  CHECK(Harness::named(buttons, "value.1.5s")["label"] == "Timeout: 1.5 s");
  CHECK(Harness::named(buttons, "value.4s")["label"] == "Timeout: 4 s");
  REQUIRE(window.press("suggestion.0"));
  CHECK(window.seen()["toast"].get<std::string>().find("branch") == std::string::npos);
}

TEST_CASE("closing stages: a phone shows the parameter and the first suggestion") {
  for (const char* language : {"en", "de"}) {
    Harness window(390, 844, false, false, language, true);
    for (const CourseStep& step : course()) {
      const std::string id = closing_stage_of(step);
      CAPTURE(id);
      CAPTURE(std::string(language));
      open_stage(window, id);
      const json state = window.seen();
      const json& buttons = state["lesson"]["closing_stage"]["buttons"];
      // The parameter comes first, so the suggestion is the lower of the two.
      const char* name =
          Harness::named(buttons, "suggestion.0").is_null() ? "guide.slider" : "suggestion.0";
      const json control = Harness::named(state["controls"], name);
      REQUIRE_FALSE(control.is_null());
      const json next = Harness::named(state["controls"], "guide.next");
      CHECK(control["y"].get<double>() + control["h"].get<double>() <= next["y"].get<double>());
    }
  }
}

TEST_CASE("closing stages: on a phone, a repair or a confirmation leaves the buttons in view") {
  Harness window(390, 844, false, false, "en", true);
  const auto check_buttons = [&] {
    window.frames(3);
    const json controls = window.seen()["controls"];
    const json last = Harness::named(controls, "suggestion.1");
    REQUIRE_FALSE(last.is_null());
    CHECK(last["y"].get<double>() + 44 <=
          Harness::named(controls, "guide.next")["y"].get<double>());
  };
  check_play(window, "2pc-blocking", {"on", "press suggestion.0", "meets 14 1"}, 0);
  check_buttons();
  REQUIRE(window.press("guide.play"));
  check_buttons();
}

TEST_CASE("closing stages: the stage without a challenge offers the lesson on offsets") {
  const Scenario& offsets = netsplit::test::experiment("offsets");
  Harness window(1366, 768);
  open_stage(window, "try-log-partition-order");
  REQUIRE(window.press("guide.challenge"));
  window.frames(3);
  CHECK(window.seen()["scenario"]["id"] == offsets.id);
}

}  // namespace netsplit::ui::closing_stage_test
