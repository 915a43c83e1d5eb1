// A slider with a few positions, and an on/off switch.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "ui/toolkit/widgets.h"

namespace netsplit::ui {

struct SliderResult {
  std::size_t shown = 0;  // follows the pointer during a drag
  bool chosen = false;    // the drag ended at another position, or Enter moved to the next one
};

enum class Notches : std::uint8_t { hidden, drawn };

// Requires: position < count.
SliderResult notched_slider(Controls& controls, std::string_view name, const Rect& rect,
                            std::size_t count, std::size_t position,
                            Notches notches = Notches::hidden);

// The switch is at the left end of `rect`, followed by the label. True when it was pressed.
bool switch_control(Controls& controls, std::string_view name, const Rect& rect, bool on,
                    std::string_view label = {}, bool enabled = true);
float switch_width();

}  // namespace netsplit::ui
