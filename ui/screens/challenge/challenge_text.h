// The column beside the challenge's stage: the goal, the result, the tools and the hints.
#pragma once

#include <span>
#include <string>

#include "ui/screens/challenge/challenge_page.h"
#include "ui/toolkit/widgets.h"

namespace netsplit::ui {

// Buttons side by side, in as many lines as they need.
struct ButtonFlow {
  float side = 0;  // the height, and the least width
  float gap = 0;
  std::string spoken_prefix = {};  // the text view puts it before each label
};

void draw_button_flow(Workspace& workspace, Column& column,
                      std::span<const ChallengeButton> buttons, const ButtonFlow& flow);
// The last button is the main one, and takes the rest of the row.
void draw_main_buttons(Workspace& workspace, std::span<const ChallengeButton> buttons,
                       const Rect& row, float width_min, bool ignores_press = false);

// `compact` is for phones and small frames. With `lists_steps`, the text includes the steps of a
// diagram that has no room.
void draw_challenge_text(Workspace& workspace, const ChallengePage& page, Column& column,
                         bool compact, bool lists_steps);
void draw_challenge_parameters(Workspace& workspace, const ChallengePage& page, Column& column,
                               bool compact);
void draw_challenge_rules(Workspace& workspace, const ChallengePage& page, Column& column,
                          bool compact);

}  // namespace netsplit::ui
