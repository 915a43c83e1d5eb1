// The lessons of "Designs that failed", played with the mouse.
#include "core/scenario/lessons/design_lesson.h"

#include <doctest/doctest.h>

#include <filesystem>
#include <string>
#include <vector>

#include "core/library/challenge/editable_code.h"
#include "core/library/challenge/rules.h"
#include "core/library/challenge_map.h"
#include "core/report/run_report.h"
#include "core/scenario/lessons/lesson_reader.h"
#include "tests/script/experiments.h"
#include "tests/ui/harness.h"

namespace netsplit::ui::design_lesson_test {
namespace {

using netsplit::test::experiment;

constexpr const char* design_ids[] = {"recharge", "webhooks", "stock",
                                      "mailing",  "offsets",  "early-job"};

nlohmann::json page_at_rest(Harness& window) {
  window.frames(3);
  while (window.seen()["moving"] == true) window.frames(2);
  return window.seen()["lesson"];
}

}  // namespace

TEST_CASE("design lessons: the design fails, the tempting fix fails, and the last fix holds") {
  Harness window(1366, 768, false, true);
  for (const std::string id : design_ids) {
    CAPTURE(id);
    const Scenario& scenario = experiment(id);
    REQUIRE(window.app->open_lesson(id + "/1"));
    std::string verdicts;
    for (const LessonStep& step : scenario.lesson) {
      const nlohmann::json page = page_at_rest(window);
      REQUIRE(page["title"] == step.title);
      const std::string code = page["evidence"].front();
      CHECK(code.find("await") != std::string::npos);
      CHECK(code.find("parameters") == std::string::npos);
      const std::string last = page["evidence"].back();
      if (last.starts_with("Property")) verdicts += last.substr(0, last.find(':') + 1);
      REQUIRE(window.press(step.wait ? "guide.task" : "guide.next"));
    }
    CHECK(verdicts == "Property violated:Property violated:Property holds:");
    CHECK(page_at_rest(window)["next"]["label"] == "Fix it yourself");
  }
}

TEST_CASE("design lessons: nothing goes wrong until the reader acts") {
  for (const std::string id : design_ids) {
    Scenario untouched = experiment(id);
    untouched.setup = lesson_setup(untouched);
    const HeadlessRun run = run_headless(untouched).value();
    for (const PropertyState& state : run.session->properties())
      CHECK_MESSAGE(state.standing != PropertyStatus::violated, id, ": ", state.name);
  }
}

TEST_CASE("design lessons: the lab continues with the same step") {
  Harness window(1366, 768, false, true);
  const Scenario& scenario = experiment("recharge");
  for (std::size_t page = 1; page <= scenario.lesson.size(); ++page) {
    REQUIRE(window.app->open_lesson("recharge/" + std::to_string(page)));
    page_at_rest(window);
    REQUIRE(window.press("guide.lab"));
    CHECK(page_at_rest(window)["title"] == scenario.lesson[page - 1].title);
  }
}

TEST_CASE("design lessons: a folded id opens its own run, and its steps lead to the fix") {
  Harness window(1366, 768, false, true);
  REQUIRE(window.app->open_lesson(experiment("stock-fixed").id));
  window.frames(2);
  CHECK(window.seen()["scenario"]["id"] == "stock-fixed");
  REQUIRE(window.app->open_lesson("stock-fixed/2"));
  CHECK(page_at_rest(window)["title"] == "The update contains the check");
}

TEST_CASE("design lessons: the diagram shows the message that a task strikes as in flight") {
  Harness window(1366, 768, false, true);
  const auto calls_at = [&](const std::string& id) {
    REQUIRE(window.app->open_lesson(experiment(id).id + "/1"));
    return page_at_rest(window)["evidence"].dump();
  };
  CHECK(calls_at("webhooks").find("app.Webhook(") != std::string::npos);
  const std::string calls = calls_at("recharge");
  CHECK(calls.find("20) → ok") == std::string::npos);
  CHECK(calls.find("the response is still in flight") != std::string::npos);
}

TEST_CASE("design lessons: each ends in a fix-it or in its exercise script") {
  for (const std::string id : design_ids) {
    CAPTURE(id);
    const bool has_file = std::filesystem::exists("scenarios/11-designs/" + id + "_exercise.js");
    CHECK(has_exercise_script(id) == has_file);
    CHECK(fix_it_after(id).empty() == has_file);
  }
  CHECK_FALSE(has_exercise_script("mine"));
}

TEST_CASE("design lessons: a function that the script lacks is reported") {
  Scenario scenario = experiment("stock");
  scenario.lesson[1].highlight[0].name += "Twice";
  CHECK(lesson_flaws(scenario).value() ==
        std::vector<std::string>{
            "lesson[1].highlight[0].code: the script has no function \"BuyTwice\""});
}

TEST_CASE("design lessons: their fix-its accept solutions from before the properties had a why") {
  for (const std::string id : {"fix-lost-update", "fix-consumer-offsets", "fix-outbox"}) {
    CAPTURE(id);
    const Scenario& reference = experiment(id);
    const std::string earlier = challenge::without_witness_options(*reference.setup.code.text);
    REQUIRE(earlier != *reference.setup.code.text);
    Setup attempt = reference.setup;
    attempt.code.text = std::make_shared<const std::string>(earlier);
    CHECK(challenge::forbidden_change(reference, attempt).empty());
    attempt.code.text = std::make_shared<const std::string>(earlier + "const more = 1;\n");
    CHECK_FALSE(challenge::forbidden_change(reference, attempt).empty());
  }
}

TEST_CASE("design lesson: an exercise that is derived from the script has only the first version") {
  const std::string source = exercise_source(experiment("recharge"));
  CHECK(source.find("payments.charge(account, 20)") != std::string::npos);
  CHECK(source.find("checkWith") == std::string::npos);
  CHECK(parse_scenario(source, "mine.js").ok());
}

}  // namespace netsplit::ui::design_lesson_test
