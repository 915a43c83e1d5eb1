// What the player does in the challenge view, and how that view is opened and left.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/scenario/challenge.h"

namespace netsplit::ui {

struct Workspace;

// Opens the challenge view on a challenge, or on somebody's attempt at one. An attempt without a
// cursor is taken for a solution, and is verified at once.
// Errors: the challenge is invalid; nothing changes then.
Status start_challenge(Workspace& workspace, const Scenario& attempt,
                       std::optional<Time> cursor_us = {});
// The run stays open as an ordinary scenario.
void leave_challenge(Workspace& workspace);

// The command `challenge`, whose arguments docs/window-commands.md lists.
Status act_in_challenge(Workspace& workspace, std::string_view action);
// Returns true if the challenge view has carried out another command. A command that belongs to the
// lab opens the lab.
bool intercept_command(Workspace& workspace, std::string_view name, std::string_view argument);

bool has_editable_code(const Workspace& workspace);
// Replaces the script of a fix-it attempt. Errors: the script is invalid or not allowed.
Status change_attempt_code(Workspace& workspace, const std::string& source);

// The scenario that a link or a file holds of the attempt.
Scenario shared_attempt(const Workspace& workspace);

// Takes the result of the searches, and records a success.
void follow_challenge(Workspace& workspace);

}  // namespace netsplit::ui
