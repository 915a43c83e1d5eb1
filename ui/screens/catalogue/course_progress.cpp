#include "ui/screens/catalogue/course_progress.h"

#include <algorithm>

#include "ui/text/translation.h"

namespace netsplit::ui {

const CourseStep* first_unread_lesson(const SavedSession& saved) {
  for (const CourseStep& step : course()) {
    if (!saved.has_read(step.scenario)) return &step;
  }
  return nullptr;
}

std::size_t lessons_read(const SavedSession& saved, std::span<const CourseStep> lessons) {
  const auto is_read = [&](const CourseStep& step) { return saved.has_read(step.scenario); };
  return static_cast<std::size_t>(std::count_if(lessons.begin(), lessons.end(), is_read));
}

std::string course_button_label(const Workspace& workspace) {
  const std::size_t done = lessons_read(workspace.saved, course());
  return translated(done == 0 ? phrase("Start the course")
                              : phrase("Course: {} of {} done", {done, course().size()}));
}

std::string course_command(const Workspace& workspace) {
  if (lessons_read(workspace.saved, course()) > 0) return "start:course";
  return "learn:" + std::string(course().front().scenario);
}

}  // namespace netsplit::ui
