// The picture of a playground's idea: an excerpt of the space-time diagram, or one data view.
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "ui/diagrams/space_time/drawing.h"
#include "ui/workspace/scene.h"

namespace netsplit::ui {

struct Period {
  Time from_us = 0;
  Time to_us = 0;
};

// The scene must be a playground in each of these.
// A playground with cards has a picture below its network only if it names one.
bool has_second_picture(const Scene& scene);
bool pictures_diagram(const Scene& scene);
// Null if the picture is the diagram, or if the run has no such view.
const viz::DataView* pictured_view(const Scene& scene);
std::string picture_title(const Scene& scene);
// The last seconds before the cursor, as many as fit a picture of this width.
Period recent_period(const Scene& scene, float width);
// `diagram` holds what is derived from this scene's run.
void draw_playground_picture(Scene& scene, SpaceTimeDrawing& diagram, Surface surface,
                             const Rect& rect, Period period);

// The library's playground as it looks after its first suggestion.
void draw_playground_thumbnail(const Scenario& playground, const Rect& rect);

}  // namespace netsplit::ui
