// The parts of a link's view that describe the lab's status and its space-time diagram. Each
// `restore` function works as Screen::restore does.
#pragma once

#include "ui/workspace/scene.h"

namespace netsplit::ui {

// The status and the diagram also report what was simulated beyond the cursor, such as a violation
// that follows. The receiver therefore simulates as many steps as the sender did.
void describe_simulated_part(const Scene& scene, LinkView& view);
bool restore_simulated_part(Scene& scene, LinkView& view);

// The axis, the zoom, the lines and the heartbeats, where they differ from the defaults.
void describe_diagram(const Scene& scene, LinkView& view);
void restore_diagram(Scene& scene, LinkView& view);

}  // namespace netsplit::ui
