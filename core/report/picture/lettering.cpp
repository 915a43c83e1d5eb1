#include "core/report/picture/lettering.h"

namespace netsplit::picture {
namespace {

Typesetter current_typesetter = nullptr;

bool is_between(int letter, int first, int last) { return letter >= first && letter <= last; }

int next_letter(std::string_view text, std::size_t& at) {
  constexpr int damaged = 0xFFFD;
  const auto lead = static_cast<unsigned char>(text[at++]);
  if (lead < 0x80) return lead;
  if (lead < 0xC2) return damaged;
  int more = lead >= 0xF0 ? 3 : lead >= 0xE0 ? 2 : 1;
  int letter = lead & (63 >> more);
  for (; more > 0; --more) {
    if (at == text.size() || (text[at] & 0xC0) != 0x80) return damaged;
    letter = letter << 6 | (text[at++] & 63);
  }
  return letter;
}

// The scripts from Hebrew to those of South-East Asia, their presentation forms, and the joiners.
// Also what Dear ImGui cannot be given as a letter: private ones, and those beyond 16 bits.
bool joins(int letter) {
  return is_between(letter, 0x0590, 0x1CFF) || is_between(letter, 0x200C, 0x200D) ||
         is_between(letter, 0xE000, 0xFEFF) || letter > 0xFFFF;
}

// Spaces, digits and punctuation; no brackets, which would be turned round.
bool stands_between_words(int letter) {
  return is_between(letter, ' ', '\'') || is_between(letter, ',', ';') || letter == '?' ||
         letter == '_';
}

}  // namespace

bool runs_right_to_left(int letter) {
  return is_between(letter, 0x0590, 0x08FF) || is_between(letter, 0xFB1D, 0xFDFF) ||
         is_between(letter, 0xFE70, 0xFEFC);
}

Piece take_piece(std::string_view& text) {
  std::size_t end = 0;
  const int first = next_letter(text, end);
  const bool is_joined = joins(first);
  const bool leftward = runs_right_to_left(first);
  bool in_word = true;  // the number of a node belongs to its name
  for (std::size_t at = end; is_joined && at < text.size();) {
    const int letter = next_letter(text, at);
    const bool belongs = joins(letter);
    if (!belongs && !(leftward && stands_between_words(letter))) break;
    in_word = belongs || (in_word && letter != ' ');
    if (belongs || (in_word && is_between(letter, '0', '9'))) end = at;
  }
  const Piece piece{{text.data(), end}, first, is_joined};
  text.remove_prefix(end);
  return piece;
}

void use_typesetter(Typesetter typesetter) { current_typesetter = typesetter; }

bool typeset(std::string_view text, Font font, float size, bool painted, Lettering& out) {
  // Of ASCII the built-in fonts lack control characters alone.
  if (current_typesetter == nullptr || text.size() < 2) return false;
  return current_typesetter(text, font, size, painted, out);
}

}  // namespace netsplit::picture
