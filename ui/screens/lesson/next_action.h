// What the Next button of the lesson view says and does.
#pragma once

#include <string>

#include "ui/workspace/scene.h"

namespace netsplit::ui {

struct NextAction {
  std::string label;
  std::string command;  // empty if the lesson leads nowhere
  bool loud = true;
  bool awaits_task = false;  // the button is disabled; only a presenter's keys do the task
};

NextAction next_action(const Scene& scene);

}  // namespace netsplit::ui
