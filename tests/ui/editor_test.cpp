// The editor, the palette, files and the keyboard, by injected input.
#include <doctest/doctest.h>

#include "core/base/spelling.h"
#include "core/library/fuzzy_match.h"
#include "core/scenario/scenario.h"
#include "tests/ui/harness.h"

namespace netsplit::ui::editor_test {
namespace {

Scenario saved(Harness& window) {
  window.app->command("copy_scenario");
  window.frames();
  const auto parsed = parse_scenario(window.copied, "copied");
  REQUIRE_MESSAGE(parsed.ok(), parsed.error());
  return parsed.value();
}

std::int64_t parameter(const Scenario& scenario, std::string_view name) {
  for (const auto& [key, value] : scenario.setup.parameters) {
    if (key == name) return value;
  }
  return -1;
}

void open_editor(Harness& window, const char* section) {
  window.app->command("edit", section);
  window.frames(3);
}

TEST_CASE("editor: a parameter is typed, and a bad value gets a sentence at its field") {
  Harness window;
  window.app->command("seek:3000000");
  open_editor(window, "parameters");
  REQUIRE(window.enter("parameter.lease.value", "2s"));
  CHECK(parameter(saved(window), "lease") == seconds(2));
  // One looks where one looked before.
  CHECK(window.seen()["time_us"] == 3'000'000);
  REQUIRE(window.enter("parameter.lease.value", "soon"));
  CHECK(parameter(saved(window), "lease") == seconds(2));
  const auto refused = window.seen()["refused"];
  REQUIRE(refused.size() == 1);
  CHECK(refused[0]["name"] == "parameter.lease.value");
  CHECK(refused[0]["sentence"].get<std::string>().starts_with("Expected a time"));
  REQUIRE(window.enter("parameter.lease.value", "3 s"));
  CHECK(window.seen()["refused"].empty());
  CHECK(parameter(saved(window), "lease") == seconds(3));
  window.control_key(ImGuiKey_Z);
  CHECK(parameter(saved(window), "lease") == seconds(2));
}

TEST_CASE("editor: the network's numbers, in the units people use") {
  Harness window;
  open_editor(window, "network");
  REQUIRE(window.enter("network.loss", "2.5 %"));
  CHECK(saved(window).setup.network.link.loss_ppm == 25'000);
  REQUIRE(window.enter("network.base", "40ms"));
  CHECK(saved(window).setup.network.link.latency.base_us == milliseconds(40));
  REQUIRE(window.press("network.fifo.1"));
  window.frames(2);
  CHECK(saved(window).setup.network.link.fifo);
  REQUIRE(window.enter("network.loss", "101"));
  CHECK(window.seen()["refused"][0]["sentence"].get<std::string>().find("100\xC2\xA0%") !=
        std::string::npos);
  CHECK(saved(window).setup.network.link.loss_ppm == 25'000);
}

TEST_CASE("editor: an input of the script is added, moved in time, and removed") {
  Harness window;
  window.app->command("seek:3000000");
  open_editor(window, "script");
  const std::size_t before = saved(window).setup.script.size();
  REQUIRE(window.press("input.add"));
  window.frames(2);
  Scenario now = saved(window);
  REQUIRE(now.setup.script.size() == before + 1);
  std::size_t at = 0;
  while (now.setup.script[at].at_us != seconds(3)) ++at;
  CHECK(now.setup.script[at].action == Action::pause);
  const std::string prefix = "input." + std::to_string(at) + ".";
  REQUIRE(window.enter(prefix + "nodes0", "bob, storage"));
  CHECK(saved(window).setup.script[at].groups[0].size() == 2);
  REQUIRE(window.enter(prefix + "nodes0", "bob, nobody"));
  CHECK(window.seen()["refused"].size() == 1);
  REQUIRE(window.enter(prefix + "at", "0.2s"));
  now = saved(window);
  CHECK(now.setup.script.front().at_us == milliseconds(200));
  REQUIRE(window.press("input.0.remove"));
  window.frames(2);
  CHECK(saved(window).setup.script.size() == before);
}

TEST_CASE("editor: nodes come and go") {
  Harness window;
  open_editor(window, "nodes");
  REQUIRE(window.press("node.add.client"));
  window.frames(3);
  CHECK(!window.node("client").is_null());
  REQUIRE(window.enter("node.4.name", "carol"));
  CHECK(!window.node("carol").is_null());
  REQUIRE(window.enter("node.4.name", "bob"));
  CHECK(window.seen()["refused"].size() == 1);
  CHECK(window.seen()["nodes"].size() == 5);
  REQUIRE(window.press("node.4.remove"));
  window.frames(3);
  CHECK(window.seen()["nodes"].size() == 4);
  window.app->command("undo");
  window.frames(3);
  CHECK(!window.node("carol").is_null());
}

TEST_CASE("editor: seed and end of the run") {
  Harness window;
  open_editor(window, "run");
  REQUIRE(window.enter("run.seed", "42"));
  CHECK(window.seen()["seed_text"] == "42");
  REQUIRE(window.enter("run.seed", "-1"));
  CHECK(window.seen()["refused"].size() == 1);
  REQUIRE(window.enter("run.until", "5s"));
  CHECK(window.seen()["until_us"] == 5'000'000);
}

TEST_CASE("files: what was saved opens as the same run, what is no scenario is refused") {
  Harness window;
  window.app->command("seek:3000000");
  window.frames(2);
  window.app->command("cut:bob,storage");
  window.frames(2);
  window.app->command("end");
  window.frames(3);
  const auto hash = window.seen()["trace_hash"];
  window.control_key(ImGuiKey_S);
  window.frames(3);
  REQUIRE(window.files.count("lock-gc-pause.json") == 1);
  window.app->command("open:lamport");
  window.frames(2);
  REQUIRE(window.app->open_file(window.files["lock-gc-pause.json"], "lock-gc-pause.json"));
  window.frames(2);
  CHECK(window.seen()["scenario"]["id"] == "lock-gc-pause");
  window.app->command("end");
  window.frames(3);
  CHECK(window.seen()["trace_hash"] == hash);
}

TEST_CASE("palette: commands, experiments and parameters by a few letters") {
  Harness window;
  window.control_key(ImGuiKey_K);
  window.frames(4);
  CHECK(window.seen()["overlay"] == "palette");
  window.type("storage crash");
  window.key(ImGuiKey_Enter);
  window.frames(2);
  CHECK(window.seen()["overlay"] == "none");
  CHECK(window.node("storage")["condition"] == "down");

  ImGui::GetIO().AddInputCharacter('/');
  window.frames(5);
  CHECK(window.seen()["overlay"] == "palette");
  window.type("fencing token");
  window.key(ImGuiKey_Enter);
  window.frames(2);
  CHECK(Harness::named(window.seen()["parameters"], "fencing")["value"] == "token");

  window.app->command("palette");
  window.frames(4);
  window.type("qzxj vwkq");
  window.key(ImGuiKey_Enter);
  window.frames(2);
  CHECK(window.seen()["overlay"] == "palette");
  window.key(ImGuiKey_Escape);
  window.frames(2);
  CHECK(window.seen()["overlay"] == "none");
}

TEST_CASE("palette: a title that begins with the word comes first, umlauts have no case") {
  CHECK(match_rank("pause", "Pause alice", "node") > match_rank("pause", "alice: Pause", "node"));
  CHECK(match_rank("alice node", "Pause alice", "node") > 0);
  CHECK(match_rank("bob", "Pause alice", "node") == 0);
  CHECK(match_rank("", "anything", "") > 0);
  CHECK(match_rank("rückgängig", "RÜCKGÄNGIG", "") > 0);
  CHECK(netsplit::lower_case("Öffnen") == "öffnen");
}

TEST_CASE("keyboard: Tab goes through the controls, Enter presses the one with the ring") {
  Harness window;
  CHECK(window.seen()["focus"] == "");
  std::vector<std::string> seen;
  for (int i = 0; i < 400; ++i) {
    window.key(ImGuiKey_Tab);
    const std::string focus = window.seen()["focus"];
    REQUIRE(!focus.empty());
    if (!seen.empty() && focus == seen.front()) break;
    seen.push_back(focus);
  }
  for (const char* wanted : {"play", "step", "share", "menu", "tool.partition", "node.alice",
                             "scenario.lamport", "parameter.fencing"}) {
    CAPTURE(wanted);
    // A chapter that is shut hides its experiments.
    if (std::string_view(wanted) == "scenario.lamport") continue;
    if (std::string_view(wanted) == "parameter.fencing") wanted = "set.fencing";
    CHECK(std::find(seen.begin(), seen.end(), wanted) != seen.end());
  }
  while (window.seen()["focus"] != "node.alice") window.key(ImGuiKey_Tab);
  window.key(ImGuiKey_Enter);
  CHECK(window.node("alice")["selected"] == true);
  window.frames(2);
  CHECK(!Harness::named(window.seen()["controls"], "action.pause").is_null());
  window.key(ImGuiKey_Escape);
  window.frames(2);
  CHECK(Harness::named(window.seen()["controls"], "action.pause").is_null());
  while (window.seen()["focus"] != "node.alice") window.key(ImGuiKey_Tab);
  ImGui::GetIO().AddKeyEvent(ImGuiMod_Shift, true);
  window.key(ImGuiKey_Tab);
  ImGui::GetIO().AddKeyEvent(ImGuiMod_Shift, false);
  CHECK(window.seen()["focus"] != "node.alice");
  window.key(ImGuiKey_Escape);
  CHECK(window.seen()["focus"] == "");
}

TEST_CASE("keyboard: the menu opens, is walked through and shut without a mouse") {
  Harness window;
  while (window.seen()["focus"] != "menu") window.key(ImGuiKey_Tab);
  window.key(ImGuiKey_Enter);
  window.frames(2);
  while (window.seen()["focus"] != "theme.2") window.key(ImGuiKey_DownArrow);
  window.key(ImGuiKey_Enter);
  window.frames();
  CHECK(window.seen()["theme"] == "light");
  window.key(ImGuiKey_Escape);
  window.frames(2);
  CHECK(Harness::named(window.seen()["controls"], "menu.keys").is_null());
  ImGui::GetIO().AddInputCharacter('?');
  window.frames(3);
  CHECK(window.seen()["overlay"] == "keys");
}

TEST_CASE("theme: the system's, until another is chosen") {
  Harness window;
  CHECK(window.seen()["theme"] == "dark");
  window.app->command("system_theme:light");
  window.frames();
  CHECK(window.seen()["theme"] == "light");
  window.app->command("theme:dark");
  window.app->command("system_theme:light");
  window.frames();
  CHECK(window.seen()["theme"] == "dark");
  window.app->command("theme:system");
  window.frames();
  CHECK(window.seen()["theme"] == "light");
}

}  // namespace
}  // namespace netsplit::ui::editor_test
