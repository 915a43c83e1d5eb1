// What one can ask of more than the one run that is open: verify, explore every interleaving, sweep
// through seeds, shrink a run, judge what its clients saw. The work is a job (core/jobs/job.h) that
// the host does beside the window; here stands what was asked, how far it is and what came out.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/jobs/job.h"
#include "core/run/timeline.h"
#include "ui/analysis/job_handle.h"

namespace netsplit::ui {

struct Workspace;

inline constexpr std::size_t job_kinds = 6;
inline constexpr std::array<std::string_view, job_kinds> job_names{"explore", "sweep", "shrink",
                                                                   "judge",   "fuzz",  "verify"};

struct CheckerTask {
  JobHandle job;
  JobRequest request;  // what was asked last
  BranchId asked_on = 0;
  JobProgress progress;
  std::vector<std::uint64_t> waiting;  // explore: the frontier, by depth
  std::optional<JobResult> result;
  Phrase error;
  bool cancelled = false;
  bool of_found = false;           // of a run that a check has found
  std::set<std::size_t> unfolded;  // findings whose steps are shown
};

// Why a job failed; empty if it did not.
Phrase error_of(const Result<JobNews>& news);

struct Checker {
  JobKind shown = JobKind::verify;
  std::array<CheckerTask, job_kinds> tasks;
  // What will be asked next.
  bool timed = false;
  CheckRequest untimed_check;
  CheckRequest timed_check;
  std::int64_t verify_ms_max = usual_verify_ms;
  std::int64_t time_ms_max = 60'000;
  std::uint64_t seeds = 10'000;
  check::FaultSet kinds = check::all_faults;

  CheckRequest& check() { return timed ? timed_check : untimed_check; }
  CheckerTask& task(JobKind kind) { return tasks[static_cast<std::size_t>(kind)]; }
  const CheckerTask& task(JobKind kind) const { return tasks[static_cast<std::size_t>(kind)]; }
};

// Another scenario is open: what runs is cancelled, what is known is of no use any more.
void forget_checks(Workspace& workspace);
// Takes what jobs have said since the last frame.
void follow_checks(Workspace& workspace);

// The run that a job of this kind is about: the one that is open or, where all runs are asked for
// and that one goes by hand, the one it was made from.
JobRequest request_for(const Workspace& workspace, JobKind kind);
// Whether the last job of this kind is about the current code and setup. No job is while the
// editor's text has an error.
bool is_of_this_run(const Workspace& workspace, JobKind kind);

bool is_checking(const Workspace& workspace);

// Opens the panel where it has its place, or closes it.
void toggle_checks(Workspace& workspace);

// Opens the panel and verifies the scenario, unless the panel already has that result. If the panel
// is open and up to date, this closes it.
void toggle_verify(Workspace& workspace);

// Starts nothing while the editor's text has an error, because the run has the previous code.
void start_check(Workspace& workspace, JobKind kind);
// See VerifyRequest for `finishing_ms_max`.
void start_verification(Workspace& workspace, std::int64_t time_ms_max,
                        std::int64_t finishing_ms_max = 0);
// Model-checks the small setup of the open scenario's protocol.
void start_small_check(Workspace& workspace);
void cancel_check(Workspace& workspace, JobKind kind);

// Opens the run as a branch beside the user's own. Errors: as Workspace::open_side_run.
Status open_found_run(Workspace& workspace, Scenario run, const std::string& property);

// Of the findings of the shown kind.
void open_finding(Workspace& workspace, std::size_t index);
void share_finding(Workspace& workspace, std::size_t index);
void save_finding(Workspace& workspace, std::size_t index);
// Shrinks the run that was found.
void shrink_finding(Workspace& workspace, std::size_t index);
// Goes to the moment of the open run that the finding is about.
void show_finding(Workspace& workspace, std::size_t index);
void copy_check_command(Workspace& workspace, JobKind kind);

// The kind of that name, "": the one that is shown. Errors: there is none.
Result<JobKind> check_named(const Workspace& workspace, std::string_view name);
void show_check(Workspace& workspace, JobKind kind);
// "drops=1", and so on: what will be asked next. Errors: there is no such thing, or its limits.
Status set_check(Workspace& workspace, std::string_view assignment);

}  // namespace netsplit::ui
