// What the window shows, as JSON text, for readers who do not see it: the page's HTML mirror,
// screen readers and tests.
#pragma once

#include "ui/toolkit/json_builder.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

// Adds members to the object that `out` has open.
void write_ui_state(JsonBuilder& out, const Workspace& workspace);

// The feed, the switches and the suggestions.
void write_live_state(JsonBuilder& out, Workspace& workspace);

// The sentences of the sequence diagram, while it is open.
void write_sequence_state(JsonBuilder& out, const Workspace& workspace);

}  // namespace netsplit::ui
