// The lab's panels: what they remember, and that no other screen sees them.
#include <doctest/doctest.h>

#include <initializer_list>

#include "tests/ui/harness.h"

namespace netsplit::ui::lab_screen_test {
namespace {

nlohmann::json after(Harness& window, std::initializer_list<const char*> commands) {
  for (const char* command : commands) {
    window.app->command(command);
    window.frames(2);
  }
  return window.seen();
}

bool has(const std::string& text, std::string_view part) {
  return text.find(part) != std::string::npos;
}

}  // namespace

TEST_CASE("lab: its panels are closed on other screens, and open again on return") {
  Harness window;
  after(window, {"open:lock-gc-pause", "checks", "legend", "edit:nodes", "select_tool:clock"});
  const nlohmann::json lesson = after(window, {"learn"});
  CHECK(lesson["tool"] == "select");
  CHECK(lesson["editing"] == "");
  CHECK(lesson["legend"]["open"] == false);
  CHECK(lesson["checker"]["open"] == false);
  const nlohmann::json lab = after(window, {"lab"});
  CHECK(lab["editing"] == "nodes");
  CHECK(lab["legend"]["open"] == true);
  CHECK(lab["checker"]["open"] == true);
}

TEST_CASE("lab: another experiment closes the scenario editor, but not the legend") {
  Harness window;
  const nlohmann::json seen = after(window, {"legend", "edit:nodes", "open:lock-fenced"});
  CHECK(seen["editing"] == "");
  CHECK(seen["legend"]["open"] == true);
}

TEST_CASE("lab: the steps after an open question are not listed") {
  Harness window;
  const nlohmann::json asked = after(window, {"open:lock-gc-pause"})["controls"];
  CHECK_FALSE(Harness::named(asked, "lesson.4").is_null());
  CHECK(Harness::named(asked, "lesson.5").is_null());
  const nlohmann::json answered = after(window, {"lesson:4", "answer:0"})["controls"];
  CHECK_FALSE(Harness::named(answered, "lesson.5").is_null());
}

TEST_CASE("lab: the sequence diagram does not reveal the answer to an open question") {
  Harness window;
  after(window, {"learn:lock-gc-pause/3"});
  window.frames(60, 0.1);
  after(window, {"lab"});
  const auto explanation = [&] {
    window.key(ImGuiKey_Q);
    window.frames(20);
    const nlohmann::json seen = window.seen();
    REQUIRE(seen.contains("sequence"));
    window.key(ImGuiKey_Q);
    return seen["sequence"];
  };
  const nlohmann::json asked = explanation();
  CHECK(asked["property"] == "one_believer");
  CHECK_FALSE(has(asked["rows"].dump(), "storage"));
  after(window, {"lesson:4", "answer:0", "end"});
  CHECK(explanation()["property"] == "no_stale_write");
}

TEST_CASE("lab: the sequence diagram of a run without a violation ends at an open question") {
  Harness window;
  after(window, {"open:raft-election", "home", "sequence"});
  window.frames(20);
  const nlohmann::json seen = window.seen();
  CHECK_FALSE(seen["sequence"]["rows"].empty());
  CHECK(seen["time_us"] <= 4'900'000);  // which server becomes the next leader?
}

}  // namespace netsplit::ui::lab_screen_test
