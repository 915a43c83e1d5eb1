#include "ui/toolkit/host_letters.h"

#include <imgui.h>
#include <imgui_internal.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <string>
#include <vector>

#include "core/report/picture/lettering.h"

namespace netsplit::ui {
namespace {

constexpr unsigned first_private = 0xE000;
constexpr std::size_t private_letters = 6400;
constexpr std::size_t pieces_kept = 1024;  // beyond it the next text begins anew

std::vector<std::string> joined_pieces;  // by private letter
std::array<float, 3> font_boxes;

bool load_host_glyph(ImFontAtlas* atlas, ImFontConfig* source, ImFontBaked* baked, void*,
                     ImWchar letter, ImFontGlyph* glyph, float* only_advance) {
  char bytes[5];
  ImTextCharToUtf8(bytes, letter);
  const unsigned piece = letter - first_private;
  const char* text = piece < joined_pieces.size() ? joined_pieces[piece].c_str() : bytes;
  const float density = baked->RasterizerDensity;
  const unsigned font = source->FontLoaderFlags;
  picture::Lettering set;
  if (!picture::typeset(text, static_cast<picture::Font>(font),
                        baked->Size * density / font_boxes[font], glyph != nullptr, set))
    return false;
  (glyph != nullptr ? glyph->AdvanceX : *only_advance) = set.advance / density;
  if (set.cover.empty()) return true;
  glyph->PackId = ImFontAtlasPackAddRect(atlas, set.width, set.height);
  if (glyph->PackId == ImFontAtlasRectId_Invalid) return false;
  glyph->X0 = static_cast<float>(set.left) / density;
  glyph->Y0 = static_cast<float>(set.top) / density + std::round(baked->Ascent);
  glyph->X1 = glyph->X0 + static_cast<float>(set.width) / density;
  glyph->Y1 = glyph->Y0 + static_cast<float>(set.height) / density;
  glyph->Visible = true;
  ImFontAtlasBakedSetFontGlyphBitmap(atlas, baked, source, glyph,
                                     ImFontAtlasPackGetRect(atlas, glyph->PackId), set.cover.data(),
                                     ImTextureFormat_Alpha8, set.width);
  return true;
}

unsigned private_letter(std::string_view piece) {
  unsigned at = 0;
  while (at < joined_pieces.size() && joined_pieces[at] != piece) ++at;
  if (at == private_letters) return IM_UNICODE_CODEPOINT_INVALID;
  if (at == joined_pieces.size()) joined_pieces.push_back(std::string(piece));
  return first_private + at;
}

void forget_pieces() {
  joined_pieces.clear();
  ImFontAtlas* atlas = ImGui::GetIO().Fonts;
  for (ImFont* font : atlas->Fonts) ImFontAtlasFontDiscardBakes(atlas, font, 0);
}

}  // namespace

void add_host_letters(picture::Font font, float box) {
  static ImFontLoader loader;
  loader.FontBakedLoadGlyph = load_host_glyph;
  ImFontConfig config;
  config.MergeMode = true;
  config.FontLoader = &loader;
  config.FontLoaderFlags = static_cast<unsigned>(font);
  font_boxes[config.FontLoaderFlags] = box;
  ImGui::GetIO().Fonts->AddFont(&config);
}

std::string_view as_glyphs(std::string_view text) {
  if (std::all_of(text.begin(), text.end(), [](unsigned char byte) { return byte < 0x80; }))
    return text;
  if (joined_pieces.size() > pieces_kept) forget_pieces();
  static std::string glyphs;
  glyphs.clear();
  for (std::string_view rest = text; !rest.empty();) {
    const picture::Piece piece = picture::take_piece(rest);
    char bytes[5];
    if (piece.is_joined) ImTextCharToUtf8(bytes, private_letter(piece.text));
    glyphs += piece.is_joined ? bytes : piece.text;
  }
  return glyphs;
}

}  // namespace netsplit::ui
