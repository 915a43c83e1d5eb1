// The messages that were lost shortly before the cursor. They are read from the trace, so a seek,
// a paused run and a saved picture show the same marks as a run that is playing.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/ids.h"

namespace netsplit::ui {

struct OpenRun;

struct LostMessage {
  NodeId from, to;
  std::uint16_t kind = 0;  // index into ProtocolInfo::messages
  bool at_cut = false;
  float part = 0;  // how far it had travelled, from 0 to 1
  float age = 0;   // from 0 when it is lost to 1 when its mark disappears
};

// The latest loss in each direction of each link, the most recent first. A mark lasts for three
// seconds of playing, or for three steps of a run that is driven by hand.
std::vector<LostMessage> recent_losses(const OpenRun& run);

}  // namespace netsplit::ui
