#include "core/search/check/model/world_explorer.h"

namespace netsplit::check {

template class Explorer<WorldModel>;

}  // namespace netsplit::check
