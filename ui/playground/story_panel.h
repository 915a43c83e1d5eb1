// The side panel of a playground: its goals, its status, its suggestions and a few settings.
#pragma once

#include <string>

#include "ui/playground/story.h"

namespace netsplit::ui {

// Returns the command that the user gave, or nothing.
std::string draw_story_panel(Workspace& workspace, const Story& story, Column& column,
                             bool compact);
void write_story(JsonBuilder& out, Workspace& workspace, const Story& story);

}  // namespace netsplit::ui
