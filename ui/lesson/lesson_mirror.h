// The lesson's part of the window's JSON mirror (ui/accessibility.h).
#pragma once

#include "ui/toolkit/json_builder.h"
#include "ui/workspace/scene.h"

namespace netsplit::ui {

// Adds the member "lesson" to the open object, if the scenario has a lesson or a closing stage.
void write_lesson(JsonBuilder& out, const Scene& scene);

}  // namespace netsplit::ui
