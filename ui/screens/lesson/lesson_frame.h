// The parts that lessons, playgrounds and challenges share: their layout, time line and cards.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "ui/screens/lesson/next_action.h"
#include "ui/toolkit/widgets.h"
#include "ui/workspace/scene.h"

namespace netsplit::ui {

struct Workspace;

inline constexpr float large_type = 1.24f;  // makes body type 16 px

struct LessonPlaces {
  Rect header, stage, text, buttons;
  bool compact = false;

  // Where the buttons are drawn, inside their region.
  Rect button_row() const;
};

// The text stands beside the stage, or below it in an upright window.
LessonPlaces lesson_places(const Scene& scene, const Rect& window, float text_height,
                           bool text_only);

// These three return the command that the reader gave, or nothing.
// The bar says "Lesson 3 of 20" for a lesson of the course or its closing stage.
std::string draw_lesson_top_bar(Workspace& workspace, const LessonPlaces& at);
std::string draw_page_buttons(Controls& controls, const LessonPlaces& at, bool can_go_back,
                              const NextAction& next);
// The keys of a slide show, so that a presenter's remote control works.
std::string page_keys(Scene& scene, const Controls& controls, const NextAction& next);

// The track and the clock. The run is known up to `reached_us`. Returns the time that the reader
// points at while pressing the track.
std::optional<Time> draw_time_track(const Scene& scene, Controls& controls, const Rect& rect,
                                    Time reached_us, Time length_us);

void draw_lesson_card(Column& column, Icon icon, ImU32 ink, std::string_view title,
                      std::string_view text);

}  // namespace netsplit::ui
