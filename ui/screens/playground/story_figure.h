// A playground as a figure: its picture, one sentence, the next useful move and the remedy.
#pragma once

#include "ui/screens/playground/story_stage.h"

namespace netsplit::ui {

// Draws the whole window, and carries out what the reader does.
void draw_story_figure(Workspace& workspace, const Story& story, StoryStage& stage,
                       const Rect& window);

// Makes the next move that a reader would make, if there is one now. Returns false at the end.
bool continue_story_figure(Workspace& workspace, const Story& story);

}  // namespace netsplit::ui
