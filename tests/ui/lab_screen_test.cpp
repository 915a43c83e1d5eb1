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

}  // namespace netsplit::ui::lab_screen_test
