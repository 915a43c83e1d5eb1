// The interview screen, played through its controls.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "tests/script/experiments.h"
#include "tests/ui/harness.h"
#include "ui/screen_picture.h"
#include "ui/workspace/jobs_at_once.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui::interview_screen_test {
namespace {

using Steps = std::vector<std::string>;

// The window is high enough for the whole column, so that no test needs to scroll.
class Candidate : public Harness {
 public:
  explicit Candidate(const std::string& id, float width = 1366)
      : Harness(width, 1600, false, true, {}, width < 500, [](Host& host) {
          host.jobs = std::make_shared<JobsAtOnce>();
          host.keep = [](const std::string&) {};
          host.edit_code = [](const std::string&) {};
        }) {
    open(id);
  }

  void open(const std::string& id) {
    netsplit::test::experiment(id);
    REQUIRE(app->open_lesson(id));
    frames(3);
  }
  void use(const std::string& control) {
    REQUIRE_MESSAGE(press("challenge." + control), control);
    frames(3);
  }
  void act(const std::string& command) {
    app->command(command);
    frames(3);
  }
  nlohmann::json state() const { return seen()["challenge"]; }
  std::string phase() const { return state()["phase"]; }
  Steps steps() const { return state()["steps"]; }
};

}  // namespace

TEST_CASE("interview screen: a wrong answer breaks, an edit replays the run, and a fix is proved") {
  for (const float width : {1366.f, 390.f}) {
    Candidate candidate("ride-dispatch", width);
    for (const char* step : {"lock", "read", "assign"})
      candidate.use(std::string("add=request.") + step);
    CHECK(candidate.phase() == "untested");
    candidate.use("test");
    CHECK(candidate.phase() == "broken");
    CHECK(candidate.state()["why"].get<std::string>().contains("promised Dana"));
    if (width < 500) REQUIRE(candidate.press("tab.answer"));
    candidate.use("step.request.read");
    candidate.use("choose.other");
    CHECK(candidate.phase() == "still_broken");
    candidate.use("step.request.assign");
    candidate.use("choose.free");
    CHECK(candidate.phase() == "survives");
    candidate.use("test");
    CHECK(candidate.state()["result"].get<std::string>().starts_with("Round 1 passed: Proved"));
    candidate.use("next");
    CHECK(candidate.state()["round"] == 2);
    candidate.use("test");
    CHECK(candidate.phase() == "broken");
  }
}

TEST_CASE("interview screen: a replay stays broken until an unreached goal is reached") {
  Candidate candidate("notifications");
  for (const char* control : {"add=worker.send", "test", "add=worker.mark"}) candidate.use(control);
  CHECK(candidate.phase() == "still_broken");
  candidate.use("add=worker.ack");
  CHECK(candidate.phase() == "survives");
}

TEST_CASE("interview screen: steps move, a senseless order is not tested, and edits are undone") {
  Candidate candidate("ride-dispatch");
  candidate.use("add=request.release");
  candidate.use("add=request.lock");
  CHECK(candidate.phase() == "senseless");
  candidate.act("challenge:test");
  CHECK(candidate.phase() == "senseless");
  candidate.use("up");
  CHECK(candidate.phase() == "untested");
  candidate.use("add=request.read");
  const Steps three{"request.lock:10s", "request.read:taken", "request.release"};
  CHECK(candidate.steps() == three);
  candidate.use("remove");
  candidate.use("reset");
  CHECK(candidate.steps().empty());
  candidate.use("undo");
  candidate.act("undo");
  CHECK(candidate.steps() == three);
  for (const char* refused : {"up=1", "down=3", "remove=4", "choose=1.never", "add=request.trip",
                              "add=request.lock", "next"})
    candidate.act(std::string("challenge:") + refused);
  CHECK(candidate.steps() == three);
  CHECK(candidate.state()["round"] == 1);
}

TEST_CASE("interview screen: Commit ends the lane while Begin is open") {
  Candidate candidate("flash-sale");
  for (const char* control : {"add=request.write", "add=request.begin", "up", "add=request.commit"})
    candidate.use(control);
  CHECK(candidate.steps() ==
        Steps{"request.begin:read-committed", "request.write:read", "request.commit"});
}

TEST_CASE("interview screen: only the last round solves a problem, and a link earns no credit") {
  std::string link;
  {
    Candidate candidate("rate-limiter");
    candidate.act("challenge:solution");
    candidate.use("test");
    CHECK(candidate.app->workspace().saved.solved.empty());
    candidate.use("next");
    candidate.act("challenge:solution");
    candidate.use("test");
    REQUIRE(candidate.app->workspace().saved.solution_of("rate-limiter") != nullptr);
    candidate.use("share");
    link = candidate.copied;
  }
  Candidate reader("rate-limiter");
  reader.use("add=request.get");
  REQUIRE(reader.app->open_link(link));
  reader.frames(5);
  CHECK(reader.state()["solved"] == true);
  CHECK(reader.app->workspace().saved.solved.empty());
  reader.use("add=request.expire");
  reader.use("restore");
  CHECK(reader.steps() == Steps{"request.get"});
}

TEST_CASE("interview screen: the answer outlasts the editor, the lab and another problem") {
  Candidate candidate("seat-booking");
  candidate.use("add=request.charge");
  const Steps own = candidate.steps();
  candidate.use("code");
  CHECK(candidate.seen()["screen"] == "design");
  CHECK(candidate.app->workspace().scenario.setup.code.text->contains("// 1. Charge the card"));
  candidate.act("challenge");
  CHECK(candidate.steps() == own);
  candidate.use("test");
  candidate.act("lab");
  CHECK(candidate.seen()["screen"] == "lab");
  candidate.open("cache-fill");
  CHECK(candidate.steps().empty());
  candidate.open("seat-booking");
  CHECK(candidate.steps() == own);
  candidate.act("challenge:solution");
  candidate.use("test");
  candidate.open("cache-fill");
  candidate.open("seat-booking");
  CHECK(candidate.phase() == "passed");
  candidate.use("attempts");
  REQUIRE(candidate.press("attempts.open.2"));
  CHECK(candidate.seen()["overlay"] == "none");
  CHECK(candidate.steps() == own);
}

TEST_CASE("interview screen: the sequence diagram has pixels, and a press selects its step") {
  for (const float width : {1366.f, 390.f}) {
    Candidate candidate("ride-dispatch", width);
    for (const char* control : {"add=request.read", "add=request.assign", "test", "view"})
      candidate.use(control);
    const nlohmann::json rows = Harness::named(candidate.seen()["controls"], "sequence.rows");
    REQUIRE(!rows.is_null());
    const picture::Picture drawn = window_picture(candidate.app->workspace(), {width, 1600});
    const picture::Pixels pixels = picture::paint(drawn, 1).value();
    const int left = rows["x"], top = rows["y"], row_width = rows["w"];
    const auto red_at = [&](int x, int y) {
      return pixels.rgb[static_cast<std::size_t>(y * pixels.width + x) * 3];
    };
    int inked = 0;
    for (int y = top; y < top + 300; ++y) {
      for (int x = left; x < left + row_width - 1; ++x) inked += red_at(x, y) != red_at(x + 1, y);
    }
    CHECK(inked > 3000);
    const std::size_t last_row = candidate.app->workspace().sequence.row;
    REQUIRE(candidate.press("sequence.back"));
    CHECK(candidate.app->workspace().sequence.row != last_row);
    const std::size_t step_count = candidate.seen()["sequence"]["rows"].size();
    REQUIRE(candidate.press("sequence.every_message"));
    CHECK(candidate.seen()["sequence"]["rows"].size() > step_count);
    REQUIRE(candidate.press("sequence.copy"));
    CHECK(candidate.copied.contains("Dana"));
    CHECK(candidate.phase() == "broken");
  }
}

TEST_CASE("interview screen: the keyboard alone passes a round") {
  Candidate candidate("ride-dispatch");
  const auto press_after_tabs = [&](const std::string& control, int tabs_max) {
    const std::string& focus = candidate.app->workspace().controls.focus;
    for (int i = 0; i < tabs_max && focus != "challenge." + control; ++i)
      candidate.key(ImGuiKey_Tab);
    REQUIRE(focus == "challenge." + control);
    candidate.key(ImGuiKey_Enter);
    candidate.frames(3);
  };
  press_after_tabs("add=request.assign", 10);
  press_after_tabs("choose.free", 2);
  press_after_tabs("test", 20);
  CHECK(candidate.phase() == "passed");
}

TEST_CASE("interview screen: the search finds a problem by the names that candidates use") {
  for (const auto& [query, id] : {std::pair("uber", "ride-dispatch"),
                                  {"driver", "ride-dispatch"},
                                  {"seat", "seat-booking"},
                                  {"ticketmaster", "seat-booking"},
                                  {"cron", "job-scheduler"},
                                  {"whatsapp", "chat-order"}}) {
    Harness window;
    window.app->command("start:practise");
    window.frames(3);
    REQUIRE(window.press("start.query"));
    window.frames(2);
    window.type(query);
    window.frames(2);
    const std::string control = std::string("start.found.") + id;
    CHECK_MESSAGE(!Harness::named(window.seen()["controls"], control).is_null(), query);
  }
}

}  // namespace netsplit::ui::interview_screen_test
