// The loop of the design screen: verify, open the finding, and replay it after each edit. This
// class decides which run the workspace shows, and draws nothing.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>

#include "core/run/timeline.h"
#include "ui/analysis/job_handle.h"
#include "ui/screens/design/design_state.h"
#include "ui/workspace/code_edit.h"

namespace netsplit::ui {

struct Workspace;

// Whether the open run has faults, nodes or other settings that its code does not declare.
bool departs_from_code(const Workspace& workspace);

// The verification of a proposed fix, which may not suit code that the reader has edited.
struct FixTrial {
  enum class Outcome : std::uint8_t { pending, works, fails };
  Setup design;  // without the fix
  ProposedFix fix;
  Outcome outcome = Outcome::pending;
};

class DesignLoop {
 public:
  explicit DesignLoop(DesignState& state) : state_(state) {}

  const DesignState& state() const { return state_; }

  // Call this once in each frame. Returns true when a replay has finished.
  bool advance(Workspace& workspace);

  // The result is always about the code as it is written. A run that the user has broken by hand
  // becomes the finding, and other changes to the run are left to Undo.
  void show_result();
  // Shows the lab, with the run that is open.
  void show_run(Workspace& workspace);
  void show_page(ResultPage page) { state_.page = page; }

  void verify(Workspace& workspace, std::optional<std::int64_t> time_ms_max = {});
  // Errors: the verdict has no counterexample with this index.
  Status open_counterexample(std::size_t index);

  // Takes the run in this share link as the finding, but only if it does violate the property.
  void adopt_finding(std::string_view link, const std::string& property);

  // Call these before and after the workspace takes new code.
  void before_edit(Workspace& workspace);
  void after_edit(Workspace& workspace);
  // For code that is another design altogether.
  void forget_results(Workspace& workspace);

  // The finding has not been replayed on the current code yet.
  bool is_replaying() const { return state_.finding && !current_replay(); }
  bool waits_to_replay() const {
    return is_replaying() && wants_finding_ && !job_.is_running() && !throws_by_itself_;
  }
  // The workspace shows the run that this class wants it to show.
  bool is_settled() const { return !wants_result_ && (!wants_finding_ || throws_by_itself_); }
  // The code throws in the design's own run, as half-typed code does. The finding then waits.
  bool throws_by_itself() const { return throws_by_itself_; }
  // The steps on the screen, which may be older than the code, come from a version that throws.
  bool shows_faulty_version() const { return shows_faulty_version_; }
  bool has_job() const { return job_.is_running() || fix_job_.is_running(); }
  // Null unless a figure's current code fails and proposes a fix.
  const FixTrial* fix_trial() const { return fix_ && fix_->design == design_ ? &*fix_ : nullptr; }
  // Null unless they are about the current code.
  const ReplayedFinding* current_replay() const;
  const DesignVerdict* current_verdict(const Workspace& workspace) const;
  // The finding fails under a variation that the verdict reports, or fails as the design is
  // written.
  bool is_variation_replayed() const;
  bool contradicts_verdict() const;

 private:
  using RunKey = std::tuple<std::uint64_t, BranchId, std::size_t>;
  static RunKey key_of_run(const Workspace& workspace);

  void set_finding(DesignFinding finding);
  void adopt_open_run(Workspace& workspace, const Scenario& design);
  void return_to_code(Workspace& workspace);
  void take_verdict(Workspace& workspace);
  bool follow_replay(Workspace& workspace);
  void open_replayed(Workspace& workspace);
  void try_proposed_fix(Workspace& workspace);

  DesignState& state_;
  Setup design_;  // of the current code
  bool throws_by_itself_ = false;
  bool shows_faulty_version_ = false;
  bool wants_result_ = false;
  bool wants_finding_ = false;  // the finding's run is to be opened as soon as it is known
  std::optional<RunKey> opened_run_;
  bool has_opened_finding_ = false;  // of the latest verification
  double edited_s_ = -1e9;
  JobHandle job_;
  std::optional<FixTrial> fix_;
  JobHandle fix_job_;
};

}  // namespace netsplit::ui
