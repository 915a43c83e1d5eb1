// The sections of the catalogue in which users make their own runs: Build, and the lab's choice
// of a protocol.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "ui/screens/catalogue/catalogue_page.h"

namespace netsplit::ui {

CatalogueTile design_tile(const SavedDesign& design);
std::vector<CatalogueTile> template_tiles(const Host& host);

// `deleting` is the id of the design whose deletion awaits confirmation, or "".
void designs_section(CataloguePage& page, std::span<const SavedDesign> designs,
                     std::string& deleting);
// `building` is the protocol of the empty network whose first node is being chosen, or null.
void free_play_section(CataloguePage& page, const ProtocolInfo*& building);

// The challenges that are not built in, each with the player's latest attempt.
void linked_challenges(CataloguePage& page, std::span<const ShareLink> attempts);
// The buttons that save all work as a file, and restore it.
void saved_work_section(CataloguePage& page);

}  // namespace netsplit::ui
