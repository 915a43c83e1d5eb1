// How far the reader has come in the course.
#pragma once

#include <cstddef>
#include <span>
#include <string>

#include "core/library/course.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

// The first lesson of the course that is still unread; null when all have been read.
const CourseStep* first_unread_lesson(const SavedSession& saved);
std::size_t lessons_read(const SavedSession& saved, std::span<const CourseStep> lessons);

std::string course_button_label(const Workspace& workspace);
// The command that opens the first lesson, or the list of lessons for a reader who has finished
// one.
std::string course_command(const Workspace& workspace);

}  // namespace netsplit::ui
