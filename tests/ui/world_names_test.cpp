// Which letters go to the host's fonts together, and that window and pictures take what it sets.
#include <doctest/doctest.h>

#include <set>
#include <string>
#include <string_view>

#include "core/report/picture/lettering.h"
#include "harness.h"
#include "ui/diagrams/run_picture.h"
#include "ui/toolkit/draw.h"

namespace netsplit::ui::world_names_test {
namespace {

std::string pieces_of(std::string_view text) {
  std::string all;
  while (!text.empty()) {
    const picture::Piece piece = picture::take_piece(text);
    all += piece.is_joined ? "[" + std::string(piece.text) + "]" : std::string(piece.text);
  }
  return all;
}

// A host that sets every piece as a small square, and goes on by a pixel for each byte.
struct Squares {
  static inline std::set<std::string> asked;

  Squares() {
    asked.clear();
    picture::use_typesetter(
        [](std::string_view text, picture::Font, float, bool painted, picture::Lettering& out) {
          asked.emplace(text);
          out = {static_cast<float>(text.size()), 0, -2, 2, 2, {}};
          if (painted) out.cover.assign(4, 255);
          return true;
        });
  }
  ~Squares() { picture::use_typesetter(nullptr); }
};

const std::string tel_aviv = "תל אביב";
const std::string cairo = "القاهرة";

}  // namespace

TEST_CASE("names: what is read from the right is one piece, and an arrow parts two") {
  CHECK(pieces_of("Москва 東京") == "Москва 東京");
  CHECK(pieces_of(tel_aviv + " → " + cairo + ".") == "[" + tel_aviv + "] → [" + cairo + "].");
  CHECK(pieces_of(cairo + "12: 3 done") == "[" + cairo + "12]: 3 done");
  CHECK(pieces_of(cairo + "\xD9") == "[" + cairo + "]\xD9");
  picture::Picture drawn;
  drawn.text({}, tel_aviv + " → " + cairo, picture::Font::regular, 13, {});
  CHECK(picture::to_svg(drawn).find(tel_aviv + "&#x200E; → " + cairo + "<") != std::string::npos);
}

TEST_CASE("names: the window asks the host for what its fonts lack, and for nothing else") {
  const Squares host;
  Harness window;
  CHECK(Squares::asked.empty());
  REQUIRE(
      window.app
          ->open_file(
              R"({"netsplit": 2, "protocol": "gossip", "nodes": [{"role": "peer", "name": "東"},)"
              R"({"role": "peer", "name": ")" +
                  cairo + R"("}]})",
              "names.json")
          .ok());
  window.frames(3);
  CHECK(Squares::asked.contains("東"));
  CHECK(Squares::asked.contains(cairo));
}

TEST_CASE("names: more of them than there are private letters each keep their own glyph") {
  const Squares host;
  const PictureContext context(Theme::dark);
  for (int i = 0; i < 7'000; ++i) {
    const std::string name = cairo + std::to_string(i);
    REQUIRE(draw::text_width(Type::body, name) == static_cast<float>(name.size()));
  }
}

TEST_CASE("names: a picture has what the host set at its place, cut at the edge") {
  const Squares host;
  picture::Picture drawn;
  drawn.width = 6;
  drawn.height = 2;
  drawn.text({-1, 1}, "東京東", picture::Font::regular, 8, {0xFFFFFF});
  const auto pixels = picture::paint(drawn, 1);
  REQUIRE(pixels.ok());
  std::string seen;
  for (std::size_t at = 0; at < pixels.value().rgb.size(); at += 3)
    seen += pixels.value().rgb[at] != 0 ? '#' : '.';
  CHECK(seen == "#.##.#......");
}

}  // namespace netsplit::ui::world_names_test
