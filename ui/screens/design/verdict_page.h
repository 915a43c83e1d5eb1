// A design's verdict: what holds, what was tried at each call, and what was not tried.
#pragma once

#include <string>

#include "ui/screens/design/design_loop.h"
#include "ui/screens/design/design_notice.h"

namespace netsplit::ui {

// The verdict in one line, with its sign. Requires: the loop has a verdict.
DesignNotice verdict_headline(const Workspace& workspace, const DesignLoop& loop);

// Requires: the loop has a verdict.
void verdict_page(Workspace& workspace, const DesignLoop& loop, const Rect& rect);

}  // namespace netsplit::ui
