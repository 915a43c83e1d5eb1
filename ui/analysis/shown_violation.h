// Which of a run's violated properties a picture points at.
#pragma once

#include "core/run/timeline.h"
#include "core/scenario/scenario.h"
#include "ui/analysis/verdict_cause.h"

namespace netsplit::ui {

enum class ViolationAge : std::uint8_t {
  any,
  recent,  // within an eighth of the run before the cursor; the nodes of an older one have moved on
};

// Returns a property violated up to the cursor, or null. Properties rank by their order in the
// scenario's "expect", and those that it does not list rank last. Verdicts that a lesson
// withholds are skipped, and so is a *sometimes* that was never seen, since no node did anything
// wrong.
const PropertyState* shown_violation(const Scenario& scenario, const Timeline& timeline,
                                     const Withheld& withheld, ViolationAge age);

}  // namespace netsplit::ui
