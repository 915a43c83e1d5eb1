// A judged history as a picture, for `netsplit judge --picture`. The axis is not to scale: every
// bar is as wide as its label needs.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "core/history/fault_bands.h"
#include "core/history/linearizability/linearizability.h"
#include "core/report/picture/picture.h"

namespace netsplit::ui {

struct HistoryPictureOptions {
  // A longer part is cut to the operations around the first non-linearizable one.
  std::size_t operations_max = 200;
  std::string title;
  std::vector<check::FaultBand> faults;
};

// Draws one part of the history: the first that is not linearizable, or else the first undecided
// one, or else the largest.
// Requires: the judgement has a part, and an ImGui context has the window's fonts.
picture::Picture history_picture(const check::History& history, const check::Judgement& judgement,
                                 const HistoryPictureOptions& options = {});

}  // namespace netsplit::ui
