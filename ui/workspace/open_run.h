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
#include "ui/analysis/branch_comparison.h"
#include "ui/analysis/feed.h"
#include "ui/analysis/run_views.h"
#include "ui/analysis/snapshot.h"
#include "ui/analysis/verdict_cause.h"
#include "ui/analysis/what_if.h"
#include "ui/workspace/challenge_play.h"
#include "ui/workspace/lesson_guide.h"
#include "ui/workspace/lesson_player.h"

namespace netsplit::ui {

// A link's run is compared up to here, and says no more of a longer one.
inline constexpr std::uint64_t compared_steps_max = 2'000'000;

// A seek that takes several frames: first perhaps as far as a link is compared or made of, then to
// a moment.
struct PendingSeek {
  Time to_us = 0;
  bool to_end = false;        // then back to where playing ends
  std::int64_t to_step = -1;  // or to this step
  bool stays = false;         // or nowhere
  std::optional<ShareLink> compared;
  bool shares = false;
  double begun_s = -1;  // on the window's clock
  bool of_link() const { return compared.has_value() || shares; }
  std::uint64_t link_steps() const;  // how many steps the run needs for it
};

// What the window is waiting for in a run without an end; see live.h.
struct LiveState {
  std::optional<std::size_t> waiting;         // the suggestion whose moment has not come
  std::optional<std::uint64_t> stopped_step;  // playback paused here for a violation
};

struct OpenRun {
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

  bool playing = false;
  double speed = 1;  // simulated seconds per second
  std::optional<PendingSeek> pending_seek;

  WorldSnapshot moment;  // the world at the cursor
  RunViews views;        // what the protocol shows of it
  Feed feed;
  LiveState live;
  LessonState lesson;
  LessonGuide guide;
  ChallengePlay challenge;
  Withheld withheld;
  BranchComparison comparison;
  WhatIf what_if;

  // False only before the first start(). The window starts a run before it draws or takes commands.
  bool open() const { return timeline.has_value(); }
  // The run is drawn on the stage of the lesson view or the challenge view, with less detail.
  bool staged() const { return guide.open || challenge.open; }
  // The scenario is a playground with an exercise, which the lesson view can show.
  bool has_exercise() const { return scenario.playground && scenario.playground->exercise; }
  bool on_closing_stage() const { return guide.open && scenario.lesson.empty(); }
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
