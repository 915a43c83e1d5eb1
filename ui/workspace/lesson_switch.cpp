// Switching between the lesson view and the lab.
#include <algorithm>
#include <utility>

#include "core/library/library.h"
#include "ui/text/strings.h"
#include "ui/workspace/closing_stage.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

Status Workspace::open_lesson(std::string_view address) {
  const std::string id(address.substr(0, address.find('/')));
  if (awaits_script(id)) {
    host.after_scripts("learn", address);
    return Done{};
  }
  const auto again = [this, copy = std::string(address)] { return open_lesson(copy); };
  if (find_scenario(id) != nullptr && defers_opening(again)) return Done{};
  if (Status opened_now = open_scenario(id); !opened_now) return opened_now;
  const Result<std::int64_t> page =
      parse_integer(address.substr(std::min(address.size(), id.size() + 1)), 0, INT32_MAX);
  if (!scenario.lesson.empty())
    open_guide(*this, page ? static_cast<std::size_t>(page.value()) : 0);
  else if (has_exercise())
    open_closing_stage(*this);
  return Done{};
}

Status Workspace::return_to_lesson() {
  if (guide.open) return Done{};
  if (scenario.lesson.empty() && has_exercise()) return open_closing_stage(*this), Done{};
  if (scenario.lesson.empty()) return Error{phrase("This experiment has no lesson.")};
  const Time now_us = timeline->cursor_us();
  const bool unmoved = lesson.opened == opened && guide.shown.time_us == now_us;
  const std::size_t page = unmoved ? guide.reached : now_us == 0 ? 0 : lesson.page;
  back_to_lesson(*this);
  open_guide(*this, embedded ? 0 : page);
  changed();
  return Done{};
}

void Workspace::open_lab() {
  if (!guide.open) return;
  close_guide(*this);
  refresh();
  changed();
}

void Workspace::follow_guide(double dt_s) {
  if (on_closing_stage()) {
    if (pending_seek)
      continue_seek();
    else
      play_or_refresh(dt_s);
    return follow_closing_stage(*this);
  }
  advance_guide(*this, dt_s);
  if (std::exchange(announced_page_, lesson.page) != lesson.page) changed();
}

// A library lesson that was read to its end, in either view, is marked as done for good.
void Workspace::note_finished_lesson() {
  const std::size_t steps = scenario.lesson.size();
  if (steps == 0 || (!guide.open && lesson.generation != generation)) return;
  const bool finished = guide.open ? lesson.page > steps
                                   : lesson.page >= steps && !lesson.left &&
                                         !holds_up(*this, steps - 1) && timeline->cursor_us() > 0;
  if (!finished || saved.has_read(scenario.id) || find_scenario(scenario.id) == nullptr) return;
  saved.done.push_back(scenario.id);
  changed();
}

std::string Workspace::lesson_address() const {
  const Scenario* listed = find_scenario(scenario.id);
  if (challenge.open)
    return listed != nullptr && *listed == shared_scenario() ? "#" + scenario.id : "";
  if (on_closing_stage() && listed != nullptr && *listed == scenario) return "#" + scenario.id;
  if (listed != nullptr && listed->playground &&
      !has_exercise()) {  // an untouched playground keeps its address
    Scenario played = edited();
    played.setup.until_us = listed->setup.until_us;
    return played == *listed ? "#" + scenario.id : "";
  }
  if (!guide.open || listed == nullptr || !(*listed == scenario)) return {};
  return "#" + scenario.id + (lesson.page == 0 ? "" : "/" + std::to_string(lesson.page));
}

}  // namespace netsplit::ui
