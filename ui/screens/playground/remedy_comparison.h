// Compares a playground's run with the same faults on the other side of its remedy. While the
// remedy is on, the run without it is shown beside it, in step. While it is off, the trial only
// says whether a replay would be worth watching.
#pragma once

#include <memory>
#include <optional>

#include "core/scenario/playgrounds/remedy_trial.h"
#include "ui/workspace/run_document.h"

namespace netsplit::ui {

struct Outcomes {
  TrialCase trial;              // its verdict is pending until the cursor reaches the decisive time
  Time revealed_us = never_us;  // where the cursor was when the verdict appeared
  RunDocument without;          // the same faults without the remedy
};

// Loads the scenario into a run that is drawn beside the scene's. Errors: as open_timeline.
Status open_beside(RunDocument& other, const Scenario& scenario, const Scene& scene);
// Moves that run to the scene's cursor. Returns false while it is still on its way.
bool keep_in_step(RunDocument& other, const Scene& scene);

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
  // The trial's verdict, whether or not it is shown yet. Empty while there is no harm to try.
  std::optional<TrialVerdict> verdict() const;
  // The remedy has stopped some harm since the settings last changed.
  bool has_prevented_harm() const { return has_prevented_harm_; }

  // A link says only which faults the outcomes are about. The receiver runs the trial again.
  void describe(const Scene& scene, LinkView& view) const;
  void restore(RunDocument& document, LinkView& view);

  // Switches the remedy on, and plays this harm again. Errors: as switch_remedy.
  Status replay(RunDocument& document, const Incident& harm);
  // Plays the user's latest faults again, after a setting has changed what they led to.
  void replay_faults(RunDocument& document);
  bool is_replaying_remedy() const { return is_replaying_ && !rerun_; }
  void end_replay(RunDocument& document);

 private:
  void note_changed_run(RunDocument& document);
  void open_trial(const Scene& scene);
  void follow_trial(const Scene& scene);
  void show_case(const Scene& scene);
  void follow_outcomes(const Scene& scene);
  void begin_replay(RunDocument& document);
  void follow_replay(RunDocument& document);
  void follow_rerun(RunDocument& document);

  struct Rerun {
    Time end_us = 0;
    bool was_playing = false;
  };

  OpenRun::RunKey run_{0, -1, 0};
  Time since_us_ = 0;                   // the trial ignores earlier harm
  Time shared_revealed_us_ = never_us;  // when the sender of a link first saw the verdict
  Time shared_harm_us_ = 0;  // the sender saw the harm by then, which may be after the cursor
  std::optional<RemedyTrial> trial_;
  std::unique_ptr<Outcomes> outcomes_;
  bool is_case_shown_ = false;     // `outcomes_` are those of `trial_`
  bool is_trial_refused_ = false;  // the remedy does not fit this run
  std::optional<Rerun> rerun_;     // the replay is that of replay_faults()
  bool has_prevented_harm_ = false;
  bool is_replaying_ = false;
  bool has_rewound_ = false;
  bool is_busy_ = false;
};

}  // namespace netsplit::ui
