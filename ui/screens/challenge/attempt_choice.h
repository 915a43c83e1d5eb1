// What challenges and interview problems share to show whose attempt is open, and to open another.
#pragma once

#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "ui/screens/challenge/challenge_text.h"
#include "ui/workspace/attempts.h"

namespace netsplit::ui {

// Whether this argument of the command `challenge` opens a saved attempt.
bool chooses_attempt(std::string_view verb);
// Closes the list of attempts. Requires: chooses_attempt(verb). Errors: there is no such attempt.
Result<Attempt> chosen_attempt(Workspace& workspace, std::string_view verb, std::string_view value);
// Opens the list of attempts.
Status show_attempts(Workspace& workspace);

// `is_blank`: the shown attempt has nothing in it yet.
std::vector<ChallengeButton> earlier_attempt_buttons(const Workspace& workspace, bool is_blank);
// Says that the shown attempt came from a link, and offers to adopt it or to leave it.
void draw_shared_notice(Workspace& workspace, Column& column, const ButtonFlow& flow);

}  // namespace netsplit::ui
