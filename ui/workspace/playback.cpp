// Playing: how far a frame takes the run, at what playing stops, and where a run ends.
#include "ui/workspace/playback.h"

#include <algorithm>
#include <utility>

#include "core/library/share_link_check.h"
#include "ui/analysis/frame_budget.h"
#include "ui/text/strings.h"
#include "ui/workspace/lesson_edit.h"
#include "ui/workspace/live.h"
#include "ui/workspace/original_run.h"

namespace netsplit::ui {
namespace {

constexpr std::int64_t effects_max = 64;
// What a reader would wait for longer than this, with nothing to see, is played faster: ever
// slower, until it is this near.
constexpr double idle_s_max = 10;
constexpr double idle_s_left = 0.25;

// The property that the run violates last; a counterexample ends with the violation that it is
// about. Null for a run that a lesson tells from its start.
const PropertyState* counterexample_of(const Scene& scene) {
  const Session& head = scene.timeline->head();
  if (!scene.scenario.lesson.empty() && !has_left_lesson(scene.scenario, head.setup()))
    return nullptr;
  const PropertyState* last = nullptr;
  for (const auto& [index, state] : scene.violations(VerdictReach::simulated)) {
    if (state.kind != PropertyKind::sometimes &&
        (last == nullptr || std::pair(!judged_at_end(state), state.first_step) >
                                std::pair(!judged_at_end(*last), last->first_step)))
      last = &state;
  }
  return last;
}

// "8 h", "12 min", "40 s".
std::string roughly(Time us) {
  if (us >= hours(2)) return std::to_string((us + hours(1) / 2) / hours(1)) + " h";
  const Time minute_us = seconds(60);
  if (us >= 2 * minute_us) return std::to_string(us / minute_us) + " min";
  return std::to_string(us / seconds(1)) + " s";
}

}  // namespace

void Playback::play(bool on) {
  if (is_drawing()) return after_drawing([this, on] { play(on); });
  if (on == is_playing()) return;
  hints.space = true;
  if (on && over()) {
    say_toast(phrase("The run ends here."));
    return;
  }
  stop();
  if (on) start_playing();
  pending_seek.reset();
  carry_us = 0;
  if (!on) changed();
  refresh();
}

void Playback::autoplay() {
  stop();
  if (!reduced_motion) start_playing();
}

void Playback::stop_at(Time time_us) {
  stop();
  seek_time(time_us);
}

void Playback::step() {
  stop();
  pending_seek.reset();
  const std::uint64_t from = timeline->cursor_step();
  owned_timeline().step_forward();
  if (timeline->cursor_step() == from) {
    say_toast(phrase("The run ends here."));
  } else {
    note_effects(from);
  }
  refresh();
}

void Playback::step_back() {
  stop();
  pending_seek.reset();
  hints.back = true;
  effects.clear();
  const std::uint64_t step = timeline->cursor_step();
  // Between two steps it goes back to the earlier one.
  const bool between = timeline->cursor_us() > session().now_us();
  if (step == 0) {
    say_toast(phrase("This is the start of the run."));
    return refresh();
  }
  seek_step(between ? step : step - 1);
}

void Playback::seek_time(Time time_us) {
  if (time_us < timeline->cursor_us()) hints.back = true;
  effects.clear();
  carry_us = 0;
  PendingSeek goal;
  goal.to_us = std::clamp<Time>(time_us, 0, is_live() ? time_max_us : session().setup().until_us);
  start_seek(std::move(goal));
}

Time Playback::played_us() const {
  const Time end_us =
      std::max(timeline->head().now_us(), pending_seek ? pending_seek->played_us : 0);
  return is_live() && !has_storyline() && end_us > timeline->cursor_us() ? end_us : 0;
}

void Playback::restore_played_part(Time played_us) {
  if (played_us <= timeline->head().now_us()) return;
  PendingSeek staying;
  staying.to_us = timeline->cursor_us();
  staying.stays = true;
  PendingSeek goal = pending_seek.value_or(staying);
  goal.played_us = played_us;
  start_seek(std::move(goal));
}

void Playback::start_seek(PendingSeek goal) {
  if (is_drawing()) return after_drawing([this, goal] { start_seek(goal); });
  // A link that is being made of this very run still is.
  goal.shares = goal.shares || (pending_seek && pending_seek->shares);
  if (pending_seek) goal.played_us = std::max(goal.played_us, pending_seek->played_us);
  goal.begun_s = now_s;
  const Event* horizon = timeline->horizon();
  if (horizon != nullptr && (goal.to_step >= 0 ? std::cmp_less(goal.to_step, horizon->step)
                                               : goal.to_us < horizon->at_us)) {
    goal.to_step = -1;
    goal.to_us = horizon->at_us;
    say_toast(
        phrase("The run before {} was discarded to save memory.", {clock_text(goal.to_us, 0)}));
  }
  pending_seek = std::move(goal);
  continue_seek();
}

// Goes on towards where the window is heading, for as long as a frame may take.
void Playback::continue_seek() {
  constexpr std::uint64_t slice = 8;  // one step may send to a thousand nodes
  const FrameBudget budget(frame_budget_ms);
  bool there = false;
  do {
    PendingSeek& goal = *pending_seek;
    if (goal.of_link()) {
      const std::uint64_t steps = timeline->head().steps();
      const std::uint64_t wanted = goal.link_steps();
      const bool more = steps < wanted && simulate_ahead(std::min(slice, wanted - steps));
      if (!more && pass_link()) return;
    } else if (goal.stays) {
      there = simulate_to(goal.played_us, slice);
    } else if (goal.to_step >= 0) {
      if (!owned_timeline().travel_to_step(static_cast<std::uint64_t>(goal.to_step), slice))
        continue;
      goal.to_step = -1;
      there = goal.to_us <= session().now_us();
    } else if (!goal.to_end) {
      there = owned_timeline().travel_to_time(goal.to_us, slice);
    } else if (simulate_to(goal.to_us, slice)) {
      goal.to_end = false;
      goal.to_us = end_us();
    }
    if (there && goal.played_us > 0) there = std::exchange(goal.stays, true);
  } while (!there && budget.has_time_after(slice));
  if (there) pending_seek.reset();
  refresh();
}

void Playback::finish_seek() {
  while (pending_seek) continue_seek();
}

void Playback::stop_seek() {
  pending_seek.reset();
  after_drawing([this] { refresh(); });
}

void Playback::seek_step(std::uint64_t step) {
  stop();
  effects.clear();
  PendingSeek goal;
  goal.to_step = static_cast<std::int64_t>(step);
  start_seek(std::move(goal));
}

void Playback::seek_event(EventIndex index) {
  const Trace& trace = timeline->trace();
  if (index < trace.first() || index >= trace.size())
    return say_toast(phrase("This event was discarded from the trace."));
  selected_event = index;
  seek_step(trace[index].step);
}

void Playback::to_end() {
  stop();
  if (is_live()) return seek_time(std::max(timeline->head().now_us(), timeline->cursor_us()));
  effects.clear();
  PendingSeek goal;
  goal.to_us = session().setup().until_us;
  goal.to_end = true;
  start_seek(std::move(goal));
}

void Playback::set_speed(double value) { speed = std::clamp(value, speed_min, speed_max); }

// As much was simulated as a link needs. True when the window goes nowhere from here.
bool Playback::pass_link() {
  PendingSeek& goal = *pending_seek;
  if (goal.compared) {
    const Comparison compared = compare_with_link(*goal.compared, timeline->head());
    const bool good = compared.outcome == Reproduction::reproduced;
    const bool bad = compared.outcome == Reproduction::differs;
    const Phrase dropped = dropped_parts_text(*goal.compared);
    // A match is no news, so it covers nothing, and a frame in another page does not even announce
    // it.
    if (!embedded || bad || !dropped.empty()) {
      say_toast(dropped.empty() ? compared.sentence : compared.sentence + " " + dropped,
                good  ? Tone::good
                : bad ? Tone::bad
                      : Tone::plain);
      toast.stays = bad || !dropped.empty();
      toast.offers_verify = bad && !embedded;
      toast.is_drawn = !good || toast.stays;
    }
    const bool names_moment = goal.to_us > 0 || goal.to_step >= 0;
    // The sender's run had ended, which decides its liveness properties and takes no further step.
    if (good && names_moment && !goal.compared->unfinished) simulate_ahead(1);
    if (const PropertyState* found = names_moment ? nullptr : counterexample_of(*this))
      goal.to_step = static_cast<std::int64_t>(found->first_step);
    goal.compared.reset();
  } else {
    goal.shares = false;
    share_is_ready = true;
  }
  if (goal.of_link() || !goal.stays) return false;
  pending_seek.reset();
  refresh();
  return true;
}

// The moment one looks at stays where it is, when it is in view.
void Playback::zoom_time(double factor) {
  const double now = static_cast<double>(timeline->cursor_us());
  const double share = (now - time_view.from) / time_view.width();
  const bool seen = time_view.axis == Axis::real && share >= 0 && share <= 1;
  time_view.zoom(factor, seen ? share : 0.5);
}

// Simulated seconds per second of this frame.
double Playback::pace() {
  if (is_live() || stage.follows_lesson()) return speed;
  const Time next_us = std::min(session().next_due_us(), session().setup().until_us);
  const Time idle_us = std::max<Time>(0, next_us - timeline->cursor_us());
  const double wait_s = static_cast<double>(idle_us) / 1e6 / speed;
  if (!skips_idle && wait_s > idle_s_max) {
    skips_idle = true;
    say_toast(phrase("Fast-forwarding through {} of idle time.", {roughly(idle_us)}));
  }
  skips_idle = skips_idle && wait_s > idle_s_left;
  return skips_idle ? speed * wait_s / idle_s_left : speed;
}

void Playback::play_on(double dt_s) {
  const std::uint64_t from = timeline->cursor_step();
  carry_us += std::min(dt_s, 0.1) * pace() * 1e6;
  const auto whole = static_cast<Time>(carry_us);
  carry_us -= static_cast<double>(whole);
  Time target_us = std::min(timeline->cursor_us() + whole, live.plan.next_stop_us(*timeline));
  if (live.stop_us > timeline->cursor_us()) target_us = std::min(target_us, live.stop_us);
  // A live plot shows only the recent past, and would stay empty if playback outran its samples.
  if (is_live() && views.has_plot()) {
    const Time lead_us = views.catching_up() ? 0 : live_plot_window_us / 4;
    target_us = std::min(target_us, timeline->cursor_us() + lead_us);
  }
  const FrameBudget budget(frame_budget_ms);
  bool in_time = true;
  for (std::int64_t i = 1; in_time && session().next_due_us() <= target_us; ++i) {
    if (!owned_timeline().step_forward()) break;
    if (stops_live_run(*this)) target_us = timeline->cursor_us();
    if (i % 8 == 0) in_time = budget.has_time_after(8);
  }
  bool more = !in_time || jump_to_time(target_us);
  judge_final_properties();
  if (over()) {
    jump_to_time(end_us());
    more = false;
  }
  if (timeline->cursor_step() != from) {
    hints.space = true;
    note_effects(from);
  }
  if (more) return;
  stop();
  carry_us = 0;
  if (timeline->is_full())
    say_toast(phrase("The run ends here, because its nodes' data has reached the memory limit."));
  toast.stays = toast.stays || timeline->is_full();
  if (session().ending() == Ending::too_many_steps)
    say_toast(phrase("The run was stopped at the limit of {} steps.",
                     {std::to_string(session().steps())}),
              Tone::bad);
}

// What happened between two steps that were played through shows for a moment.
void Playback::note_effects(std::uint64_t from_step) {
  const Trace& trace = timeline->trace();
  const EventIndex first = trace.first_after_step(from_step);
  const EventIndex last = trace.first_after_step(timeline->cursor_step());
  for (EventIndex i = std::max(first, last - effects_max); i < last; ++i) {
    const Event& event = trace[i];
    if (event.kind == EventKind::deliver) effects.push_back({now_s, event.node, event.label});
  }
}

// A change that the lesson's author makes to the run becomes part of the lesson.
void Playback::compare_with_lesson() {
  if (std::exchange(compared_with_lesson_, run_key()) == run_key()) return;
  lesson.left = has_left_lesson(scenario, timeline->head().setup());
  if (!lesson.left || !writes_lesson()) return;
  scenario.setup = timeline->setup();
  make_own(scenario);
  lesson.left = false;
}

void Playback::refresh() {
  read_run();
  if (stage.is_simplified) return;
  compare_with_lesson();
  if (timeline->divergence()) {
    say_toast(phrase("The replay diverged from the original run: {}", {*timeline->divergence()}),
              Tone::bad);
  }
}

}  // namespace netsplit::ui
