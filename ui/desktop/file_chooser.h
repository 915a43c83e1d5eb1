// Asks the user for a path: in the system's dialog if there is one, and otherwise in a text field.
#pragma once

#include <functional>
#include <future>
#include <string>

#include "ui/desktop/file_dialog.h"
#include "ui/desktop/prompts.h"

namespace netsplit::ui {

using ShowFileDialog = std::function<void(FileDialogKind, const std::string&, FileDialogResult)>;

class FileChooser {
 public:
  using Chosen = std::function<void(const std::string& path)>;

  // `show_dialog` may be empty.
  FileChooser(Prompts& prompts, ShowFileDialog show_dialog);

  // Calls `chosen` later, unless the user cancels. When saving, `chosen` receives the path of an
  // existing file only after the user has agreed to replace that file.
  void choose(FileDialogKind kind, const std::string& suggestion, Chosen chosen);

  // Opens a requested dialog and collects its result. Call it between frames.
  void poll();

 private:
  struct Request {
    FileDialogKind kind = FileDialogKind::open;
    std::string suggestion;
    Chosen chosen;
  };

  void ask_for_typed_path(const Request& request);
  void accept(const Request& request, const std::string& chosen);

  Prompts& prompts_;
  ShowFileDialog show_dialog_;
  Request request_;  // for the system's dialog; `chosen` is empty while there is none
  std::future<Result<std::string>> result_;
};

}  // namespace netsplit::ui
