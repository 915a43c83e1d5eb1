// Copying to the clipboard, which a browser may refuse.
#pragma once

#include <string>

#include "core/base/phrase.h"

namespace netsplit::ui {

struct Workspace;

// Shows the confirmation and sets Host::copied, but only once the clipboard has accepted the text.
void copy_to_clipboard(Workspace& workspace, const std::string& text, const Phrase& confirmation);

}  // namespace netsplit::ui
