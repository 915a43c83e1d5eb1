// The desktop program: a GLFW window round ui::App.
//
//   netsplit-desktop [ID | FILE | LINK] [--theme dark|light] [--size 1440x900] [--scale 1]
//   netsplit-desktop … --screenshot out.png [--at 7.4s] [--do COMMAND]…   draws one picture and
//   ends netsplit-desktop … --mirror                                           prints what it would
//   show
#include <GLFW/glfw3.h>
#include <imgui.h>
#include <imgui_impl_glfw.h>
#include <imgui_impl_opengl3.h>

#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/time.h"
#include "core/library/library.h"
#include "core/picture/picture.h"
#include "core/picture/system_fonts.h"
#include "core/scenario/registry.h"
#include "core/scenario/script_file.h"
#include "core/script/embedded_texts.h"
#include "core/script/sandbox/sandbox.h"
#include "ui/app.h"
#include "ui/desktop/followed_file.h"
#include "ui/desktop/jobs.h"
#include "ui/desktop/whole_file.h"

namespace netsplit::ui {
namespace {

struct Options {
  std::string what;
  std::string screenshot;
  std::string at;
  std::string language;
  std::vector<std::string> commands;
  int width = 1440;
  int height = 900;
  float scale = 0;  // 0: the monitor's
  bool light = false;
  bool mirror = false;
  bool still = false;
  bool touch = false;  // reduced motion
};

// packaging/help_man.sh converts this text into the man page.
constexpr std::string_view usage = R"(Interactive simulator for distributed protocols

Usage: netsplit-desktop [OPTIONS] [SCENARIO]

The window shows a simulated run in which you can cut network links, pause or
crash nodes, and rewind time. Press ? for the keyboard shortcuts.

Arguments:
  SCENARIO  An id from "netsplit list", a share link, or a file that contains a
            scenario, a JavaScript protocol or a recorded history

Options:
  --theme THEME        Use dark or light colours [default: dark]
  --language LANGUAGE  Use en or de [default: the system's language]
  --size WIDTHxHEIGHT  Size of the window [default: 1440x900]
  --scale FACTOR       Pixels per point [default: the monitor's scale]
  --reduced-motion     Turn off all animation except the run itself
  --touch              Use larger controls for a touch screen
  --screenshot FILE    Save the window to FILE as PNG and exit
  --mirror             Print the window's contents as JSON and exit
  --at DURATION        With --screenshot or --mirror, first go to this simulated
                       time, such as 7.4s
  --do COMMAND         With --screenshot or --mirror, first run a command, such
                       as cut:alice,lock or seek:7400000; may be repeated
  -h, --help           Print this help

Examples:
  # Open a protocol, and reload it whenever the file is saved
  netsplit-desktop mine.js

  # Save a screenshot 7.4 seconds into a run
  netsplit-desktop lock-gc-pause --at 7.4s --screenshot lock.png

Exit status:
  0  The program ended normally
  1  The window cannot be opened, or the screenshot cannot be written
  2  An option is invalid, --screenshot or --mirror cannot open SCENARIO, or
     standard output cannot be written
)";

Result<Options> read_options(int argc, char** argv) {
  Options options;
  for (int i = 1; i < argc; ++i) {
    const std::string_view word = argv[i];
    const auto value = [&]() -> std::string { return i + 1 < argc ? argv[++i] : ""; };
    if (word == "--screenshot") {
      options.screenshot = value();
    } else if (word == "--at") {
      options.at = value();
    } else if (word == "--do") {
      options.commands.push_back(value());
    } else if (word == "--theme") {
      options.light = value() == "light";
    } else if (word == "--language") {
      options.language = value();
    } else if (word == "--scale") {
      options.scale = std::strtof(value().c_str(), nullptr);
    } else if (word == "--size") {
      if (std::sscanf(value().c_str(), "%dx%d", &options.width, &options.height) != 2 ||
          options.width < 200 || options.height < 200 || options.width > 8192 ||
          options.height > 8192) {
        return Error{"--size takes WIDTHxHEIGHT, such as 1440x900, from 200 to 8192"};
      }
    } else if (word == "--mirror") {
      options.mirror = true;
    } else if (word == "--touch") {
      options.touch = true;
    } else if (word == "--reduced-motion") {
      options.still = true;
    } else if (word.starts_with("--")) {
      return Error{"unknown option " + std::string(word) + "; see netsplit-desktop --help"};
    } else {
      options.what = word;
    }
  }
  return options;
}

Result<std::string> read_file(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  std::ostringstream text;
  if (!file.good() || !(text << file.rdbuf())) return Error{path + " cannot be read."};
  return text.str();
}

// A scenario may name the file of its code, and a script may import files, relative to its own.
Result<std::string> read_with_code(const std::string& path) {
  Result<std::string> text = read_file(path);
  if (!text || !(path.ends_with(".json") || path.ends_with(".js"))) return text;
  return with_script_beside(text.value(), path, [&](const std::string& name) {
    return read_file((std::filesystem::path(path).parent_path() / name).string());
  });
}

Status open_what(App& app, const std::string& what) {
  if (what.empty()) return Done{};
  if (what.starts_with("v1.") || what.find('#') != std::string::npos) return app.open_link(what);
  if (!read_file(what)) return app.open_lesson(what);
  const Result<std::string> text = read_with_code(what);
  return text ? app.open_file(text.value(), what) : Status(Error{text.error()});
}

// POSIX, "Environment variables", 8.2: the first one that is set counts.
std::string system_language() {
  for (const char* name : {"LC_ALL", "LC_MESSAGES", "LANG"}) {
    const char* tag = std::getenv(name);
    if (tag != nullptr && *tag != 0) return tag;
  }
  return {};
}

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

void draw(GLFWwindow* window, App& app, double dt_s) {
  ImGui_ImplOpenGL3_NewFrame();
  ImGui_ImplGlfw_NewFrame();
  ImGui::NewFrame();
  app.frame(dt_s);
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

// One picture of a moment, as soon as it is computed.
int picture(GLFWwindow* window, App& app, const Options& options) {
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
  for (int i = 0; i < 2; ++i) draw(window, app, 0);
  // A picture shows the moment that was asked for.
  const auto arrive = [&] {
    while (app.seeking()) draw(window, app, 0);
  };
  arrive();
  for (const std::string& command : options.commands) {
    if (command == "wait_for_check") {
      while (app.checking()) {
        glfwWaitEventsTimeout(0.1);
        draw(window, app, 0);
      }
    } else if (command.starts_with("wait:")) {
      const double wait_s = std::strtod(command.c_str() + 5, nullptr);
      for (double waited_s = 0; waited_s < wait_s; waited_s += 1.0 / 60)
        draw(window, app, 1.0 / 60);
    } else if (command.starts_with("mouse:")) {
      float x = 0;
      float y = 0;
      std::sscanf(command.c_str() + 6, "%f,%f", &x, &y);
      ImGui::GetIO().AddMousePosEvent(x * density(), y * density());
      draw(window, app, 0);
    } else if (command == "press" || command == "release" || command == "right") {
      const int button = command == "right" ? 1 : 0;
      ImGui::GetIO().AddMouseButtonEvent(button, command != "release");
      draw(window, app, 0);
      if (command == "right") ImGui::GetIO().AddMouseButtonEvent(1, false);
    } else {
      app.command(command);
      fit_zoom();
    }
    draw(window, app, 0);
  }
  arrive();
  for (int i = 0; i < 3; ++i) draw(window, app, 0);
  if (options.mirror) std::printf("%s\n", app.mirror().c_str());
  if (options.screenshot.empty()) return 0;
  int width = 0;
  int height = 0;
  glfwGetFramebufferSize(window, &width, &height);
  const auto bytes = picture::to_png({width, height, read_pixels(width, height)});
  const Status written =
      bytes ? write_file(options.screenshot, bytes.value()) : Status(Error{bytes.error()});
  if (written) return 0;
  std::fprintf(stderr, "%s\n", written.error().c_str());
  return 1;
}

// The one the program was started in, with its last slash.
std::string folder_of_program() {
  std::error_code fault;
  const std::filesystem::path here = std::filesystem::current_path(fault);
  return fault ? std::string() : (here / "").string();
}

void run(GLFWwindow* window, App& app, FollowedFile& file) {
  constexpr double looked_at_every_s = 0.2;
  double last_s = glfwGetTime();
  float shown_scale = scale();
  while (!glfwWindowShouldClose(window)) {
    if (app.animating()) {
      glfwPollEvents();
    } else {
      file.follows() ? glfwWaitEventsTimeout(looked_at_every_s) : glfwWaitEvents();
      last_s = glfwGetTime();
    }
    if (file.was_written()) {
      if (const auto text = read_with_code(file.path()))
        (void)app.reopen_file(text.value(), file.path());
    }
    float density = 1;
    glfwGetWindowContentScale(window, &density, nullptr);
    int window_width = 1;
    int pixel_width = 1;
    glfwGetWindowSize(window, &window_width, nullptr);
    int pixel_height = 1;
    glfwGetFramebufferSize(window, &pixel_width, &pixel_height);
    if (pixel_width == 0) continue;
    const float wanted =
        density * static_cast<float>(window_width) / static_cast<float>(pixel_width);
    const float zoom = app.zoom(static_cast<float>(pixel_width) / std::max(wanted, 0.5f),
                                static_cast<float>(pixel_height) / std::max(wanted, 0.5f));
    if (wanted > 0.5f && wanted * zoom != shown_scale) {
      shown_scale = wanted * zoom;
      load_fonts(wanted, zoom);
    }
    const double now_s = glfwGetTime();
    draw(window, app, now_s - last_s);
    last_s = now_s;
    glfwSwapBuffers(window);
  }
}

int main_with(const Options& options) {
  const bool headless = !options.screenshot.empty() || options.mirror;
  glfwSetErrorCallback([](int, const char* what) { std::fprintf(stderr, "window: %s\n", what); });
  if (!glfwInit()) return 1;
  glfwWindowHint(GLFW_CONTEXT_VERSION_MAJOR, 3);
  glfwWindowHint(GLFW_CONTEXT_VERSION_MINOR, 2);
  glfwWindowHint(GLFW_OPENGL_PROFILE, GLFW_OPENGL_CORE_PROFILE);
  glfwWindowHint(GLFW_OPENGL_FORWARD_COMPAT, GLFW_TRUE);
  glfwWindowHint(GLFW_VISIBLE, headless ? GLFW_FALSE : GLFW_TRUE);
  glfwWindowHint(GLFW_SCALE_TO_MONITOR, headless ? GLFW_FALSE : GLFW_TRUE);
  const float forced = options.scale > 0 ? options.scale : headless ? 1.f : 0.f;
  const float size = forced > 0 ? forced : 1;
  GLFWwindow* window = glfwCreateWindow(static_cast<int>(static_cast<float>(options.width) * size),
                                        static_cast<int>(static_cast<float>(options.height) * size),
                                        "Netsplit", nullptr, nullptr);
  if (window == nullptr) return 1;
  glfwMakeContextCurrent(window);
  glfwSwapInterval(1);
  ImGui::CreateContext();
  load_fonts(forced > 0 ? forced : 1);

  Host host;
  host.copy_text = [window](const std::string& text) {
    glfwSetClipboardString(window, text.c_str());
  };
  host.read_file = read_with_code;
  FollowedFile followed;
  followed.follow(options.what);
  host.write_file = [&](const std::string& path, const std::string& bytes) {
    const Status written = write_file(path, bytes);
    if (written && path.ends_with(".js")) followed.follow_new(path);
    return written;
  };
  host.file_exists = [](const std::string& path) {
    std::error_code error;
    return std::filesystem::exists(path, error);
  };
  host.code_to_begin_with = script::text_to_begin_with;
  host.folder = folder_of_program();
  host.jobs = jobs_in_threads(glfwPostEmptyEvent);
  host.prefers_light = options.light;
  host.reduced_motion = options.still;
  host.touch = options.touch;
  host.language = options.language.empty() ? system_language() : options.language;
  int status = 0;
  {
    App app(std::move(host));  // with its threads, which end before the window system does
    glfwSetWindowUserPointer(window, &app);
    glfwSetDropCallback(window, [](GLFWwindow* target, int count, const char** paths) {
      if (count > 0)
        (void)open_what(*static_cast<App*>(glfwGetWindowUserPointer(target)), paths[0]);
    });
    ImGui_ImplGlfw_InitForOpenGL(window, true);
    ImGui_ImplOpenGL3_Init("#version 150");
    for (const std::string& error : library_errors()) std::fprintf(stderr, "%s\n", error.c_str());
    const Status opened = open_what(app, options.what);
    if (options.what.empty() && options.commands.empty()) app.start();
    if (!opened) std::fprintf(stderr, "%s\n", opened.error().c_str());
    if (!opened && headless)
      status = 2;
    else if (headless)
      status = picture(window, app, options);
    else
      run(window, app, followed);
    ImGui_ImplOpenGL3_Shutdown();
    ImGui_ImplGlfw_Shutdown();
  }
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
  netsplit::script::serve_if_sandbox(argc, argv);
  const std::string_view first = argc > 1 ? argv[1] : "";
  if (first == "--help" || first == "-h") {
    std::fputs(netsplit::ui::usage.data(), stdout);
    return netsplit::ui::once_printed(0);
  }
  const auto options = netsplit::ui::read_options(argc, argv);
  if (!options) {
    std::fprintf(stderr, "%s\n", options.error().c_str());
    return 2;
  }
  netsplit::script::run_scripts_with_sandbox();
  netsplit::picture::use_system_fonts();
  return netsplit::ui::once_printed(netsplit::ui::main_with(options.value()));
}
