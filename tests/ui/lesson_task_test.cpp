// Tasks and closing stages in the lesson view, on a scenario that is not in the library.
#include <doctest/doctest.h>

#include <nlohmann/json.hpp>
#include <string>

#include "tests/ui/harness.h"

namespace netsplit::ui::lesson_task_test {
namespace {

using nlohmann::json;

json two_clients() {
  return json::parse(R"({"netsplit": 2, "protocol": "lease_lock", "until": "12s",
    "parameters": {"lease": "4s", "retry": "6s"}, "network": {"latency": "400ms"},
    "nodes": [{"name": "alice", "role": "client"}, {"name": "bob", "role": "client"},
              {"name": "lock", "role": "lock_service"}, {"name": "storage", "role": "storage"}],
    "script": [{"at": "100ms", "request": "lock_and_write", "node": "alice"},
               {"at": "100ms", "request": "lock_and_write", "node": "bob"}]})");
}

json with_task() {
  json scenario = two_clients();
  scenario["lesson"] = json::parse(R"([
    {"at": "300ms", "title": "Task", "text": "Drop one.", "wait": {"drop": {"to": "lock"}}},
    {"at": "700ms", "title": "After", "text": "The other client gets the lock."},
    {"at": "750ms", "title": "Last", "text": "The end."}])");
  return scenario;
}

json with_exercise() {
  json scenario = two_clients();
  scenario["script"] = json::parse(R"([{"at": "0", "traffic": "24/min",
    "requests": [{"request": "lock_and_write", "arguments": {"work_us": "1.2s"}}]}])");
  scenario["claims"] = {"no_stale_write"};
  scenario["playground"] = json::parse(R"({"start": "20s",
    "controls": [{"name": "lease", "values": ["4s", "6s", "8s"]}],
    "suggestions": [{"title": "Pause the holder", "when": "holding", "strike": "pause"}],
    "exercise": {"prompt": {"title": "Safe?", "text": "Try.",
                            "highlight": [{"property": "no_stale_write"}]},
                 "answer": "No.", "tools": ["pause", "drop"]}})");
  return scenario;
}

void open_in_lesson_view(Harness& window, const json& scenario) {
  REQUIRE(window.app->open_file(scenario.dump(), "own.json"));
  window.app->command("learn");
  window.frames(3);
  REQUIRE(window.seen()["view"] == "lesson");
}

void click_on(Harness& window, const json& thing) {
  window.click(thing["x"], thing["y"]);
  window.frames(2);
}

json message_from(const Harness& window, const std::string& node) {
  const json seen = window.seen();
  for (const json& message : seen["messages"]) {
    if (message["from"] == node) return message;
  }
  return {};
}

std::string paused_client(const Harness& window) {
  for (const char* name : {"alice", "bob"}) {
    if (window.node(name)["condition"] == "paused") return name;
  }
  return {};
}

}  // namespace

TEST_CASE("lesson task: the reader chooses among the messages that achieve it") {
  for (const std::string dropped : {"alice", "bob"}) {
    Harness window(1366, 768, false, true);
    open_in_lesson_view(window, with_task());
    REQUIRE(window.press("guide.next"));
    window.frames(3);
    CHECK(Harness::named(window.seen()["controls"], "guide.next")["enabled"] == false);
    click_on(window, window.node("storage"));
    CHECK(window.seen()["page"] == 1);
    CHECK(window.seen()["toast"].get<std::string>().starts_with("Your task: Drop"));

    click_on(window, message_from(window, dropped));
    REQUIRE(window.press("action.drop"));
    window.frames(2);
    REQUIRE(window.seen()["page"] == 2);
    const std::string other = dropped == "alice" ? "bob" : "alice";
    CHECK(message_from(window, "lock")["to"] == other);
    window.app->command("lesson", "2");
    window.frames(3);
    CHECK_MESSAGE(message_from(window, "lock")["to"] == other, "a jump replays the same choice");
  }
}

TEST_CASE("lesson task: a lesson that the lab opens after a task has carried the task out") {
  Harness window;
  REQUIRE(window.app->open_file(with_task().dump(), "own.json"));
  for (const char* command : {"seek:720000", "learn"}) {
    window.app->command(command);
    window.frames(2);
  }
  CHECK(window.seen()["page"] == 2);
  CHECK(window.seen()["events"].dump().find("drop") != std::string::npos);
}

TEST_CASE("closing stage: faults are injected by clicks, and a new value starts a clean run") {
  Harness window(1366, 768);
  open_in_lesson_view(window, with_exercise());
  CHECK(window.seen()["playing"] == true);
  click_on(window, window.node("storage"));
  CHECK(Harness::named(window.seen()["controls"], "action.crash").is_null());
  REQUIRE(window.press("action.pause"));
  CHECK(window.node("storage")["condition"] == "paused");
  REQUIRE(window.press("repair.storage"));
  CHECK(window.node("storage")["condition"] == "up");

  REQUIRE(window.press("suggestion.0"));
  window.frames(150, 0.1);
  REQUIRE_FALSE(paused_client(window).empty());
  click_on(window, window.node(paused_client(window)));
  REQUIRE(window.press("action.resume"));
  window.frames(40, 0.1);
  json seen = window.seen();
  CHECK(seen["view"] == "lesson");
  CHECK(seen["playing"] == false);
  CHECK(seen["lesson"]["evidence"][0].get<std::string>().starts_with("Property violated"));
  CHECK(
      seen["lesson"]["closing_stage"]["violations"].get<std::string>().starts_with("Violation: "));

  REQUIRE(window.press("guide.slider"));  // its middle
  CHECK(window.seen()["toast"] == "This is a new run. Inject your fault again.");
  window.frames(100, 0.1);
  seen = window.seen();
  CHECK(Harness::named(seen["parameters"], "lease")["value"] == "6s");
  CHECK(seen["playing"] == true);
  CHECK(paused_client(window).empty());
  CHECK(seen["lesson"]["closing_stage"]["violations"] == "");
  CHECK(seen["lesson"]["evidence"][0].get<std::string>().starts_with("Property holds"));
  CHECK(seen["lesson"]["closing_stage"]["answer"] == "");
  REQUIRE(window.press("guide.reveal"));
  CHECK(window.seen()["lesson"]["closing_stage"]["answer"] == "No.");
}

TEST_CASE("closing stage: a click near a moving message offers to drop it") {
  Harness window(1366, 768);
  open_in_lesson_view(window, with_exercise());
  while (window.seen()["messages"].empty()) window.frames();
  window.frames(12);
  const json message = window.seen()["messages"][0];
  window.click(message["x"].get<double>() + 45, message["y"]);
  REQUIRE(window.press("action.drop"));
  const json events = window.seen()["events"];
  CHECK(events.back()["text"].get<std::string>().find("drop") != std::string::npos);
}

TEST_CASE("closing stage: the lab shows the same run, and its link keeps the exercise") {
  Harness window(1366, 768);
  open_in_lesson_view(window, with_exercise());
  click_on(window, window.node("storage"));
  REQUIRE(window.press("action.pause"));
  REQUIRE(window.press("guide.lab"));
  CHECK(window.seen()["view"] == "lab");
  REQUIRE(window.app->open_link(window.app->workspace().share_link().value()));
  window.frames(5);
  REQUIRE(window.press("learn"));
  CHECK(window.seen()["lesson"]["title"] == "Safe?");
  CHECK(window.node("storage")["condition"] == "paused");
  REQUIRE(window.press("guide.restart"));
  window.frames(3);
  CHECK(window.node("storage")["condition"] == "up");
}

TEST_CASE("closing stage: a wrong exercise is refused with its place") {
  Harness window;
  const auto error_with = [&](const char* pointer, const char* value) {
    json scenario = with_exercise();
    scenario["playground"]["exercise"][json::json_pointer(pointer)] = value;
    const Status opened = window.app->open_file(scenario.dump(), "own.json");
    return opened ? std::string() : opened.error();
  };
  CHECK(error_with("/tools/1", "crash").find("tools[1]: expected at most one") !=
        std::string::npos);
  CHECK(error_with("/tools/0", "burn").find("tools[0]: expected \"crash\"") != std::string::npos);
  CHECK(error_with("/prompt/at", "1s").find("exercise.prompt") != std::string::npos);
}

}  // namespace netsplit::ui::lesson_task_test
