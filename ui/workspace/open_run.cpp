#include "ui/workspace/open_run.h"

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <utility>

#include "core/base/assert.h"
#include "core/base/names.h"
#include "core/library/share_link_check.h"
#include "core/programs/recording/recording.h"
#include "core/run/generator_switch.h"
#include "core/scenario/lessons/lesson_reader.h"
#include "ui/analysis/message_label.h"
#include "ui/text/strings.h"

namespace netsplit::ui {

void OpenRun::while_drawing(FunctionRef<void()> draw) {
  const bool is_nested = std::exchange(is_drawing_, true);  // a dialog may draw a preview
  draw();
  if (is_nested) return;
  is_drawing_ = false;
  for (const std::function<void()>& change : std::exchange(waiting_changes_, {})) change();
}

void OpenRun::after_drawing(std::function<void()> change) {
  if (!is_drawing_) return change();
  waiting_changes_.push_back(std::move(change));
}

Timeline& OpenRun::owned_timeline() {
  NETSPLIT_ASSERT(!is_drawing_);
  return *timeline.owned_;
}

bool OpenRun::jump_to_lesson_step(const LessonStep& step) {
  return seek_begin(owned_timeline(), step);
}

void OpenRun::replace_timeline(Timeline run) {
  NETSPLIT_ASSERT(!is_drawing_);
  timeline.owned_.emplace(std::move(run));
  begin_generation();
}

Status OpenRun::restart_timeline(const Setup& setup) {
  Status restarted = owned_timeline().restart(setup);
  if (restarted) begin_generation();
  return restarted;
}

Status OpenRun::restart_for_task(const Task& task) {
  begin_generation();
  return carry_out(task, owned_timeline());
}

void OpenRun::adopt_scenario(Scenario other) {
  NETSPLIT_ASSERT(!is_drawing_);
  scenario = std::move(other);
  begin_generation();
}

bool OpenRun::is_recording() const { return netsplit::is_recording(scenario.setup); }

// The run's end, once nothing is due any more: the last thing that happened, or the moment of the
// lesson's last step. What the end of time cuts off is still under way until then.
Time OpenRun::end_us() const {
  const Session& head = timeline->head();
  const Time until_us = head.setup().until_us;
  if (head.ending() == Ending::end_of_time || timeline->is_full()) return until_us;
  Time end_us = head.now_us();
  if (head.ending() == Ending::too_many_steps) return end_us;
  for (const LessonStep& told : scenario.lesson) end_us = std::max(end_us, told.at_us);
  return std::min(end_us, until_us);
}

bool OpenRun::is_unplayed() const {
  const std::vector<Input>& schedule = timeline->head().setup().script;
  return timeline->cursor_us() == 0 && std::all_of(schedule.begin(), schedule.end(), is_switch) &&
         scenario.lesson.empty();
}

bool OpenRun::over() const {
  if (is_live() && !timeline->is_full() && session().ending() == Ending::running) return false;
  return session().next_due_us() == never_us && timeline->cursor_us() >= end_us();
}

// Ten times what a message usually takes: enough to come too late.
Time OpenRun::usual_delay_us() const {
  return std::max<Time>(milliseconds(1), 10 * session().setup().network.link.latency.base_us);
}

// How many steps the run needs for the link that is compared or made.
std::uint64_t PendingSeek::link_steps() const {
  if (!compared) return compared_steps_max;
  return std::min(static_cast<std::uint64_t>(compared->hash_steps), compared_steps_max);
}

std::string OpenRun::seek_text() const {
  if (!pending_seek) return {};
  const Session& head = timeline->head();
  const Time to_us = std::max(pending_seek->to_us, pending_seek->played_us);
  if (!pending_seek->of_link() && head.now_us() == 0 && to_us == 0)
    return t("starting {} nodes: {} so far",
             {grouped(static_cast<std::uint64_t>(head.node_count())), grouped(head.steps())});
  if (!pending_seek->of_link())
    return t("simulating: {} of {}",
             {clock_text(std::min(head.now_us(), to_us), 1), clock_text(to_us, 1)});
  return t(pending_seek->compared ? "verifying the share link: step {} of {}"
                                  : "creating the share link: step {} of {}",
           {grouped(head.steps()), grouped(pending_seek->link_steps())});
}

Phrase dropped_parts_text(const ShareLink& link) {
  return link.dropped.empty() ? Phrase()
                              : phrase(
                                    "The share link's changes do not fit these parts of the "
                                    "experiment, so they were left out: {}.",
                                    {link.dropped});
}

std::string speed_text(double speed) {
  char text[32];
  const int decimals = speed >= 10    ? 0
                       : speed >= 1   ? 1
                       : speed >= 0.1 ? 2
                                      : static_cast<int>(std::ceil(-std::log10(speed))) + 1;
  std::snprintf(text, sizeof text, "%.*f", std::min(decimals, 6), speed);
  return with_decimal_sign(without_zeros(text)) + "\xC3\x97";
}

std::string clock_text(Time time_us, int decimals) {
  char text[64];
  if (time_us < seconds(3600)) {
    std::snprintf(text, sizeof text, "%.*f s", decimals, static_cast<double>(time_us) / 1e6);
    return with_decimal_sign(text);
  }
  // Nobody counts hours in seconds.
  const Time minutes = time_us / seconds(60);
  const double rest = static_cast<double>(time_us % seconds(60)) / 1e6;
  std::snprintf(text, sizeof text, "%d:%02d:%0*.*f", static_cast<int>(minutes / 60),
                static_cast<int>(minutes % 60), decimals > 0 ? decimals + 3 : 2, decimals, rest);
  return with_decimal_sign(text);
}

}  // namespace netsplit::ui
