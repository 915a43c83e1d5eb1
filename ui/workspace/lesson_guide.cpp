#include "ui/workspace/lesson_guide.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <utility>

#include "core/scenario/lesson_reader.h"
#include "core/scenario/registry.h"
#include "ui/text/strings.h"
#include "ui/workspace/scene.h"

namespace netsplit::ui {
namespace {

using GuideMoment = LessonGuide::Moment;

constexpr std::chrono::milliseconds guide_budget{60};  // of a frame that looks for a moment
constexpr std::uint64_t guide_slice = 256;             // steps between two looks at the clock
constexpr std::uint64_t guide_preview = 200;           // steps
constexpr double shortest_transition_s = 0.5;
constexpr double idle_transition_s = 1.2;  // while no message is in flight
constexpr double full_traffic_s = 3;  // after this, playing speeds up, to keep the transition short

GuideMoment moment_at_cursor(const Timeline& timeline) {
  if (timeline.cursor_us() != timeline.session().now_us()) return {timeline.cursor_us(), {}};
  return {timeline.cursor_us(), timeline.cursor_step()};
}

void seek_to(Timeline& timeline, const GuideMoment& moment) {
  if (moment.step)
    timeline.seek_step(*moment.step);
  else
    timeline.seek_time(moment.time_us);
}

// Carries out the task of the page that is being left.
void finish_page(Scene& scene) {
  LessonGuide& guide = scene.guide;
  Timeline& timeline = *scene.timeline;
  seek_to(timeline, guide.shown);
  guide.replay_from_us = guide.shown.time_us;
  guide.first_step = timeline.cursor_step() + 1;
  const std::vector<LessonStep>& steps = scene.scenario.lesson;
  if (guide.reached == 0 || guide.reached > steps.size() || !steps[guide.reached - 1].wait) return;
  Task task = *steps[guide.reached - 1].wait;
  if (guide.moves.contains(guide.reached)) task.input = guide.moves.at(guide.reached);
  if (const Status done = carry_out(task, timeline); !done)
    scene.say_toast(done.error_phrase(), Tone::bad);
  guide.shown = moment_at_cursor(timeline);
  if (task.input) return;
  ++scene.generation;  // a changed parameter makes another run, which is played from its start
  guide.replay_from_us = 0;
  guide.first_step = 0;
}

// Simulates a slice of what the step needs. Returns true when nothing more is needed.
bool simulate_for(Timeline& timeline, const LessonStep& step) {
  if (!timeline.run_ahead_to(std::max(step.at_us, step.reveal.at_us), guide_slice)) return false;
  return !step.when || step_of(*step.when, step.at_us, timeline.head(), timeline.trace()) ||
         !timeline.run_ahead(guide_slice);
}

// Requires: the run was simulated as far as the step needs. A step that never begins is shown
// where the step before it was, with a notice.
GuideMoment moment_of(Scene& scene, const LessonStep& step) {
  if (seek_begin(*scene.timeline, step)) return moment_at_cursor(*scene.timeline);
  scene.say_toast(phrase("That does not happen in this run."), Tone::bad);
  return scene.guide.shown;
}

// Moves the cursor towards the goal. Returns true when it has arrived.
bool play_towards_goal(Scene& scene, double dt_s) {
  LessonGuide& guide = scene.guide;
  Timeline& timeline = *scene.timeline;
  const Time goal_us = guide.goal->time_us;
  const auto transition_us = static_cast<double>(goal_us - guide.replay_from_us);
  double rate = static_cast<double>(scene.scenario.speed_ppm);  // microseconds a second
  Time limit_us = goal_us;
  const bool traffic =
      std::any_of(scene.moment.messages.begin(), scene.moment.messages.end(),
                  [](const MessageView& each) { return each.status == MessageStatus::in_flight; });
  if (traffic) guide.traffic_s += dt_s;
  rate *= std::exp2(2 * std::max(0.0, guide.traffic_s - full_traffic_s));
  if (!traffic && transition_us / idle_transition_s > rate) {
    const Time usual_us = timeline.cursor_us() + static_cast<Time>(rate * dt_s);
    limit_us = std::min(limit_us, std::max(usual_us, timeline.session().next_due_us()));
    rate = transition_us / idle_transition_s;
  }
  rate = std::min(rate, transition_us / shortest_transition_s);
  const Time to_us =
      std::min(limit_us, timeline.cursor_us() + std::max<Time>(1, static_cast<Time>(rate * dt_s)));
  return to_us >= goal_us || !timeline.seek_time(to_us);
}

void arrive_at_goal(Scene& scene) {
  LessonGuide& guide = scene.guide;
  guide.shown = *guide.goal;
  guide.goal.reset();
  seek_to(*scene.timeline, guide.shown);
  if (guide.reached == scene.lesson.page) return;  // a replay
  if (++guide.reached != scene.lesson.page) finish_page(scene);
}

// Replaces the guide's run by the scenario's own, in which no task has been done.
void begin_lesson_run(Scene& scene) {
  ++scene.generation;
  if (scene.guide.first_own_branch == 0) {
    scene.timeline.emplace(Timeline::open(scene.scenario.setup, make_session).value());
    return;
  }
  Timeline& timeline = *scene.timeline;
  const std::vector<BranchInfo> before = timeline.branches();
  const Status restarted = timeline.restart(scene.scenario.setup);
  NETSPLIT_ASSERT(restarted.ok());  // it ran before
  for (const BranchInfo& branch : before) {
    if (branch.id >= scene.guide.first_own_branch) (void)timeline.delete_branch(branch.id);
  }
}

LessonGuide::Branches named_setups(const Timeline& timeline) {
  LessonGuide::Branches all;
  for (const BranchInfo& branch : timeline.branches())
    all.emplace_back(branch.name, timeline.head(branch.id).setup());
  return all;
}

void head_for(Scene& scene, std::size_t page, bool animated) {
  LessonGuide& guide = scene.guide;
  scene.lesson.page = page;
  guide.animated = animated && !scene.reduced_motion;
  guide.goal.reset();
  guide.term.clear();
  scene.selected_node = nobody;
  scene.selected_message = 0;
  if (page != guide.reached) finish_page(scene);
  advance_guide(scene, 0);
}

}  // namespace

bool is_arriving(const Scene& scene) {
  return scene.stage.subject == StageSubject::lesson_page &&
         scene.guide.reached != scene.lesson.page;
}

bool is_guide_moving(const Scene& scene) {
  return is_arriving(scene) ||
         (scene.stage.subject == StageSubject::lesson_page && scene.guide.goal.has_value());
}

Time lesson_length_us(const Scene& scene) {
  Time length_us = std::max<Time>(scene.timeline->cursor_us(), scene.guide.shown.time_us);
  const LessonStep& last = scene.scenario.lesson.back();
  if (last.when) return std::max(length_us, scene.session().setup().until_us);
  return std::max<Time>({length_us, last.at_us, 1});
}

void open_guide(Scene& scene, std::size_t page) {
  const LessonGuide before = std::exchange(scene.guide, {});
  scene.stage = {.is_simplified = true, .subject = StageSubject::lesson_page};
  const Timeline& timeline = *scene.timeline;
  if (before.closed_in == scene.opened) scene.guide.moves = before.moves;
  if (before.closed_in == scene.opened && before.branches_at_close == named_setups(timeline))
    scene.guide.first_own_branch = before.first_own_branch;  // the lab has added nothing
  else if (timeline.branches().size() > 1 || !(timeline.setup() == scene.scenario.setup))
    scene.guide.first_own_branch = timeline.branches().back().id + 1;
  reset_for_new_run(scene);
  scene.lesson.truths.clear();
  scene.lesson.asked.clear();
  std::erase_if(scene.lesson.picked, [&](const auto& pick) {  // the lesson may have been edited
    const std::vector<LessonStep>& steps = scene.scenario.lesson;
    return pick.first >= steps.size() || pick.second >= steps[pick.first].answers.size();
  });
  scene.selected_event = no_event;
  scene.pending_seek.reset();
  guide_jump(scene, page);
}

void close_guide(Scene& scene) {
  const std::size_t page = scene.guide.reached;
  reset_for_new_run(scene);
  scene.lesson.page = page;
  scene.lesson.passed = page > scene.scenario.lesson.size() ? page - 1 : step_index(scene);
  scene.stage = {};
  scene.playing = false;
  scene.guide.closed_in = scene.opened;
  scene.guide.branches_at_close = named_setups(*scene.timeline);
  std::erase_if(scene.lesson.truths,  // the lab would show them as soon as it asks
                [&](const auto& truth) { return !scene.lesson.picked.contains(truth.first); });
  scene.withheld.clear();
  scene.time_view.fit();
}

void guide_next(Scene& scene) {
  LessonGuide& guide = scene.guide;
  if (is_arriving(scene))
    guide.animated = false;
  else if (guide.reached < last_page(scene))
    head_for(scene, guide.reached + 1, true);
}

void guide_jump(Scene& scene, std::size_t page) {
  if (!(scene.timeline->setup() == scene.scenario.setup) ||
      scene.timeline->branch() < scene.guide.first_own_branch)
    begin_lesson_run(scene);
  // The stage draws only the links that carry messages, and should know them from the start.
  const std::uint64_t simulated = scene.timeline->head().steps();
  // A manual run would be judged as if it had ended.
  if (!scene.manual() && scene.session().node_count() <= detailed_nodes_max &&
      simulated < guide_preview)
    scene.timeline->run_ahead(guide_preview - simulated);
  scene.timeline->seek_time(0);
  scene.guide.reached = 0;
  scene.guide.replay_from_us = 0;
  scene.guide.first_step = 0;
  scene.guide.shown = moment_at_cursor(*scene.timeline);
  head_for(scene, std::min(page, last_page(scene)), false);
}

void guide_replay(Scene& scene) {
  LessonGuide& guide = scene.guide;
  if (is_arriving(scene)) return;
  guide.goal = guide.shown;
  guide.animated = true;
  guide.traffic_s = 0;
  scene.timeline->seek_time(guide.replay_from_us);
}

void guide_rewind(Scene& scene, Time time_us) {
  LessonGuide& guide = scene.guide;
  if (is_arriving(scene)) return;
  guide.goal.reset();
  seek_to(*scene.timeline, time_us < guide.shown.time_us
                               ? GuideMoment{std::max<Time>(time_us, 0), {}}
                               : guide.shown);
}

void guide_answer(Scene& scene, std::size_t answer) {
  const LessonStep* step = step_told(scene);
  if (step == nullptr || answer >= step->answers.size() || is_arriving(scene)) return;
  scene.lesson.picked[step_index(scene)] = answer;
  guide_next(scene);
}

void advance_guide(Scene& scene, double dt_s) {
  LessonGuide& guide = scene.guide;
  const std::vector<LessonStep>& steps = scene.scenario.lesson;
  const auto begun = std::chrono::steady_clock::now();
  while (is_guide_moving(scene) && std::chrono::steady_clock::now() - begun < guide_budget) {
    Timeline& timeline = *scene.timeline;
    if (guide.goal) {
      if (guide.animated && !play_towards_goal(scene, std::min(dt_s, 0.1))) break;
      arrive_at_goal(scene);
    } else if (guide.reached >= steps.size()) {  // the run stays at the last step
      guide.goal = guide.shown;
      guide.animated = false;
    } else if (const LessonStep& step = steps[guide.reached]; simulate_for(timeline, step)) {
      guide.goal = moment_of(scene, step);
      guide.traffic_s = 0;
      if (!step.answers.empty()) scene.lesson.truths[guide.reached] = reveal_answer(timeline, step);
      if (guide.animated && guide.replay_from_us == guide.shown.time_us)
        seek_to(timeline, guide.shown);
      else if (guide.animated)
        timeline.seek_time(guide.replay_from_us);
    }
  }
  scene.playing = guide.goal.has_value();
  scene.withheld.clear();
  scene.withheld.hide_after(scene.timeline->cursor_us());
  scene.read_run();
}

}  // namespace netsplit::ui
