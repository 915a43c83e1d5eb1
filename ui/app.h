// The window as its hosts see it: the desktop program and the web page own a graphics context and
// an ImGui context, and hand every frame to one App. The App knows neither GLFW nor the browser.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "core/base/result.h"
#include "ui/toolkit/draw.h"
#include "ui/toolkit/theme.h"
#include "ui/workspace/code_edit.h"
#include "ui/workspace/host.h"

namespace netsplit::ui {

struct Workspace;
struct ScreenMemory;
struct OverlayState;

class App {
 public:
  explicit App(Host host);
  ~App();
  App(const App&) = delete;
  App& operator=(const App&) = delete;

  // Errors (all five): one sentence; what is open stays, and a toast shows the sentence.
  Status open_address(std::string_view address);
  Status open_scenario(std::string_view id);
  // In the lesson view: "ID", or "ID/PAGE".
  Status open_lesson(std::string_view address);
  // A link that carries a hash is replayed and compared; the toast says what came out.
  Status open_link(std::string_view link);
  Status open_file(std::string_view text, std::string_view name);
  // The work that the last visit kept (Host::kept), if it is sound; a toast tells. False: none was
  // opened.
  bool restore();

  // For the host's editor: see ui/workspace/code_edit.h. Its place is empty while it has none.
  Status change_code(const std::string& source, CodeChange change);
  const std::string* code() const;
  Rect code_place() const;
  // In a toast.
  void tell(const Phrase& sentence);

  // What the host fetched (Host::fetch_translations); empty: it did not arrive, and a toast says
  // so.
  void take_translations(std::string text);

  // Shows the first screen, for a visitor who comes with nothing to open.
  void start();

  // Draws one frame. Requires: between ImGui::NewFrame and ImGui::Render. Uses io.DisplaySize.
  void frame(double dt_seconds);

  // False: nothing will change without input, so the host may stop drawing.
  bool animating() const;

  // On its way to another moment, which takes several frames.
  bool seeking() const;

  // Long work is under way; the host is heard from when it has news.
  bool checking() const;

  // What the window shows, as JSON: for the page's text and for tests. Coordinates are CSS
  // pixels from the window's top left.
  std::string mirror() const;
  // Saves the work now: the page may never come back.
  void keep();
  // The host is about to go elsewhere, and learns of a changed link at once.
  void leave();

  // The run as it is drawn, as SVG on a light ground: for a printer.
  std::string picture();
  // The whole window as SVG, for a host that has no graphics context. Requires: between two frames.
  std::string snapshot();

  // Tab, from a page whose own controls go on where the window's end: false there.
  bool tab(bool back);

  // Presses a control in the next frame, for a screen reader.
  void press(std::string_view control);

  // One of ui/workspace/commands.h, also as "name:argument" in one text. What is not known or does
  // not fit is answered by a toast.
  void command(std::string_view name, std::string_view argument = {});

  // How much larger than usual everything shall be drawn in a window of this size; the host then
  // loads the fonts for it.
  float zoom(float width_css, float height_css) const;

  // Whether the light theme is on; a host paints its own background accordingly.
  bool light() const;

  // For a host that manages documents, as the desktop app does.
  Workspace& workspace() { return *workspace_; }

 private:
  std::unique_ptr<ScreenMemory> memory_;
  std::unique_ptr<Workspace> workspace_;
  std::unique_ptr<OverlayState> overlays_;
};

}  // namespace netsplit::ui
