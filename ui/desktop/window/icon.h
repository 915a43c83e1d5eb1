// The window's icon, painted from web/icon.svg.
#pragma once

struct GLFWwindow;

namespace netsplit::ui {

// Does nothing on macOS and Wayland, where the icon comes from the app bundle or the launcher.
void set_icon(GLFWwindow* window);

}  // namespace netsplit::ui
