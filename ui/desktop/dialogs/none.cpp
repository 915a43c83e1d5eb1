#include "ui/desktop/file_dialog.h"

namespace netsplit::ui {

void show_file_dialog(FileDialogKind, const std::string&, FileDialogResult done) {
  done(Error{"this build has no file dialogs"});
}

}  // namespace netsplit::ui
