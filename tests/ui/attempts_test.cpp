// No answer is lost or replaced, whatever links, tabs and files do.
#include <doctest/doctest.h>

#include <algorithm>
#include <fstream>
#include <map>
#include <memory>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include "core/base/rng.h"
#include "core/library/challenge/answer.h"
#include "core/library/challenge/rules.h"
#include "tests/script/experiments.h"
#include "tests/ui/harness.h"
#include "ui/screens/playground/strokes.h"
#include "ui/workspace/jobs_at_once.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui::attempts_test {
namespace {

using netsplit::test::experiment;

// The tests grade the same few answers many times.
class RememberedJobs : public JobsAtOnce {
 public:
  std::int64_t start(const std::string& request) override {
    requests_.push_back(request);
    return std::ssize(requests_);
  }
  std::string take_news(std::int64_t job) override {
    static std::map<std::string, std::string> results;
    const std::string& request = requests_.at(static_cast<std::size_t>(job - 1));
    if (!results.contains(request))
      results[request] = JobsAtOnce::take_news(JobsAtOnce::start(request));
    return results.at(request);
  }
  void cancel(std::int64_t /*job*/) override {}

 private:
  std::vector<std::string> requests_;
};

// A tab that is never drawn, so that several can be open. Requires: a Harness exists.
class Tab {
 public:
  explicit Tab(std::string& storage) : storage_(storage) { load(); }

  Workspace& workspace() { return app_->workspace(); }
  nlohmann::json state() { return parse_state(app_->mirror())["challenge"]; }
  std::vector<std::string> steps() { return state()["steps"]; }
  bool is_shared() { return state()["is_shared"]; }
  // The attempt on the screen, with the editor's text.
  std::string shown() {
    return write_scenario(workspace().screen->link(workspace()).scenario) +
           workspace().attempts.shown().unfinished_code();
  }

  void open(const std::string& address) {
    REQUIRE(app_->open_address(address));
    settle();
  }
  void command(const std::string& text) {
    app_->command(text);
    settle();
  }
  void act(const std::vector<std::string>& actions) {
    for (const std::string& action : actions) command("challenge:" + action);
  }
  void type(const std::string& line) {
    const std::string unfinished = workspace().attempts.shown().unfinished_code();
    std::string code = unfinished.empty() ? *app_->code() : unfinished;
    code.insert(code.find("  // END your code"), line + "\n");
    (void)app_->change_code(code, CodeChange::typed);
    settle();
  }
  void draw_event(std::int32_t process, Time at_s) {
    put_stroke(workspace(), {.from = NodeId{process}, .sent_us = seconds(at_s)});
    settle();
  }
  void clear_drawing() {
    Setup empty = workspace().timeline->setup();
    empty.script.clear();
    redraw_with(workspace(), empty);
    settle();
  }
  // The tab gets no chance to save anything first.
  void reload() {
    const std::string address = workspace().address();
    load();
    open(address);
  }
  std::string saved_file() {
    command("save_work");
    return file_;
  }
  Status restore(const std::string& file) { return app_->open_file(file, "work.json"); }

  // Opens every entry of My attempts.
  std::set<std::string> all_attempts(const std::string& address) {
    open(address);
    std::set<std::string> all;
    const std::size_t count = workspace().attempts.listed().size();
    for (std::size_t number = 1; number <= count; ++number) {
      // Opening an attempt moves it to the top, which leaves the later ones in their places.
      app_->command("challenge:open=" + std::to_string(number));
      all.insert(shown());
    }
    return all;
  }

  int protections = 0;

 private:
  void load() {
    Host host;
    host.jobs = std::make_shared<RememberedJobs>();
    host.kept = storage_;
    host.keep = [this](const std::string& text) { storage_ = text; };
    host.kept_now = [this] { return storage_; };
    host.protect_storage = [this] { ++protections; };
    host.save_file = [this](const std::string& name, const std::string& bytes) {
      file_ = bytes;
      return Result<std::string>(name);
    };
    app_ = std::make_unique<App>(std::move(host));
  }
  void settle() {
    for (int i = 0; i < 3 || workspace().pending_seek; ++i) workspace().advance(0.25);
  }

  std::string& storage_;
  std::string file_;
  std::unique_ptr<App> app_;
};

using Steps = std::vector<std::string>;

std::string link_to_attempt(const Scenario& attempt) {
  ShareLink link = attempt_content(attempt);
  link.cursor_step = 0;
  return encode_share_link(link).value();
}

std::string link_to_answer(const std::string& id, const Steps& steps, std::size_t round = 1) {
  return link_to_attempt(challenge::with_answer(experiment(id), {round, {{"request", steps}}}));
}

std::string link_to_solution(const std::string& id) {
  const Scenario& reference = experiment(id);
  const Setup setup = challenge::with_solution(reference, *reference.challenge->solution);
  return link_to_attempt(challenge::attempt_at(reference, setup, false));
}

struct Browser {
  Browser() {
    for (const char* id : {"ride-dispatch", "fix-lamport-clock", "fix-quorum-sizes", "break-lock"})
      experiment(id);
  }
  Harness fonts;
  std::string storage;
};

// What the player may expect to find again. It knows only what the screens have shown.
class ExpectedWork {
 public:
  void note_edit(const std::string& id, const std::string& before, const std::string& after) {
    if (before == after) return;
    typed_[id].erase(before);
    if (after != write_scenario(experiment(id))) typed_[id].insert(after);
  }
  void note_acceptance(const std::string& id, const std::string& attempt) {
    accepted_[id].insert(attempt);
  }
  std::size_t accepted_count() const { return accepted_.size(); }

  void check(std::string storage) const {
    Tab visitor(storage);
    for (const auto* expected : {&typed_, &accepted_}) {
      for (const auto& [id, attempts] : *expected) {
        const std::set<std::string> found = visitor.all_attempts("#" + id);
        const bool has_all =
            std::includes(found.begin(), found.end(), attempts.begin(), attempts.end());
        CHECK_MESSAGE(has_all, id);
      }
    }
  }

 private:
  std::map<std::string, std::set<std::string>> typed_;
  std::map<std::string, std::set<std::string>> accepted_;
};

class RandomPlayer {
 public:
  RandomPlayer(std::uint64_t seed, std::string& storage)
      : seed_(seed), storage_(storage), first_(storage), second_(storage) {
    first_.open("#" + id_);
    second_.open("#" + id_);
  }

  void take_step() {
    Tab& tab = below(3) == 0 ? second_ : first_;
    const std::string before = tab.shown();
    const std::size_t choice = below(16);
    if (choice < 6) {
      edit(tab);
      expected.note_edit(id_, before, tab.shown());
    } else if (choice == 6) {
      solve(tab);
    } else if (choice < 9) {
      look_at_link(tab);
    } else if (choice < 11) {
      tab.act({"reset"});
    } else if (choice == 11) {
      tab.reload();
    } else if (choice == 12) {
      tab.command("open:" + id_);
    } else if (choice == 13) {
      tab.act({below(2) == 0 ? "restore" : "open=" + std::to_string(1 + below(4))});
    } else if (choice == 14 && tab.is_shared()) {
      tab.act({"adopt"});
      expected.note_edit(id_, "", tab.shown());
    } else if (file_.empty()) {
      file_ = tab.saved_file();
    } else {
      REQUIRE(tab.restore(std::exchange(file_, "")));
    }
  }

  ExpectedWork expected;

 private:
  std::size_t below(std::size_t count) { return mix64(seed_ * 1000 + ++draws_) % count; }
  std::string one_of(const Steps& all) { return all[below(all.size())]; }

  void edit(Tab& tab) {
    if (id_ == "fix-lamport-clock") {
      tab.type((below(4) == 0 ? "if ( // " : "// ") + std::to_string(draws_));
    } else if (id_ == "fix-quorum-sizes") {
      tab.act({one_of({"set=read_quorum=", "set=write_quorum="}) + std::to_string(1 + below(4))});
    } else {
      tab.act({one_of({"add=request.lock", "add=request.read", "add=request.assign",
                       "add=request.release", "remove=1", "down=1"})});
    }
  }

  void solve(Tab& tab) {
    if (id_ == "fix-lamport-clock") return;  // grading it takes seconds
    tab.act({"reset"});
    tab.act(id_ == "ride-dispatch" ? Steps{"add=request.assign", "choose=1.free", "test"}
                                   : Steps{"set=read_quorum=2", "set=write_quorum=3", "test"});
    REQUIRE((tab.state()["solved"] == true || tab.state()["phase"] == "passed"));
    expected.note_acceptance(id_, tab.shown());
  }

  // The link changes neither the attempt that the next visit continues, nor any score.
  void look_at_link(Tab& tab) {
    const auto own_work = [&] {
      const SavedSession saved = read_saved_session(storage_).value();
      return std::pair(saved.attempts, saved.solved.size());
    };
    tab.workspace().keep();
    const auto before = own_work();
    const Steps answer{one_of({"lock:10s", "read:other"}), "assign:free"};
    tab.open(id_ == "ride-dispatch" ? link_to_answer(id_, answer) : link_to_solution(id_));
    tab.workspace().keep();
    CHECK((own_work() == before));
  }

  std::uint64_t seed_;
  std::uint64_t draws_ = 0;
  std::string id_ = Steps{"ride-dispatch", "fix-lamport-clock", "fix-quorum-sizes"}[seed_ % 3];
  std::string& storage_;
  std::string file_;
  Tab first_;
  Tab second_;
};

}  // namespace

TEST_CASE("attempts: edits, links, Start over, reloads, files and a second tab lose nothing") {
  Browser browser;
  std::size_t walks_with_acceptance = 0;
  for (std::uint64_t seed = 1; seed <= 6; ++seed) {
    CAPTURE(seed);
    browser.storage.clear();
    RandomPlayer player(seed, browser.storage);
    for (int step = 1; step <= 60; ++step) {
      CAPTURE(step);
      player.take_step();
      if (step % 20 == 0) player.expected.check(browser.storage);
    }
    walks_with_acceptance += player.expected.accepted_count();
  }
  CHECK(walks_with_acceptance >= 3);
}

TEST_CASE("attempts: editing two links and starting over twice leave the own answer") {
  Browser browser;
  Tab tab(browser.storage);
  tab.open("#ride-dispatch");
  CHECK(tab.protections == 0);
  tab.act({"add=request.lock", "add=request.read"});
  CHECK(tab.protections > 0);
  const Steps own = tab.steps();
  for (const char* first : {"read:taken", "lock:10s"}) {
    tab.open(link_to_answer("ride-dispatch", {first, "assign:free"}));
    CHECK(tab.is_shared());
    tab.act({"remove=1"});
    tab.reload();
    CHECK(tab.is_shared());
  }
  tab.act({"reset", "reset"});
  tab.command("open:ride-dispatch");
  CHECK(tab.steps() == own);
  CHECK_FALSE(tab.is_shared());
}

TEST_CASE("attempts: the code of a shared answer is shared too") {
  Browser browser;
  Tab tab(browser.storage);
  tab.open("#ride-dispatch");
  tab.act({"add=request.assign", "code"});
  CHECK_FALSE(tab.workspace().has_code_from_link());
  tab.open(link_to_answer("ride-dispatch", {"read:taken", "assign:free"}));
  tab.act({"code"});
  CHECK(tab.workspace().has_code_from_link());
}

TEST_CASE("attempts: a shared answer that was emptied does not make the problem itself shared") {
  Browser browser;
  Tab tab(browser.storage);
  tab.open(link_to_answer("ride-dispatch", {"assign:free"}));
  tab.act({"remove=1"});
  tab.command("open:ride-dispatch");
  CHECK_FALSE(tab.is_shared());
}

TEST_CASE("attempts: a shared solution earns credit only once the player has adopted it") {
  Browser browser;
  Tab tab(browser.storage);
  for (const std::string id : {"break-lock", "fix-quorum-sizes"}) {
    CAPTURE(id);
    tab.open(link_to_solution(id));
    tab.act({id == "break-lock" ? "seek=12s" : "test"});
    REQUIRE(tab.state()["solved"] == true);
    CHECK(tab.workspace().saved.solution_of(id) == nullptr);
    CHECK(tab.workspace().attempts.listed().empty());
    tab.act({"adopt"});
    CHECK_FALSE(tab.is_shared());
    CHECK(tab.workspace().saved.solution_of(id) != nullptr);
    CHECK(tab.workspace().attempts.listed().at(0).is_accepted);
  }
}

TEST_CASE("attempts: the answer that passed a round outlasts the next round and Undo") {
  Browser browser;
  Tab tab(browser.storage);
  tab.open("#ride-dispatch");
  tab.act({"add=request.assign", "choose=1.free", "test"});
  const std::string passed = tab.shown();
  tab.act({"next", "add=request.lock"});
  const std::string later = tab.shown();
  tab.act({"reset", "add=request.read"});
  const std::string other = tab.shown();
  tab.act({"restore", "undo", "accepted"});
  CHECK(tab.state()["phase"] == "passed");
  CHECK(tab.all_attempts("#ride-dispatch") == std::set{passed, later, other});
}

TEST_CASE("attempts: the work on a teacher's challenge is saved, apart from one with its id") {
  Browser browser;
  Tab tab(browser.storage);
  Scenario homework = experiment("fix-quorum-sizes");
  homework.id = "homework";
  tab.open(link_to_attempt(homework));
  CHECK_FALSE(tab.is_shared());
  tab.act({"set=read_quorum=3"});
  const std::string own = tab.shown();
  Scenario namesake = homework;
  namesake.title = "Another course";
  tab.open(link_to_attempt(namesake));
  CHECK(tab.workspace().attempts.listed().empty());
  CHECK(Tab(browser.storage).all_attempts(link_to_attempt(homework)) == std::set{own});

  Harness& window = browser.fonts;
  window.app->workspace().saved = read_saved_session(browser.storage).value();
  window.app->command("start:practise");
  window.frames(3);
  REQUIRE(window.press("start.linked.0"));
  window.frames(3);
  CHECK(Harness::named(window.seen()["challenge"]["buttons"],
                       "challenge.set=read_quorum=3")["on"] == true);
}

TEST_CASE("attempts: looking at a link keeps the last run, until the reader changes that run") {
  Browser browser;
  Tab tab(browser.storage);
  tab.command("open:lock-gc-pause");
  tab.command("crash_node:bob");
  const std::string friends = tab.workspace().address();
  tab.command("open:lock-fenced");
  tab.command("crash_node:alice");
  tab.workspace().keep();
  const auto last_work = [&] { return read_saved_session(browser.storage).value().work; };
  const std::string own = last_work();

  Tab reader(browser.storage);
  reader.open(friends);
  reader.command("step");
  reader.workspace().keep();
  CHECK(last_work() == own);
  reader.command("crash_node:storage");
  reader.workspace().keep();
  CHECK(last_work() == reader.workspace().address());
}

TEST_CASE("attempts: the draft, the previous attempt and the solution of 0.7.0 all open") {
  Browser browser;
  std::stringstream text;
  text << std::ifstream("tests/released/saved_attempts.txt", std::ios::binary).rdbuf();
  browser.storage = text.str();
  Tab tab(browser.storage);
  tab.open("#ride-dispatch");
  CHECK(tab.steps() == Steps{"request.assign:free"});
  CHECK(tab.state()["phase"] == "passed");
  tab.act({"add=request.read", "open=3"});
  CHECK(tab.steps() == Steps{"request.lock:10s"});
  tab.open("#fix-quorum-sizes");
  CHECK(Harness::named(tab.state()["buttons"], "challenge.set=write_quorum=2")["on"] == true);
  CHECK(tab.all_attempts("#fix-quorum-sizes").size() == 3);
  tab.act({"accepted"});
  CHECK(tab.state()["solved"] == true);
}

TEST_CASE("work file: restoring keeps both versions of an attempt, and adds nothing twice") {
  Browser browser;
  Tab home(browser.storage);
  home.open("#ride-dispatch");
  home.act({"add=request.lock"});
  home.workspace().saved.done.emplace_back("lamport");
  std::string other_storage;
  Tab office(other_storage);
  REQUIRE(office.restore(home.saved_file()));
  CHECK(office.workspace().saved.has_read("lamport"));
  office.open("#ride-dispatch");
  CHECK(office.shown() == home.shown());
  CHECK_FALSE(office.is_shared());

  home.act({"add=request.read"});
  office.act({"add=request.assign", "add=request.release"});
  const std::set both{home.shown(), office.shown()};
  // An editor on Windows has saved the file again.
  std::string file = "\xef\xbb\xbf";
  for (const char c : office.saved_file()) file += c == '\n' ? "\r\n" : std::string(1, c);
  REQUIRE(home.restore(file));
  const std::string once = browser.storage;
  REQUIRE(home.restore(file));
  CHECK(home.workspace().toast.text().starts_with("The file has no attempts"));
  CHECK(browser.storage == once);
  CHECK(home.all_attempts("#ride-dispatch") == both);
}

TEST_CASE("work file: a damaged or newer file gets one message, and changes nothing") {
  Browser browser;
  Tab tab(browser.storage);
  tab.open("#ride-dispatch");
  tab.act({"add=request.lock"});
  const std::string file = tab.saved_file();
  const auto edited = [&](const std::string& before, const std::string& after) {
    std::string text = file;
    return text.replace(text.find(before), before.size(), after);
  };
  std::string storage;
  Tab other(storage);
  const std::pair<std::string, std::string> cases[] = {
      {file.substr(0, file.size() / 2), "not complete JSON"},
      {edited(": 1", ": 2"), "newer version"},
      {edited(":own:", ":shared:"), "key session"},
      {edited("[]", "[{\"text\": 7}]"), "key designs"}};
  for (const auto& [text, message] : cases) {
    const Status restored = other.restore(text);
    REQUIRE_FALSE(restored);
    CHECK_MESSAGE(restored.error().contains(message), restored.error());
    CHECK(other.workspace().saved.attempts.empty());
  }
}

constexpr const char* board_address = "#play-diagram";

TEST_CASE("drawings: two tabs, Clear and a restored file each keep their own drawing") {
  Browser browser;
  Tab first(browser.storage);
  first.open(board_address);
  first.draw_event(0, 8);
  Tab second(browser.storage);
  second.open(board_address);
  CHECK(second.shown() == first.shown());
  second.draw_event(2, 10);
  first.reload();
  CHECK_FALSE(first.workspace().attempts.is_shared());
  std::set<std::string> drawings{first.shown()};
  first.draw_event(1, 9);
  drawings.insert({first.shown(), second.shown()});
  first.clear_drawing();
  first.draw_event(1, 1);
  drawings.insert(first.shown());

  std::string other_storage;
  Tab other(other_storage);
  other.open(board_address);
  for (Time at_s = 1; at_s <= 11; ++at_s) other.draw_event(1, 12 + at_s);
  drawings.insert(other.shown());
  REQUIRE(first.restore(other.saved_file()));
  second.open(board_address);
  CHECK(second.shown() == first.shown());
  REQUIRE(drawings.size() == 5);
  CHECK((Tab(browser.storage).all_attempts(board_address) == drawings));
}

TEST_CASE("drawings: an edited drawing from a link becomes the user's own only by adoption") {
  Browser browser;
  std::string friends_storage;
  Tab friends(friends_storage);
  friends.open(board_address);
  const std::string example = friends.shown();
  friends.draw_event(0, 8);

  Tab tab(browser.storage);
  tab.open(friends.workspace().address());
  tab.draw_event(1, 9);
  const std::string edited = tab.shown();
  tab.reload();
  CHECK(tab.workspace().attempts.is_shared());
  tab.open(board_address);
  CHECK(tab.shown() == example);
  tab.act({"open=1"});
  CHECK(tab.shown() == edited);
  CHECK(tab.workspace().attempts.is_shared());
  tab.command("undo");  // the example must not take its place
  CHECK(tab.shown() == edited);

  tab.act({"adopt"});
  Tab later(browser.storage);
  later.open(board_address);
  CHECK(later.shown() == edited);
  CHECK_FALSE(later.workspace().attempts.is_shared());
}

TEST_CASE("saved session: simultaneous edits both stay, and a long session drops no attempt") {
  SavedSession saved;
  SavedSession other;
  saved.attempts = {{"a/1", {2, "#v1.new"}}, {"b/1", {1, "#v1.old"}}, {"c/1", {3, "#v1.mine"}}};
  other.attempts = {{"a/1", {1, "#v1.old"}}, {"b/1", {2, "#v1.new"}}, {"c/1", {3, "#v1.yours"}}};
  saved.merge_progress(read_saved_session(write_saved_session(other)).value());
  CHECK(saved.attempts["a/1"].link == "#v1.new");
  CHECK(saved.attempts["b/1"].link == "#v1.new");
  CHECK(saved.attempt_keys("c").size() == 2);
  for (int i = 0; i < 50; ++i) saved.add_attempt("d", {i, std::string(32'000, 'x')});
  CHECK((read_saved_session(write_saved_session(saved)).value().attempts == saved.attempts));
}

}  // namespace netsplit::ui::attempts_test
