// Draws the cells of data views (core/run/data_view.h), in tables and in the space-time diagram.
#pragma once

#include <cstddef>
#include <string_view>

#include "core/run/data_view.h"
#include "ui/toolkit/draw.h"
#include "ui/toolkit/icons.h"

namespace netsplit::ui::cells {

// Each node has one colour: in its entry of a vector clock, its clock and its line in a plot.
ImU32 node_color(std::size_t index);
// `plain` is returned for Status::plain.
ImU32 ink(viz::Status status, ImU32 plain);
// The sign that accompanies the colour; Icon::none for plain and muted.
Icon sign(viz::Status status);
// The sign on a disc of the status's colour. Draws nothing for a status without a sign.
void draw_badge(Surface surface, ImVec2 center, float radius, viz::Status status);

// `text` is the cell's cell_text(). The width does not change while a countdown runs.
float width(const viz::Cell& cell, std::string_view text);
// Left-aligned and vertically centred in `rect`. Text that does not fit gets an ellipsis.
void draw(Surface surface, const Rect& rect, const viz::Cell& cell, std::string_view text,
          Time elapsed_us);
// A cell as a box that fills `rect`: an entry of a log or a queue, or a node of a tree.
void draw_box(Surface surface, const Rect& rect, const viz::Cell& cell, std::string_view text);

}  // namespace netsplit::ui::cells
