// Compares a playground's run with the same faults on the other side of its remedy. While the
// remedy is on, both outcomes are shown side by side. While it is off, the trial only says whether
// a replay would be worth watching.
#pragma once

#include <array>
#include <memory>
#include <optional>

#include "core/scenario/playgrounds/remedy_trial.h"
#include "ui/diagrams/space_time/drawing.h"
#include "ui/workspace/run_document.h"

namespace netsplit::ui {

// The same faults without the remedy and with it, each as a run of its own to draw.
struct Outcomes {
  struct Side {
    RunDocument run;
    SpaceTimeDrawing diagram;
  };
  TrialCase trial;  // its verdict is pending until the cursor has reached the end of the case
  Time revealed_us = never_us;  // where the cursor was when the verdict appeared
  std::array<Side, 2> sides;
};

// Null unless the playground has a remedy to replay, and that remedy is off.
const Remedy* unused_remedy(const Scene& scene);
// The open playground with the user's faults, and with its remedy on or off.
// Requires: it has a remedy. Errors: the remedy's changes do not fit.
Result<Scenario> run_with_remedy(const Scene& scene, bool on);
// Simulates the run again with the remedy on or off. Errors: as above.
Status switch_remedy(RunDocument& document, bool on);

// Every function requires that the open scenario is a playground.
class RemedyComparison {
 public:
  // Call once a frame, after the run has advanced. `harm` is to be tried while the remedy is off.
  void follow(RunDocument& document, const Incident* harm);
  bool is_busy() const { return is_busy_; }

  // Null unless there are outcomes to show at the cursor.
  Outcomes* outcomes(const Scene& scene) const;
  void close_outcomes() { is_closed_ = true; }
  // The trial's verdict, whether or not it is shown yet. Empty while there is no harm to try.
  std::optional<TrialVerdict> verdict() const;
  // The remedy has stopped some harm since the settings last changed.
  bool has_prevented_harm() const { return has_prevented_harm_; }

  // A link says only which faults the outcomes are about. The receiver runs the trial again.
  void describe(const Scene& scene, LinkView& view) const;
  void restore(RunDocument& document, LinkView& view);

  // Switches the remedy on, and plays this harm again. Errors: as switch_remedy.
  Status replay(RunDocument& document, const Incident& harm);
  void end_replay(RunDocument& document);

 private:
  void note_changed_run(RunDocument& document);
  void open_trial(const Scene& scene);
  void follow_trial(const Scene& scene);
  void show_case(const Scene& scene);
  void follow_sides(const Scene& scene);
  void begin_replay(RunDocument& document);
  void follow_replay(RunDocument& document);

  OpenRun::RunKey run_{0, -1, 0};
  Time since_us_ = 0;                   // the trial ignores earlier harm
  Time shared_revealed_us_ = never_us;  // when the sender of a link first saw the verdict
  Time shared_harm_us_ = 0;  // the sender saw the harm by then, which may be after the cursor
  std::optional<RemedyTrial> trial_;
  std::unique_ptr<Outcomes> outcomes_;
  bool is_case_shown_ = false;     // `outcomes_` are those of `trial_`
  bool is_trial_refused_ = false;  // the remedy does not fit this run
  bool is_closed_ = false;
  bool has_prevented_harm_ = false;
  bool is_replaying_ = false;
  bool has_rewound_ = false;
  bool is_busy_ = false;
};

}  // namespace netsplit::ui
