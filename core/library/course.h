// The way through the library for somebody who begins: what to play first, and what next.
#pragma once

#include <span>
#include <string>
#include <string_view>

namespace netsplit {

struct CourseStep {
  std::string_view scenario;   // its id
  std::string_view learned;    // what one knows afterwards, in one sentence
  std::string_view challenge;  // the id of the challenge that the lesson leads to
};

// A few consecutive lessons. A problem comes before its remedy.
struct CourseUnit {
  std::string_view title;
  std::span<const CourseStep> lessons;
};

std::span<const CourseStep> course();
std::span<const CourseUnit> course_units();

// Takes the id of a lesson or of its closing stage. Null if that is not in the course.
const CourseStep* find_in_course(std::string_view scenario);

// The id of the playground on which the lesson ends.
std::string closing_stage_of(const CourseStep& step);

// The step after the scenario's; null after the last, and for a scenario that is not in the course.
const CourseStep* next_in_course(std::string_view scenario);

// Empty for a scenario that is not in the course.
std::string_view challenge_after(std::string_view scenario);

}  // namespace netsplit
