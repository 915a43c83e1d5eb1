// A playground's status in words.
#pragma once

#include <string>

#include "ui/playground/story.h"

namespace netsplit::ui {

struct StoryStatus {
  LiveStatus status = LiveStatus::working;
  viz::Status tone = viz::Status::plain;
  std::string headline;
  std::string sentence;
  std::string price = {};  // of a remedy that has held; empty if it had none
};

// Requires: the open scenario is a playground, and the story has followed it.
StoryStatus story_status(Scene& scene, const Story& story);
// The name of the remedy, to complete "Replay with". Requires: the playground has a remedy.
std::string remedy_name(const Scene& scene);

}  // namespace netsplit::ui
