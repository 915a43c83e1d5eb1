// The sequence diagram in the window: how it opens, steps and is copied.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "core/library/library.h"
#include "core/verify/findings/found_scenario.h"
#include "tests/ui/drawn_text.h"
#include "tests/ui/harness.h"
#include "ui/diagrams/sequence/sequence_layout.h"

namespace netsplit::ui::sequence_test {
namespace {

std::string counterexample_link() {
  const Scenario& scenario = *find_scenario("lock-gc-pause");
  return found_scenario(scenario, scenario.setup, "Found").value().link;
}

}  // namespace

TEST_CASE("sequence: a counterexample opens on its violation, and the run follows the steps") {
  for (const ImVec2 size : {ImVec2(1366, 768), ImVec2(390, 844)}) {
    CAPTURE(size.x);
    Harness window(size.x, size.y);
    REQUIRE(window.app->open_link(counterexample_link()).ok());
    window.frames(10);
    const auto opened = window.seen();
    REQUIRE(opened.contains("sequence"));
    CHECK(opened["sequence"]["property"] == "no_stale_write");
    CHECK(opened["sequence"]["row"] == opened["sequence"]["rows"].size() - 1);
    REQUIRE(window.press("sequence.back"));
    window.key(ImGuiKey_LeftArrow);
    window.frames(3);
    CHECK(window.seen()["sequence"]["row"] == opened["sequence"]["rows"].size() - 3);
    const auto time_us = window.seen()["time_us"];
    CHECK(time_us < opened["time_us"]);
    REQUIRE(window.press("sequence.network"));
    window.frames(2);
    CHECK(!window.seen().contains("sequence"));
    CHECK(window.seen()["time_us"] == time_us);
    REQUIRE(window.press("time.sequence"));
    window.frames(2);
    CHECK(window.seen()["sequence"]["row"] == opened["sequence"]["rows"].size() - 3);
  }
}

TEST_CASE("sequence: a counterexample opens with its fault in view, and Next reaches its end") {
  Harness window(390, 600);
  const auto shows_fault = [] {
    const std::vector<DrawnText> texts = TextReader::read_frame();
    return std::any_of(texts.begin(), texts.end(), [](const DrawnText& drawn) {
      return drawn.text.starts_with("alice is paused") && drawn.clip.Contains(drawn.bounds);
    });
  };
  REQUIRE(window.app->open_link(counterexample_link()).ok());
  window.frames(10);
  CHECK(shows_fault());
  REQUIRE(window.press("sequence.back"));
  REQUIRE(window.press("sequence.next"));
  window.frames(3);
  CHECK_FALSE(shows_fault());
}

TEST_CASE("sequence: an experiment opens on its network, and Explain leads to the diagram") {
  std::string copied;
  Harness window(1366, 768, [&](Host& host) {
    host.copy_text = [&](const std::string& text) { copied = text; };
  });
  window.app->command("end");
  window.frames(3);
  CHECK(!window.seen().contains("sequence"));
  REQUIRE(window.press("status.explain"));
  window.frames(3);
  REQUIRE(window.press("sequence.copy"));
  CHECK(copied.find("\nno_stale_write is violated. ") != std::string::npos);
  CHECK(copied.find("alice is paused") != std::string::npos);
  CHECK(copied.find("#v1.") != std::string::npos);
  REQUIRE(window.press("sequence.play"));
  window.frames(2);
  CHECK(!window.seen().contains("sequence"));
}

TEST_CASE("sequence: a loss is marked between two lifelines, clear of the handlers' bars") {
  const Harness window;
  Explanation explanation;
  explanation.nodes = {"client", "shop", "cache", "db"};
  explanation.handlers.assign(2, {.node = 1, .name = "Order"});
  ExplainedStep& lost = explanation.steps.emplace_back();
  lost.kind = ExplainedStep::Kind::lost;
  lost.sender = 3;
  lost.node = 1;
  for (const float width : {390.f, 1366.f}) {
    const SequenceLayout layout(explanation, width);
    CHECK(layout.rows()[0].to_x > layout.bars()[1].rect.right() + 7);
    CHECK(layout.rows()[0].to_x < layout.column_x(2) - 7);
  }
}

TEST_CASE("sequence: the switch lists every message") {
  Harness window(390, 844);
  REQUIRE(window.app->open_scenario("raft-stale-read").ok());
  window.app->command("sequence", "on");
  window.frames(20);
  const std::size_t selected = window.seen()["sequence"]["rows"].size();
  REQUIRE(window.press("sequence.every_message"));
  window.frames(20);
  CHECK(window.seen()["sequence"]["rows"].size() > selected);
  REQUIRE(window.press("sequence.every_message"));
  window.frames(20);
  CHECK(window.seen()["sequence"]["rows"].size() == selected);
}

TEST_CASE("sequence: a live run is explained up to the cursor") {
  Harness window(1366, 768);
  REQUIRE(window.app->open_scenario("play-raft").ok());
  window.app->command("seek", "20000000");
  window.frames(20);
  window.key(ImGuiKey_Q);
  window.frames(5);
  const auto seen = window.seen();
  REQUIRE(seen.contains("sequence"));
  CHECK(seen["sequence"]["property"] == "");
  CHECK(seen["sequence"]["rows"].size() > 5);
  CHECK(seen["playing"] == false);
}

}  // namespace netsplit::ui::sequence_test
