// What challenges and interview problems share to show whose attempt is open, and to open another.
#pragma once

#include <vector>

#include "ui/screens/challenge/challenge_text.h"
#include "ui/workspace/attempt_commands.h"

namespace netsplit::ui {

// `is_blank`: the shown attempt has nothing in it yet.
std::vector<ChallengeButton> earlier_attempt_buttons(const Workspace& workspace, bool is_blank);
// Says that the shown attempt came from a link, and offers to adopt it or to leave it.
void draw_shared_notice(Workspace& workspace, Column& column, const ButtonFlow& flow);

}  // namespace netsplit::ui
