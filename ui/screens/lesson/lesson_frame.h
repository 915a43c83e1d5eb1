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

// The text stands beside the stage, or below it in an upright window. This also sets the scene's
// places.
LessonPlaces lesson_places(Scene& scene, const Rect& window, float text_height, bool text_only);

// The bar says "Lesson 3 of 20" for a lesson of the course or its closing stage.
void draw_lesson_top_bar(Workspace& workspace, const LessonPlaces& at);
void draw_page_buttons(Workspace& workspace, const LessonPlaces& at, bool can_go_back,
                       const NextAction& next);
// The keys of a slide show, so that a presenter's remote control works.
void page_keys(Workspace& workspace, const NextAction& next);

// The track and the clock. The run is known up to `reached_us`. Returns the time that the reader
// points at while pressing the track.
std::optional<Time> draw_time_track(const Scene& scene, Controls& controls, const Rect& rect,
                                    Time reached_us, Time length_us);

void draw_titled_card(Column& column, Icon icon, ImU32 ink, std::string_view title,
                      std::string_view text);
// The room that such a card takes if its title has one line.
float titled_card_height(float width, std::string_view text);
// The same card in large type.
void draw_lesson_card(Column& column, Icon icon, ImU32 ink, std::string_view title,
                      std::string_view text);

}  // namespace netsplit::ui
