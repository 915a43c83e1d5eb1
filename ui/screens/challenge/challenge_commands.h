// What the player does in the challenge screen.
#pragma once

#include <string>
#include <string_view>

#include "ui/screens/challenge/challenge_play.h"
#include "ui/workspace/screen.h"

namespace netsplit::ui {

// Fills a new `play`, and puts the attempt on the stage.
// Requires: the challenge is valid, and its staged scenario is the open run.
void begin_attempt(Workspace& workspace, ChallengePlay& play, const to::Challenge& opened);

// The command `challenge`, whose arguments docs/window-commands.md lists.
Status act_in_challenge(Workspace& workspace, ChallengePlay& play, std::string_view action);

Error refusal_in_challenge();
bool has_editable_code(const Workspace& workspace, const ChallengePlay& play);
// Replaces the script of a fix-it attempt. Errors: the script is invalid or not allowed.
Status change_attempt_code(Workspace& workspace, ChallengePlay& play, const std::string& source);

// The scenario that a link or a file holds of the attempt.
Scenario shared_attempt(const ChallengePlay& play);

// Takes the result of the searches, and records a success.
void follow_challenge(Workspace& workspace, ChallengePlay& play);

}  // namespace netsplit::ui
