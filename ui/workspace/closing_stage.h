// The live page on which a course lesson ends: a playground with an exercise, in the lesson view.
// The view draws ClosingStagePage, and the page repeats it for screen readers.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/scenario/playground.h"
#include "ui/workspace/lab.h"

namespace netsplit::ui {

struct StageAction {
  std::string name;  // of its control
  std::string label;
  std::string command;  // "name:argument"
  bool on = false;
};

// A node, link or message that the reader can click.
struct StageTarget {
  StageAction action;
  ToolTarget kind{};
  std::size_t index = 0;  // in the scene's `moment`
};

struct ClosingStagePage {
  std::string setting;              // the name of the stage's parameter; empty if it has none
  std::vector<StageAction> values;  // of that parameter
  bool has_slider = false;          // the values are numbers
  std::string tools_hint;
  std::vector<StageAction> suggestions;
  std::vector<StageAction> repairs;  // of the faults that are in effect
  std::string violations;            // the present one, or the parameter's values in earlier ones
};

// Requires for all these: the open scenario has an exercise.
void open_closing_stage(Lab& lab);
// Starts a run with the settings of `setup`. It has none of the reader's earlier faults, because
// with other settings these would strike at the wrong moments.
Status restart_closing_stage(Lab& lab, Setup setup);
// Call this once in each frame, after the run has moved.
void follow_closing_stage(Scene& scene);

ClosingStagePage closing_stage_page(const Scene& scene);
std::vector<StageTarget> closing_stage_targets(const Scene& scene);
// Shows or hides the answer.
StageAction reveal_action(const Scene& scene);

// Addresses for Workspace::open_lesson. They are empty if the stage is not part of the course.
std::string address_before_closing_stage(const Scene& scene);
std::string address_after_closing_stage(const Scene& scene);

}  // namespace netsplit::ui
