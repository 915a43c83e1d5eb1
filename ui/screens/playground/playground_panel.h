// The side panel of a playground: its goals, its status, its suggestions and a few settings.
#pragma once

#include <optional>
#include <string>

#include "ui/screens/playground/next_move.h"

namespace netsplit::ui {

void draw_playground_panel(Workspace& workspace, const PlaygroundState& state, Column& column,
                           bool compact);
void write_next_move(JsonBuilder& out, const std::optional<StageAction>& move);
void write_playground(JsonBuilder& out, Workspace& workspace, const PlaygroundState& state);

}  // namespace netsplit::ui
