// The playgrounds' cards, and the views of steps or of sets that the lab shows for them:
// what they say, how a view fits its rectangle, and the marks and bars that the status rests on.
#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/library/library.h"
#include "core/run/generator_switch.h"
#include "core/scenario/playgrounds/remedy.h"
#include "core/scenario/playgrounds/remedy_trial.h"
#include "ui/diagrams/run_picture.h"
#include "ui/diagrams/views/stage.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui::playground_pictures_test {
namespace {

constexpr std::array pictured{"play-network", "play-idempotency", "play-saga", "play-cp",
                              "play-ap",      "play-quorums",     "play-log",  "play-gossip"};

Result<Scenario> with_remedy(const Scenario& scenario) {
  return with_remedy_switched(scenario, true, scenario.setup);
}

struct Played {
  Scene scene;

  explicit Played(const Scenario& scenario) {
    scene.scenario = scenario;
    scene.replace_timeline(open_timeline(scenario).value());
    seek(scenario.playground->start_us);
  }
  explicit Played(const char* id) : Played(*find_scenario(id)) {}

  Time now_us() const { return scene.timeline->cursor_us(); }
  const viz::Views& views() const { return scene.views.shown(); }
  void seek(Time time_us) {
    scene.jump_to_time(time_us);
    std::vector<std::string> chosen = scene.scenario.lesson_view.views;
    if (!scene.scenario.views.empty()) chosen.push_back(scene.scenario.views.front());
    scene.views.refresh(*scene.timeline, 1, chosen);
  }
  void inject(Input input, Time for_us = 0) {
    input.at_us = now_us();
    input.by_hand = true;
    REQUIRE(scene.add_input(input, for_us).ok());
  }
  void press(std::size_t index) {
    const Suggestion& suggestion = scene.scenario.playground->suggestions[index];
    for (const Input& input : suggestion.then) inject(input, suggestion.for_us);
  }
  std::string text() const {
    std::string all;
    for (const viz::DataView& view : views().all) {
      for (const std::string& line : view_lines(view, 0)) all += line + "\n";
    }
    for (const viz::Card& card : views().cards)
      all += scene.session().node_name(card.node) + " has " + card_text(card, 0) + "\n";
    return all;
  }
  bool shows(std::string_view part) const { return text().contains(part); }
  bool comes_to_show(std::string_view part) {
    for (int i = 0; i < 120 && !shows(part); ++i) seek(now_us() + milliseconds(250));
    return shows(part);
  }
  LiveReport report() const {
    return assess({scene.scenario, scene.session(), scene.timeline->trace(), views(), now_us()});
  }
  // The same faults with the remedy, at the same time.
  Played remedied() const {
    Scenario scenario = scene.scenario;
    scenario.setup = portable_setup(*scene.timeline);
    Played other(with_remedy(scenario).value());
    other.seek(now_us());
    return other;
  }
  std::size_t bad_marks() const {
    return static_cast<std::size_t>(
        std::count_if(views().marks.begin(), views().marks.end(),
                      [](const viz::Mark& mark) { return mark.status == viz::Status::bad; }));
  }
};

struct PictureCase {
  const char* id;
  std::size_t suggestion;
  const char* trouble;
  const char* with_remedy;  // 4 s later; null if the playground's remedy is not about this
};

constexpr std::array<PictureCase, 7> picture_cases{{
    {"play-network", 0, "executed again (wrong)", "duplicate recognised (ok)"},
    {"play-network", 2, "retried before the response came", "recognised the duplicate"},
    {"play-idempotency", 0, "was charged again", "the same idempotency key"},
    {"play-idempotency", 1, "the lost request had no effect", nullptr},
    {"play-saga", 0, "ship parcel (wrong)\nundo: refund → cancel order", nullptr},
    {"play-saga", 1, "refund, 2 times (wrong)", "refund, only once (ok)"},
    {"play-quorums", 0, "read a stale value", "Ada needs 2, but reached 1"},
}};

constexpr std::array<PictureCase, 9> card_cases{{
    {"play-network", 0, ", again (wrong)", nullptr},
    {"play-idempotency", 0, " again (wrong)", nullptr},
    {"play-saga", 1, "Refunded 2× (wrong)", "Refunded (ok)"},
    {"play-cp", 0, "No quorum: 1 of 3 (warning)", nullptr},
    {"play-ap", 0, ": stale (wrong)", "No quorum: 1 of 3"},
    {"play-quorums", 0, ": stale (wrong)", nullptr},
    {"play-gossip", 0, "(wrong)\nn6 has v", nullptr},
    {"play-log", 0, "#9; #9 (wrong)", "Reads p"},
    {"play-log", 1, "Reads p1, p2", nullptr},
}};

picture::Picture picture_of(const Played& played, const Rect& rect) {
  picture::Picture picture;
  draw_view_picture(played.scene, played.views().all.at(0), Surface(picture), rect);
  return picture;
}

void check_fits(const Played& played, const Rect& rect, float size_min) {
  std::vector<picture::Box> boxes;
  for (const picture::Item& item : picture_of(played, rect).items) {
    if (item.text.empty()) continue;
    INFO(item.text, " at width ", rect.w);
    const float width = picture::text_width(item.text, item.font, item.size);
    const float part = static_cast<float>(item.anchor) / 2;
    const picture::Box box{item.points[0].x - width * part, item.points[0].y - item.size * 0.7f,
                           width, item.size * 0.7f};
    CHECK(rect.grown(3).contains({box.x, box.y}));
    CHECK(rect.grown(3).contains({box.right(), box.bottom()}));
    CHECK(item.size >= size_min);
    CHECK(item.text != "…");
    CHECK(std::none_of(boxes.begin(), boxes.end(),
                       [&](const picture::Box& other) { return other.overlaps(box); }));
    boxes.push_back(box);
  }
  CHECK(boxes.size() >= 4);
}

}  // namespace

TEST_CASE("playground pictures: each shows its trouble, and the remedy on the same faults") {
  std::vector<PictureCase> all(picture_cases.begin(), picture_cases.end());
  all.insert(all.end(), card_cases.begin(), card_cases.end());
  for (const PictureCase& one_case : all) {
    INFO(std::string(one_case.id), ": ", std::string(one_case.trouble));
    Played played(one_case.id);
    CHECK_FALSE(played.shows(one_case.trouble));
    played.press(one_case.suggestion);
    REQUIRE_MESSAGE(played.comes_to_show(one_case.trouble), played.text());
    if (one_case.with_remedy == nullptr) continue;
    played.seek(played.now_us() + seconds(4));
    const Played remedied = played.remedied();
    CHECK_MESSAGE(remedied.shows(one_case.with_remedy), remedied.text());
    CHECK(remedied.bad_marks() == 0);
    CHECK(played.bad_marks() > 0);
  }
}

TEST_CASE("playground pictures: a notable case stays for twelve seconds, and then makes way") {
  for (const PictureCase& one_case :
       {picture_cases[0], picture_cases[2], picture_cases[4], picture_cases[5]}) {
    INFO(std::string(one_case.id), ": ", std::string(one_case.trouble));
    Played played(one_case.id);
    played.press(one_case.suggestion);
    REQUIRE(played.comes_to_show(one_case.trouble));
    const std::string note = played.views().all[0].note;
    for (int second = 0; second < 12; ++second) {
      played.seek(played.now_us() + seconds(1));
      CHECK(played.views().all[0].note == note);
    }
    played.seek(played.now_us() + seconds(15));
    CHECK_FALSE(played.shows(one_case.trouble));
  }
}

TEST_CASE("playground pictures: a second double charge is marked and shown, with its amount") {
  Played played("play-idempotency");
  std::set<std::string> notes;
  for (std::size_t charges = 1; charges <= 2; ++charges) {
    played.press(0);
    played.seek(played.now_us() + seconds(10));
    REQUIRE(played.bad_marks() == charges);
    const std::vector<Incident> incidents = played.report().incidents;
    const auto is_violation = [](const Incident& one) { return one.kind == LiveStatus::violated; };
    CHECK(std::cmp_equal(std::count_if(incidents.begin(), incidents.end(), is_violation), charges));
    CHECK(played.views().all[0].note == played.views().marks.back().sentence);
    notes.insert(played.views().all[0].note);
  }
  CHECK(notes.size() == 2);
  CHECK(played.shows("'s order for $"));
}

TEST_CASE("playground pictures: overlapping quorums save a read that meets an outdated replica") {
  Played played(with_remedy(*find_scenario("play-quorums")).value());
  const auto crash = [&](const char* name, Time for_us) {
    played.inject(on_nodes(Action::crash, 0, {played.scene.session().find_node(name)}), for_us);
  };
  const std::vector<Input> requests = played.scene.scenario.playground->suggestions[0].then;
  crash("s3", seconds(7));
  played.inject(requests.at(3));  // ben writes
  played.seek(played.now_us() + seconds(7));
  crash("s1", seconds(7));
  played.inject(requests.back());  // ada reads
  CHECK_MESSAGE(played.comes_to_show("because the quorums overlap"), played.text());
  CHECK(played.shows("s2 (ok): "));
  CHECK(played.shows(", out of date\n"));
  CHECK(played.bad_marks() == 0);
}

TEST_CASE("playground pictures: overlapping quorums overlap also for a request that is stuck") {
  Played played(with_remedy(*find_scenario("play-quorums")).value());
  played.press(0);
  REQUIRE(played.comes_to_show("times out instead"));
  const std::vector<viz::Group>& groups = played.views().all[0].groups;
  REQUIRE(groups.size() == 2);
  CHECK(std::find_first_of(groups[0].rows.begin(), groups[0].rows.end(), groups[1].rows.begin(),
                           groups[1].rows.end()) != groups[0].rows.end());
  CHECK(played.shows("no response"));
}

TEST_CASE("playground pictures: the two runs of a replay show no numbers that would disagree") {
  const auto has_number = [](const Played& played) {
    const auto& rows = played.views().all[0].rows;
    return std::any_of(rows.begin(), rows.end(), [](const viz::Row& row) {
      return !row.cells.empty() &&
             cell_text(row.cells[0], 0).find_first_of("0123456789") != std::string::npos;
    });
  };
  Played played("play-quorums");
  played.press(0);
  REQUIRE(played.comes_to_show("read a stale value"));
  played.seek(played.now_us() + seconds(4));
  CHECK_FALSE((has_number(played) && has_number(played.remedied())));
}

TEST_CASE("playground pictures: the released name of a replaced picture shows the cards") {
  for (const auto& [id, name] : {std::pair{"play-cp", "sides"},
                                 {"play-ap", "sides"},
                                 {"play-log", "cursors"},
                                 {"play-gossip", "spread"}}) {
    INFO(std::string(id));
    const auto timeline = open_timeline(*find_scenario(id)).value();
    const std::vector<std::string> chosen{name};
    const viz::Views views = timeline.session().views(&timeline.trace(), chosen);
    CHECK_FALSE(views.cards.empty());
    CHECK(views.all.empty());  // an unknown name would be reported in a view
  }
}

TEST_CASE("playground pictures: gossip that has caught up is calm, also while more news spreads") {
  Played played("play-gossip");
  played.press(0);
  played.seek(played.now_us() + seconds(30));
  for (int second = 0; second < 60; ++second) {
    played.seek(played.now_us() + seconds(1));
    CHECK_FALSE_MESSAGE(played.shows("(wrong)"), played.text());
  }
}

TEST_CASE("playground pictures: Raft's cards show an election, and the new leader's commits") {
  Played played("play-raft");
  REQUIRE(played.shows("s1 has Leader, term 1"));
  played.inject(on_nodes(Action::crash, 0, {played.scene.session().find_node("s1")}));
  for (const char* next : {"Candidate, term 2 (warning)", "Leader, term 2; Commit index 9",
                           "9; 10 (not committed); 11 (not committed)", "9; 10; 11"})
    REQUIRE_MESSAGE(played.comes_to_show(next), next, " in ", played.text());
}

TEST_CASE("playground pictures: a log in a tall card has large type") {
  const PictureContext context(Theme::dark);
  Played played("play-raft");
  played.scene.views.refresh(*played.scene.timeline, 2, played.scene.scenario.views);
  const picture::Picture drawn = picture_of(played, {0, 0, 449, 290});
  const auto name = std::find_if(drawn.items.begin(), drawn.items.end(),
                                 [](const picture::Item& item) { return item.text == "s1"; });
  REQUIRE(name != drawn.items.end());
  CHECK(name->size >= 15);
}

TEST_CASE(
    "playground pictures: a delayed write is said to have arrived late, not to be sent late") {
  Played played("play-fencing");
  played.press(1);
  for (int i = 0; i < 30 && played.bad_marks() == 0; ++i) played.seek(played.now_us() + seconds(1));
  REQUIRE(played.bad_marks() > 0);
  for (const viz::Mark& mark : played.views().marks) {
    if (mark.status == viz::Status::bad)
      CHECK(mark.sentence.find("write arrived after its lease") != std::string::npos);
  }
}

TEST_CASE("playground pictures: left alone for ten minutes, none has a bad mark or bar") {
  for (const char* id : pictured) {
    INFO(std::string(id));
    for (Played played(id); played.now_us() < minutes(10);) {
      played.seek(played.now_us() + seconds(5));
      REQUIRE(played.bad_marks() == 0);
      REQUIRE_MESSAGE(played.views().bars.empty(), played.now_us());
    }
  }
}

TEST_CASE("playground pictures: under chaos, a bad mark appears exactly when a claim is violated") {
  int violated_runs = 0;
  for (const char* id : pictured) {
    std::vector<Scenario> variants{*find_scenario(id)};
    if (variants[0].playground->remedy) variants.push_back(with_remedy(variants[0]).value());
    for (Scenario& scenario : variants) {
      INFO(std::string(id), scenario == variants.front() ? "" : " with its remedy");
      scenario.setup.script.push_back(switch_input(Action::chaos, {15, minutes(1)}));
      Played played(scenario);
      bool was_marked = false;
      while (played.now_us() < minutes(4)) {
        played.seek(played.now_us() + seconds(2));
        was_marked |= played.bad_marks() > 0;
        const std::vector<Incident> incidents = played.report().incidents;
        const bool is_violated =
            std::any_of(incidents.begin(), incidents.end(),
                        [](const Incident& one) { return one.property.has_value(); });
        REQUIRE_MESSAGE(was_marked == is_violated, played.now_us());
      }
      violated_runs += was_marked ? 1 : 0;
    }
  }
  CHECK(violated_runs >= 4);
}

TEST_CASE("playground pictures: a blocked node has a bad bar, which ends with the fault") {
  for (const auto& [id, suggestion] : {std::pair{"play-gossip", 0}, {"play-log", 2}}) {
    const std::string name = id;
    INFO(name);
    Played played(id);
    const Time pressed_us = played.now_us();
    const auto index = static_cast<std::size_t>(suggestion);
    const Time for_us = played.scene.scenario.playground->suggestions[index].for_us;
    played.press(index);
    played.seek(pressed_us + for_us - seconds(1));
    CHECK(played.report().latest(LiveStatus::blocked) != nullptr);
    CHECK(std::any_of(played.views().bars.begin(), played.views().bars.end(),
                      [](const viz::Bar& bar) { return bar.to_us == never_us; }));
    played.seek(pressed_us + for_us + seconds(10));
    CHECK(played.report().status == LiveStatus::recovered);
    CHECK(played.report().latest(LiveStatus::blocked) != nullptr);
  }
}

TEST_CASE("playground pictures: their text is whole and inside the rectangle, in both languages") {
  const PictureContext context(Theme::dark);
  for (const PictureCase& one_case : picture_cases) {
    INFO(std::string(one_case.id), ": ", std::string(one_case.trouble));
    Played played(one_case.id);
    played.press(one_case.suggestion);
    REQUIRE(played.comes_to_show(one_case.trouble));
    for (const Language language : {Language::german, Language::english}) {
      set_language(language);
      played.seek(played.now_us());
      check_fits(played, {10, 20, 980, 290}, 14.8f);
      check_fits(played, {10, 20, 480, 270}, 11);
      check_fits(played, {10, 20, 400, 350}, 9);
      check_fits(played, {10, 20, 360, 170}, 9);
    }
  }
}

}  // namespace netsplit::ui::playground_pictures_test
