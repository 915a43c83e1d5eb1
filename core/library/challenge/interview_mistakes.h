// Finds the mistakes that an author can make in the lanes and steps of an interview problem.
#pragma once

#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/scenario/challenges/interview.h"

namespace netsplit::challenge {

// Errors: two lanes or steps, or two options of a step, have the same id.
Status check_distinct_ids(const Interview& problem);

// One message for each step or option that no answer can use, and for each `closes` or `undoes`
// that cannot work. Such a problem can still be played without these steps. Requires: the ids are
// distinct, and the steps name only lanes, steps and options that exist.
std::vector<std::string> step_mistakes(const Interview& problem);

}  // namespace netsplit::challenge
