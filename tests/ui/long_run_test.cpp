// A live run that plays for a long time: its memory, its discarded past, and a reload.
#include <doctest/doctest.h>

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "core/library/library.h"
#include "tests/ui/browser_tab.h"
#include "ui/screen_picture.h"
#include "ui/workspace/live.h"

namespace netsplit::ui::long_run_test {
namespace {

// A small part of the window's limits, so that half an hour of Raft reaches them.
constexpr TimelineLimits small_limits{.open_end = OpenEnd::always,
                                      .live_trace_bytes_max = 400'000,
                                      .live_growth_bytes_max = 1'000'000};

Timeline small_raft() {
  return Timeline::open(find_scenario("play-raft")->setup, make_session, small_limits).value();
}

void play_small_raft(BrowserTab& tab, Time until_us) {
  tab.workspace().replace_timeline(small_raft());
  tab.command("chaos:on");
  tab.command("pause");
  tab.command("seek:" + std::to_string(until_us));
}

TEST_CASE("long run: the size of a session includes what its nodes have stored") {
  Timeline timeline = small_raft();
  const std::int64_t empty = timeline.head().bytes_held();
  timeline.seek_time(minutes(10));
  constexpr std::int64_t entries = 5 * 300;  // five servers, 36 writes a minute
  CHECK(timeline.head().bytes_held() > empty + entries * 16);
}

TEST_CASE("long run: the trace, the keyframes and the journal keep only the recent past") {
  BrowserTab tab(1366, 768, "#play-raft");
  play_small_raft(tab, minutes(15));
  const Timeline& timeline = *tab.workspace().timeline;
  REQUIRE(timeline.horizon() != nullptr);
  const Time horizon_us = timeline.horizon()->at_us;
  CHECK(horizon_us > minutes(10));
  CHECK(timeline.trace().bytes() <= small_limits.live_trace_bytes_max);
  CHECK(timeline.keyframe_count() < 10);
  for (const AppliedInput& applied : timeline.journal().inputs())
    CHECK((applied.input.by_hand || applied.input.at_us < seconds(6) ||
           applied.input.at_us >= horizon_us));
  CHECK(latest_user_input(tab.workspace()) != nullptr);

  CHECK(tab.window().seen()["outline"].dump().find("was discarded") != std::string::npos);
  tab.command("seek:0");
  CHECK(timeline.cursor_us() == horizon_us);
  tab.command("step_back");
  tab.command("step_back");
  CHECK(timeline.cursor_us() == horizon_us);
  CHECK_FALSE(timeline.divergence());

  const auto draws_mark = [&](ImVec2 size) {
    const std::vector<picture::Item> items = window_picture(tab.workspace(), size).items;
    return std::any_of(items.begin(), items.end(),
                       [](const picture::Item& item) { return item.text == "Discarded"; });
  };
  CHECK(draws_mark({390, 844}));
  tab.command("lab");
  tab.command("time_range:0,900000000");
  CHECK(draws_mark({1366, 768}));
  tab.command("learn");

  REQUIRE(tab.window().press("guide.restart"));
  tab.settle();
  CHECK(tab.workspace().timeline->cursor_us() < seconds(21));
}

TEST_CASE("long run: a state that grows without a bound ends the run, and the window says so") {
  BrowserTab tab(1366, 768, "#play-raft");
  play_small_raft(tab, minutes(1));
  tab.command("speed:1000000000");
  tab.command("play");
  for (int frame = 0; tab.workspace().is_playing(); ++frame) {
    REQUIRE(frame < 300);
    tab.window().frames(1, 0.1);
  }
  CHECK(tab.workspace().over());
  CHECK(tab.window().seen()["toast"].get<std::string>().find("memory limit") != std::string::npos);
  const Time end_us = tab.workspace().timeline->cursor_us();
  tab.command("seek:" + std::to_string(end_us - minutes(1)));
  tab.command("seek:" + std::to_string(2 * end_us));
  CHECK(tab.workspace().timeline->cursor_us() == end_us);
  CHECK_FALSE(tab.workspace().timeline->divergence());
}

TEST_CASE("long run: old branches give up their memory, and come back the same") {
  Timeline timeline = small_raft();
  timeline.seek_time(minutes(3));
  const std::uint64_t first_hash = timeline.session().trace_hash();
  for (int i = 0; i < 6; ++i) {
    timeline.seek_time(minutes(3) - seconds(5));
    REQUIRE(timeline.push(on_nodes(Action::pause, 0, {NodeId{i % 5}})).ok());
    timeline.seek_time(minutes(3));
  }
  std::int64_t bytes = 0;
  for (const BranchInfo& info : timeline.branches()) bytes += timeline.trace(info.id).bytes();
  CHECK(bytes <= 3 * small_limits.live_trace_bytes_max);
  CHECK(timeline.head(0).steps() == 0);
  timeline.switch_to(0);
  CHECK(timeline.session().trace_hash() == first_hash);
}

TEST_CASE("long run: a reload keeps the later part of a rewound run") {
  for (const char* screen : {"learn", "lab"}) {
    CAPTURE(screen);
    BrowserTab tab(1366, 768, "#play-raft");
    for (const char* command :
         {screen, "pause", "seek:30000000", "crash_node:s1", "seek:50000000", "seek:25000000"})
      tab.command(command);
    const std::uint64_t hash = tab.workspace().timeline->head().trace_hash();
    tab.reload();
    tab.rest();
    CHECK(tab.workspace().timeline->cursor_us() == seconds(25));
    CHECK(tab.workspace().timeline->head().trace_hash() == hash);
  }
}

TEST_CASE("long run: a plot keeps up with the top speed, also at a low frame rate") {
  Harness window(1366, 768);
  for (const char* command : {"open:play-gossip", "lab", "chaos:on", "speed:1000000000", "play"})
    window.app->command(command);
  const Workspace& workspace = window.app->workspace();
  while (workspace.timeline->cursor_us() < minutes(15)) {
    window.frames(1, 0.1);
    REQUIRE(workspace.is_playing());
    REQUIRE(workspace.views.has_plot());
    REQUIRE(workspace.views.plotted_us() >=
            workspace.timeline->cursor_us() - live_plot_window_us / 4);
  }
}

TEST_CASE("long run: a changed setting, Undo and Redo keep the later part of a rewound run") {
  BrowserTab tab(1366, 768, "#play-raft");
  for (const char* command : {"pause", "seek:50000000", "seek:25000000"}) tab.command(command);
  for (const char* command : {"parameter:pre_vote=true", "undo", "redo", "crash_node:s1", "undo"}) {
    CAPTURE(std::string(command));
    tab.command(command);
    if (std::string_view(command) == "crash_node:s1") continue;  // a move begins a new branch
    CHECK(tab.workspace().timeline->cursor_us() == seconds(25));
    CHECK(tab.workspace().timeline->head().now_us() > seconds(49));
  }
}

TEST_CASE("long run: a playground shows the progress of a long simulation, and can cancel it") {
  BrowserTab tab(390, 844, "#play-raft");
  tab.command("pause");
  tab.workspace().restore_played_part(hours(1000));
  tab.window().frames(3, 0.3);
  CHECK(tab.window().seen()["heading"].get<std::string>().starts_with("simulating"));
  REQUIRE(tab.window().press("network.cancel"));
  CHECK_FALSE(tab.workspace().pending_seek);
}

}  // namespace
}  // namespace netsplit::ui::long_run_test
