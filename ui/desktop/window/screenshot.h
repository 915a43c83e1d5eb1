// --screenshot and --mirror: one state of a hidden window, after the commands of --do.
#pragma once

#include "ui/desktop/desktop.h"
#include "ui/desktop/options.h"

struct GLFWwindow;

namespace netsplit::ui {

// Returns the program's exit status.
int take_screenshot(GLFWwindow* window, Desktop& desktop, const Options& options);

}  // namespace netsplit::ui
