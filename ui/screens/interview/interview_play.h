// The loop of the interview screen: edit the answer, try to break it, and replay the counterexample
// after each edit. This class decides which run the workspace shows, and draws nothing.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/jobs/job.h"
#include "core/library/challenge/answer.h"
#include "ui/analysis/job_handle.h"

namespace netsplit::ui {

struct Attempt;
struct Workspace;

struct InterviewState {
  enum class Phase : std::uint8_t {
    untested,   // the stage shows the answer's run without faults
    senseless,  // the order of the steps makes no sense
    searching,
    broken,
    replaying,     // the last counterexample, on the edited answer
    still_broken,  // by that replay
    survives,      // that replay, which proves nothing
    inapplicable,  // the faults of that counterexample cannot strike the edited answer
    untestable,
    passed,
  };

  Scenario reference;  // the problem as it was set
  Answer answer;
  std::vector<challenge::PlacedStep> steps;
  challenge::OrderProblem order_problem;
  StepNumbers step_numbers;  // of the design on the stage
  std::size_t selected = 0;  // the number of the step whose choices are open, or 0
  std::size_t hints_shown = 0;
  Phase phase{};
  JobResult grade;  // of a pass, or of an answer that could not be tested
  Phrase question;  // that leads to the counterexample on the stage
  Phrase outcome;   // of that run
  Phrase why_inapplicable;
  std::uint64_t percent_graded = 0;
  struct UndoStep {
    Answer answer;
    bool was_replaced = false;  // by another attempt, and not by an edit
  };
  std::vector<UndoStep> undo;

  const Interview& problem() const { return reference.challenge->interview; }
  const InterviewRound& round() const { return problem().rounds[answer.round - 1]; }
  bool is_last_round() const { return answer.round == problem().rounds.size(); }
  bool shows_counterexample() const {
    return phase == Phase::broken || phase == Phase::still_broken;
  }
};

class InterviewPlay {
 public:
  const InterviewState& state() const { return state_; }
  bool is_working() const { return job_.is_running(); }
  Scenario attempt() const { return challenge::with_answer(state_.reference, state_.answer); }

  // Requires: the problem is valid.
  void begin(Workspace& workspace, const Scenario& attempt);
  Status test(Workspace& workspace);
  // An argument of the command `challenge`; docs/window-commands.md lists them.
  Status act(Workspace& workspace, std::string_view verb, std::string_view value);
  // Takes the result of a search or a replay. Call this once in each frame.
  void follow(Workspace& workspace);
  // Derives the steps of the run on the stage again, as after a change of their detail.
  void explain_shown_run(Workspace& workspace);

 private:
  Status add_step(Workspace& workspace, std::string_view lane_and_step);
  Status edit_step(Workspace& workspace, std::string_view verb, std::string_view value);
  Status change_answer(Workspace& workspace, const Answer& answer);
  Status replace_answer(Workspace& workspace, const Answer& answer);
  Status resume_answer(Workspace& workspace, const Result<Attempt>& chosen);
  Status undo(Workspace& workspace);
  Status adopt(Workspace& workspace);
  void load_answer(Workspace& workspace, const Answer& answer);
  void save_answer(Workspace& workspace) const;
  void record_pass(Workspace& workspace) const;
  void show_run(Workspace& workspace, const Setup& setup, const std::string& property);
  void take_grade(Workspace& workspace, JobResult result);
  void take_replay(Workspace& workspace, const JobFinding& replayed);

  InterviewState state_;
  Scenario design_;  // of the latest answer whose order made sense
  std::optional<JobCounterexample> finding_;
  std::string found_property_;
  JobHandle job_;
};

}  // namespace netsplit::ui
