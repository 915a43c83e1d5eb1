// A recording of real programs in the window: it can be replayed and inspected, and the window does
// not offer anything that needs a simulation.
#include <doctest/doctest.h>

#include <set>
#include <string>

#include "tests/ui/harness.h"
#include "ui/text/strings.h"

namespace netsplit::ui::recording_test {
namespace {

// At 1.5 s the write is in flight, and n0 has logged a line that is wider than the inspector.
constexpr std::string_view recording = R"json({"netsplit": 2, "title": "A test", "until": "4s",
  "nodes": [{"name": "n0", "role": "node"}, {"name": "n1", "role": "node"}],
  "recording": [[1, 2], [0, "start", 0],
    [0, "log", 0, "first\nn0 is ready and has opened its write-ahead log, which had no entries\n"],
    [0, "start", 1], [0, "log", 1, "ready\n"],
    [1000000, "send", 0, 1, "write", "value", "7"], [2000000, "deliver", 1]]})json";

void open_recording(Harness& window) {
  const Status opened = window.app->open_file(recording, "run.json");
  REQUIRE_MESSAGE(opened.ok(), (opened ? std::string() : opened.error()));
  window.app->command("seek", "1500000");
  window.frames(4);
}

using Names = std::set<std::string>;

// The names of the enabled controls that start with `prefix`, without that prefix.
Names offered(const Harness& window, std::string_view prefix = {}) {
  Names names;
  const nlohmann::json controls = window.seen()["controls"];
  for (const auto& control : controls) {
    const std::string name = control["name"];
    if (control["enabled"] && name.starts_with(prefix)) names.insert(name.substr(prefix.size()));
  }
  return names;
}

void click_on(Harness& window, const nlohmann::json& thing, int button = 0) {
  window.click(thing["x"].get<double>(), thing["y"].get<double>(), button);
  window.frames(3);
}

}  // namespace

TEST_CASE("recording: the controls that need a simulation disappear, and return afterwards") {
  const Names on_laptop{"tool.clock", "view.by_hand", "compare",     "check",
                        "check.link", "seed",         "action.crash"};
  const Names on_phone{"tool.clock", "view.by_hand", "compare", "tab.check", "action.crash"};
  for (const bool phone : {false, true}) {
    Harness window(phone ? 390 : 1440, phone ? 844 : 1400);
    window.app->command("details:on");
    open_recording(window);
    click_on(window, window.node("n0"));
    const Names recorded = offered(window);
    CHECK(offered(window, "what_if.").empty());
    window.app->command("open", "lock-gc-pause");
    window.frames(4);
    click_on(window, window.node("alice"));
    const Names simulated = offered(window);
    for (const std::string& name : phone ? on_phone : on_laptop) {
      CAPTURE(name);
      CHECK_FALSE(recorded.contains(name));
      CHECK(simulated.contains(name));
    }
  }
}

TEST_CASE("recording: menus, the message card, the editor and the palette offer no changes") {
  Harness window;
  open_recording(window);
  click_on(window, window.node("n0"), 1);
  CHECK(offered(window, "menu.") == Names{"select"});
  window.key(ImGuiKey_Escape);

  window.app->command("next_message");
  window.app->command("press_selected");
  window.frames(4);
  CHECK_FALSE(Harness::named(window.seen()["controls"], "field.value").is_null());
  CHECK(offered(window, "field.").empty());
  CHECK(offered(window, "menu.").empty());
  window.key(ImGuiKey_Escape);

  window.app->command("seek", "0");
  window.frames(3);
  click_on(window, window.link("n0", "n1"), 1);
  CHECK(offered(window, "menu.").empty());
  CHECK(offered(window, "action.").empty());

  window.control_key(ImGuiKey_E);
  CHECK(window.seen()["editing"] == "lesson");
  CHECK_FALSE(offered(window).contains("edit.nodes"));

  window.app->command("palette");
  window.frames(6);
  window.type("n0");
  const Names listed = offered(window, "palette.");
  CHECK(listed.contains("select:n0"));
  CHECK_FALSE(listed.contains("crash_node:n0"));
  CHECK_FALSE(listed.contains("cut:n0,n1"));
}

TEST_CASE("recording: the keys of unavailable commands do nothing") {
  Harness window;
  open_recording(window);
  for (const ImGuiKey key : {ImGuiKey_X, ImGuiKey_H, ImGuiKey_I, ImGuiKey_J}) window.key(key);
  const nlohmann::json seen = window.seen();
  CHECK(seen["tool"] == "select");
  CHECK(seen["checker"]["open"] == false);
  CHECK(seen["toast"] == "");
}

TEST_CASE("recording: a command that needs a simulation is refused with the reason") {
  for (const std::string_view call : {"crash_node:n0", "cut:n0,n1", "drop:1", "seed:2", "manual:on",
                                      "check:judge", "what_if:valid", "edit:nodes", "code"}) {
    CAPTURE(call);
    Harness window;
    open_recording(window);
    window.app->command(call);
    window.frames(2);
    CHECK(window.seen()["toast"] ==
          std::string(t("This is a recording of real programs. You can replay it, but you cannot "
                        "inject faults, change its setup or run checks.")));
    CHECK(window.seen()["branches"].size() == 1);
  }
}

TEST_CASE("recording: opening it puts away the tool, the editor, the checks and the comparison") {
  Harness window;
  for (const std::string_view call :
       {"open:lock-gc-pause", "select_tool:crash", "compare:lock-fenced", "checks", "edit:nodes"})
    window.app->command(call);
  window.frames(3);
  open_recording(window);
  window.frames(3);
  const nlohmann::json seen = window.seen();
  REQUIRE(seen["scenario"]["title"] == "A test");
  CHECK(seen["tool"] == "select");
  CHECK(seen["editing"] == "");
  CHECK(seen["checker"]["open"] == false);
  CHECK_FALSE(seen.contains("compare"));
}

TEST_CASE("recording: a lesson step can still be added and shared") {
  Harness window;
  open_recording(window);
  window.key(ImGuiKey_T);
  window.frames(3);
  CHECK(window.seen()["toast"] == "");
  const Result<std::string> link = window.app->workspace().share_link();
  REQUIRE(link.ok());
  window.app->command("open", "lock-gc-pause");
  REQUIRE(window.app->open_link(link.value()).ok());
  window.frames(3);
  CHECK(window.seen()["lesson"]["steps"] == 1);
}

TEST_CASE("recording: the inspector wraps a node's last line of standard error") {
  Harness window;
  open_recording(window);
  const auto height_for = [&](std::string_view node) {
    window.app->command("select", node);
    window.frames(3);
    const nlohmann::json line = Harness::named(window.seen()["controls"], "inspector.stderr");
    REQUIRE_FALSE(line.is_null());
    return line["h"].get<double>();
  };
  CHECK(height_for("n0") >= 2 * height_for("n1"));
}

}  // namespace netsplit::ui::recording_test
