// The side panel of a playground: its goals, its status, its suggestions and a few settings.
#pragma once

#include <optional>
#include <string>

#include "ui/screens/playground/next_move.h"

namespace netsplit::ui {

// Returns the command that the user gave, or nothing.
std::string draw_story_panel(Workspace& workspace, const Story& story, Column& column,
                             bool compact);
void write_next_move(JsonBuilder& out, const std::optional<StageAction>& move);
void write_story(JsonBuilder& out, Workspace& workspace, const Story& story);

}  // namespace netsplit::ui
