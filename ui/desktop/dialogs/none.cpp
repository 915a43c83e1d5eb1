#include "ui/desktop/file_dialog.h"

namespace netsplit::ui {

// NOLINTNEXTLINE(performance-unnecessary-value-param): the other implementation keeps `done`
void show_file_dialog(FileDialogKind, const std::string&, FileDialogResult done) {
  done(Error{"this build has no file dialogs"});
}

}  // namespace netsplit::ui
