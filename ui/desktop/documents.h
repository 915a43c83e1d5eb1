// Connects what the window shows with files: opening, reloading, saving, and the questions that
// come before work is lost or code from a link runs.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <tuple>

#include "core/scenario/scenario.h"
#include "ui/app.h"
#include "ui/desktop/file_chooser.h"
#include "ui/desktop/followed_file.h"
#include "ui/desktop/prompts.h"
#include "ui/desktop/settings.h"
#include "ui/workspace/screen.h"

namespace netsplit::ui {

class Documents {
 public:
  using Continuation = std::function<void()>;

  Documents(App& app, Prompts& prompts, FileChooser& chooser, Settings& settings);

  // These report errors in the banner. An argument is a file, a share link or an experiment's id.
  void open_argument(const std::string& argument);
  void open_path(const std::string& path);
  // Shows a counterexample to the open design. The argument is a file or a share link.
  void open_finding(const std::string& argument);
  void open_recent(const std::string& path);
  // Takes a share link, the address of a lesson, a scenario or a script.
  // `opened` runs once the text is open, which a question may postpone.
  void open_pasted(const std::string& text, const Continuation& opened = {});
  void choose_and_open();

  // Asks for a path and writes the bytes there. A script is then opened.
  void save(const std::string& name, const std::string& bytes, const Continuation& then = {});
  // Returns "mine.js", or "mine-2.js" if the suggested folder already has "mine.js", and so on.
  std::string unused_name(const std::string& name);

  // False if there is no unsaved work. Otherwise it asks, and calls `again` after Save or Discard.
  bool asks_to_save(const Continuation& again);
  bool defers_opening(const Continuation& again);  // see Host

  // Call both between frames.
  void update();
  void reload_written_files();

  bool follows_files();
  bool is_unsaved() { return document().is_unsaved; }
  void mark_as_unsaved();
  // Whether the next start need not offer the open run: it is in a file, or it was discarded.
  bool is_settled();
  std::string title();

 private:
  struct Document {
    FollowedFile file;
    Scenario saved;  // as it was opened or last saved
    Scenario work;
    bool is_unsaved = false;
    bool is_outdated = false;  // the file has changes that the window does not show
  };

  Document& document();
  bool shows(ScreenKind kind) const;
  bool shows_start() const;
  void follow_challenge(bool has_switched);
  void report_outdated(Document& open);
  FollowedFile& shown_file();
  std::string document_name();
  std::string suggested_folder();
  void load(FollowedFile file, bool keeps_place);
  Status show_file(const FollowedFile& file, const std::string& text, bool keeps_place);
  bool edit_code(const std::string& source);
  void open_guarded(const std::function<Status()>& open);
  void report(const Phrase& error, const Continuation& again);
  bool asks_for_consent(const std::string& error, const Continuation& again);

  App& app_;
  Workspace& workspace_;
  Prompts& prompts_;
  FileChooser& chooser_;
  Settings& settings_;
  std::optional<Document> document_;
  std::uint64_t current_ = 0;  // the RunDocument::document that `document_` is about
  std::tuple<std::uint64_t, double, bool> compared_at_;  // changes whenever the work may have
  FollowedFile history_file_;
  FollowedFile broken_file_;  // could not be opened; saving a fix opens it
  Continuation last_opening_;
  bool showed_challenge_ = false;
  bool may_discard_ = false;  // while the continuation of Save or Discard runs
};

}  // namespace netsplit::ui
