// SDL shows the native dialog on Windows and macOS, and runs `zenity` elsewhere.
#include <SDL3/SDL_dialog.h>
#include <SDL3/SDL_error.h>

#include <memory>
#include <utility>

#include "ui/desktop/file_dialog.h"

namespace netsplit::ui {
namespace {

// SDL calls this exactly once. A null list means an error, and an empty list a cancellation.
void SDLCALL deliver(void* context, const char* const* paths, int /*filter*/) {
  const std::unique_ptr<FileDialogResult> done(static_cast<FileDialogResult*>(context));
  if (paths == nullptr) return (*done)(Error{SDL_GetError()});
  (*done)(std::string(paths[0] == nullptr ? "" : paths[0]));
}

}  // namespace

void show_file_dialog(FileDialogKind kind, const std::string& first_path, FileDialogResult done) {
  void* context = std::make_unique<FileDialogResult>(std::move(done)).release();
  const char* location = first_path.empty() ? nullptr : first_path.c_str();
  if (kind == FileDialogKind::save)
    SDL_ShowSaveFileDialog(deliver, context, nullptr, nullptr, 0, location);
  else
    SDL_ShowOpenFileDialog(deliver, context, nullptr, nullptr, 0, location, false);
}

}  // namespace netsplit::ui
