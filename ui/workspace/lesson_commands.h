// The lesson's commands in the lab. The lesson's own screen carries them out in its own way.
#pragma once

#include <cstddef>
#include <string_view>

#include "core/base/result.h"

namespace netsplit::ui {

struct Workspace;

namespace actions {

Status next_step(Workspace& w, std::string_view);
Status previous_step(Workspace& w, std::string_view);
void show_step(Workspace& w, std::size_t index);
Status start_lesson_again(Workspace& w, std::string_view);
// Carries out the step's task. A closing stage shows or hides its answer instead.
Status do_task(Workspace& w, std::string_view);
void give_answer(Workspace& w, std::size_t answer);
// A digit answers an open question, and otherwise opens a staging.
void press_number(Workspace& w, std::size_t number);

}  // namespace actions
}  // namespace netsplit::ui
