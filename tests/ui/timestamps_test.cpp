// Every timestamp of a clock diagram is drawn at its own event: a picture grows, and a narrow
// window scrolls. The tests read the timestamps back from the shapes that were drawn.
#include <doctest/doctest.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <random>
#include <set>
#include <string>
#include <vector>

#include "core/library/library.h"
#include "tests/ui/browser_tab.h"
#include "ui/diagrams/run_picture.h"
#include "ui/screen_picture.h"
#include "ui/toolkit/cells.h"

namespace netsplit::ui::timestamps_test {
namespace {

using picture::Item;

struct DrawnStamp {
  std::uint32_t color = 0;  // of its node
  picture::Point tip;
  picture::Box box;
  std::string text;
};

// The timestamps of each node in their order, by the node's colour.
using StampsByNode = std::map<std::uint32_t, std::vector<std::string>>;

// A timestamp is drawn as a triangle, a line to the triangle's tip, and then boxes with text.
bool begins_stamp(const std::vector<Item>& items, std::size_t at) {
  if (at + 2 >= items.size() || items[at].points.size() != 3 || items[at + 1].points.size() != 2)
    return false;
  return items[at].points[0].y == items[at].points[1].y &&
         picture::length(items[at].points[2] - items[at + 1].points[1]) < 1 &&
         items[at + 2].kind == Item::Kind::box;
}

// Leaves out the timestamps that an edge cuts.
std::vector<DrawnStamp> read_stamps(const picture::Picture& drawn) {
  const std::vector<Item>& items = drawn.items;
  std::vector<DrawnStamp> stamps;
  for (std::size_t at = 0; at < items.size(); ++at) {
    if (!begins_stamp(items, at)) continue;
    DrawnStamp stamp{items[at].style.fill.rgb, items[at].points[2], items[at + 2].box, {}};
    for (std::size_t i = at + 2; i < items.size() && items[i].clip == items[at].clip; ++i) {
      if (begins_stamp(items, i)) break;
      if (items[i].kind == Item::Kind::box) stamp.box.w = items[i].box.right() - stamp.box.x;
      if (items[i].kind == Item::Kind::text)
        stamp.text += (stamp.text.empty() ? "" : " ") + items[i].text;
    }
    const picture::Box clip = drawn.clips.at(static_cast<std::size_t>(items[at].clip));
    if (stamp.box.x >= clip.x && stamp.box.right() <= std::min(clip.right(), drawn.width) &&
        stamp.box.y >= clip.y && stamp.box.bottom() <= std::min(clip.bottom(), drawn.height))
      stamps.push_back(std::move(stamp));
  }
  std::stable_sort(stamps.begin(), stamps.end(),
                   [](const DrawnStamp& a, const DrawnStamp& b) { return a.tip.x < b.tip.x; });
  return stamps;
}

StampsByNode stamps_of_run(const Scene& scene) {
  StampsByNode stamps;
  for (const viz::Stamp& stamp : scene.views.shown().stamps) {
    std::string text = cell_text(stamp.cell, 0);
    std::erase_if(text, [](char letter) { return letter == '[' || letter == ']'; });
    const auto node = static_cast<std::size_t>(scene.timeline->trace()[stamp.event].node.value);
    stamps[written(cells::node_color(node)).rgb].push_back(text);
  }
  return stamps;
}

// Each timestamp points at a dot, lies within `reach` of it, and covers no other timestamp.
StampsByNode check_places(const picture::Picture& drawn, float reach) {
  const std::vector<DrawnStamp> stamps = read_stamps(drawn);
  StampsByNode found;
  for (const DrawnStamp& stamp : stamps) {
    CAPTURE(stamp.text);
    found[stamp.color].push_back(stamp.text);
    const auto is_its_dot = [&](const Item& item) {
      return item.kind == Item::Kind::circle && picture::length(item.points[0] - stamp.tip) < 7;
    };
    const auto overlaps = [&](const DrawnStamp& other) { return other.box.overlaps(stamp.box); };
    REQUIRE(std::any_of(drawn.items.begin(), drawn.items.end(), is_its_dot));
    REQUIRE(std::count_if(stamps.begin(), stamps.end(), overlaps) == 1);
    REQUIRE(stamp.tip.x >= stamp.box.x - reach);
    REQUIRE(stamp.tip.x <= stamp.box.right() + reach);
  }
  return found;
}

struct BoardSize {
  std::size_t processes, messages;
  unsigned half_seconds;  // within which all events lie
};

Scenario random_board(unsigned seed, BoardSize size, const char* clock) {
  std::mt19937 random(seed);
  Scenario board = *find_scenario("play-diagram");
  board.views = {clock, "cards"};
  Setup& setup = board.setup;
  setup.nodes.resize(size.processes, setup.nodes.front());
  for (std::size_t i = 3; i < size.processes; ++i) setup.nodes[i].name = "p" + std::to_string(i);
  setup.until_us = seconds(60);
  setup.script.clear();
  std::set<std::pair<std::size_t, Time>> taken;
  while (setup.script.size() < size.messages) {
    const std::size_t from = random() % size.processes;
    const std::size_t to = (from + 1 + random() % (size.processes - 1)) % size.processes;
    const Time sent_us = milliseconds(500) * static_cast<Time>(1 + random() % size.half_seconds);
    const Time latency_us = milliseconds(500) * static_cast<Time>(1 + random() % 5);
    if (taken.contains({from, sent_us}) || !taken.emplace(to, sent_us + latency_us).second)
      continue;
    taken.emplace(from, sent_us);
    Input tell = on_nodes(Action::request, sent_us, {NodeId{static_cast<std::int32_t>(from)}});
    tell.name = "tell";
    tell.arguments = {{"peer", setup.nodes[to].name}};
    tell.duration_us = latency_us;
    setup.script.push_back(std::move(tell));
  }
  std::stable_sort(setup.script.begin(), setup.script.end(),
                   [](const Input& a, const Input& b) { return a.at_us < b.at_us; });
  return board;
}

void open_board(Harness& window, const Scenario& board) {
  REQUIRE(window.app->open_file(write_scenario(board), "board.json").ok());
  window.frames(4);
  REQUIRE(window.app->workspace().views.shown().stamps.size() == 2 * board.setup.script.size());
}

picture::Picture screen_of(Harness& window) {
  return window_picture(window.app->workspace(), ImGui::GetIO().DisplaySize);
}

// Drags the scroll bar from end to end, and checks that each timestamp comes into view.
void check_scrolled(Harness& window, float reach) {
  std::map<std::uint32_t, std::set<std::string>> seen;
  const auto look = [&] {
    for (const auto& [node, texts] : check_places(screen_of(window), reach))
      seen[node].insert(texts.begin(), texts.end());
  };
  look();
  const nlohmann::json bar = Harness::named(window.seen()["controls"], "diagram.scroll");
  if (!bar.is_null()) {
    const double y = bar["y"].get<double>() + bar["h"].get<double>() / 2;
    window.move(bar["x"].get<double>() + 1, y);
    window.button(0, true);
    for (int x = 0; x <= bar["w"].get<int>(); x += 8) {
      window.move(bar["x"].get<double>() + x, y);
      look();
    }
    window.button(0, false);
  }
  for (const auto& [node, texts] : stamps_of_run(window.app->workspace()))
    CHECK(seen[node] == std::set(texts.begin(), texts.end()));
}

constexpr BoardSize board_sizes[] = {{4, 9, 18}, {2, 12, 20}, {3, 40, 60}, {6, 100, 94}};

}  // namespace

TEST_CASE("timestamps: a saved picture of a random drawn diagram has each at its event") {
  Harness window(1366, 768);
  Workspace& workspace = window.app->workspace();
  unsigned seed = 0;
  for (const BoardSize size : board_sizes) {
    for (const char* clock : {"lamport", "vector", "vector", "wall_stamps"}) {
      CAPTURE(++seed);
      open_board(window, random_board(seed, size, clock));
      // The second picture is the one of `netsplit draw`.
      for (const picture::Picture& drawn :
           {workspace.draw_picture(), run_picture(workspace, PicturePart::both, 1200, 800)}) {
        CHECK(check_places(drawn, 0) == stamps_of_run(workspace));
        CHECK(picture::paintable_scale(drawn, 1) == 1);  // a PNG needs no smaller text
      }
    }
  }
}

TEST_CASE("timestamps: a phone scrolls through a random drawn diagram") {
  Harness window(390, 844, false, false, {}, true);
  unsigned seed = 100;
  for (const BoardSize size : board_sizes) {
    for (const char* clock : {"lamport", "vector"}) {
      CAPTURE(++seed);
      open_board(window, random_board(seed, size, clock));
      check_scrolled(window, 0);
    }
  }
}

TEST_CASE("timestamps: the keyboard reaches an event that is scrolled out of view") {
  Harness window(390, 844);
  open_board(window, random_board(1, {3, 40, 60}, "vector"));
  Workspace& workspace = window.app->workspace();
  const viz::Stamp& last = workspace.views.shown().stamps.back();
  const std::string text = cell_text(last.cell, 0);
  const auto shows_last = [&] {
    const std::vector<DrawnStamp> stamps = read_stamps(screen_of(window));
    return std::any_of(stamps.begin(), stamps.end(),
                       [&](const DrawnStamp& stamp) { return "[" + stamp.text + "]" == text; });
  };
  REQUIRE_FALSE(shows_last());
  workspace.controls.focus_on("diagram.event." + std::to_string(last.event));
  window.frames(2);
  CHECK(shows_last());
}

TEST_CASE("timestamps: the lab counts those that it hides, and its picture has them all") {
  constexpr float reach = 16;
  for (const char* id : {"lamport", "vector", "hybrid"}) {
    CAPTURE(std::string(id));
    BrowserTab tab(390, 844);
    for (const std::string& command : {"open:" + std::string(id), std::string("end")})
      tab.command(command);
    REQUIRE(tab.window().press("tab.time"));
    Workspace& workspace = tab.workspace();
    CHECK(check_places(workspace.draw_picture(), reach) == stamps_of_run(workspace));
    const std::size_t hidden =
        workspace.views.shown().stamps.size() - read_stamps(screen_of(tab.window())).size();
    const nlohmann::json button = Harness::named(tab.window().seen()["outline"], "time.stamps");
    REQUIRE(button.is_null() == (hidden == 0));
    if (hidden == 0) continue;
    CHECK(button["label"].get<std::string>().starts_with(std::to_string(hidden) + " timestamp"));
    REQUIRE(tab.window().press("time.stamps"));
    CHECK_FALSE(workspace.time_view.whole());
  }
}

TEST_CASE("timestamps: no lesson or playground about clocks hides one on a phone") {
  BrowserTab tab(390, 844);
  int pages_with_stamps = 0;
  for (const std::string id :
       {"lamport", "lamport-mutex", "vector-conflict", "vector", "causal-order", "global-snapshot",
        "clock-order", "play-logical-clocks"}) {
    const Scenario* scenario = find_scenario(id);
    REQUIRE_MESSAGE(scenario != nullptr, id);
    for (std::size_t page = 0; page <= scenario->lesson.size(); ++page) {
      INFO(id, "/", page);
      tab.load("#" + id + (page > 0 ? "/" + std::to_string(page) : ""));
      const picture::Picture screen = screen_of(tab.window());
      if (!read_stamps(screen).empty()) ++pages_with_stamps;
      for (const Item& item : screen.items) CHECK_FALSE(item.text.ends_with(" hidden"));
      (void)check_places(screen, 60);
    }
  }
  CHECK(pages_with_stamps >= 5);
}

}  // namespace netsplit::ui::timestamps_test
