// A scenario's "playground" as JSON.
#pragma once

#include "core/scenario/playgrounds/playground.h"
#include "core/scenario/setup_json.h"

namespace netsplit {

Playground read_playground(const JsonCursor& at, SetupNames& names);
Json playground_json(const Playground& playground, const SetupNames& names);

}  // namespace netsplit
