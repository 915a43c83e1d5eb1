// Saves the player's attempt at each built-in challenge, so that opening another run loses nothing.
#pragma once

#include <string>

namespace netsplit::ui {

struct Workspace;

// Both functions act on the open challenge, and do nothing unless it is a built-in one.
void save_draft(Workspace& workspace);
void discard_draft(Workspace& workspace);

// Whether the player has a draft of the open challenge that differs from the attempt shown, as
// after opening somebody else's link.
bool has_different_draft(Workspace& workspace);

// Opens a challenge with the player's draft. Returns false if there is no draft that can be opened.
bool open_draft(Workspace& workspace, const std::string& id);

}  // namespace netsplit::ui
