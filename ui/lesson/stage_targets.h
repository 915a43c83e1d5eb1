// What a click on the lesson's network does.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "ui/network/drawing.h"
#include "ui/toolkit/widgets.h"
#include "ui/workspace/scene.h"

namespace netsplit::ui {

// Where a node, link or message can be clicked. `index` is its position in the scene's `moment`.
std::optional<Rect> target_rect(const Scene& scene, ToolTarget kind, std::size_t index);

// Offers the targets of the step's task, or the fault tools of a closing stage. A click on another
// node or message selects it, which shows its whole label. Returns the command that the reader
// gave, or nothing. Requires: the network was drawn into the current region.
std::string draw_stage_targets(Scene& scene, Controls& controls, const NetworkDrawing& network);

}  // namespace netsplit::ui
