// Undo and redo over gestures and edits.
#include <doctest/doctest.h>

#include "core/library/library.h"
#include "tests/ui/browser_tab.h"

namespace netsplit::ui::undo_test {
namespace {

std::string hash_at_end(Harness& window) {
  const std::string at = std::to_string(window.seen()["time_us"].get<std::int64_t>());
  window.app->command("end");
  window.frames(3);
  const std::string hash = window.seen()["trace_hash"];
  window.app->command("seek", at);
  window.frames(3);
  return hash;
}

TEST_CASE("undo: gestures at the far end and in the past, one by one, and back again") {
  Harness window;
  const std::string untouched = hash_at_end(window);
  window.app->command("home");
  window.app->command("seek:3000000");
  window.frames(2);
  window.app->command("cut:bob,storage");
  window.frames(2);
  const std::string cut = hash_at_end(window);
  window.app->command("seek:2000000");
  window.frames(2);
  window.app->command("crash_node:storage");
  window.frames(2);
  const std::string crashed = hash_at_end(window);
  CHECK(untouched != cut);
  CHECK(cut != crashed);

  window.app->command("undo");
  window.frames(2);
  CHECK(window.seen()["time_us"] == 2'000'000);
  CHECK(hash_at_end(window) == cut);
  window.app->command("undo");
  window.frames(2);
  CHECK(window.link("bob", "storage")["state"] == "open");
  CHECK(hash_at_end(window) == untouched);
  const std::size_t branches = window.seen()["branches"].size();
  for (const std::string& expected : {cut, crashed}) {
    window.app->command("redo");
    window.frames(2);
    CHECK(hash_at_end(window) == expected);
  }
  // What is still there is gone back to, not run again.
  CHECK(window.seen()["branches"].size() == branches);
  window.app->command("redo");
  window.frames();
  CHECK(window.seen()["toast"] == "There is nothing to redo.");
}

TEST_CASE("undo: a new change forgets what was undone") {
  Harness window;
  window.app->command("seed:8");
  window.app->command("seed:9");
  window.app->command("undo");
  window.frames();
  CHECK(window.seen()["seed_text"] == "8");
  window.app->command("seed:10");
  window.app->command("redo");
  window.frames();
  CHECK(window.seen()["seed_text"] == "10");
  for (const char* seed : {"8", "7"}) {
    window.app->command("undo");
    window.frames();
    CHECK(window.seen()["seed_text"] == seed);
  }
  window.app->command("undo");
  window.frames();
  CHECK(window.seen()["toast"] == "There is nothing to undo.");
}

TEST_CASE("undo: it never returns to a run that was opened earlier, but Back does") {
  for (const char* opening : {"learn:play-diagram", "learn:play-fencing", "open:lamport",
                              "code:checkout", "free_play:gossip"}) {
    CAPTURE(std::string(opening));
    BrowserTab tab(1366, 768);
    for (const char* command : {"learn:play-raft", "crash_node:s1", "pause", opening})
      tab.command(command);
    const std::uint64_t document = tab.workspace().document;
    CHECK_FALSE(tab.workspace().undo_stack.can_undo());
    tab.command("undo");
    CHECK(tab.window().seen()["toast"] == "There is nothing to undo.");
    CHECK(tab.workspace().document == document);
    for (int back = 0; back < 2 && tab.workspace().document == document; ++back) tab.back();
    REQUIRE(tab.window().seen()["scenario"]["id"] == "play-raft");
    CHECK(tab.window().node("s1")["condition"] == "down");
  }
}

TEST_CASE("undo: Back returns to a run that was too long for an address") {
  BrowserTab tab(1366, 768);
  Scenario long_run = *find_scenario("lock-gc-pause");
  for (int i = 0; i < 3'000; ++i)
    long_run.setup.script.push_back(on_nodes(Action::resume, seconds(9) + i, {NodeId{0}}));
  REQUIRE(tab.workspace().start(long_run).ok());
  tab.command("seek:2000000");
  REQUIRE(tab.address() == "#/lab");
  tab.command("open:lamport");
  tab.back();
  CHECK(tab.workspace().edited().setup == long_run.setup);
  CHECK(tab.window().seen()["time_us"] == 2'000'000);
}

TEST_CASE("undo: by its keys") {
  Harness window;
  window.app->command("parameter:fencing=token");
  window.frames();
  const auto fencing = [&] {
    return Harness::named(window.seen()["parameters"], "fencing")["value"].get<std::string>();
  };
  CHECK(fencing() == "token");
  window.control_key(ImGuiKey_Z);
  CHECK(fencing() == "off");
  window.control_key(ImGuiKey_Z, true);
  CHECK(fencing() == "token");
  window.control_key(ImGuiKey_Z);
  window.control_key(ImGuiKey_Y);
  CHECK(fencing() == "token");
}

}  // namespace
}  // namespace netsplit::ui::undo_test
