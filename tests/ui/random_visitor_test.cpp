// A seeded visitor makes arbitrary moves in each playground and closing stage. After every move the
// oracle checks the panel against the run. The visitor then presses only the main button, which
// must meet all goals. NETSPLIT_VISITS sets the number of seeds in the long campaign.
#include <doctest/doctest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <random>
#include <regex>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "tests/scenarios/live_playgrounds.h"
#include "tests/ui/harness.h"
#include "tests/ui/playground_oracle.h"
#include "ui/workspace/knobs.h"

namespace netsplit::ui::random_visitor_test {
namespace {

using nlohmann::json;

constexpr double frame_s = 0.1;  // the longest step that playback takes

class Visitor {
 public:
  Visitor(const Scenario& scenario, std::uint32_t seed)
      : scenario_(scenario), window_(1366, 900), random_(seed) {
    for (const char letter : scenario.id) random_.seed(random_() + static_cast<unsigned>(letter));
    log_ = scenario.id + ", seed " + std::to_string(seed) + ":";
    REQUIRE(window_.app->open_lesson(scenario.id).ok());
    const std::int64_t haste = 3;
    window_.app->command("speed", std::to_string(haste * scenario.speed_ppm));
    window_.frames(3);
  }

  // Returns what went wrong, with the moves that led there; empty if nothing did.
  std::string visit() {
    const std::size_t moves = 2 + below(9);
    for (std::size_t i = 0; i < moves && failure_.empty(); ++i) {
      make_move();
      look();
      for (std::size_t looks = below(4); looks > 0; --looks) {
        window_.frames(1 + static_cast<int>(below(12)), frame_s);
        look();
      }
    }
    return follow_main_button_only();
  }

  std::string follow_main_button_only() {
    look();
    follow_main_button();
    return failure_.empty() ? "" : log_ + "\n=> " + failure_;
  }

  // Runs each command, and then watches the panel for that command's number of seconds.
  std::string follow(const std::vector<std::pair<std::string, int>>& commands) {
    for (const auto& [text, watched_s] : commands) {
      command(text);
      for (int looks = watched_s; looks > 0; --looks) {
        window_.frames(2, frame_s);
        look();
      }
    }
    return failure_.empty() ? "" : log_ + "\n=> " + failure_;
  }

  const std::string& log() const { return log_; }

 private:
  // The standard distributions differ between libraries.
  std::size_t below(std::size_t count) { return random_() % count; }
  const Workspace& workspace() const { return window_.app->workspace(); }
  bool is_closing_stage() const { return scenario_.playground->exercise.has_value(); }
  const json& panel() const {
    return is_closing_stage() ? state_["lesson"]["closing_stage"] : state_["playground"];
  }

  void note(const std::string& move) {
    log_ += "\n  " + format_duration(workspace().timeline->cursor_us()) + " " + move;
  }

  void command(const std::string& text) {
    note(text);
    window_.app->command(text);
    window_.frames();
  }

  bool press(const std::string& control) {
    if (!window_.press(control)) return false;
    note("pressed " + control);
    return true;
  }

  void look() {
    for (int frame = 0; frame < 1'000 && workspace().pending_seek; ++frame) window_.frames();
    window_.frames();
    state_ = window_.seen();
    if (!failure_.empty()) return;
    if (workspace().scenario.id != scenario_.id ||
        workspace().screen->kind() != ScreenKind::playground) {
      failure_ = "the visitor has left the playground";
      return;
    }
    const std::string untruth = is_closing_stage()
                                    ? playground_oracle::closing_stage_untruth(workspace(), state_)
                                    : playground_oracle::panel_untruth(workspace(), state_);
    if (!untruth.empty()) failure_ = untruth + ", but the panel says " + panel().dump();
  }

  // Clicks a node, a link or a message, and then one of the actions that it offers.
  void make_gesture(const char* kind) {
    const json targets = window_.seen()[kind];
    if (targets.empty()) return;
    const json& target = targets[below(targets.size())];
    if (!target.contains("x")) return;
    window_.click(target["x"], target["y"]);
    std::vector<std::string> actions;
    const json controls = window_.seen()["controls"];
    for (const json& control : controls) {
      if (control["name"].get<std::string>().starts_with("action."))
        actions.push_back(control["name"]);
    }
    if (actions.empty()) return;
    note("clicked " +
         target.value("name", target.value("from", "") + "-" + target.value("to", "")));
    press(actions[below(actions.size())]);
  }

  // Drags across the line between two nodes, which draws a wall or heals one.
  void drag_between_nodes() {
    const json nodes = window_.seen()["nodes"];
    const json& first = nodes[below(nodes.size())];
    const json& second = nodes[below(nodes.size())];
    if (first == second || !first.contains("x") || !second.contains("x")) return;
    const ImVec2 from{first["x"], first["y"]};
    const ImVec2 to{second["x"], second["y"]};
    const ImVec2 middle = (from + to) * 0.5f;
    const ImVec2 along = unit(to - from) * 25;
    note("dragged between " + first.value("name", "") + " and " + second.value("name", ""));
    window_.drag(middle.x + along.y, middle.y - along.x, middle.x - along.y, middle.y + along.x);
  }

  void move_slider() {
    const std::vector<Knob>& knobs = scenario_.playground->knobs;
    const Knob& knob = knobs[below(knobs.size())];
    const ParameterInfo* info = find_setting(workspace().session().protocol(), knob.name);
    if (info == nullptr) return;
    const std::int64_t initial = setting_value(scenario_.setup, *info);
    const std::vector<std::int64_t> values = knob_values(knob, *info, initial, initial);
    command("parameter:" + knob.name + "=" + format_parameter(*info, values[below(values.size())]));
  }

  // Stops a node even where the stage offers no such tool, as a visit to the lab can.
  void stop_or_revive_node() {
    const Session& session = workspace().session();
    const auto node = below(static_cast<std::size_t>(session.node_count()));
    const NodeId id{static_cast<std::int32_t>(node)};
    const bool is_down = session.node_condition(id) == Condition::down;
    command((is_down ? "restart_node:" : "crash_node:") + session.node_name(id));
  }

  void seek() {
    const auto head_us = static_cast<std::size_t>(workspace().timeline->head().now_us());
    const auto back_us = below(std::min<std::size_t>(head_us, seconds(20)) + 1);
    command("seek:" + std::to_string(head_us - back_us));
  }

  void make_move() {
    const std::size_t suggestions = scenario_.playground->suggestions.size();
    switch (below(16)) {
      case 0:
      case 1:
        return make_gesture("nodes");
      case 2:
        return make_gesture("links");
      case 3:
        return drag_between_nodes();
      case 4:
        return make_gesture("messages");
      case 5:
        return stop_or_revive_node();
      case 6:
      case 7:
        return move_slider();
      case 8:
      case 9:
        if (suggestions > 0) press("suggestion." + std::to_string(below(suggestions)));
        return;
      case 10:
        return seek();
      case 11:
        if (!press("status.replay")) press("set.remedy");
        return;
      case 12:
        return command(below(2) == 0 ? "undo" : "toggle_play");
      case 13:
        if (!press("chaos")) press("guide.restart");
        return;
      default:
        look();
        if (failure_.empty() && !open_goal().empty()) press(main_button());
    }
  }

  std::string main_button() const {
    return panel().contains("next_move") ? panel()["next_move"]["name"] : "";
  }

  std::string open_goal() const {
    for (const json& goal : panel()["goals"]) {
      if (goal["met"] == false) return goal["title"];
    }
    return {};
  }

  // The visitor hesitates for a varying time before each press.
  void follow_main_button() {
    constexpr int presses_max = 30;
    constexpr int idle_looks_max = 150;
    note("from here on, only the main button");
    int presses = 0;
    for (int idle_looks = 0; failure_.empty() && !open_goal().empty(); look()) {
      if (presses == presses_max || idle_looks == idle_looks_max) {
        failure_ = "the main button does not meet \"" + open_goal() + "\": " + panel().dump();
      } else if (const std::string name = main_button(); name.empty()) {
        ++idle_looks;
      } else {
        note(panel()["next_move"]["label"]);
        if (!press(name)) failure_ = "the main button " + name + " is not on the screen";
        ++presses;
        idle_looks = 0;
      }
      window_.frames(3 + static_cast<int>(below(5)), frame_s);
    }
  }

  const Scenario& scenario_;
  Harness window_;
  std::mt19937 random_;
  json state_;
  std::string log_;
  std::string failure_;
};

void visit_all(std::span<const Scenario> scenarios, std::uint32_t first_seed,
               std::uint32_t seed_count) {
  for (std::uint32_t seed = first_seed; seed < first_seed + seed_count; ++seed) {
    for (const Scenario& scenario : scenarios) {
      const std::string failure = Visitor(scenario, seed).visit();
      CHECK_MESSAGE(failure.empty(), failure);
    }
  }
}

// The last resort of the main button would hide a solution that works only at one moment.
void follow_all_solutions(std::span<const Scenario> scenarios) {
  for (const Scenario& scenario : scenarios) {
    Visitor visitor(scenario, 1);
    const std::string failure = visitor.follow_main_button_only();
    CHECK_MESSAGE(failure.empty(), failure);
    CHECK_MESSAGE(visitor.log().find("status.solution") == std::string::npos, visitor.log());
  }
}

std::uint32_t campaign_seeds() {
  const char* wanted = std::getenv("NETSPLIT_VISITS");
  return wanted != nullptr ? static_cast<std::uint32_t>(std::stoul(wanted)) : 1;
}

}  // namespace

TEST_CASE("random visitor: each playground tells the truth, and its main button meets all goals") {
  visit_all(netsplit::test::live_playgrounds(), 1, 1);
}

TEST_CASE("random visitor: the same in the first closing stages") {
  visit_all(closing_stages().first(4), 1, 1);
}

TEST_CASE("random visitor: a further visit to Raft") {
  const std::string failure = Visitor(*find_scenario("play-raft"), 17).visit();
  CHECK_MESSAGE(failure.empty(), failure);
}

TEST_CASE("random visitor: a caption does not describe a defence that is still to come") {
  const std::string failure = Visitor(*find_scenario("play-quorums"), 3).visit();
  CHECK_MESSAGE(failure.empty(), failure);
}

TEST_CASE("random visitor: a caption agrees with the run while a long pause piles up retries") {
  const std::string failure = Visitor(*find_scenario("play-network"), 1)
                                  .follow({{"pause_node:server", 12}, {"resume_node:server", 6}});
  CHECK_MESSAGE(failure.empty(), failure);
}

TEST_CASE("random visitor: the oracle rejects a caption with a wrong name, number or time") {
  Harness window(1366, 900);
  REQUIRE(window.app->open_lesson("play-network").ok());
  window.frames(3);
  REQUIRE(window.press("suggestion.0"));
  for (int frame = 0; frame < 300 && window.seen()["playground"]["status"] != "violated"; ++frame)
    window.frames(1, frame_s);
  const json panel = window.seen()["playground"];
  const auto untruth = [&](const std::string& pattern, const std::string& replacement) {
    const auto changed = [&](const std::string& text) {
      return std::regex_replace(text, std::regex(pattern), replacement);
    };
    return caption_oracle::caption_untruth(window.app->workspace(), changed(panel["headline"]),
                                           changed(panel["sentence"]));
  };
  CHECK(untruth("Order", "Order") == "");
  CHECK(untruth(R"(Order \d+)", "Order 1") != "");
  CHECK(untruth(R"(from \w+)", "from router") != "");
  CHECK(untruth(R"(at [\d.]+ s)", "at 0.5 s") != "");
  CHECK(untruth("because", "3 times, because") != "");
}

TEST_CASE("random visitor: a campaign without stray moves never has to start again") {
  follow_all_solutions(netsplit::test::live_playgrounds());
  follow_all_solutions(closing_stages());
}

TEST_CASE("random visitor: a campaign in the playgrounds") {
  visit_all(netsplit::test::live_playgrounds(), 2, 2 * campaign_seeds());
}

TEST_CASE("random visitor: a campaign in the closing stages") {
  visit_all(closing_stages(), 2, campaign_seeds());
}

}  // namespace netsplit::ui::random_visitor_test
