// Grades the fix of a fix-it challenge: `verify` must find no violation in the challenge's own
// scenario, nor in any of its other workloads.
#pragma once

#include "core/verify/grading/challenge_grade.h"

namespace netsplit::challenge {

// The grade means nothing if the control has stopped the searches.
// Requires: the reference is a valid fix-it challenge.
Grade grade_fix(const Scenario& reference, const Setup& attempt, const SearchControl& control,
                const OnGradeProgress& on_progress);

}  // namespace netsplit::challenge
