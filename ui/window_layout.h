// Where the regions of the window stand, for every size of it: a large screen, a laptop, a phone
// held upright or on its side, and a small frame in another page.
#pragma once

#include "ui/workspace/scene.h"

namespace netsplit::ui {

// How high the diagram below the network is in a window of this height.
float usual_time(float height);
// The same of the left column's width.
float usual_left(const Scene& scene, float width);

// The same of the right column's width.
float usual_right(const Scene& scene, float width);

Places arrange(const Scene& scene, float width, float height);

// How much larger everything is drawn in a window of so many CSS pixels: on very large screens
// people sit further away.
float zoom_for(TextSize size, float width_css, float height_css);

}  // namespace netsplit::ui
