// The card that compares the vector clocks of two events, entry by entry.
#pragma once

#include "ui/workspace/playback.h"

namespace netsplit::ui {

// Compares the selected event with the one under the pointer, or else with the second selected one.
// Draws nothing unless the selected event has a vector clock. Requires: outside of any region.
void vector_comparison_card(Playback& playback, EventIndex pointed_at);

}  // namespace netsplit::ui
