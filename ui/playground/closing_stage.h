// The live page on which a course lesson ends: a playground with an exercise.
// The screen draws ClosingStagePage, and the page repeats it for screen readers.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "core/scenario/playground.h"
#include "ui/workspace/run_document.h"

namespace netsplit::ui {

struct StageAction {
  std::string name;  // of its control
  std::string label;
  std::string command;  // "name:argument"
  bool on = false;
};

struct ExerciseState {
  bool shows_answer = false;
  std::set<std::int64_t> violated_with;  // values of the stage's parameter
};

struct ClosingStagePage {
  std::string setting;              // the name of the stage's parameter; empty if it has none
  std::vector<StageAction> values;  // of that parameter
  bool has_slider = false;          // the values are numbers
  std::string tools_hint;
  std::vector<StageAction> suggestions;
  std::vector<StageAction> repairs;  // of the faults that are in effect
  std::string violations;            // the present one, or the parameter's values in earlier ones
  StageAction reveal;                // shows or hides the answer
};

// Requires for all these: the open scenario has an exercise.
// Starts a run with the settings of `setup`. It has none of the reader's earlier faults, because
// with other settings these would strike at the wrong moments.
Status restart_closing_stage(RunDocument& document, Setup setup);
// Call this once in each frame, after the run has moved.
void follow_closing_stage(Scene& scene, ExerciseState& state);

ClosingStagePage closing_stage_page(const Scene& scene, const ExerciseState& state);

// Addresses for Workspace::open_lesson. They are empty if the stage is not part of the course.
std::string address_before_closing_stage(const Scene& scene);
std::string address_after_closing_stage(const Scene& scene);

}  // namespace netsplit::ui
