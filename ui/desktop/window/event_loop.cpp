#include "ui/desktop/window/event_loop.h"

#include <GLFW/glfw3.h>
#include <imgui.h>
#include <imgui_impl_glfw.h>
#include <imgui_impl_opengl3.h>

#include <algorithm>
#include <string>
#include <utility>

namespace netsplit::ui {

void draw_frame(GLFWwindow* window, Desktop& desktop, double dt_s) {
  ImGui_ImplOpenGL3_NewFrame();
  ImGui_ImplGlfw_NewFrame();
  ImGui::NewFrame();
  desktop.frame(dt_s);
  ImGui::Render();
  int width = 0;
  int height = 0;
  glfwGetFramebufferSize(window, &width, &height);
  const ImVec4 ground = ImGui::ColorConvertU32ToFloat4(palette().ground);
  glViewport(0, 0, width, height);
  glClearColor(ground.x, ground.y, ground.z, 1);
  glClear(GL_COLOR_BUFFER_BIT);
  ImGui_ImplOpenGL3_RenderDrawData(ImGui::GetDrawData());
}

void run_event_loop(GLFWwindow* window, Desktop& desktop) {
  constexpr double poll_interval_s = 0.2;
  glfwSetWindowUserPointer(window, &desktop);
  glfwSetDropCallback(window, [](GLFWwindow* target, int count, const char** paths) {
    if (count > 0) static_cast<Desktop*>(glfwGetWindowUserPointer(target))->drop(paths[0]);
  });
  double last_s = glfwGetTime();
  float shown_scale = scale();
  std::string shown_title;
  while (!desktop.is_closed()) {
    if (desktop.animating()) {
      glfwPollEvents();
    } else {
      desktop.needs_polling() ? glfwWaitEventsTimeout(poll_interval_s) : glfwWaitEvents();
      last_s = glfwGetTime();
    }
    if (glfwWindowShouldClose(window) != 0) {
      glfwSetWindowShouldClose(window, GLFW_FALSE);
      desktop.request_close();
      if (desktop.is_closed()) return;
      if (glfwGetWindowAttrib(window, GLFW_ICONIFIED) != 0) glfwRestoreWindow(window);
    }
    desktop.poll();
    float density = 1;
    glfwGetWindowContentScale(window, &density, nullptr);
    int window_width = 1;
    int pixel_width = 1;
    glfwGetWindowSize(window, &window_width, nullptr);
    int pixel_height = 1;
    glfwGetFramebufferSize(window, &pixel_width, &pixel_height);
    if (pixel_width == 0) {  // minimized
      glfwWaitEventsTimeout(poll_interval_s);
      continue;
    }
    const float wanted =
        density * static_cast<float>(window_width) / static_cast<float>(pixel_width);
    const float zoom =
        desktop.app().zoom(static_cast<float>(pixel_width) / std::max(wanted, 0.5f),
                           static_cast<float>(pixel_height) / std::max(wanted, 0.5f));
    if (wanted > 0.5f && wanted * zoom != shown_scale) {
      shown_scale = wanted * zoom;
      load_fonts(wanted, zoom);
    }
    const double now_s = glfwGetTime();
    draw_frame(window, desktop, now_s - last_s);
    last_s = now_s;
    glfwSwapBuffers(window);
    if (std::string title = desktop.title(); title != shown_title) {
      shown_title = std::move(title);
      glfwSetWindowTitle(window, shown_title.c_str());
    }
  }
}

}  // namespace netsplit::ui
