// A playground as a figure: its picture, one sentence, the next useful move and the remedy.
#pragma once

#include <optional>

#include "ui/screens/playground/next_move.h"
#include "ui/screens/playground/story_stage.h"

namespace netsplit::ui {

// Draws the whole window, and carries out what the reader does.
void draw_story_figure(Workspace& workspace, const Story& story, StoryStage& stage,
                       const Rect& window);

// Plays on, while the figure is paused on its way through the faults of its author.
std::optional<StageAction> authors_story_action(const Scene& scene);

// Makes the next move that a reader would make, if there is one now. Returns false at the end.
bool continue_story_figure(Workspace& workspace, const Story& story);

}  // namespace netsplit::ui
