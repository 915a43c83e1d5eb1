// Short SVG path data. Paths are most of an article's bytes.
#pragma once

#include <span>
#include <string>

#include "core/report/picture/picture.h"

namespace netsplit::ui {

// Rounded to a tenth of a pixel.
std::string svg_number(float value);

// One `d` attribute for all the items. A polyline that follows a circle becomes arcs.
// Requires: the items are paths.
std::string svg_path_data(std::span<const picture::Item> paths);

}  // namespace netsplit::ui
