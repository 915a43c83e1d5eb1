// The other runs that a lesson's views are drawn against. The lesson's own run, simulated ahead,
// keeps the axes of the plots still. The run before the latest parameter task puts the failure
// beside its remedy, in a step that highlights the panel "before".
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "ui/diagrams/views/view_drawing.h"

namespace netsplit::ui {

class ReferenceRuns {
 public:
  // Cost: the first call for a run simulates a few thousand steps at most. A longer run goes
  // without references.
  void follow(const Scene& scene);
  // Valid until the next follow().
  const std::vector<views::Overlaid>& overlaid() const { return overlaid_; }
  // A table of the rows that were wrong at this time before the change; null if none were.
  const viz::DataView* earlier_faults() const { return faults_ ? &*faults_ : nullptr; }

 private:
  struct Run {
    std::optional<Timeline> timeline;
    RunViews views;

    void open(const Setup& setup, Time until_us);
    void show(const Scene& scene, Time time_us);
  };

  Run ahead_;
  Run before_;
  std::optional<std::uint64_t> ahead_for_;                   // the opened run
  std::tuple<std::uint64_t, const LessonStep*> before_for_;  // the generation and the step
  std::string before_name_;
  std::vector<views::Overlaid> overlaid_;
  std::optional<viz::DataView> faults_;
};

}  // namespace netsplit::ui
