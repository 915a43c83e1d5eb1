// What the surroundings can do for the window. Any function may be empty.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "ui/analysis/job_handle.h"

namespace netsplit::ui {

class Column;
struct Controls;

// The places where a host can draw controls of its own.
enum class HostSlot : std::uint8_t { first_screen, menu, share };

struct SavedDesign {
  std::string id;
  std::string name;
  std::string saved_at;  // in the user's language and time zone; may be empty
};

struct Host {
  std::function<void(const std::string&)> copy_text;
  std::function<void(const std::string& png)> copy_picture;
  // Calls `confirm` once the clipboard has accepted the latest copy. If the clipboard refuses, the
  // host offers the content in another way instead.
  std::function<void(std::function<void()> confirm)> after_copy = [](auto confirm) { confirm(); };
  std::string copied = {};  // the text that the clipboard has accepted, until the next copy
  std::function<void(const std::string&)> link_changed;  // the page writes it into its fragment
  std::function<void()> other_run;            // the next such link gets a new entry in the history
  std::function<std::string()> page_address;  // before a link's "#"; may return ""
  std::function<void()> go_back;
  // Calls App::restore, after loading whatever the saved work needs.
  std::function<void()> restore_work;
  // Set by a host without a browser's Back button, which then gets one in the top bar.
  std::function<bool()> can_go_back;
  // The designs that the host's editor has saved, the latest first. `open_design` takes an id.
  std::function<std::vector<SavedDesign>()> designs;
  std::function<void(const std::string& id)> open_design;
  std::function<void(const std::string& id)> download_design;
  std::function<void(const std::string& id)> delete_design;
  // All saved designs as a JSON list, for the file of work_file.h. Restoring adds the designs that
  // the host lacks, and returns their number.
  std::function<std::string()> export_designs;
  std::function<int(const std::string& list)> restore_designs;
  std::function<void(bool)> record;  // films the window; false: saves what was filmed
  std::function<void(const std::string&)> open_url;  // in another tab, or in the browser
  std::function<void()> restart_figure;  // opens the figure's own address again, after this frame
  // Returns the file's name, or "" if the host asks for a path and reports the outcome itself.
  std::function<Result<std::string>(const std::string& name, const std::string& bytes)> save_file;
  // Keeps a text (ui/workspace/saved_session.h) for the next visit, which finds it in `kept`.
  std::function<void(const std::string&)> keep;
  std::function<std::string()> kept_now = {};  // another window may have kept its own since
  // The user has made progress, which the host should protect from automatic deletion.
  std::function<void()> protect_storage = [] {};
  // The host shows its own dialog and hands the file to App::open_file.
  std::function<void()> choose_file;
  // A page fetches what experiments and protocols say in German, and hands it to
  // App::take_translations; other programs carry it.
  std::function<void()> fetch_translations;
  // A page opens its editor: on a template ("begin:NAME"), a protocol's twin, or ("") the open
  // script. What is written there goes to App::change_code. A desktop has the text to save as a
  // file.
  std::function<void(const std::string& what)> edit_code;
  std::function<std::string(std::string_view what)> code_to_begin_with;
  // A page fetches the library's scripts, and then gives this command for the experiment. Without a
  // command: what waits for them is no longer wanted.
  void (*after_scripts)(const char* command, std::string_view id) = [](const char*,
                                                                       std::string_view) {};
  // Called before another run replaces the open one. True: the host asks the user about unsaved
  // work first, and calls `again` if the user wants to continue.
  std::function<bool(std::function<void()> again)> defers_opening;
  std::function<void(HostSlot, Controls&, Column&)> draw_slot;
  std::shared_ptr<Jobs> jobs;  // every App needs them
  bool reduced_motion = false;
  bool prefers_light = false;
  bool touch = false;
  std::string language = {};  // the system's, as a tag: "de-AT"
  std::string kept = {};      // what the last visit kept; "" is none
};

}  // namespace netsplit::ui
