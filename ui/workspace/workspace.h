// The window's state and its dealings with the host: opening runs, files, links, saved work and
// commands. It is the last of four layers, and a panel takes the first that has what it needs:
// Scene (what is shown; enough for the lesson view), Playback, Lab, Workspace.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "core/scenario/registry.h"
#include "ui/workspace/background_checks.h"
#include "ui/workspace/host.h"
#include "ui/workspace/lab.h"
#include "ui/workspace/saved_session.h"

namespace netsplit::ui {

struct Workspace : Lab {
  Host host;
  Checker checker;

  std::function<picture::Picture(Scene&)> draw_run;  // what draws stands above this

  SavedSession saved;      // for the next visit
  bool recording = false;  // until playing stops
  std::string last_link;

  Status open_scenario(std::string_view id);
  Status open_link(std::string_view text);
  Status open_file(std::string_view text, std::string_view name);
  Status start(const Scenario& what);
  // Whatever calls start() for the user asks this first, and returns if it is true.
  bool defers_opening(std::function<Status()> again);
  // In place of the open one, and looked at in the same way. Undone as UndoStack::push_typed says.
  Status replace_run(const Scenario& what, bool lost);
  // From here on this run is the one that is open; where a reader stands in it is left alone.
  void show_run(const Scenario& what, Timeline run);

  // The lesson view on an experiment of the library: "ID", or "ID/PAGE".
  Status open_lesson(std::string_view address);
  // The lesson view on the open experiment, at the step that the lab shows.
  Status return_to_lesson();
  void open_lab();

  void advance(double dt_s);

  // Another run, with a scenario of its own, as a branch from the first moment on.
  // Errors: its setup is not sound; nothing changes then.
  Status open_side_run(Scenario other, std::string name);

  // A scenario's id or "parameter=value" comes beside the run, or goes when it is there; "off":
  // all go; "": the scenario's own remedy comes or goes. Errors: there is no such thing.
  Status compare_with(std::string_view what);

  void choose_theme(ThemeChoice choice);
  // Hands what outlasts this visit to the host, with the work as it stands.
  void keep();
  void merge_progress_of_other_tabs();
  void tell_link();  // to the host, if it is due to learn of a change
  // The run that the lesson is about, in place of the changed one.
  void show_original();
  void undo();
  void redo();

  void ask_for_file();
  void save_scenario();
  void copy_scenario();
  void save_picture(bool png);
  Status copy_picture();
  // Under this name, or where a person then says.
  void save_bytes(const std::string& name, const std::string& bytes);
  std::string file_stem() const;  // "The lock that lies" becomes "the-lock-that-lies"

  // Simulates as much as the link needs at once; share() takes as many frames as that takes.
  Result<std::string> share_link();
  void share();

  // Experiments are then told and found in that language too; a page may have to fetch their texts.
  void speak(Language language);

  // One of commands.h, also as "name:argument" in one text. What does not fit a toast tells.
  void command(std::string_view name, std::string_view argument);

 private:
  Status start(const Scenario& what, Result<Timeline> started);
  void forget_run();
  void close_unavailable();
  void follow_guide(double dt_s);
  void play_or_refresh(double dt_s);
  void play_challenge(double dt_s);
  std::string lesson_address() const;
  // What a link or a file holds: the open scenario, or the attempt at the open challenge.
  Scenario shared_scenario() const;
  void leave_address();
  void bring_back(const UndoState& what);
  void note_finished_lesson();
  void hand_out_link();
  ShareLink link_of_run() const;

  std::size_t announced_page_ = 0;  // of the lesson view, as the host last learned it
};

}  // namespace netsplit::ui
