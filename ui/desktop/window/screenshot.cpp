#include "ui/desktop/window/screenshot.h"

#include <GLFW/glfw3.h>
#include <imgui.h>

#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <string>
#include <vector>

#include "core/base/platform/files.h"
#include "core/base/time.h"
#include "core/report/picture/picture.h"
#include "ui/desktop/window/event_loop.h"

namespace netsplit::ui {
namespace {

std::vector<std::uint8_t> read_pixels(int width, int height) {
  const auto stride = static_cast<std::size_t>(width) * 3;
  std::vector<std::uint8_t> upside_down(stride * static_cast<std::size_t>(height));
  glPixelStorei(GL_PACK_ALIGNMENT, 1);
  glReadPixels(0, 0, width, height, GL_RGB, GL_UNSIGNED_BYTE, upside_down.data());
  std::vector<std::uint8_t> pixels;
  pixels.reserve(upside_down.size());
  for (int row = height - 1; row >= 0; --row) {
    const auto from =
        upside_down.begin() + static_cast<std::ptrdiff_t>(static_cast<std::size_t>(row) * stride);
    pixels.insert(pixels.end(), from, from + static_cast<std::ptrdiff_t>(stride));
  }
  return pixels;
}

}  // namespace

int take_screenshot(GLFWwindow* window, Desktop& desktop, const Options& options) {
  App& app = desktop.app();
  if (!options.at.empty()) {
    const Result<Time> at = parse_duration(options.at);
    if (!at) {
      std::fprintf(stderr, "--at: %s\n", at.error().c_str());
      return 2;
    }
    app.command("seek", std::to_string(at.value()));
  }
  const auto fit_zoom = [&] {
    int width = 0;
    int height = 0;
    glfwGetFramebufferSize(window, &width, &height);
    const float css = density();
    const float zoom = app.zoom(static_cast<float>(width) / css, static_cast<float>(height) / css);
    if (zoom * css != scale()) load_fonts(css, zoom);
  };
  fit_zoom();
  // Commands may name what only a drawn frame knows, and what they change takes one to show.
  for (int i = 0; i < 2; ++i) draw_frame(window, desktop, 0);
  // A picture shows the moment that was asked for.
  const auto arrive = [&] {
    while (app.seeking()) draw_frame(window, desktop, 0);
  };
  arrive();
  for (const std::string& command : options.commands) {
    if (command == "wait_for_check") {
      while (app.checking()) {
        glfwWaitEventsTimeout(0.1);
        draw_frame(window, desktop, 0);
      }
    } else if (command.starts_with("wait:")) {
      const double wait_s = std::strtod(command.c_str() + 5, nullptr);
      for (double waited_s = 0; waited_s < wait_s; waited_s += 1.0 / 60)
        draw_frame(window, desktop, 1.0 / 60);
    } else if (command.starts_with("mouse:")) {
      float x = 0;
      float y = 0;
      std::sscanf(command.c_str() + 6, "%f,%f", &x, &y);
      ImGui::GetIO().AddMousePosEvent(x * density(), y * density());
      draw_frame(window, desktop, 0);
    } else if (command == "press" || command == "release" || command == "right") {
      const int button = command == "right" ? 1 : 0;
      ImGui::GetIO().AddMouseButtonEvent(button, command != "release");
      draw_frame(window, desktop, 0);
      if (command == "right") ImGui::GetIO().AddMouseButtonEvent(1, false);
    } else {
      app.command(command);
      fit_zoom();
    }
    draw_frame(window, desktop, 0);
  }
  arrive();
  for (int i = 0; i < 3; ++i) draw_frame(window, desktop, 0);
  if (options.mirror) std::printf("%s\n", app.mirror().c_str());
  if (options.screenshot.empty()) return 0;
  int width = 0;
  int height = 0;
  glfwGetFramebufferSize(window, &width, &height);
  const auto bytes = picture::to_png({width, height, read_pixels(width, height)});
  const Status written =
      bytes ? platform::write_file(options.screenshot, bytes.value()) : Status(bytes.failure());
  if (written) return 0;
  std::fprintf(stderr, "%s\n", written.error().c_str());
  return 1;
}

}  // namespace netsplit::ui
