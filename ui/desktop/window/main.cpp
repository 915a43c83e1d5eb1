// The desktop app's entry point, which creates the GLFW window.
#include <GLFW/glfw3.h>
#include <imgui.h>
#include <imgui_impl_glfw.h>
#include <imgui_impl_opengl3.h>

#include <cstdio>
#include <string>
#include <string_view>
#include <utility>

#include "core/base/platform/platform.h"
#include "core/library/library.h"
#include "core/report/picture/system_fonts.h"
#include "core/script/sandbox/sandbox.h"
#include "ui/analysis/frame_budget.h"
#include "ui/desktop/desktop.h"
#include "ui/desktop/file_dialog.h"
#include "ui/desktop/jobs.h"
#include "ui/desktop/options.h"
#include "ui/desktop/window/event_loop.h"
#include "ui/desktop/window/icon.h"
#include "ui/desktop/window/screenshot.h"

namespace netsplit::ui {
namespace {

int run_desktop(GLFWwindow* window, const Options& options) {
  const bool headless = options.is_headless();
  if (!headless) FrameBudget::clock = FrameBudget::real_time;
  Host host;
  host.jobs = jobs_in_threads(glfwPostEmptyEvent);
  host.prefers_light = options.theme == "light";
  host.reduced_motion = options.reduced_motion;
  host.touch = options.touch;
  host.language = options.language.empty() ? platform::system_language() : options.language;
  Desktop desktop(options, std::move(host), headless ? ShowFileDialog() : show_file_dialog);
  for (const std::string& error : library_errors()) std::fprintf(stderr, "%s\n", error.c_str());
  const Status opened = desktop.start(options);
  if (!opened) std::fprintf(stderr, "%s\n", opened.error().c_str());
  if (headless) return opened ? take_screenshot(window, desktop, options) : 2;
  run_event_loop(window, desktop);
  return 0;
}

int main_with(const Options& options) {
  const bool headless = options.is_headless();
  glfwSetErrorCallback([](int, const char* what) { std::fprintf(stderr, "window: %s\n", what); });
  if (!glfwInit()) return 1;
  glfwWindowHint(GLFW_CONTEXT_VERSION_MAJOR, 3);
  glfwWindowHint(GLFW_CONTEXT_VERSION_MINOR, 2);
  glfwWindowHint(GLFW_OPENGL_PROFILE, GLFW_OPENGL_CORE_PROFILE);
  glfwWindowHint(GLFW_OPENGL_FORWARD_COMPAT, GLFW_TRUE);
  glfwWindowHint(GLFW_VISIBLE, headless ? GLFW_FALSE : GLFW_TRUE);
  glfwWindowHint(GLFW_SCALE_TO_MONITOR, headless ? GLFW_FALSE : GLFW_TRUE);
  // Desktops find the launcher by this name; see StartupWMClass in packaging/netsplit.desktop.
  glfwWindowHintString(GLFW_X11_CLASS_NAME, "netsplit");
  glfwWindowHintString(GLFW_X11_INSTANCE_NAME, "netsplit");
  const float forced = options.scale > 0 ? options.scale : headless ? 1.f : 0.f;
  const float size = forced > 0 ? forced : 1;
  GLFWwindow* window = glfwCreateWindow(static_cast<int>(static_cast<float>(options.width) * size),
                                        static_cast<int>(static_cast<float>(options.height) * size),
                                        "Netsplit", nullptr, nullptr);
  if (window == nullptr) return 1;
  if (!headless) set_icon(window);
  glfwMakeContextCurrent(window);
  glfwSwapInterval(1);
  ImGui::CreateContext();
  load_fonts(forced > 0 ? forced : 1);

  ImGui_ImplGlfw_InitForOpenGL(window, true);
  ImGui_ImplOpenGL3_Init("#version 150");
  const int status = run_desktop(window, options);  // its threads end before the window system does
  ImGui_ImplOpenGL3_Shutdown();
  ImGui_ImplGlfw_Shutdown();
  ImGui::DestroyContext();
  glfwTerminate();
  return status;
}

int once_printed(int status) {
  if (std::fflush(stdout) == 0 && std::ferror(stdout) == 0) return status;
  std::fputs("standard output cannot be written.\n", stderr);
  return 2;
}

}  // namespace
}  // namespace netsplit::ui

int main(int argc, char** argv) {
  netsplit::platform::prepare_process();
  netsplit::script::serve_if_sandbox(argc, argv);
  const auto options = netsplit::ui::read_options(argc, argv);
  if (!options) {
    std::fprintf(stderr, "%s\n", options.error().c_str());
    return 2;
  }
  if (options.value().help) {
    std::fputs(netsplit::ui::desktop_usage().data(), stdout);
    return netsplit::ui::once_printed(0);
  }
  netsplit::script::run_scripts_with_sandbox();
  netsplit::picture::use_system_fonts();
  return netsplit::ui::once_printed(netsplit::ui::main_with(options.value()));
}
