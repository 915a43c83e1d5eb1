// Drives every figure of docs/essay.md as its paragraph asks, and checks what the essay claims.
// The buttons come from the essay's bold text. The outcomes are read from the protocols' cards,
// never from the captions that the figures' author has written.
#include <doctest/doctest.h>

#include <algorithm>
#include <fstream>
#include <map>
#include <regex>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include "core/library/library.h"
#include "tests/ui/browser_tab.h"
#include "ui/diagrams/playground_picture.h"
#include "ui/screens/playground/playground_screen.h"

namespace netsplit::ui::essay_test {
namespace {

using nlohmann::json;

struct EssayFigure {
  std::string id;
  std::vector<std::string> buttons;
};

std::string read_essay() {
  std::ostringstream text;
  text << std::ifstream("docs/essay.md").rdbuf();
  return text.str();
}

std::vector<std::string> parts_between(const std::string& text, const std::string& open,
                                       const std::string& close) {
  std::vector<std::string> parts;
  for (std::size_t at = text.find(open); at != text.npos;) {
    const std::size_t end = text.find(close, at + open.size());
    REQUIRE(end != text.npos);
    parts.push_back(text.substr(at + open.size(), end - at - open.size()));
    at = text.find(open, end + close.size());
  }
  return parts;
}

// A figure's paragraph precedes it, except among the fallacies, where it follows.
std::vector<EssayFigure> essay_figures() {
  std::vector<std::string> lines;
  std::istringstream essay(read_essay());
  for (std::string line; std::getline(essay, line);) {
    if (!line.empty()) lines.push_back(line);
  }
  std::vector<EssayFigure> figures;
  for (std::size_t i = 1; i < lines.size(); ++i) {
    if (!lines[i].starts_with("<iframe")) continue;
    const std::string& paragraph = lines[lines[i - 1] == "<section>" ? i + 1 : i - 1];
    std::vector<std::string> buttons = parts_between(paragraph, "**", "**");
    std::erase_if(buttons, [](const std::string& bold) { return bold.ends_with('.'); });
    figures.push_back({parts_between(lines[i], "#", "\"").front(), buttons});
  }
  return figures;
}

// A pattern for cards_of() at each moment after the first. It covers the numbers and names of that
// moment's sentence. In a comparison, the run without the remedy comes first.
const std::map<std::string, std::vector<std::string>> claims = {
    {"fig-timeout",
     {"shop: No orders.*shop: Order 1",
      "ada: Order 1; No answer for 4 s.*No orders.*ada: Order 1; No answer for 4 s.*shop: Order "
      "1",
      "(ada: Order 2; No answer for 4 s.*){2}"}},
    {"fig-reliable",
     {"Waits forever.*No orders", "Waits forever.*retry 1; Waiting for 2.8 s",
      "Waits forever.*No orders.*retry 1; Confirmed.*shop: Order 1"}},
    {"fig-latency",
     {R"(8 of 8; Loaded in 641 ms \(wrong\); Target: 500 ms.*8 calls; 40 ms each way)",
      "1 of 8.*8 of 8; Loaded in 81 ms", "Loaded in 641 ms.*8 calls.*Loaded in 81 ms.*1 call;"}},
    {"fig-bandwidth",
     {"Version 12; Sends all 200 records; 8 updates queued.*Behind by 8",
      "Behind by 8.*shop: Version 12.*branch: Version 12; Up to date"}},
    {"fig-secure",
     {R"(mallory: \$40 to Bob \(struck through\); \$900 to Mallory.*No transfers)",
      R"(bank: \$900 to Mallory; Paid in error)", "Paid.*With a MAC.*Rejected: wrong MAC",
      R"(bank: \$500 to Mallory; Paid in error.*)"
      R"(bank: \$500 to Mallory \(struck through\); Not authorised)"}},
    {"fig-topology",
     {"Cached: s1, s2; Never expires; 0 failed", "Cached: s1, s2.*3 failed.*Lists s2.*s1: Retired",
      "3 failed calls.*Cached: s2.*0 failed calls.*s1: Retired",
      "([1-9] failed calls[^|]*\\| registry: Lists no server . s1: Retired . s2: Retired.*){2}"}},
    {"fig-administrator",
     {R"((Call \d \(ok\).*){3})", R"((Call \d failed.*){3}Incoming open; Outgoing blocked)",
      R"(Outgoing blocked.*(Call \d \(ok\).*){3}Outgoing open.*Change refused)",
      "Idle timeout 1s; In force.*Idle timeout 1s .struck through.; Change refused"}},
    {"fig-transport-cost",
     {"3 updates; 9 billed copies", "9 billed.*3 billed.*r1: Billed copy.*(Free, via r1.*){2}",
      "r1: 2 behind.*r2: Billed copy.*r3: Billed copy.*(r[123]: 2 behind.*){3}"}},
    {"fig-homogeneous",
     {"shop: 20 EUR.*billing: 20 EUR", "shop: 21 EUR.*Misread.*Version 2",
      "Misread.*shop: 21 EUR.*Version 1.*billing: 21 EUR.*Version 2",
      "(shop: 22 USD[^|]*Version 2[^|]*. billing: 22 USD[^|]*Version 2.*){2}"}},
    {"fig-partition",
     {R"(s1: \$100.*s2: \$40.*ben: Wrote \$40)", R"(ada: Read \$100: stale)",
      R"(No quorum: 1 of 3.*ben: Wrote \$40; Reaches 2 of 3)",
      R"(Read \$100: stale.*Read timed out.*No quorum: 1 of 3)",
      R"(s1: \$100.*Read \$100: stale.*ada: Read \$40; Reaches 3 of 3)"}},
    {"fig-conflict",
     {R"(s1: Ada: [^;]*\| s2: Ben: [^;]*\|.*Posted.*Posted)",
      R"((Lunch at one\? \(struck through\).*Ben: I am late.*){2}Posted.*Posted)",
      R"(struck through.*(Ada: Lunch at one\?; Ben: I am late.*){2})"}},
    {"fig-idempotency",
     {R"(alice: Order: \$50; Waiting.*bank: \$50;)", R"(retry 1.*bank: \$100)",
      R"(bank: \$100.*key (\d+); Timeout, retry 1; Confirmed.*bank: \$50;.*Key \1 seen before)"}},
    {"fig-2pc",
     {"(Locked by #1; Voted yes.*){3}", "Order 3 waits.*(Locked by #1[^|]*In doubt.*){3}",
      "No commit record; Abort order 1.*(Order 1 aborted; Unlocked.*){3}",
      "#2 timed out.*#3 timed out.*(Order 4 committed; Unlocked.*){3}"}},
    {"fig-saga",
     {R"(orders: Order created \| payments: Charged \$50 \| shipping: +\|)",
      R"(Order created \| payments: Charged \$50 \| shipping: Step failed)",
      R"(Rolled back.*Cancelled.*Refunded \$50)"}},
    {"fig-fencing",
     {"alice: token 1; Holds the lock", "bob: token 2; Write sent.*storage: Bob's text \\|",
      R"(Bob's text \(struck through\); Alice's stale text)", "Bob's text; Highest token 2",
      "Alice's stale text.*Bob's text; Highest token 2; Rejected: 1 < 2"}},
    {"fig-clocks",
     {"paris: 10:00:04.4.*tokyo: 10:00:02.4", "Sent at 10:00:04.5.*Received at 10:00:03.2",
      "Before it was sent.*Sent at 1.*Received at 2"}},
    {"fig-vector-clocks",
     {"anna: 1;.*ben: 3;.*After Anna", "ben: 3;.*carl: 1;.*1 < 3, yet unrelated",
      R"(ben: \[1 2 0\].*carl: \[0 0 1\].*Concurrent with Ben)"}},
};

std::string cards_of(const Scene& run) {
  std::string text;
  for (NodeId node{0}; node.value < run.session().node_count(); ++node.value) {
    if (const viz::Card* card = run.views.card_of(node))
      text += run.session().node_name(node) + ": " + card_text(*card, run.elapsed_us()) + " | ";
  }
  return text;
}

std::string cards_of(BrowserTab& figure) {
  const auto& screen = static_cast<const PlaygroundScreen&>(*figure.workspace().screen);
  const RunDocument* other = screen.storyline().other_run();
  return cards_of(figure.workspace()) + (other != nullptr ? cards_of(*other) : "");
}

// Returns the name of the enabled button with this label, or an empty string.
std::string button_labelled(BrowserTab& figure, const std::string& label) {
  const json seen = figure.window().seen();
  for (const json& item : seen["outline"]) {
    if (item["label"] == label && item.contains("name") && item["role"] == "button")
      return item["name"];
  }
  return {};
}

void press_and_wait(BrowserTab& figure, const std::string& control) {
  constexpr int looks_max = 80;
  REQUIRE(figure.window().press(control));
  for (int look = 0; look < looks_max && figure.workspace().is_playing(); ++look)
    figure.window().frames(3, 0.1);
  figure.rest();
  REQUIRE_FALSE(figure.workspace().is_playing());
}

const std::vector<StorylineMoment>& moments_of(const std::string& id) {
  return find_scenario(id)->playground->storyline->moments;
}

void check_moment(BrowserTab& figure, const std::string& id, std::size_t index) {
  const std::string cards = cards_of(figure);
  CAPTURE(cards);
  CHECK(std::regex_search(cards, std::regex(claims.at(id).at(index - 1))));
  CHECK(figure.window().seen()["storyline"]["sentence"] == moments_of(id)[index].text);
  CHECK_FALSE(figure.workspace().network.cards.empty());
}

// Follows the main button to the end. The essay's buttons must come up in the essay's order.
void check_figure(const EssayFigure& described, float width, int reading_frames) {
  CAPTURE(described.id);
  CAPTURE(width);
  REQUIRE(claims.at(described.id).size() + 1 == moments_of(described.id).size());
  BrowserTab figure(width, width < 600 ? 660 : 600, "#" + described.id, true);
  CHECK(Harness::named(figure.window().seen()["controls"], "suggestion.0").is_null());
  auto named = described.buttons.begin();
  for (std::size_t index = 1; index < moments_of(described.id).size(); ++index) {
    CAPTURE(index);
    figure.window().frames(reading_frames, 0.1);
    if (named != described.buttons.end() && !button_labelled(figure, *named).empty()) ++named;
    press_and_wait(figure, "status.next_moment");
    check_moment(figure, described.id, index);
  }
  CHECK(named == described.buttons.end());
  CHECK_FALSE(button_labelled(figure, "Try it again").empty());
}

json verify_code(BrowserTab& figure, const std::string& code) {
  if (code != *figure.window().app->code())
    REQUIRE(figure.window().app->change_code(code, CodeChange::typed));
  figure.rest();
  figure.workspace().checker.verify_ms_max = 3000;
  REQUIRE(figure.window().press(button_labelled(figure, "Verify")));
  figure.rest();
  return figure.window().seen();
}

}  // namespace

TEST_CASE("essay: every figure does what its paragraph says") {
  std::set<std::string> embedded;
  for (const EssayFigure& figure : essay_figures()) {
    embedded.insert(figure.id);
    if (figure.id != "fig-snippet") check_figure(figure, 720, 3);
  }
  CHECK(embedded.size() == claims.size() + 1);
  for (const Scenario& scenario : figure_scenarios()) CHECK(embedded.contains(scenario.id));
}

TEST_CASE("essay: the figures do the same on a phone, however long the reader waits") {
  for (const EssayFigure& figure : essay_figures()) {
    if (figure.id != "fig-snippet") check_figure(figure, 358, 44);
  }
}

TEST_CASE("essay: a reader can make a request after any crash, and then return to any moment") {
  for (const auto& [id, patterns] : claims) {
    const std::string address = "#" + id;
    CAPTURE(address);
    BrowserTab figure(720, 600, address, true);
    const std::size_t last = patterns.size();
    const json slider = Harness::named(figure.window().seen()["controls"], "storyline.moment");
    const auto slide_to = [&](double part) {
      figure.window().click(slider["x"].get<double>() + 4 + (slider["w"].get<double>() - 8) * part,
                            slider["y"].get<double>() + slider["h"].get<double>() / 2);
      figure.rest();
    };
    slide_to(1);
    check_moment(figure, id, last);
    figure.command("crash_node:" +
                   figure.window().seen()["nodes"].back()["name"].get<std::string>());
    REQUIRE(figure.window().press("suggestion.0"));
    figure.window().frames(20, 0.1);
    CHECK(figure.workspace().timeline->cursor_us() > moments_of(id)[last].at_us);
    for (const StorylineMoment& moment : moments_of(id))
      CHECK(figure.window().seen()["storyline"]["sentence"] != moment.text);
    slide_to(1.0 / static_cast<double>(last));
    check_moment(figure, id, 1);
  }
}

TEST_CASE("essay: a reader's move cancels the rest of the storyline, and outdates its violation") {
  BrowserTab figure(720, 600, "#fig-2pc", true);
  press_and_wait(figure, "status.next_moment");
  figure.command("crash_node:coordinator");
  figure.command("play");
  figure.window().frames(100, 0.1);
  CHECK(figure.workspace().timeline->cursor_us() > seconds(9));
  CHECK(figure.window().node("coordinator")["condition"] == "down");

  figure.load("#fig-homogeneous");
  for (int moment = 0; moment < 3; ++moment) press_and_wait(figure, "status.next_moment");
  press_and_wait(figure, "status.next_moment");
  REQUIRE(figure.window().press("suggestion.0"));
  figure.window().frames(60, 0.1);
  CHECK(cards_of(figure).find("Misread") == std::string::npos);
  CHECK(figure.window().seen()["storyline"]["sentence"].get<std::string>().starts_with("Click"));
}

TEST_CASE("essay: a suggestion plays until its effect shows, and then stops") {
  // A pattern for the cards, which the caption follows.
  const std::map<std::string, std::string> ends = {
      {"fig-administrator", "(Call \\d+ failed.*){3}Unchecked changes: Site received a call"},
      {"fig-bandwidth", "Version 24.*An update took .* to reach Branch"},
      {"fig-fencing", "alice: token 1; Write failed"},
      {"fig-homogeneous", "shop: [^|]*Order \\d; Version 2.*billing: [^|]*Order \\d .ok."},
      {"fig-partition", "Read .100: stale.*ada: Read .40; Reaches 3 of 3.*Ada read .100"},
      {"fig-saga", "Order 2; Completed.*Parcel shipped"},
      {"fig-secure", "Paid .ok..*Click a node"},
      {"fig-topology", "failed calls.*A request from Client timed out"},
      {"fig-transport-cost", "have not reached r1. One copy.*have not reached r1, r2 and r3"},
      {"fig-vector-clocks", "carl: 2; Lamport clock; Before Ben"}};
  for (const auto& [id, patterns] : claims) {
    const std::string address = "#" + id;
    CAPTURE(address);
    BrowserTab figure(720, 600, address, true);
    for (std::size_t i = 0; i < 2 * patterns.size(); ++i) figure.command("next_move");
    figure.rest();
    press_and_wait(figure, "suggestion.0");
    std::string shown = cards_of(figure);
    for (const OutlineItem& item : figure.workspace().controls.outline) shown += item.label + " ";
    CAPTURE(shown);
    if (ends.contains(id)) CHECK(std::regex_search(shown, std::regex(ends.at(id))));
    if (id == "fig-vector-clocks") CHECK(recent_period(figure.workspace(), 300).from_us == 0);
  }
}

TEST_CASE("essay: a request whose client crashes has an unknown outcome, and has not timed out") {
  for (const auto& [address, client] : {std::pair{"#fig-2pc", "shop"}, {"#fig-partition", "ada"}}) {
    BrowserTab figure(720, 600, address, true);
    press_and_wait(figure, "status.next_moment");
    REQUIRE(figure.window().press("suggestion.0"));
    figure.window().frames(2, 0.05);
    figure.window().app->command("crash_node", client);
    figure.window().frames(3);
    const std::string cards = cards_of(figure);
    CAPTURE(cards);
    CHECK(cards.find("Outcome unknown") != std::string::npos);
    CHECK(cards.find("timed out") == std::string::npos);
  }
}

TEST_CASE("essay: a caption calls a lost post what its card calls it") {
  BrowserTab figure(720, 600, "#fig-conflict", true);
  press_and_wait(figure, "status.next_moment");
  figure.command("heal_everything");
  figure.window().frames(40, 0.1);
  CHECK(figure.window().seen()["storyline"]["sentence"] ==
        "Ada's post “Lunch at one?” was acknowledged, but no replica has it.");
}

TEST_CASE("essay: a closing moment survives a reload, and does not disturb the next telling") {
  BrowserTab figure(720, 600, "#fig-transport-cost", true);
  for (int moment = 0; moment < 3; ++moment) press_and_wait(figure, "status.next_moment");
  figure.reload();
  figure.rest();
  check_moment(figure, "fig-transport-cost", 3);
  press_and_wait(figure, "status.next_moment");
  for (int moment = 0; moment < 2; ++moment) press_and_wait(figure, "status.next_moment");
  check_moment(figure, "fig-transport-cost", 2);
  CHECK(figure.window().node("r1")["condition"] == "up");
}

TEST_CASE("essay: a wall is named as one partition, and heals as one") {
  BrowserTab figure(720, 600, "#fig-conflict", true);
  press_and_wait(figure, "status.next_moment");
  REQUIRE(figure.window().press("suggestion.0"));
  figure.window().frames(3, 0.1);
  CHECK(figure.window().seen()["storyline"]["sentence"] ==
        "A partition cuts off Replica 2 and Ben.");
  figure.window().app->press("link.s1,s2");
  figure.window().frames(3);
  REQUIRE(figure.window().press(button_labelled(figure, "Heal this partition")));
  CHECK(standing_faults(figure.workspace().session()).cut_links == 0);
}

TEST_CASE("essay: a caption does not blame a retry for a message that the reader duplicated") {
  BrowserTab figure(720, 600, "#fig-idempotency", true);
  press_and_wait(figure, "status.next_moment");
  figure.command("seek:200000");
  figure.command("duplicate:" + figure.window().seen()["messages"][0]["id"].dump());
  figure.command("seek:2000000");
  figure.rest();
  const std::string sentence = figure.window().seen()["storyline"]["sentence"];
  CHECK(sentence.find("the network duplicated a message") != sentence.npos);
}

TEST_CASE("essay: a client does not wait forever if a copy of its lost request gets through") {
  BrowserTab figure(720, 600, "#fig-reliable", true);
  press_and_wait(figure, "status.next_moment");
  figure.command("seek:200000");
  figure.command("duplicate:" + figure.window().seen()["messages"][0]["id"].dump());
  figure.command("seek:4500000");
  figure.rest();
  CHECK(cards_of(figure).starts_with("ada: Order 1; Confirmed"));
}

TEST_CASE("essay: the snippet has the race, the printed line fixes it, and SET NX does not") {
  const std::vector<std::string> blocks = parts_between(read_essay(), "```js\n", "```");
  REQUIRE(blocks.size() == 2);
  BrowserTab figure(720, 600, "#fig-snippet", true);
  REQUIRE(figure.screen() == "design");
  const std::string code = *figure.window().app->code();
  std::istringstream printed(blocks[0]);
  for (std::string line; std::getline(printed, line);) CHECK(code.find(line) != code.npos);
  const auto status = [&] {
    return figure.workspace().checker.task(JobKind::verify).result->standing;
  };

  figure.rest();
  CHECK(figure.window().seen()["sequence"]["property"] != "charged_once");  // the obvious test
  CHECK(verify_code(figure, code)["sequence"]["property"] == "charged_once");
  const std::vector<Input>& schedule = figure.workspace().session().setup().script;
  CHECK(std::none_of(schedule.begin(), schedule.end(),
                     [](const Input& input) { return input.action == Action::crash; }));

  const auto with_charge = [&](const std::string& lines) {
    const std::size_t from = code.find("const paid");
    return code.substr(0, from) + lines + code.substr(code.find('\n', from) + 1);
  };
  REQUIRE(figure.window().press(button_labelled(figure, "Apply the fix")));
  figure.rest();
  CHECK(figure.window().app->code()->find("\n    " + blocks[1]) != code.npos);
  CHECK(figure.window().app->code()->find("(order, 50);") == code.npos);
  CHECK(status() == PropertyStatus::holds);
  CHECK(figure.window().seen()["outline"].dump().find("The new line: const paid") != code.npos);
  figure.command("check_set:seconds=5");  // this also limits each trial of the proposed fix
  verify_code(
      figure,
      with_charge(
          "if (!await redis.set(`!${key}`, 1, { ifAbsent: true })) throw new Failure(\"busy\");\n"
          "const paid = await bank.charge(order, 50);\n"));
  CHECK(status() == PropertyStatus::violated);
  verify_code(figure,
              with_charge("const paid = await bank.charge(order, 50, { idempotencyKey: 'x' });\n"));
  CHECK(status() == PropertyStatus::violated);

  // No error, and no silence, excuses an order that stays unpaid.
  const std::string if_reserved = "if (!await redis.set(`!${key}`, 1, { ifAbsent: true })) ";
  for (const std::string& mistake :
       {if_reserved + "throw new Failure('server error');",
        if_reserved + "throw new Failure('timeout');",
        if_reserved + "await ctx.until(() => false);",
        std::string("if (order === 2) throw new Failure('server error');"),
        std::string("return bank.charge(order, 500, { idempotencyKey: key });")}) {
    CAPTURE(mistake);
    CHECK(verify_code(figure, with_charge(mistake + "\n" + blocks[1]))["sequence"]["property"] ==
          "orders_are_paid");
  }
}

TEST_CASE("essay: Learn, the search and the end of the course lead to it") {
  std::string opened;
  Harness window(390, 844, [&](Host& host) {
    host.page_address = [] { return std::string("https://example.org/lab/"); };
    host.open_url = [&](const std::string& url) { opened = url; };
  });
  const std::string interview = "https://example.org/lab/essay/#explaining-it-in-an-interview";
  REQUIRE(window.app->open_address("#learn"));
  window.frames(3);
  REQUIRE(window.press("start.essay"));
  CHECK(opened == "https://example.org/lab/essay/");

  window.app->command("start:topics");
  window.frames(3);
  REQUIRE(window.enter("start.query", "interview"));
  CHECK(std::exchange(opened, {}) == interview);

  window.app->command("learn:try-log-partition-order");
  window.app->command("lesson_next");
  window.frames(40, 0.1);
  REQUIRE(window.press("guide.next"));
  CHECK(opened == interview);
  CHECK(read_essay().find("\n## Explaining it in an interview\n") != std::string::npos);
}

}  // namespace netsplit::ui::essay_test
