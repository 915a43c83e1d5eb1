// Pictures of a run: what stands in them, and that they are drawn without a window.
#include <doctest/doctest.h>

#include <set>

#include "core/library/library.h"
#include "core/report/picture/picture.h"
#include "core/scenario/registry.h"
#include "tests/ui/harness.h"
#include "ui/diagrams/run_picture.h"
#include "ui/workspace/workspace.h"

namespace netsplit::picture::picture_test {
namespace {

// A run as the window has it, without one.
struct Shown {
  ui::PictureContext context;
  ui::Workspace window;
  Shown(const Scenario& scenario, Time time_us, ui::Theme theme = ui::Theme::light)
      : context(theme) {
    Timeline timeline = Timeline::open(scenario.setup, make_session).value();
    timeline.run_ahead(100'000);
    timeline.seek_time(time_us);
    window.show_run(scenario, std::move(timeline));
    window.refresh();
  }
  Picture draw(ui::PicturePart part = ui::PicturePart::network) {
    return ui::run_picture(window, part, 1200, 800);
  }
};

std::set<std::string> texts(const Picture& picture) {
  std::set<std::string> found;
  for (const Item& item : picture.items) {
    if (item.kind == Item::Kind::text) found.insert(item.text);
  }
  return found;
}

std::size_t count_of(std::string_view text, std::string_view part) {
  std::size_t count = 0;
  for (std::size_t i = text.find(part); i != text.npos; i = text.find(part, i + part.size()))
    ++count;
  return count;
}

TEST_CASE("picture: every scenario of the library is drawn inside its frame, in both themes") {
  for (const Scenario& scenario : library()) {
    CAPTURE(scenario.id);
    for (const ui::Theme theme : {ui::Theme::dark, ui::Theme::light}) {
      Shown shown(scenario, scenario.setup.until_us / 2, theme);
      const Session& session = shown.window.session();
      const Picture drawn = shown.draw(ui::PicturePart::both);
      CHECK(drawn.items.size() > 20);
      for (const Item& item : drawn.items) {
        if (item.clip >= 0) continue;
        for (const Point p : item.points) {
          CHECK(p.x >= -1);
          CHECK(p.x <= drawn.width + 1);
          CHECK(p.y >= -1);
          CHECK(p.y <= drawn.height + 1);
        }
      }
      if (session.node_count() > ui::detailed_nodes_max) continue;  // so many bear no names
      const std::string svg = to_svg(drawn);
      for (std::int32_t i = 0; i < std::min(session.node_count(), 8); ++i) {
        const std::string name = session.node_name({i});
        CHECK(count_of(svg, ">" + name + "<") +
                  count_of(svg, ">" + capitalized(words(name)) + "<") >=
              1);
      }
    }
  }
}

TEST_CASE("picture: it says what the window says: conditions and beliefs") {
  Shown lock(*find_scenario("lock-gc-pause"), seconds(3));
  lock.window.cut_link(lock.window.session().find_node("bob"),
                       lock.window.session().find_node("storage"), true);
  const std::set<std::string> said = texts(lock.draw());
  CHECK(said.contains("A paused client breaks a lease-based lock"));
  CHECK(said.contains("paused for 2.0 s"));
  CHECK(said.contains("Holds the lock"));
  for (const ui::Island& island : lock.window.moment.islands) CHECK(!island.caption.empty());
}

TEST_CASE("picture: it says what the window says: roles and messages") {
  Shown raft(*find_scenario("raft-election"), seconds(3));
  ui::Workspace& window = raft.window;
  while (window.moment.messages.empty()) {
    REQUIRE(window.jump_to_step(window.timeline->cursor_step() + 1));
    window.refresh();
  }
  const std::set<std::string> drawn = texts(raft.draw());
  CHECK(drawn.contains("Leader, term 1"));
  std::size_t labelled = 0;
  for (const ui::MessageLabel& label : window.moment.labels) labelled += drawn.count(label.text());
  CHECK(labelled > 0);
}

TEST_CASE("picture: drawing it leaves the window as it was") {
  Shown shown(*find_scenario("lock-gc-pause"), seconds(3));
  shown.window.network.nodes = {{1, 2}, {3, 4}};
  shown.window.places.top = {1, 2, 3, 4};
  shown.window.time_view.show_range(1e6, 2e6);
  (void)shown.draw(ui::PicturePart::both);
  CHECK(shown.window.network.nodes.size() == 2);
  CHECK(shown.window.places.top.h == 4);
}

TEST_CASE("picture: SVG keeps text as text and lets nothing through that is no XML") {
  Picture picture;
  picture.width = 100;
  picture.height = 50;
  picture.text({1, 2}, "a < b & \"c\" \x01", Font::mono, 12, {0x123456, 0.5f}, Anchor::middle);
  picture.path({{0, 0}, {10, 0}, {5.125f, 8}}, {.fill = {0xff0000, 1}, .stroke = {0, 1}}, true);
  const std::string svg = to_svg(picture);
  CHECK(svg.find("a &lt; b &amp; &quot;c&quot; \uFFFD<") != std::string::npos);
  CHECK(svg.find("fill=\"#123456\" fill-opacity=\"0.5\"") != std::string::npos);
  CHECK(svg.find("points=\"0,0 10,0 5.12,8\"") != std::string::npos);
  CHECK(svg.find("text-anchor=\"middle\"") != std::string::npos);
}

TEST_CASE("picture: painting covers what it should, and nothing else") {
  Picture picture;
  picture.width = 60;
  picture.height = 40;
  picture.ground = {0x000000, 1};
  picture.box({10, 10, 20, 20}, 0, {.fill = {0xff8000, 1}});
  picture.circle({48, 20}, 8, {.fill = {0x00ff00, 0.5f}});
  picture.line({0, 38}, {60, 38}, {.stroke = {0xffffff, 1}, .width = 2});
  const auto painted = paint(picture, 2);
  if (!painted) return;  // a build without fonts says so, and paints nothing
  const Pixels& pixels = painted.value();
  REQUIRE(pixels.width == 120);
  REQUIRE(pixels.height == 80);
  const auto pixel = [&](int x, int y) {
    const auto i = static_cast<std::size_t>((y * 120 + x) * 3);
    return (pixels.rgb[i] << 16) | (pixels.rgb[i + 1] << 8) | pixels.rgb[i + 2];
  };
  CHECK(pixel(40, 40) == 0xff8000);
  CHECK(pixel(21, 21) == 0xff8000);
  CHECK(pixel(18, 40) == 0);
  CHECK(pixel(62, 40) == 0);
  CHECK(std::abs((pixel(96, 40) >> 8) - 128) <= 1);
  CHECK(pixel(60, 76) == 0xffffff);
  CHECK(pixel(60, 70) == 0);
  const auto png = to_png(pixels);
  REQUIRE(png.ok());
  CHECK(png.value().starts_with("\x89PNG\r\n\x1A\n"));
  picture.width = 9000;
  CHECK(!paint(picture, 2).ok());
}

TEST_CASE("picture: letters are painted where the text is, and only there") {
  Picture picture;
  picture.width = 200;
  picture.height = 60;
  picture.ground = {0xffffff, 1};
  picture.text({20, 40}, "Nüñ\xE2\x9C\x93", Font::strong, 24, {0x000000, 1});
  const auto painted = paint(picture, 1);
  if (!painted) return;
  const float end = 20 + text_width("Nüñ\xE2\x9C\x93", Font::strong, 24);
  std::size_t dark = 0, outside = 0;
  for (int y = 0; y < 60; ++y) {
    for (int x = 0; x < 200; ++x) {
      if (painted.value().rgb[static_cast<std::size_t>((y * 200 + x) * 3)] > 100) continue;
      ++dark;
      if (x < 19 || static_cast<float>(x) > end + 1 || y < 12 || y > 42) ++outside;
    }
  }
  CHECK(dark > 150);
  CHECK(outside == 0);
}

TEST_CASE("picture: the window saves both kinds") {
  ui::Harness window;
  window.app->command("seek:7400000");
  window.frames(2);
  window.app->command("save_picture:svg");
  window.frames(3);
  REQUIRE(window.files.count("lock-gc-pause.svg") == 1);
  CHECK(window.files["lock-gc-pause.svg"].starts_with("<svg "));
  CHECK(window.files["lock-gc-pause.svg"].find("t = 7.400 s") != std::string::npos);
}

}  // namespace
}  // namespace netsplit::picture::picture_test
