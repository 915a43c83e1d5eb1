// The picture of a judged history: that it is XML, that nothing is missing from it, and that what
// stands in it does not overlap.
#include "tests/core/read_history.h"
#include "ui/diagrams/history_chart/picture.h"

#include <doctest/doctest.h>

#include <algorithm>
#include <regex>
#include <string>
#include <vector>

#include "core/base/rng.h"
#include "core/history/linearizability/history_from_file.h"
#include "ui/diagrams/run_picture.h"
#include "ui/toolkit/surface.h"

namespace netsplit::test::history_picture_test {

using check::fault_bands;
using check::History;
using check::HistoryOperation;
using check::judge;
using check::Judgement;
using check::read_history;
using check::Verb;
using picture::Item;
using picture::Picture;
using ui::HistoryPictureOptions;

namespace {

// Tags are balanced, attributes quoted, and no bare & or < is left. Not a parser for all XML.
bool is_well_formed(const std::string& text) {
  std::vector<std::string> open;
  const std::regex tag("<(/?)([a-zA-Z]+)((?: [A-Za-z:-]+=\"[^\"<&]*\")*)\\s*(/?)>");
  std::size_t at = 0;
  while (at < text.size()) {
    if (text[at] == '<') {
      std::smatch match;
      const std::string rest = text.substr(at, 4'000);
      if (!std::regex_search(rest, match, tag, std::regex_constants::match_continuous))
        return false;
      if (match[1].length() > 0) {
        if (open.empty() || open.back() != match[2]) return false;
        open.pop_back();
      } else if (match[4].length() == 0) {
        open.push_back(match[2]);
      }
      at += static_cast<std::size_t>(match.length());
    } else if (text[at] == '&') {
      const bool known = text.compare(at, 5, "&amp;") == 0 || text.compare(at, 4, "&lt;") == 0 ||
                         text.compare(at, 4, "&gt;") == 0 || text.compare(at, 6, "&quot;") == 0;
      if (!known) return false;
      ++at;
    } else {
      if (static_cast<unsigned char>(text[at]) < 0x20 && text[at] != '\n') return false;
      ++at;
    }
  }
  return open.empty();
}

int overlapping_texts(const Picture& drawn) {
  std::vector<picture::Box> boxes;
  int overlaps = 0;
  for (const Item& item : drawn.items) {
    if (item.kind != Item::Kind::text) continue;
    const float width = picture::text_width(item.text, item.font, item.size);
    const float left = item.points[0].x - (item.anchor == picture::Anchor::middle ? width / 2 : 0);
    const picture::Box box{left, item.points[0].y - item.size * 0.75f, width, item.size};
    for (const picture::Box& other : boxes) overlaps += box.overlaps(other) ? 1 : 0;
    boxes.push_back(box);
  }
  return overlaps;
}

int count_items(const Picture& drawn, Item::Kind kind, ImU32 fill) {
  const picture::Color color = ui::written(fill);
  return static_cast<int>(
      std::count_if(drawn.items.begin(), drawn.items.end(), [&](const Item& item) {
        return item.kind == kind && item.style.fill.rgb == color.rgb &&
               item.style.fill.alpha == color.alpha;
      }));
}

int count(const std::string& text, const std::string& part) {
  int found = 0;
  for (std::size_t at = text.find(part); at != std::string::npos; at = text.find(part, at + 1))
    ++found;
  return found;
}

Picture picture_of(const History& history, const HistoryPictureOptions& options = {}) {
  return ui::history_picture(history, judge(history), options);
}

History random_register(std::uint32_t seed) {
  History history;
  history.object = ObjectKind::cas_register;
  Rng rng(seed, 5, 0);
  for (std::int32_t client = 0; client < 4; ++client) {
    std::int64_t now = 0;
    for (int i = 0; i < 5; ++i) {
      HistoryOperation made;
      made.client = client;
      made.verb = static_cast<Verb>(rng.below(3));
      made.argument = rng.below(2);
      made.expected = rng.below(2);
      made.result = rng.below(2);
      made.outcome = static_cast<Outcome>(1 + rng.below(10) / 8);
      if (rng.below(6) == 0) made.outcome = Outcome::unknown;
      made.invoked = now + rng.between(0, 5);
      made.completed = made.invoked + rng.between(0, 9);
      now = made.completed + 1;
      history.operations.push_back(made);
    }
  }
  return history;
}

}  // namespace

TEST_CASE("history picture: every operation is drawn once, and no text overlaps another") {
  const ui::PictureContext context(ui::Theme::light);
  int misfits = 0;
  for (std::uint32_t seed = 1; seed <= 30; ++seed) {
    INFO("seed " << seed);
    const History history = random_register(seed);
    const Judgement judgement = judge(history);
    const Picture drawn = picture_of(history);
    const std::string svg = to_svg(drawn);
    if (seed <= 3) CHECK(is_well_formed(svg));
    for (std::size_t i = 0; i < history.operations.size(); ++i)
      CHECK(count(svg, "data-operation=\"" + std::to_string(i) + "\"") == 1);
    CHECK(count(svg, "…") == 0);  // every label fits
    CHECK(overlapping_texts(drawn) == 0);
    const auto ordered = static_cast<int>(judgement.parts[0].order.size());
    CHECK(count_items(drawn, Item::Kind::circle, ui::palette().text) == ordered);
    const int numbers = count_items(drawn, Item::Kind::box, ui::palette().sky) +
                        count_items(drawn, Item::Kind::box, ui::palette().orange);
    CHECK(numbers == ordered);
    const auto own = static_cast<int>(judgement.parts[0].misfits.size());
    CHECK(count(svg, "stroke-width=\"2.5\"") == own);
    CHECK(svg == to_svg(picture_of(history)));
    misfits += own;
  }
  CHECK(misfits > 10);
}

TEST_CASE("history picture: what a history says cannot break out of the picture") {
  const ui::PictureContext context(ui::Theme::light);
  const Result<History> history = read_history(
      "{:process 0, :type :invoke, :f :append, :key \"<k&\\\">\", :value \"</text>&\x01 é\"}\n"
      "{:process 0, :type :ok, :f :append, :key \"<k&\\\">\", :value \"</text>&\x01 é\"}\n"
      "{:process 1, :type :invoke, :f :get, :key \"<k&\\\">\", :value nil}\n"
      "{:process 1, :type :ok, :f :get, :key \"<k&\\\">\", :value \"<script>\"}\n",
      "h.edn");
  REQUIRE_MESSAGE(history.ok(), (history.ok() ? "" : history.error()));
  HistoryPictureOptions options;
  options.title = "a<b>&\"c\"";
  const std::string picture = to_svg(picture_of(history.value(), options));
  CHECK(is_well_formed(picture));
  CHECK(count(picture, "<script") == 0);
  CHECK(count(picture, "&lt;/text&gt;&amp;\xef\xbf\xbd é") >= 1);
}

TEST_CASE("history picture: of a long history what is around the first misfit is drawn") {
  const ui::PictureContext context(ui::Theme::light);
  History history;
  history.object = ObjectKind::reg;
  for (std::int32_t i = 0; i < 2'000; ++i) {
    HistoryOperation made;
    made.verb = i % 2 == 0 ? Verb::write : Verb::read;
    made.argument = made.result = i / 2;
    made.invoked = 2 * i;
    made.completed = 2 * i + 1;
    history.operations.push_back(made);
  }
  history.operations[1'501].result = 7;
  const Picture drawn = picture_of(history);
  const std::string picture = to_svg(drawn);
  CHECK(count(picture, "data-operation=") == 200);
  CHECK(count(picture, "data-operation=\"1501\"") == 1);
  CHECK(count(picture, "1800 more operations are not shown") >= 1);
  // The overview of the whole history marks the non-linearizable operation.
  CHECK(count_items(drawn, Item::Kind::box, ui::palette().vermilion) == 1);
}

TEST_CASE("history picture: what the test broke is a band behind the lanes") {
  const ui::PictureContext context(ui::Theme::light);
  const History history = random_register(3);
  HistoryPictureOptions options;
  options.faults = fault_bands({{"start-partition", {}, 2, 1},
                                {"start-partition", {}, 3, 2},
                                {"kill", {}, 8, 3},
                                {"stop-partition", {}, 9, 4},
                                {"stop-partition", {}, 10, 5},
                                {"start", {}, 12, 6},
                                {"start", {}, 13, 7},
                                {"bump-clock", {}, 14, 8},
                                {"pause", {}, 20, 9}});
  REQUIRE(options.faults.size() == 4);
  CHECK(options.faults[0].what == "partition");
  CHECK(options.faults[0].to == 9);
  CHECK(options.faults[1].to == 12);
  CHECK(options.faults[2].to == options.faults[2].from);
  CHECK(options.faults[3].to == INT64_MAX);
  const Picture drawn = picture_of(history, options);
  CHECK(count_items(drawn, Item::Kind::box, ui::with_alpha(ui::palette().pink, 0.13f)) == 4);
  CHECK(overlapping_texts(drawn) == 0);
  // With an excerpt, the overview has all of them.
  options.operations_max = 1;
  CHECK(count_items(picture_of(history, options), Item::Kind::box,
                    ui::with_alpha(ui::palette().pink, 0.25f)) == 4);
}

}  // namespace netsplit::test::history_picture_test
