// The topics by which the catalogue arranges the library. They are much broader than the search
// terms in core/library/topics.h, and each playground, experiment and challenge is in exactly one.
#pragma once

#include <span>
#include <vector>

#include "core/library/course.h"
#include "core/scenario/scenario.h"

namespace netsplit {

struct CatalogueTopic {
  const char* title = nullptr;  // translatable
  std::vector<const Scenario*> playgrounds;
  std::vector<CourseStep> lessons;
  std::vector<const Scenario*> challenges;
  std::vector<const Scenario*> experiments;  // neither in the course nor folded under another
};

// In the order in which the course reaches them.
std::span<const CatalogueTopic> catalogue_topics();

}  // namespace netsplit
