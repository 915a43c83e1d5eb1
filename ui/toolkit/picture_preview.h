// Draws a picture on the screen, from the same shapes that its file will have.
#pragma once

#include "core/report/picture/picture.h"
#include "ui/toolkit/draw.h"

namespace netsplit::ui {

// The picture is scaled to fit the rectangle, and is centred at its top.
void draw_picture_preview(ImDrawList* list, const picture::Picture& picture, const Rect& rect);

}  // namespace netsplit::ui
