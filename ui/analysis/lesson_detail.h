// Applies a scenario's "lesson_view" to what the stage draws of nodes and messages.
#pragma once

#include <string>
#include <string_view>

#include "core/run/session.h"
#include "core/scenario/lessons/lesson_step.h"
#include "ui/analysis/message_label.h"

namespace netsplit::ui {

// True for every name when there is no list.
bool is_drawn(const LessonDetail::Names& names, std::string_view name);
bool is_hidden_message(const LessonDetail& detail, std::string_view type);
// The listed fields, at whatever depth they stand, as the direct children of one row.
Row drawn_fields(const LessonDetail& detail, Row content);
// A message's label, with the listed fields and under the lesson's names.
MessageLabel drawn_label(const LessonDetail& detail, const std::string& type, Row content);

}  // namespace netsplit::ui
