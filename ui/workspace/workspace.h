// The window's state and its dealings with the host: the current screen, opening runs, files,
// links, saved work and commands. A panel takes the first of Scene, Playback, RunDocument and
// Workspace that has what it needs.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/scenario/registry.h"
#include "ui/workspace/address.h"
#include "ui/workspace/attempts.h"
#include "ui/workspace/background_checks.h"
#include "ui/workspace/host.h"
#include "ui/workspace/run_document.h"
#include "ui/workspace/saved_session.h"
#include "ui/workspace/screen.h"

namespace netsplit::ui {

// "The lock that lies" becomes "the-lock-that-lies".
std::string file_stem_of(std::string_view title);

enum class Filming : std::uint8_t { off, until_paused, until_stopped };

struct Workspace : RunDocument {
  Host host;
  Checker checker;

  // The app sets these, because the drawing code is in higher layers.
  std::function<picture::Picture()> draw_picture;
  std::function<picture::Picture(float width_css)> draw_figure;

  SavedSession saved;  // for the next visit
  Filming filming = Filming::off;
  std::string last_link;    // the address, as the host last learned it
  std::string shared_link;  // that the user has copied last

  // Never null. Without `make_screen`, as for a picture, the screen stays the default.
  std::unique_ptr<Screen> screen = std::make_unique<Screen>(ScreenKind::lab);
  std::function<std::unique_ptr<Screen>(const Destination&)> make_screen;
  // The screen that last showed the open run. It is empty until the user has opened a run.
  std::optional<ScreenKind> run_screen;
  // The challenge that the open run came from, as the player left it.
  std::optional<to::Challenge> left_challenge;
  Attempts attempts;  // at the challenge or drawing board that was opened last

  // A link that has been opened, until the screen has restored its view or the user acts.
  struct Arrival {
    std::string address;
    LinkView view;
  };
  std::optional<Arrival> arrival;
  // A figure has not opened its address yet, or could not open it.
  bool awaits_figure = false;

  // Shows another screen, and keeps the run. The host gets a new entry in its history.
  void go_to(const Destination& where);
  bool shows_panel(Panel panel) const { return screen->shows_panel(*this, panel); }
  void show_panel(Panel panel, bool is_shown = true) { screen->show_panel(*this, panel, is_shown); }
  // Shows the open run on this screen. Errors: the run has no lesson or challenge to return to.
  Status show_run_on(ScreenKind kind);
  // Opens any address of address.h, and shows the screen that it names.
  Status open_address(std::string_view address);
  bool replaces_run(std::string_view address) const;
  // An experiment in the lab, or on the screen of its playground or challenge.
  Status open_scenario(std::string_view id);
  // The same, but an experiment opens as a lesson. `address` is "ID" or "ID/PAGE".
  Status open_lesson(std::string_view address);
  // Without `on`, the link chooses the screen.
  Status open_link(std::string_view text, std::optional<ScreenKind> on = {});
  Status open_file(std::string_view text, std::string_view name);
  // Opens the scenario on this screen. A challenge always opens on its own screen.
  Status start(const Scenario& what, const Destination& where = to::Lab{});
  // Errors: the challenge is invalid; nothing changes then.
  Status start_challenge(const to::Challenge& attempt);
  // Whatever calls start() for the user asks this first, and returns if it is true.
  bool defers_opening(std::function<Status()> again);
  // In place of the open one, and looked at in the same way. Undone as UndoStack::push_typed says.
  Status replace_run(const Scenario& what, bool lost);
  // As load(), and discards the checks of the previous run. The screen stays.
  void show_run(const Scenario& what, Timeline run);

  void advance(double dt_s);
  JobHandle start_job(const JobRequest& request) const { return {*host.jobs, write_job(request)}; }

  // Another run, with a scenario of its own, as a branch from the first moment on.
  // Errors: its setup is not sound; nothing changes then.
  Status open_side_run(Scenario other, std::string name);

  // A scenario's id or "parameter=value" comes beside the run, or goes when it is there; "off":
  // all go; "": the scenario's own remedy comes or goes. Errors: there is no such thing.
  Status compare_with(std::string_view what);

  void choose_theme(ThemeChoice choice);
  // Hands what outlasts this visit to the host, with the work as it stands.
  void keep();
  // The user has opened no run yet, and the host can open the run of the last visit.
  bool can_restore_work() const { return !run_screen && !saved.work.empty() && host.restore_work; }
  void merge_progress_of_other_tabs();
  // The open document came from a link, and has a script that is not the library's.
  bool has_code_from_link() const;
  // The open run came from a link, and the user has not changed it.
  bool is_as_linked() const;
  // Tells the host the address at once, because the user is about to leave it.
  void flush_address();
  void tell_link();  // to the host, if it is due to learn of a change
  // The address bar and Share both show this. If no link can hold the run, it only names the
  // screen.
  std::string address() const;
  // Takes the present address for granted, so that the host learns only of a later change.
  void keep_address() { plain_address_ = address(); }
  void cancel_arrival();
  // The run that the lesson is about, in place of a changed one.
  void show_original();
  // A step of the lesson at the present moment, about the selected node; its title is asked for.
  void add_lesson_step();
  void undo();
  void redo();

  void ask_for_file();
  void save_scenario();
  void copy_scenario();
  void save_picture(bool png);
  Status copy_picture();
  // Under this name, or where a person then says.
  void save_bytes(const std::string& name, const std::string& bytes);
  std::string file_stem() const;

  // The address with the run's hash. This simulates as much as the hash needs at once, whereas
  // share() takes as many frames as necessary, and then copies the link.
  Result<std::string> share_link();
  void share();
  void open_share_dialog();
  // The address appended to that of the web app, if the host knows it.
  std::string url_of(std::string_view address) const;
  void copy_link(const std::string& address);
  // Opens what a frame in another page shows in a tab of its own.
  void open_full_size() const;
  void stop_filming();
  // The host's code editor must not be shown: it would hide a dialog, and a picture cannot include
  // it.
  bool covers_editor() const { return overlay != Overlay::none || is_recording_screen(); }

  // Experiments are then told and found in that language too; a page may have to fetch their texts.
  void speak(Language language);

  // One of commands.h, also as "name:argument" in one text. What does not fit a toast tells.
  // While the window is being drawn, the command waits until the frame is complete.
  void command(std::string_view name, std::string_view argument = {});

 private:
  struct LeftRun {
    ScreenKind screen{};
    UndoState work;
    std::vector<std::string> compared;
  };

  // A run that came from a link, as it was opened.
  struct LinkedRun {
    std::uint64_t document = 0;
    Scenario scenario;
    bool is_last_work = false;  // as after a reload
  };

  void note_linked_run(const Scenario& linked);
  bool shows_unchanged_link() const;
  // Opens the user's latest attempt at this challenge or drawing board, if there is one.
  bool continue_attempt(const Scenario& reference);
  // Null unless the open document can still show what this address showed when it was left.
  const LeftRun* find_left_run(std::string_view address) const;
  void return_to(LeftRun left, std::size_t lesson_page);
  // The lab, if the scenario cannot be shown on this screen.
  Destination destination_of(ScreenKind kind, const Scenario& shown) const;
  Status start(const Scenario& what, Result<Timeline> started, const Destination& where);
  Status open_listed(std::string_view address, bool as_lesson);
  void open_code_editor() const;  // if the design screen is open, and the host has an editor
  void leave_screen();
  void enter_screen(const Destination& where);
  Status return_to_lesson();
  Status return_to_challenge();
  Status open_screen_address(ScreenKind kind, std::string_view rest);
  void note_finished_lesson();
  void bring_back(const UndoState& what);
  void hand_out_link();
  Result<std::string> encode_address(bool with_hash) const;
  void seek_moment_of(const ShareLink& link);
  void begin_arrival(ShareLink link);
  void continue_arrival();
  void follow_address();

  // The session that this window has last read from the host, or written to it.
  struct StoredSession {
    std::string text;
    std::optional<std::string> work;  // none if the text cannot be read
  };

  StoredSession stored_;
  std::optional<LinkedRun> linked_run_;
  std::string plain_address_;  // `last_link` without the run's hash
  bool was_busy_ = false;
  double compared_s_ = 0;  // when the address was last compared with the screen

  // A replaced screen may still be on the call stack, so it lives until the next frame.
  std::vector<std::unique_ptr<Screen>> replaced_screens_;
  // The addresses under which the open run was left. Back returns to them without reloading it.
  std::map<std::string, LeftRun, std::less<>> addresses_of_run_;
  std::optional<to::History> last_history_;  // for Forward, because no address can hold the file
};

}  // namespace netsplit::ui
