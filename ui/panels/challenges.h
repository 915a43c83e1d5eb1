// Challenges outside their own screen: the part of the share dialog that makes one, and the lab's
// way back to one.
#pragma once

#include <optional>
#include <string>

#include "core/scenario/challenges/challenge.h"
#include "ui/toolkit/inputs.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

struct ChallengeMakerState {
  Inputs fields;
  std::string goal;
  std::string property;  // empty: the one that the run violates
  ChallengeKind kind{};
  std::string note;                        // what the last button did
  std::optional<std::string> players_url;  // that the last button tried to copy
};
void challenge_maker(Workspace& workspace, ChallengeMakerState& state, Column& column);

void challenge_return_panel(Workspace& workspace, Column& column);

}  // namespace netsplit::ui
