// What people look for: the names under which the field knows what the library shows.
#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "core/scenario/scenario.h"

namespace netsplit {

struct Topic {
  std::string_view name;
  // What else it is called, who wrote of it, and what it is used in; with commas between.
  std::string_view other_names;
  // Ids with spaces between, the best to begin with first. One that ends in * stands for all that
  // begin so.
  std::string_view scenarios;
};

std::span<const Topic> topics();

// The one of them that is offered where the course ends.
const Topic& after_course();

// In the order in which the topic names them; each once.
std::vector<const Scenario*> scenarios_of(const Topic& topic);

// The id of the experiment that this one repeats, and under which the catalogue folds it; usually
// empty. A folded experiment without a lesson is covered by the other one's lesson.
std::string_view folded_under(std::string_view id);
// The experiments that are folded under this one.
std::vector<const Scenario*> variants_of(std::string_view id);

}  // namespace netsplit
