// The state of the links, for views. Properties cannot ask for it, because the states of a model
// check have no links.
#pragma once

#include "core/sim/view.h"

namespace netsplit {

class LinkView : private RunView {
 public:
  // Requires: the view is of a running world.
  explicit LinkView(const RunView& world) : RunView(world) { NETSPLIT_ASSERT(world_ != nullptr); }

  // Whether messages can pass in both directions.
  bool connects(NodeId a, NodeId b) const {
    return a == b || (!world_->links().is_cut(a, b) && !world_->links().is_cut(b, a));
  }
  const LinkSpec& spec(NodeId from, NodeId to) const { return world_->links().link(from, to); }
};

}  // namespace netsplit
