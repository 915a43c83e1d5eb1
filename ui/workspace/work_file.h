// All of the user's work as one file: the saved session, and the designs of the host's editor.
// docs/formats.md describes the file.
#pragma once

#include <string_view>

#include "core/base/result.h"

namespace netsplit::ui {

struct Workspace;

// SavedSession::work is more than the address of a library experiment.
bool holds_own_run(std::string_view work);

bool is_work_file(std::string_view text);
Status save_work_file(Workspace& workspace);
// Adds the file's work to the user's, and deletes nothing.
// Errors: the file is damaged or from a newer version; nothing changes then.
Status restore_work_file(Workspace& workspace, std::string_view text, std::string_view name);

}  // namespace netsplit::ui
