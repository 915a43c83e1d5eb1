// The frame budget: counted steps in tests, no limit without a host, and real time on a screen.
#include "ui/analysis/frame_budget.h"

#include <doctest/doctest.h>

#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

#include "core/scenario/registry.h"
#include "tests/ui/harness.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui::frame_budget_test {
namespace {

constexpr const char* busy_run = R"({"protocol": "gossip", "until": "20s",
  "parameters": {"way": "push_pull"}, "nodes": [{"name": "n", "count": 200, "role": "peer"}]})";

// Seeks forwards and backwards, and returns the mirror after each frame.
std::vector<std::string> mirrors_while_seeking() {
  Harness window;
  REQUIRE(window.app->open_file(busy_run, "busy.json"));
  std::vector<std::string> mirrors;
  for (const char* command : {"end", "seek:7000000"}) {
    window.app->command(command);
    do {
      window.frames();
      mirrors.push_back(window.app->mirror());
    } while (window.app->seeking());
  }
  return mirrors;
}

}  // namespace

TEST_CASE("frame budget: in a test, a seek simulates 1,200 steps in each frame") {
  Harness window;
  REQUIRE(window.app->open_file(busy_run, "busy.json"));
  window.app->command("end");
  for (int frame = 0; frame < 3; ++frame) {
    const std::int64_t steps_before = window.seen()["steps_known"];
    window.frames();
    CHECK(window.app->seeking());
    CHECK(window.seen()["steps_known"] == steps_before + 1'200);
  }
}

TEST_CASE("frame budget: the same commands take the same frames, with the same mirrors") {
  const std::vector<std::string> first = mirrors_while_seeking();
  CHECK(first.size() > 5);
  CHECK((first == mirrors_while_seeking()));
}

TEST_CASE("frame budget: without a host's clock, a seek arrives at once") {
  Workspace workspace;
  const Scenario scenario = parse_scenario(busy_run, "busy.json").value();
  workspace.show_run(scenario, Timeline::open(scenario.setup, make_session).value());
  workspace.seek_time(seconds(20));
  CHECK_FALSE(workspace.pending_seek.has_value());
  CHECK(workspace.timeline->cursor_us() == seconds(20));
}

TEST_CASE("frame budget: in real time, a budget lasts at least as long as its limit, and ends") {
  const CountedBudget restores_clock;
  FrameBudget::clock = FrameBudget::real_time;
  const FrameBudget::Duration begun = FrameBudget::real_time(0);
  const FrameBudget budget(2);
  while (budget.has_time_after(1'000'000)) {
  }
  CHECK((FrameBudget::real_time(0) - begun >= std::chrono::milliseconds(2)));
}

}  // namespace netsplit::ui::frame_budget_test
