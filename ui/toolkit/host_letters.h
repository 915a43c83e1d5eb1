// What the host sets (core/report/picture/lettering.h), as glyphs of Dear ImGui, which itself
// neither joins letters nor writes from right to left.
#pragma once

#include <string_view>

#include "core/report/picture/picture.h"

namespace netsplit::ui {

// The font that was added last takes from the host what it lacks. `box`: its size in Dear ImGui's
// sense, in ems.
void add_host_letters(picture::Font font, float box);

// The text for Dear ImGui to measure or draw: each joined piece is one private letter, whose glyph
// is all of it. Good until the next call.
std::string_view as_glyphs(std::string_view text);

}  // namespace netsplit::ui
