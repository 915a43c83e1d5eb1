// The playgrounds as a grid of cards, each with a picture of its idea and a first thing to try.
#pragma once

#include <string>

#include "ui/workspace/workspace.h"

namespace netsplit::ui {

void playground_cards(Workspace& workspace, Column& column);

}  // namespace netsplit::ui
