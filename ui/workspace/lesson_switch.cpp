// Switching between the lesson view and the lab.
#include <algorithm>
#include <array>
#include <utility>

#include "core/library/library.h"
#include "ui/text/strings.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

Status Workspace::open_lesson(std::string_view address) {
  const std::string id(address.substr(0, address.find('/')));
  if (awaits_script(id)) {
    host.after_scripts("learn", address);
    return Done{};
  }
  if (Status opened_now = open_scenario(id); !opened_now) return opened_now;
  const Result<std::int64_t> page =
      parse_integer(address.substr(std::min(address.size(), id.size() + 1)), 0, INT32_MAX);
  if (!scenario.lesson.empty())
    open_guide(*this, page ? static_cast<std::size_t>(page.value()) : 0);
  return Done{};
}

Status Workspace::return_to_lesson() {
  if (!open() || scenario.lesson.empty()) return Error{std::string(t().guide.no_lesson)};
  if (guide.open) return Done{};
  const Time now_us = timeline->cursor_us();
  const bool unmoved = lesson.opened == opened && guide.shown.time_us == now_us;
  const std::size_t page = unmoved ? guide.page : now_us == 0 ? 0 : lesson.place + 1;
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

// Returns true when the lesson view has carried out the command. A command about the run belongs to
// the lab, which is opened for it.
bool Workspace::guide_command(std::string_view name, std::string_view argument) {
  constexpr std::array<std::string_view, 11> for_both_views{
      "challenge", "embed", "language",     "learn",     "lesson_source", "motion",
      "reading",   "start", "system_theme", "text_size", "theme"};
  const Result<std::int64_t> number = parse_integer(argument, 0, INT32_MAX);
  const LessonStep* step = guided_step(*this);
  if (name == "lesson_next") {
    guide_next(*this);
  } else if (name == "lesson_previous") {
    guide_back(*this);
  } else if (name == "lesson_restart") {
    lesson.picked.clear();
    guide_jump(*this, 0);
  } else if (name == "lesson_show") {
    if (step != nullptr && step->wait) guide_next(*this);
  } else if (name == "lesson" && number) {
    guide_jump(*this, static_cast<std::size_t>(number.value()) + 1);
  } else if (name == "answer" && number) {
    guide_answer(*this, static_cast<std::size_t>(number.value()));
  } else {
    if (std::find(for_both_views.begin(), for_both_views.end(), name) != for_both_views.end())
      return false;
    if (embeds_lesson) return true;  // it has no lab
    open_lab();
    return false;
  }
  return true;
}

void Workspace::follow_guide(double dt_s) {
  advance_guide(*this, dt_s);
  if (std::exchange(announced_page_, guide.page) != guide.page) changed();
}

// A library lesson that was read to its end, in either view, is marked as done for good.
void Workspace::note_finished_lesson() {
  if (!open() || lesson.generation != generation) return;
  const std::size_t steps = scenario.lesson.size();
  const bool finished = guide.open
                            ? guide.page > steps
                            : lesson.place + 1 == steps && !lesson.left &&
                                  !holds_up(*this, lesson.place) && timeline->cursor_us() > 0;
  if (!finished || saved.has_read(scenario.id) || find_scenario(scenario.id) == nullptr) return;
  saved.done.push_back(scenario.id);
  changed();
}

std::string Workspace::lesson_address() const {
  const Scenario* listed = find_scenario(scenario.id);
  if (challenge.open)
    return listed != nullptr && *listed == shared_scenario() ? "#" + scenario.id : "";
  if (listed != nullptr && listed->playground) {  // an untouched playground keeps its address
    Scenario played = edited();
    played.setup.until_us = listed->setup.until_us;
    return played == *listed ? "#" + scenario.id : "";
  }
  if (!guide.open || listed == nullptr || !(*listed == scenario)) return {};
  return "#" + scenario.id + (guide.page == 0 ? "" : "/" + std::to_string(guide.page));
}

}  // namespace netsplit::ui
