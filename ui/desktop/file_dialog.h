// The system's dialogs for opening and saving a file. A build links one source from dialogs/.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "core/base/result.h"

namespace netsplit::ui {

enum class FileDialogKind : std::uint8_t { open, save };

// Receives the chosen path, which is empty if the user cancelled. It may run on any thread.
// Errors: this build or this system has no file dialogs.
using FileDialogResult = std::function<void(Result<std::string>)>;

void show_file_dialog(FileDialogKind kind, const std::string& first_path, FileDialogResult done);

}  // namespace netsplit::ui
