// What the lesson's present step speaks of, marked where it is drawn.
#pragma once

#include <string_view>

#include "ui/toolkit/widgets.h"

namespace netsplit::ui {

struct Scene;
struct Playback;

// A panel's heading, marked when the step points at the panel ("clients"); the column then knows
// where.
void panel_heading(const Scene& scene, Column& column, std::string_view panel,
                   std::string_view text, std::string_view aside = {});
// Scrolls to the panel that the step points at, once, when the step begins.
// Requires: inside the column's region.
void bring_into_view(Playback& playback, const Column& column);
// A bar at the left edge of what a panel shows.
void draw_lesson_bar(Surface surface, const Rect& rect);

}  // namespace netsplit::ui
