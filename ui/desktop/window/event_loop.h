// Draws frames into a GLFW window while something moves, and sleeps otherwise.
#pragma once

#include "ui/desktop/desktop.h"

struct GLFWwindow;

namespace netsplit::ui {

void draw_frame(GLFWwindow* window, Desktop& desktop, double dt_s);

// Returns when the user has closed the window.
void run_event_loop(GLFWwindow* window, Desktop& desktop);

}  // namespace netsplit::ui
