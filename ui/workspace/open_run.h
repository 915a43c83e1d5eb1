// The run that is open, and where the reader stands in it and in its lesson.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/library/share_link.h"
#include "core/run/timeline.h"
#include "core/scenario/scenario.h"
#include "ui/workspace/lesson_player.h"
#include "ui/workspace/run_state.h"
#include "ui/workspace/stage_options.h"

namespace netsplit::ui {

struct OpenRun : RunState {
  Scenario scenario;
  // The branches that have a scenario of their own: the first, and those opened beside another.
  struct SideRun {
    Scenario scenario;
    BranchId from = -1;  // where the reader was
    Time from_us = 0;
    double from_speed = 1;
  };
  std::map<BranchId, SideRun> side_runs;
  BranchId scenario_owner = 0;  // whose `scenario` is
  std::optional<Timeline> timeline;
  std::uint64_t generation = 0;  // counts runs, so that caches know when to start anew
  std::uint64_t opened = 0;      // counts time lines
  std::uint64_t written = 0;     // in which of them the reader wrote the lesson

  double speed = 1;  // simulated seconds per second
  LessonState lesson;
  StageOptions stage;

  // False only before the first start(). The window starts a run before it draws or takes commands.
  bool open() const { return timeline.has_value(); }
  // The scenario is a playground with an exercise, such as the closing stage of a lesson.
  bool has_exercise() const { return scenario.playground && scenario.playground->exercise; }
  const Session& session() const { return timeline->session(); }
  // The run is a recording of real programs, which can be replayed but not simulated again.
  bool is_recording() const;
  bool manual() const { return session().setup().manual; }
  // Where playing ends. Requires: the run was simulated until nothing was due any more.
  Time end_us() const;
  // The run has no end: it is a playground, or the user has switched Traffic or Chaos on.
  bool is_live() const { return timeline->is_open_ended(); }
  // The reader is still building: the run is at its start, with no schedule and no lesson.
  bool is_unplayed() const;
  bool over() const;  // the reader has come there
  Time usual_delay_us() const;
  // The branch beside which the run that is shown was opened; -1: it was not.
  BranchId found_from() const;
  // The branch whose scenario this one has.
  BranchId scenario_branch(BranchId id) const;
  std::string seek_text() const;  // what takes so long, and how far it is
};

inline constexpr double speed_min = 0.00001;
inline constexpr double speed_max = 1000;
// A sentence about the parts of its experiment that a link has lost; empty when there are none.
Phrase dropped_parts_text(const ShareLink& link);
std::string speed_text(double speed);
// "7.412 s": always seconds, always as many decimals, so that a running clock does not dance.
std::string clock_text(Time time_us, int decimals = 3);

}  // namespace netsplit::ui
