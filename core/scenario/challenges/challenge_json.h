// Reads and writes the `challenge` section of a scenario file.
#pragma once

#include "core/scenario/challenges/challenge.h"
#include "core/scenario/setup_json.h"

namespace netsplit {

Challenge read_challenge(const JsonCursor& at, SetupNames& names);
Json challenge_json(const Challenge& challenge, const SetupNames& names);

}  // namespace netsplit
