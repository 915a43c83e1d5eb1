// Letters that the built-in fonts lack are set by the system or the browser, in its own fonts.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "core/report/picture/picture.h"

namespace netsplit::picture {

// What is set at once: one letter; or, where letters join or run from right to left, all that
// belong together. Pieces follow each other from left to right, so that an arrow between two Hebrew
// names points where it should.
struct Piece {
  std::string_view text;
  int letter = 0;  // the first; U+FFFD for damaged bytes
  bool is_joined = false;
};
// Takes the first piece off the text. Requires: the text is not empty.
Piece take_piece(std::string_view& text);

bool runs_right_to_left(int letter);

// A piece as it was set, in pixels; its box is seen from where it begins on the baseline.
struct Lettering {
  static constexpr std::int32_t side_max = 2048;  // what is beyond is cut off

  float advance = 0;
  std::int32_t left = 0, top = 0, width = 0, height = 0;
  std::vector<std::uint8_t> cover;  // 0 to 255, rows from the top
};

// `size` is the em in pixels; unless `painted` only the advance is wanted. False: it cannot be set.
using Typesetter = bool (*)(std::string_view text, Font font, float size, bool painted,
                            Lettering& out);
// For window and pictures, both of one thread. Null: there is none.
void use_typesetter(Typesetter typesetter);
bool typeset(std::string_view text, Font font, float size, bool painted, Lettering& out);

}  // namespace netsplit::picture
