// Saves the player's attempt at each built-in challenge, so that opening another run loses nothing.
#pragma once

namespace netsplit::ui {

struct ChallengePlay;
struct Workspace;

// Both functions do nothing unless the challenge is a built-in one.
void save_draft(Workspace& workspace, const ChallengePlay& play);
void discard_draft(Workspace& workspace, const ChallengePlay& play);

// Whether the player has a draft of the open challenge that differs from the attempt shown, as
// after opening somebody else's link.
bool has_different_draft(Workspace& workspace, const ChallengePlay& play);

}  // namespace netsplit::ui
