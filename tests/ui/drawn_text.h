// Reads the text of the last frame back from Dear ImGui's triangles, whoever drew it.
#pragma once

#include <imgui.h>
#include <imgui_internal.h>

#include <cmath>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace netsplit::ui {

// Consecutive glyphs on one baseline.
struct DrawnText {
  std::string text;
  ImRect bounds;  // of its ink
  ImRect clip;
  std::string window;
};

class TextReader {
 public:
  static std::vector<DrawnText> read_frame() {
    TextReader reader;
    for (const ImDrawList* list : ImGui::GetDrawData()->CmdLists) {
      for (const ImDrawCmd& command : list->CmdBuffer) reader.read_command(*list, command);
    }
    return std::move(reader.texts_);
  }

 private:
  TextReader() {
    auto& fonts = ImGui::GetIO().Fonts->Builder->BakedPool;
    for (int i = 0; i < fonts.Size; ++i) {
      if (fonts[i].WantDestroy) continue;
      for (const ImFontGlyph& glyph : fonts[i].Glyphs) {
        if (glyph.Visible) glyphs_[{glyph.U0, glyph.V0}] = {&glyph, fonts[i].Size};
      }
    }
  }

  // A glyph is two triangles, whose first and third vertices are its opposite corners.
  void read_command(const ImDrawList& list, const ImDrawCmd& command) {
    const auto vertex = [&](unsigned index) -> const ImDrawVert& {
      const unsigned number = list.IdxBuffer[static_cast<int>(command.IdxOffset + index)];
      return list.VtxBuffer[static_cast<int>(command.VtxOffset + number)];
    };
    const ImVec2 solid = ImGui::GetFontTexUvWhitePixel();
    bool continues = false;
    ImVec2 pen;
    for (unsigned i = 0; i + 2 < command.ElemCount; i += 3) {
      const ImDrawVert& corner = vertex(i);
      const bool is_solid = corner.uv.x == solid.x && corner.uv.y == solid.y;
      const auto found = is_solid ? glyphs_.end() : glyphs_.find({corner.uv.x, corner.uv.y});
      if (found == glyphs_.end()) {
        continues = false;
        continue;
      }
      const auto& [glyph, size] = found->second;
      const ImRect ink(corner.pos, vertex(i + 2).pos);
      const ImVec2 origin(ink.Min.x - glyph->X0, ink.Min.y - glyph->Y0);
      const float gap = origin.x - pen.x;
      if (!continues || std::abs(origin.y - pen.y) > 0.5f || gap < -1.5f || gap > size * 0.7f)
        texts_.push_back({{}, ink, command.ClipRect, list._OwnerName});
      else if (gap > size * 0.15f)
        texts_.back().text += ' ';
      char letter[5] = {};
      ImTextCharToUtf8(letter, glyph->Codepoint);
      texts_.back().text += letter;
      texts_.back().bounds.Add(ink);
      pen = {origin.x + glyph->AdvanceX, origin.y};
      continues = true;
      i += 3;
    }
  }

  std::map<std::pair<float, float>, std::pair<const ImFontGlyph*, float>> glyphs_;
  std::vector<DrawnText> texts_;
};

}  // namespace netsplit::ui
