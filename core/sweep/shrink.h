// The smallest run that still violates a property.
//
// First the inputs, by delta debugging: ddmin of Zeller and Hildebrandt, "Simplifying and isolating
// failure-inducing input" (IEEE TSE 28(2), 2002). Then, one at a time, the end, the nodes, the
// parameters, the links, what each input says, and the seed, towards nothing or the usual value.
// Whatever got smaller may have made more superfluous, so all is done again until nothing changes.
// Then no single input can be left out. A smaller run may still exist, reached by several changes
// at once.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "core/base/result.h"
#include "core/sweep/sweep.h"

namespace netsplit::check {

struct Shrunk {
  Setup setup;
  std::int64_t runs = 0;  // that it took, the first included
  bool finished = true;  // false: given up at runs_max, or cancelled; what is left is smaller still
};

struct ShrinkLimits {
  std::int64_t runs_max = 1'000'000;
  // The steps of all runs plus the schedule entries of all candidates.
  std::uint64_t work_max = UINT64_MAX;
  // For a search's finding: a request may be removed but not changed, and outages become shorter.
  bool changes_only_faults = false;
  // A further condition on a run that violates the property. It may continue the run.
  std::function<bool(Session&)> accepts = {};
};

// Where a script's property or handler threw, as "line 3, column 7"; empty for an ordinary
// violation. An error in another place, for example because a node is gone, is another failure.
std::string error_place(const PropertyState& state);

// Called after each run.
using OnShrink = std::function<void(std::int64_t runs, const Setup& smallest)>;

// A *finally* property or a budget must be violated in a run that goes on to where the first one
// did, with everything healed that was healed there: what is cut short has no chance to recover.
// Errors: the setup is not sound; there is no such property; it is not violated; or it is a
// *sometimes*, which an empty script violates best. It is also an error if the control stops the
// first run.
Result<Shrunk> shrink(const Setup& setup, const std::string& property,
                      const MakeSession& make_session, const ShrinkLimits& limits = {},
                      const SearchControl& control = {}, const OnShrink& on_shrink = {});

}  // namespace netsplit::check
