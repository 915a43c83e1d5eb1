// The pages that the first screen opens: the course, the topics, free play and the challenges.
// The lab's library is another such page.
#pragma once

#include <set>
#include <string>

#include "core/library/search.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

struct StartState {
  char query[128] = "";
  LiveSearch search;
  bool takes_keys = false;                 // the search field does, in the next frame
  std::set<std::string> unfolded;          // the chapters whose experiments the library lists
  const ProtocolInfo* protocol = nullptr;  // chosen for free play
  float height = 0;                        // of the page's contents, in the last frame
};

std::string course_button_label(const Workspace& workspace);
// Opens the first lesson, or the list of lessons for a reader who has finished one.
void enter_course(Workspace& workspace);

void start_overlay(Workspace& workspace, StartState& state, float width, float height);

}  // namespace netsplit::ui
