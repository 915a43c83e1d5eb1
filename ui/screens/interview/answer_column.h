// The column of the interview screen in which the candidate reads the task and builds the answer.
#pragma once

#include <string>

#include "ui/screens/challenge/challenge_text.h"
#include "ui/screens/interview/interview_play.h"
#include "ui/toolkit/widgets.h"

namespace netsplit::ui {

ButtonFlow interview_flow(const Workspace& workspace);

void draw_answer_column(Workspace& workspace, const InterviewState& state, Column& column);

// Draws a paragraph, and adds it to the text view.
void draw_spoken_text(Workspace& workspace, Column& column, Type type, ImU32 ink,
                      std::string_view text);

}  // namespace netsplit::ui
