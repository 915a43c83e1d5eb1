// The desktop app without its window system: an App with documents, prompts and settings.
#pragma once

#include <string>

#include "ui/app.h"
#include "ui/desktop/documents.h"
#include "ui/desktop/file_chooser.h"
#include "ui/desktop/options.h"
#include "ui/desktop/prompts.h"
#include "ui/desktop/settings.h"
#include "ui/workspace/address_history.h"
#include "ui/workspace/saved_session.h"

namespace netsplit::ui {

class Desktop {
 public:
  // Requires: an ImGui context, whose clipboard is used.
  Desktop(const Options& options, Host host, ShowFileDialog show_dialog);

  // Opens the command line's argument, or shows the first screen. Errors: the argument cannot be
  // opened; the window then shows the error over the first screen.
  Status start(const Options& options);

  void poll();  // call it before each frame
  void frame(double dt_s);
  bool animating() const;
  // True if poll() may find news without any input.
  bool needs_polling() { return prompts_.top() != nullptr || documents_.follows_files(); }

  void drop(const std::string& path) { dropped_ = path; }
  void request_close();
  bool is_closed() const { return is_closed_; }

  std::string title() { return documents_.title(); }
  App& app() { return app_; }
  const Prompts& prompts() const { return prompts_; }

 private:
  Host with_session(Host host);
  void connect_host(const Options& options);
  void keep();
  void follow_history_keys();
  void continue_last_work();
  void draw_file_row(Controls& controls, Column& column);
  void draw_recent_entries(Controls& controls, Column& column);
  void draw_page_field(Controls& controls, Column& column);

  Prompts prompts_;
  Settings settings_;
  FileChooser chooser_;
  App app_;
  AddressHistory history_;
  Documents documents_;
  std::string page_;       // the address that share links begin with; may be empty
  std::string last_work_;  // what the previous session left open
  SavedSession last_kept_;
  std::string own_work_;  // what this window has stored or continued
  std::string dropped_;
  Inputs page_field_;
  bool is_closed_ = false;
};

}  // namespace netsplit::ui
