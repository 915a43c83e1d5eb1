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

// Of the properties violated up to the cursor, the one that the scenario's "expect" names first; a
// property that it does not name comes last. Null if there is none. Verdicts that a lesson
// withholds are skipped, and so is a *sometimes* that was never seen, since no node did anything
// wrong.
const PropertyState* shown_violation(const Scenario& scenario, const Timeline& timeline,
                                     const Withheld& withheld, ViolationAge age);

}  // namespace netsplit::ui
