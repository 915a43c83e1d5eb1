// Grades the fix of a fix-it challenge: `verify` must find no violation in the challenge's own
// scenario, nor in any of its other workloads.
#pragma once

#include <functional>

#include "core/search/challenge_grade.h"

namespace netsplit::challenge {

// The grade means nothing once `should_stop` has returned true, which it must then keep doing.
// Requires: the reference is a valid fix-it challenge.
Grade grade_fix(const Scenario& reference, const Setup& attempt,
                const std::function<bool()>& should_stop);

}  // namespace netsplit::challenge
