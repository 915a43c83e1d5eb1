// Runs the verifications that "What would fix it?" and "What would break it?" wait for.
#pragma once

namespace netsplit::ui {

struct Workspace;

// Call this once in each frame. One job runs at a time.
void verify_what_if(Workspace& workspace);

}  // namespace netsplit::ui
