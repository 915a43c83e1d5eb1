// The playgrounds as a grid of cards, each with a sketch of its network and a first thing to try.
#pragma once

#include "ui/workspace/workspace.h"

namespace netsplit::ui {

void playground_cards(Workspace& workspace, Column& column);

}  // namespace netsplit::ui
