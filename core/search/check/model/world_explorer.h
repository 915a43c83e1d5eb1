// The explorer of worlds. It is compiled once, among what looks at millions of states, and not
// where a check is told.
#pragma once

#include "core/search/check/model/world_model.h"
#include "core/search/explorer/explorer.h"

namespace netsplit::check {

extern template class Explorer<WorldModel>;

}  // namespace netsplit::check
