// Turns any layout of regions and controls into a picture, so that a preview, a still picture and a
// saved file come from the same code as the window.
#pragma once

#include <functional>

#include <imgui.h>

#include "core/report/picture/picture.h"

namespace netsplit::ui {

// Calls `draw` in an ImGui context of its own, which has this size in pixels and receives no input.
// Only what is drawn through a Surface is recorded. Requires: the current context has the fonts.
picture::Picture record_screen(ImVec2 size, const std::function<void()>& draw);

bool is_recording_screen();
// The picture that stands in for the list during record_screen(). Null if the list is null.
picture::Picture* recorded_layer(const ImDrawList* list);

// Something that is being recorded would show all of its contents only at this many times its width
// and height.
void request_larger_recording(ImVec2 factors);
// The largest factors that were requested during the last recording; at least 1.
ImVec2 requested_recording_growth();

}  // namespace netsplit::ui
