// Lessons and stagings as JSON. docs/formats.md describes every key.
#pragma once

#include <vector>

#include "core/scenario/lessons/lesson_step.h"
#include "core/scenario/setup_json.h"

namespace netsplit {

inline constexpr std::size_t list_max = 100;
inline constexpr std::size_t title_bytes_max = 200;
inline constexpr std::size_t text_bytes_max = 4000;
inline constexpr Time until_max_us = time_max_us / 1000;

Occurrence read_occurrence(const JsonCursor& at, const SetupNames& names);
Json occurrence_json(const Occurrence& occurrence);

LessonStep read_lesson_step(const JsonCursor& at, SetupNames& names);
Json lesson_step_json(const LessonStep& step, const SetupNames& names);

std::vector<LessonStep> read_lesson(const JsonCursor& at, SetupNames& names);
Json lesson_json(const std::vector<LessonStep>& lesson, const SetupNames& names);

Takeaway read_takeaway(const JsonCursor& at);
Json takeaway_json(const Takeaway& takeaway);

LessonDetail read_lesson_detail(const JsonCursor& at);
Json lesson_detail_json(const LessonDetail& detail);

std::vector<Staging> read_stagings(const JsonCursor& at, SetupNames& names);
Json stagings_json(const std::vector<Staging>& stagings, const SetupNames& names);

}  // namespace netsplit
