// The commands that list the saved attempts, and choose one of them.
#pragma once

#include <string_view>

#include "core/base/result.h"
#include "ui/workspace/attempts.h"

namespace netsplit::ui {

// Whether this argument of the command `challenge` opens a saved attempt.
bool chooses_attempt(std::string_view verb);
// Closes the list of attempts. Requires: chooses_attempt(verb). Errors: there is no such attempt.
Result<Attempt> chosen_attempt(Workspace& workspace, std::string_view verb, std::string_view value);
// Opens the list of attempts.
Status show_attempts(Workspace& workspace);

}  // namespace netsplit::ui
