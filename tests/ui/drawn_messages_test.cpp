// Drawing events and messages in the clock playgrounds.
#include <doctest/doctest.h>

#include <algorithm>
#include <cmath>
#include <random>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "tests/ui/browser_tab.h"
#include "tests/ui/drawn_text.h"
#include "tests/ui/playground_play.h"
#include "ui/screens/playground/strokes.h"

namespace netsplit::ui::drawn_messages_test {
namespace {

using nlohmann::json;
using playground_play::playground_of;

json control_named(const Harness& window, const std::string& name) {
  json control = Harness::named(window.seen()["controls"], name);
  REQUIRE_MESSAGE(!control.is_null(), name);
  return control;
}

ImVec2 middle_of(const json& control) {
  return {control["x"].get<float>() + control["w"].get<float>() / 2,
          control["y"].get<float>() + control["h"].get<float>() / 2};
}

// The point of a process's line at this twelfth of its length, which on an unstretched drawing
// board is this second.
ImVec2 on_line(const Harness& window, const std::string& process, float twelfths) {
  const json name = control_named(window, "diagram.line." + process);
  const json picture = control_named(window, "picture");
  const float left = name["x"].get<float>() + name["w"].get<float>() + 8;
  const float margin = picture["w"] > 620 ? 30 : 22;
  const float right = picture["x"].get<float>() + picture["w"].get<float>() - margin;
  return {left + (right - left) * twelfths / 12, middle_of(name).y};
}

void click(Harness& window, ImVec2 at) {
  window.click(at.x, at.y);
  window.frames(2);
}

void drag(Harness& window, ImVec2 from, ImVec2 to) {
  window.drag(from.x, from.y, to.x, to.y);
  window.frames(2);
}

void add_event(Harness& window, const std::string& process, float at_s) {
  click(window, on_line(window, process, at_s));
}

void send(Harness& window, const std::string& from, float sent_s, const std::string& to,
          float received_s) {
  drag(window, on_line(window, from, sent_s), on_line(window, to, received_s));
}

// As the text view presses a control.
void activate(Harness& window, const std::string& name) {
  (void)control_named(window, name);
  window.app->press(name);
  window.frames(3);
}

// The outline's entries for the events of one process, from left to right.
std::vector<json> events_of(const Harness& window, const std::string& process) {
  std::vector<json> events;
  std::string line;
  const json outline = window.seen()["outline"];
  for (const json& item : outline) {
    const std::string name = item["name"];
    if (name.starts_with("diagram.line.")) line = name;
    if (name.starts_with("diagram.event.") && line == "diagram.line." + process)
      events.push_back(item);
  }
  return events;
}

std::string stamps_of(const Harness& window, const std::string& process) {
  std::string stamps;
  for (const json& event : events_of(window, process)) {
    const std::string label = event["label"];
    stamps += (stamps.empty() ? "" : " ") + label.substr(label.find(": ") + 2);
  }
  return stamps;
}

ImVec2 dot_of(const Harness& window, const std::string& process, std::size_t index) {
  return middle_of(control_named(window, events_of(window, process).at(index)["name"]));
}

std::string compare(Harness& window, const std::string& first, std::size_t first_index,
                    const std::string& second, std::size_t second_index) {
  click(window, dot_of(window, first, first_index));
  click(window, dot_of(window, second, second_index));
  return playground_of(window)["headline"];
}

void open_empty_board(Harness& window) {
  playground_play::open(window, "play-diagram");
  REQUIRE(window.press("board.clear"));
  window.frames(2);
  REQUIRE(stamps_of(window, "anna").empty());
}

}  // namespace

// Figure 1 of Lamport, "Time, clocks, and the ordering of events in a distributed system" (1978),
// with anna, ben and carl as P, Q and R. Its event q1 sends two messages, so it is two events here.
// The timestamps follow from the paper's rules IR1 and IR2.
TEST_CASE("drawing: Lamport's figure 1, in which one message overtakes another") {
  for (const bool is_phone : {false, true}) {
    CAPTURE(is_phone);
    Harness window(is_phone ? 390 : 1366, is_phone ? 844 : 768, false, false, {}, is_phone);
    open_empty_board(window);
    REQUIRE(window.press("board.clock.1"));
    send(window, "ben", 5.5, "carl", 8);  // q4 to r3; the earlier events follow
    send(window, "ben", 7, "anna", 9);
    send(window, "carl", 4, "ben", 10.5);
    send(window, "anna", 1, "ben", 3);
    send(window, "ben", 0.5, "anna", 3);
    send(window, "ben", 1.5, "carl", 10.5);
    add_event(window, "anna", 5);
    add_event(window, "ben", 4.5);
    add_event(window, "ben", 9);
    add_event(window, "carl", 1);
    CHECK(stamps_of(window, "anna") == "1 2 3 7");
    CHECK(stamps_of(window, "ben") == "1 2 3 4 5 6 7 8");
    CHECK(stamps_of(window, "carl") == "1 2 6 7");
    // The paper says that p1 happens before r4, and that p3 and q3 are concurrent.
    CHECK(compare(window, "anna", 0, "carl", 3) == "Cause and effect");
    CHECK(compare(window, "anna", 2, "ben", 3) == "Concurrent events");
    REQUIRE(window.press("board.clock.2"));
    window.frames(2);
    CHECK(stamps_of(window, "carl") == "[0 0 1] [0 0 2] [1 5 3] [1 5 4]");
    // All 16 vectors are drawn, each with three digits.
    std::ptrdiff_t digits = 0;
    for (const DrawnText& text : TextReader::read_frame()) {
      if (text.window != "playground picture") continue;
      digits += std::count_if(text.text.begin(), text.text.end(),
                              [](char letter) { return letter >= '0' && letter <= '9'; });
    }
    CHECK(digits == 16 * 3);
  }
}

// The figure in the README of github.com/emajidev/vectorclocks, which gives these vectors.
TEST_CASE("drawing: a published example of vector clocks survives a share link and a reload") {
  BrowserTab tab(1366, 768, "#play-diagram");
  CHECK(tab.address() == "#play-diagram");
  Harness& window = tab.window();
  open_empty_board(window);
  add_event(window, "anna", 1);
  send(window, "anna", 2, "ben", 4);
  send(window, "ben", 2, "anna", 4);
  add_event(window, "carl", 1.5);
  send(window, "anna", 5.5, "carl", 7.5);
  send(window, "carl", 5.5, "anna", 7.5);
  send(window, "anna", 8.5, "ben", 10);
  add_event(window, "anna", 11);
  CHECK(compare(window, "ben", 1, "carl", 2) == "Concurrent events");
  const auto check_vectors = [](const Harness& shown) {
    CHECK(stamps_of(shown, "anna") == "[1 0 0] [2 0 0] [3 1 0] [4 1 0] [5 1 2] [6 1 2] [7 1 2]");
    CHECK(stamps_of(shown, "ben") == "[0 1 0] [2 2 0] [6 3 2]");
    CHECK(stamps_of(shown, "carl") == "[0 0 1] [0 0 2] [4 1 3]");
    CHECK(playground_of(shown)["headline"] == "Concurrent events");
  };
  check_vectors(window);
  const std::string picture = window.app->picture();
  CHECK(picture.find("[2 2 0] and [4 1 3] are") != std::string::npos);
  CHECK(picture.find("Drag from") == std::string::npos);
  check_shared(tab, 390, 844);
  tab.reload();
  tab.rest();
  check_vectors(tab.window());
}

TEST_CASE("drawing: the board reopens the user's drawing, also after edits of a friend's") {
  std::string friends_link;
  {
    BrowserTab friends(1366, 768, "#play-diagram");
    add_event(friends.window(), "carl", 9);
    friends_link = friends.share();
  }
  BrowserTab tab(1366, 768, "#play-diagram");
  add_event(tab.window(), "ben", 9);
  const std::string own_stamps = stamps_of(tab.window(), "ben");
  tab.address();
  tab.load(friends_link);
  tab.rest();
  add_event(tab.window(), "anna", 10);
  CHECK(stamps_of(tab.window(), "ben") != own_stamps);
  tab.address();
  tab.load("#play-diagram");
  tab.rest();
  CHECK(stamps_of(tab.window(), "ben") == own_stamps);

  add_event(tab.window(), "ben", 11);
  const std::string continued_stamps = stamps_of(tab.window(), "ben");
  CHECK(continued_stamps != own_stamps);
  tab.address();
  tab.load("#play-diagram");
  tab.rest();
  CHECK(stamps_of(tab.window(), "ben") == continued_stamps);
}

TEST_CASE("drawing: Back and the removal of a process leave the fuller drawing in the list") {
  BrowserTab tab(1366, 768, "#play-diagram");
  add_event(tab.window(), "ben", 9);
  tab.rest();
  tab.command("lab");
  tab.rest();
  tab.command("learn");
  tab.rest();
  add_event(tab.window(), "carl", 10);
  const std::string full_stamps = stamps_of(tab.window(), "carl");
  tab.rest();
  SUBCASE("Back") {
    tab.back();
    tab.back();
    tab.rest();
    CHECK(stamps_of(tab.window(), "carl") != full_stamps);
  }
  SUBCASE("removal") { activate(tab.window(), "board.remove"); }
  tab.load("#play-diagram");
  tab.rest();
  activate(tab.window(), "challenge.attempts");
  activate(tab.window(), "attempts.open.2");
  tab.rest();
  CHECK(stamps_of(tab.window(), "carl") == full_stamps);
}

TEST_CASE("drawing: a reload directly after a stroke shows that stroke as the user's own") {
  BrowserTab tab(1366, 768, "#play-diagram");
  add_event(tab.window(), "ben", 9);
  tab.rest();
  add_event(tab.window(), "ben", 10);
  const std::string stamps = stamps_of(tab.window(), "ben");
  tab.load(std::string(tab.workspace().last_link));
  tab.rest();
  CHECK(stamps_of(tab.window(), "ben") == stamps);
  CHECK_FALSE(tab.workspace().attempts.is_shared());
}

TEST_CASE("drawing: moving and deleting change the timestamps, and each step can be undone") {
  Harness window(1366, 768);
  playground_play::open(window, "play-diagram");
  const std::string at_first = "[1 1 0] [1 2 0]";
  REQUIRE(stamps_of(window, "ben") == at_first);
  drag(window, dot_of(window, "ben", 0), on_line(window, "ben", 8));
  CHECK(stamps_of(window, "ben") == "[0 1 0] [1 2 0]");
  // A message cannot arrive before it is sent.
  drag(window, dot_of(window, "carl", 1), on_line(window, "carl", 1));
  CHECK(strokes_of(window.app->workspace())[2].received_us == milliseconds(5'500));

  const ImVec2 arrow = (dot_of(window, "anna", 0) + dot_of(window, "ben", 1)) * 0.5f;
  drag(window, arrow, arrow + on_line(window, "anna", 2) - on_line(window, "anna", 0));
  const Stroke shifted = strokes_of(window.app->workspace())[1];
  CHECK(shifted.sent_us == seconds(3));
  CHECK(shifted.received_us == seconds(10));

  click(window, (dot_of(window, "anna", 0) + dot_of(window, "ben", 1)) * 0.5f);
  REQUIRE(window.press("stroke.delete"));
  window.frames(2);
  CHECK(stamps_of(window, "ben") == "[0 1 0]");
  CHECK(window.seen()["branches"].size() == 1);
  for (int step = 0; step < 4; ++step) window.control_key(ImGuiKey_Z);
  CHECK(stamps_of(window, "ben") == at_first);
}

TEST_CASE("drawing: a second click in the same place selects the event that the first has added") {
  Harness window(1366, 768);
  open_empty_board(window);
  add_event(window, "ben", 2.22f);
  add_event(window, "ben", 2.22f);
  REQUIRE(stamps_of(window, "ben") == "[0 1 0]");
  CHECK(events_of(window, "ben")[0]["on"] == true);
}

TEST_CASE("drawing: a drag from an event sends from a local event, and after any other") {
  Harness window(1366, 768);
  playground_play::open(window, "play-diagram");
  drag(window, dot_of(window, "carl", 0), on_line(window, "anna", 4));
  CHECK(events_of(window, "carl")[0]["label"] == "carl sends to anna: [0 0 1]");
  drag(window, dot_of(window, "ben", 0), on_line(window, "anna", 1));
  CHECK(events_of(window, "ben")[1]["label"] == "ben sends to anna: [1 2 0]");
  CHECK(stamps_of(window, "anna") == "[1 0 0] [2 0 1] [3 2 1] [4 2 1]");
}

TEST_CASE("drawing: the keyboard alone lets a message overtake another") {
  Harness window(1366, 768);
  open_empty_board(window);
  const auto press_by_key = [&](const std::string& name) {
    for (int tabs = 0; tabs < 60 && window.seen()["focus"] != name; ++tabs)
      window.key(ImGuiKey_Tab);
    REQUIRE(window.seen()["focus"] == name);
    window.key(ImGuiKey_Enter);
    window.frames(2);
  };
  for (int message = 0; message < 2; ++message) {
    press_by_key("diagram.line.anna");
    press_by_key("stroke.send.ben");
  }
  CHECK(stamps_of(window, "ben") == "[1 1 0] [2 2 0]");
  window.key(ImGuiKey_Escape);
  window.key(ImGuiKey_Escape);
  press_by_key(events_of(window, "ben")[0]["name"]);
  for (int step = 0; step < 4; ++step) window.key(ImGuiKey_RightArrow);
  CHECK(stamps_of(window, "ben") == "[2 1 0] [2 2 0]");
  CHECK(window.seen()["focus"] == events_of(window, "ben")[1]["name"]);
  window.key(ImGuiKey_Delete);
  CHECK(stamps_of(window, "ben") == "[1 1 0]");
}

TEST_CASE("drawing: processes come and go, and a wall clock can be set ahead") {
  Harness window(1366, 768);
  playground_play::open(window, "play-diagram");
  activate(window, "board.add");
  send(window, "carl", 8, "dana", 9);
  CHECK(stamps_of(window, "dana") == "[1 2 3 1]");
  activate(window, "board.remove");
  activate(window, "board.remove");
  CHECK(stamps_of(window, "ben") == "[1 1]");
  activate(window, "board.clock.0");
  CHECK(compare(window, "anna", 0, "ben", 0) == "Cause and effect");
  CHECK(playground_of(window)["sentence"].get<std::string>().ends_with("1.000 < 3.000."));
  activate(window, "board.offset.anna.4");
  CHECK(stamps_of(window, "anna") == "5.000 10.000");
  CHECK(compare(window, "anna", 0, "ben", 0) == "Cause and effect");
  CHECK(playground_of(window)["sentence"].get<std::string>().ends_with("a clock has gone wrong."));
}

TEST_CASE("drawing: the diagram grows to the right until it is full") {
  Harness window(1366, 768);
  open_empty_board(window);
  for (int event = 0; event < 51; ++event) activate(window, "diagram.line.ben");
  CHECK(events_of(window, "ben").size() == 50);
  CHECK(window.app->workspace().toast.text() == "The diagram has no room for this event.");
}

TEST_CASE("drawing: a live clock playground takes a message in its past, and plays on") {
  for (const auto& [id, from, to] : {std::tuple{"play-logical-clocks", "anna", "carl"},
                                     std::tuple{"play-clocks", "paris", "lima"}}) {
    Harness window(1366, 768);
    playground_play::open(window, id);
    const Workspace& workspace = window.app->workspace();
    CAPTURE(workspace.scenario.id);
    send(window, from, 2, to, 7);
    REQUIRE(strokes_of(workspace).size() == 1);
    CHECK(strokes_of(workspace)[0].received_us < seconds(20));
    CHECK(workspace.timeline->cursor_us() >= seconds(20));
    CHECK(workspace.is_playing());
    REQUIRE(events_of(window, to).size() == 1);
    CHECK(std::abs(dot_of(window, to, 0).x - on_line(window, to, 7).x) < 30);
    click(window, dot_of(window, to, 0));
    playground_play::press(window, "stroke.delete");
    CHECK(strokes_of(workspace).empty());
    playground_play::press(window, "status.draw");
    CHECK(workspace.scenario.id == "play-diagram");
  }
}

TEST_CASE("drawing: a message lands at the pointer, although a wall clock was set back later") {
  Harness window(1366, 768);
  playground_play::open(window, "play-clocks");
  playground_play::press(window, "suggestion.0");
  playground_play::play_for(window, 2);
  REQUIRE_FALSE(window.app->workspace().is_playing());
  send(window, "paris", 2, "tokyo", 5);
  CHECK(std::abs(dot_of(window, "tokyo", 0).x - on_line(window, "tokyo", 5).x) < 30);
}

// Any gesture or button may follow any other, also after a replay with the remedy.
TEST_CASE("drawing: after random gestures, no two drawn events share a place") {
  std::mt19937 random(1);
  const auto any_part_of = [&](unsigned length) { return static_cast<float>(random() % length); };
  for (const char* id : {"play-diagram", "play-clocks", "play-logical-clocks"}) {
    Harness window(1366, 768);
    playground_play::open(window, id);
    Workspace& workspace = window.app->workspace();
    std::size_t strokes_most = 0;
    for (int move = 0; move < 200; ++move) {
      CAPTURE(std::string(id));
      CAPTURE(move);
      const json controls = window.seen()["controls"];
      const json picture = Harness::named(controls, "picture");
      const auto any_point = [&] {
        const float x = picture["x"].get<float>() + any_part_of(picture["w"]);
        return ImVec2(x, picture["y"].get<float>() + any_part_of(picture["h"]));
      };
      const json& control = controls[random() % controls.size()];
      const std::string name = control["name"];
      CAPTURE(name);
      const bool leaves = name == "status.draw" || name == "status.next" || name == "status.lesson";
      if (!picture.is_null() && random() % 3 == 0) {
        const ImVec2 from = name.starts_with("diagram.") ? middle_of(control) : any_point();
        drag(window, from, any_point());
      } else if (name.contains('.') && control["y"] > 50 && !leaves) {
        activate(window, name);
      }
      if (move % 20 == 19) window.control_key(ImGuiKey_Z);
      REQUIRE(workspace.scenario.id == id);
      if (workspace.scenario.id != "play-diagram") continue;  // suggestions make requests too
      std::set<std::pair<std::int32_t, Time>> places;
      for (const Stroke& stroke : strokes_of(workspace)) {
        REQUIRE(places.emplace(stroke.from.value, stroke.sent_us).second);
        if (stroke.to != nobody)
          REQUIRE(places.emplace(stroke.to.value, stroke.received_us).second);
      }
      REQUIRE(drawn_events(workspace).size() == places.size());
      strokes_most = std::max(strokes_most, strokes_of(workspace).size());
    }
    if (workspace.scenario.id == "play-diagram") CHECK(strokes_most > 8);
  }
}

}  // namespace netsplit::ui::drawn_messages_test
