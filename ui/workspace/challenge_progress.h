// The scores of the solved challenges, as a file for a teacher.
#pragma once

namespace netsplit::ui {

struct Workspace;

// Saves the scores and the solution links as CSV.
void export_progress(Workspace& workspace);

}  // namespace netsplit::ui
