// Where the keyboard's focus goes, and what a screen reader is told about it.
#include <doctest/doctest.h>

#include <string>

#include "tests/ui/harness.h"

namespace netsplit::ui::keyboard_focus_test {
namespace {

void tab_to(Harness& window, const std::string& control) {
  for (int i = 0; i < 100 && window.seen()["focus"] != control; ++i) window.key(ImGuiKey_Tab);
  REQUIRE(window.seen()["focus"] == control);
}

}  // namespace

TEST_CASE("focus: every Tab stop of the first screen, the course and the challenges has a label") {
  Harness window(1366, 768, false, true);
  for (const char* command : {"start", "start:course", "start:challenges", "learn:lock-gc-pause/2",
                              "learn:try-lock-gc-pause", "learn:break-lock", "learn:fix-lock"}) {
    CAPTURE(command);
    window.app->command(command);
    window.frames(3);
    while (window.app->tab(false)) {
    }
    int stops = 0;
    for (; window.app->tab(false); ++stops) {
      window.frames();
      const nlohmann::json seen = window.seen();
      CHECK_MESSAGE(!seen.at("focused")["label"].get<std::string>().empty(), seen["focus"]);
    }
    CHECK(stops > 4);
  }
}

TEST_CASE("focus: in a lesson it follows the next action, also after an answer") {
  Harness window(1366, 768, false, true);
  window.app->command("learn:lock-gc-pause");
  window.frames(3);
  tab_to(window, "guide.next");
  bool has_answered = false;
  for (int i = 0; i < 20 && window.seen()["scenario"]["id"] == "lock-gc-pause"; ++i) {
    if (window.seen()["lesson"].contains("answers")) {
      tab_to(window, "guide.answer.0");
      has_answered = true;
    }
    window.key(ImGuiKey_Enter);
    window.frames(10);
    REQUIRE(window.seen().contains("focused"));
  }
  CHECK(has_answered);
  CHECK(window.seen()["scenario"]["id"] == "try-lock-gc-pause");
}

TEST_CASE("focus: repeating Enter skips neither a question nor the closing stage") {
  for (const bool has_focus : {true, false}) {
    Harness window(1366, 768, false, true);
    window.app->command("learn:lost-response");
    window.frames(3);
    if (has_focus) tab_to(window, "guide.next");
    bool has_answered = false;
    for (int i = 0; i < 16; ++i) {
      window.key(ImGuiKey_Enter);
      window.frames(5);
      has_answered = has_answered || !window.seen()["lesson"]["answered"].empty();
    }
    CHECK(has_answered);
    CHECK(window.seen()["scenario"]["id"] == "try-lost-response");
    CHECK(window.seen()["focus"] == "guide.slider");
  }
}

TEST_CASE("focus: after a click has opened a closing stage, Tab begins at its controls") {
  Harness window(1366, 768, false, true);
  window.app->command("learn:try-lost-response");
  window.frames(3);
  REQUIRE(window.press("guide.back"));
  REQUIRE(window.press("guide.next"));
  window.key(ImGuiKey_Tab);  // the glossary term in the prompt
  window.key(ImGuiKey_Tab);
  CHECK(window.seen()["focus"] == "guide.slider");
}

TEST_CASE("focus: Tab in a lesson's title field continues typing in its text field") {
  Harness window;
  window.app->command("free_play:lease_lock");
  window.app->command("pause");
  window.app->command("edit:lesson");
  window.frames(3);
  REQUIRE(window.press("lesson.add"));
  window.frames(4);
  window.type("Title");
  window.key(ImGuiKey_Tab);
  window.frames(3);
  CHECK(window.seen()["focus"] == "lesson.0.text");
  window.type("Text");
  window.key(ImGuiKey_Enter);
  window.frames(2);
  CHECK(window.seen()["lesson"]["title"] == "Title");
  CHECK(window.seen()["lesson"]["text"] == "Text");
}

}  // namespace netsplit::ui::keyboard_focus_test
