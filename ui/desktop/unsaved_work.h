// Decides whether the user has changed the open run in a way that is worth a question.
#pragma once

#include <optional>

#include "core/scenario/scenario.h"

namespace netsplit::ui {

struct Workspace;

// The scenario that holds the user's work. Nothing while the window shows something else: a lesson,
// a counterexample, or a built-in challenge, whose attempt is saved automatically.
std::optional<Scenario> work_shown(const Workspace& workspace);

// Playing a live run and doing a lesson's tasks are not changes. Another seed or layout is a change
// only to a file.
bool has_changes(const Scenario& saved, Scenario work, bool is_file);

}  // namespace netsplit::ui
