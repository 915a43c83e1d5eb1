// Saves the player's attempt at each built-in challenge, so that opening another run loses nothing.
#pragma once

#include <optional>

#include "core/library/share_link.h"

namespace netsplit::ui {

struct ChallengePlay;
struct Workspace;

// Both functions do nothing unless the challenge is a built-in one.
void save_draft(Workspace& workspace, const ChallengePlay& play);
void discard_draft(Workspace& workspace, const ChallengePlay& play);

// The player's draft of the open challenge, if it differs from this attempt. The draft differs from
// the attempt shown after opening a link, and after an edit in another tab.
std::optional<ShareLink> different_draft(Workspace& workspace, const ChallengePlay& play,
                                         const Setup& attempt);

ShareLink current_attempt(const Workspace& workspace, const ChallengePlay& play);
// ChallengePlay::previous is saved beside the draft, so that it outlasts a reload.
void set_previous_attempt(Workspace& workspace, ChallengePlay& play,
                          std::optional<ShareLink> attempt);
void load_previous_attempt(Workspace& workspace, ChallengePlay& play);

}  // namespace netsplit::ui
