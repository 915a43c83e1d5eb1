// The window shows exactly one screen. Each screen is a subclass in the folder that bears its name,
// and owns its state. The open run belongs to the workspace, so it outlives a change of screen.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "core/base/result.h"
#include "core/base/schema.h"
#include "core/library/share_link.h"
#include "ui/toolkit/draw.h"
#include "ui/toolkit/json_builder.h"
#include "ui/workspace/code_edit.h"

namespace netsplit::ui {

struct Workspace;

enum class ScreenKind : std::uint8_t {
  home,
  catalogue,
  playground,
  lesson,
  challenge,
  design,
  lab,
  history
};

// These screens do not show the open run.
constexpr bool is_page(ScreenKind kind) {
  return kind == ScreenKind::home || kind == ScreenKind::catalogue || kind == ScreenKind::history;
}

enum class CatalogueSection : std::uint8_t {
  learn,
  topics,
  course,
  challenges,
  designs,
  free_play
};

// The panels that commands and gestures can ask a screen for. Only the lab has them.
enum class Panel : std::uint8_t { time, inspector, data, details, checks, legend };

// The sections of the scenario editor.
enum class Section : std::uint8_t { parameters, network, nodes, script, lesson, run };
inline constexpr std::array<std::string_view, 6> section_names{"parameters", "network", "nodes",
                                                               "script",     "lesson",  "run"};

struct EditorStatus {
  std::string_view section;  // empty while the scenario editor is closed
  std::vector<std::pair<std::string, std::string>> refused;  // fields with invalid text, and why
};

// A screen to open, and what it needs besides the open run.
namespace to {
struct Home {};
struct Catalogue {
  CatalogueSection section = CatalogueSection::topics;
};
struct Playground {};
struct Lesson {
  std::optional<std::size_t> page = {};  // without one, the lesson continues where the run is
};
struct Challenge {
  Scenario attempt;
  // An attempt without a cursor is taken for a solution, and is verified at once.
  std::optional<Time> cursor_us = {};
  // Set when the player returns from another screen.
  struct Progress {
    std::size_t hints_shown = 0;
    bool has_penalty = false;
  };
  std::optional<Progress> progress = {};
};
struct Design {};
struct Lab {};
struct History {
  std::string text;
  std::string name;
};
}  // namespace to

// The alternatives are in the order of ScreenKind.
using Destination = std::variant<to::Home, to::Catalogue, to::Playground, to::Lesson, to::Challenge,
                                 to::Design, to::Lab, to::History>;

// The defaults suit a screen that plays the open run. This class itself draws nothing.
class Screen {
 public:
  explicit Screen(ScreenKind kind) : kind_(kind) {}
  virtual ~Screen() = default;
  Screen(const Screen&) = delete;
  Screen& operator=(const Screen&) = delete;

  ScreenKind kind() const { return kind_; }

  virtual void enter(Workspace& /*workspace*/) {}
  virtual void leave(Workspace& /*workspace*/) {}
  virtual void advance(Workspace& workspace, double dt_s);
  // Draws the whole window, and sets the workspace's `places`. Commands and changes of the run wait
  // until the frame is drawn; see OpenRun::while_drawing.
  virtual void draw(Workspace& /*workspace*/, const Rect& /*window*/) {}
  // Returns nothing if the command is left to the table in commands.h.
  virtual std::optional<Status> command(Workspace& workspace, std::string_view name,
                                        std::string_view argument);
  // Adds this screen's own keys to the window's JSON mirror.
  virtual void write_mirror(JsonBuilder& /*out*/, Workspace& /*workspace*/) {}

  // An address such as "#lock-fenced/3", if that leads back to the screen as it is now. Otherwise
  // this is empty, and Workspace::address encodes link().
  virtual std::string short_address(const Workspace& /*workspace*/) const { return {}; }
  // What a share link or a saved file holds.
  virtual ShareLink link(const Workspace& workspace) const;
  // Shows what link() has written into the view, and removes each entry that it has used. After a
  // link has opened, this is called before each advance() until it returns true.
  virtual bool restore(Workspace& workspace, LinkView& view);
  // Calls `use` with the workspace whose link and pictures Share offers. That is the window's own,
  // unless this screen shows a run in another workspace.
  virtual void with_shared_run(Workspace& window, FunctionRef<void(Workspace&)> use) {
    use(window);
  }
  // The text that Share copies if no address can hold what the screen shows. It is empty while
  // there is nothing to copy.
  virtual std::optional<std::string> shared_text() const { return std::nullopt; }
  // Takes the text of the host's code editor. Errors: the code is invalid; nothing changes then.
  virtual Status change_code(Workspace& workspace, const std::string& source, CodeChange change);
  // Shows or hides the host's code editor.
  virtual void show_editor(Workspace& workspace, bool is_shown);

  virtual bool shows_panel(const Workspace& /*workspace*/, Panel /*panel*/) const { return false; }
  virtual void show_panel(Workspace& /*workspace*/, Panel /*panel*/, bool /*is_shown*/) {}
  // Opens the scenario editor. The field of this name, if any, takes the keyboard.
  virtual void open_editor(Workspace& /*workspace*/, Section /*section*/,
                           std::string_view /*field*/) {}
  virtual EditorStatus editor_status(const Workspace& /*workspace*/) const { return {}; }

  // A figure has this height at every width, because a frame cannot resize itself.
  virtual int figure_height_css() const { return 600; }
  // A saved picture shows the run's own diagrams, and not the screen's figure.
  virtual bool is_pictured_as_run() const { return false; }
  // The variants that are drawn beside the run, for a saved picture.
  virtual std::vector<Scene*> compared_scenes() const { return {}; }

  // The window needs further frames, although there is no input.
  virtual bool is_moving(const Workspace& /*workspace*/) const { return false; }
  // The screen is simulating towards a moment, and does not show it yet.
  virtual bool is_seeking(const Workspace& /*workspace*/) const { return false; }
  // A background job of this screen is running.
  virtual bool is_working() const { return false; }
  // The screen reads plain keys itself, so the shortcuts of commands.h do not apply.
  virtual bool has_own_keys() const { return false; }

 private:
  ScreenKind kind_;
};

// A screen that does not show the open run, which waits meanwhile.
class PageScreen : public Screen {
 public:
  using Screen::Screen;

  void enter(Workspace& workspace) override;
  void advance(Workspace& /*workspace*/, double /*dt_s*/) override {}
  bool has_own_keys() const override { return true; }
};

}  // namespace netsplit::ui
