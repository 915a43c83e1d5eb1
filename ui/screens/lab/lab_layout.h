// Where the regions of the lab stand, for every size of the window: a large screen, a laptop, a
// phone held upright or on its side, and a small frame in another page.
#pragma once

#include "ui/screens/lab/lab_state.h"
#include "ui/workspace/scene.h"

namespace netsplit::ui {

// How high the diagram below the network is in a window of this height.
float usual_time(float height);
// The same of the left column's width.
float usual_left(const Scene& scene, float width);

// The same of the right column's width.
float usual_right(const Scene& scene, float width);

Places arrange(const Scene& scene, const LabState& lab, float width, float height);

}  // namespace netsplit::ui
