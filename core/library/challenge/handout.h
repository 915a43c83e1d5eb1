// The copy of a challenge or an interview problem that is handed out to students.
#pragma once

#include "core/scenario/scenario.h"

namespace netsplit::challenge {

// Removes everything that states the answer: the solutions, the tempting answers, and the texts
// that follow a success. The hints and a player's own attempt stay. A built-in challenge is
// returned unchanged, because its link holds only its id, and so is a scenario without a challenge.
Scenario without_solution(Scenario scenario);

}  // namespace netsplit::challenge
