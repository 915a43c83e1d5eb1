// Where the reader is in the lesson, and what the reader has answered. Both views share this state.
// In the lesson view the page moves the run (lesson/lesson_guide.h); in the lab the run moves the
// page (lesson_player.h).
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "core/run/timeline.h"
#include "core/scenario/lessons/lesson.h"
#include "core/scenario/lessons/lesson_reader.h"

namespace netsplit::ui {

struct Scene;

struct LessonState {
  std::size_t page = 0;    // 0 is the introduction; the steps, the takeaway and the recap follow
  std::size_t passed = 0;  // the steps before this index no longer stop playback
  std::string term;        // the glossary entry that is open

  // By the index of the step.
  std::map<std::size_t, std::size_t> picked;
  std::map<std::size_t, RevealedAnswer> truths;
  // The run in which each answer was given. That run decides it, even if the run has changed since.
  std::map<std::size_t, std::shared_ptr<const Setup>> asked;
  std::shared_ptr<Timeline> again;  // such a run, while it is simulated up to its answer

  // The lab derives the rest from the run. The lesson view leaves it at these values.
  bool task_done = false;
  bool left = false;                        // the run is no longer the one that the lesson is about
  std::optional<std::size_t> varied;        // the step whose task changed a parameter of this run
  std::optional<std::size_t> skipped_task;  // an earlier step whose task was not done
  LessonStep varied_step;                   // shown in place of the step `varied`
  double read_s = 0;                        // when the reader can have read the step
  bool waits_for_reader = false;            // playback waits for that at the end of the step
  NodeId opened_node = nobody;              // selected because the step highlights its field
  bool arrived = false;                     // the step is new, and must be scrolled into view
  bool panel_due = true;                    // likewise for the panel that the step highlights
  std::map<std::size_t, Time> begun_us;     // of the steps with `when`, on this branch

  // The moment for which the lab has derived this.
  std::uint64_t opened = 0;
  std::uint64_t generation = UINT64_MAX;
  BranchId branch = -1;
  std::uint64_t step = UINT64_MAX;
  Time cursor_us = -1;
};

enum class LessonPage : std::uint8_t { introduction, step, takeaway, recap, closing_stage };

LessonPage page_kind(const Scene& scene);
std::size_t last_page(const Scene& scene);
// The end of the lesson's time line: the last moment that it names, or the cursor if that is later.
Time lesson_length_us(const Scene& scene);
// The index of the page's step, or of the nearest step if the page is not a step.
std::size_t step_index(const Scene& scene);
// The step that is shown, or the prompt of a closing stage. Null on other pages, and when the
// lesson is about another run than the open one.
const LessonStep* step_told(const Scene& scene);
// Whether the step that is shown highlights this.
bool points_at(const Scene& scene, Highlight::Kind kind, std::string_view name,
               std::string_view node = {}, std::string_view other = {});
// The label of the step's task, such as "Crash alice". Requires: the step has a task.
std::string task_words(const Scene& scene, const LessonStep& step);

// Null until the run has answered the step's question.
const RevealedAnswer* truth_of(const Scene& scene, std::size_t index);

struct AnswerFeedback {
  enum class Kind : std::uint8_t { right, wrong, skipped } kind{};
  std::string heading;
  std::string explanation;
};
// Empty until the run has answered the step's question.
std::optional<AnswerFeedback> answer_feedback(const Scene& scene, std::size_t index);

// Discards what was derived from an earlier run. The answers stay if the scenario is the same.
void reset_for_new_run(Scene& scene);

}  // namespace netsplit::ui
