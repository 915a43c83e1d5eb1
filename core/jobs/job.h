// Long work about one scenario, in a form that fits between a window and a thread, or a Worker that
// is an instance of its own: a request as text, news as text on the way, and a result as text.
// The texts are JSON with the fields of these structs; see docs/architecture.md.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/fields.h"
#include "core/base/result.h"
#include "core/report/check_report.h"
#include "core/scenario/scenario.h"
#include "core/verify/drivers/sweep_plan.h"
#include "core/verify/verify.h"

namespace netsplit {

enum class JobKind : std::uint8_t {
  explore,
  sweep,
  shrink,
  judge,
  fuzz,
  verify,
  challenge,
  replay
};

// A counterexample, with the scenario in which a search found it.
struct JobCounterexample {
  Scenario design;
  Scenario run;
  FIELDS(design, run)
};

struct JobRequest {
  JobKind kind{};
  Scenario scenario;
  std::int64_t time_ms_max = 0;  // 0: until it is done; what was found until then is reported
  std::int64_t bytes_max = std::int64_t{1} << 30;
  CheckRequest check;
  VerifyRequest verify;
  SweepRequest sweep;
  // shrink and replay
  std::string property;                      // empty: the first that is violated
  std::optional<JobCounterexample> finding;  // to replay on `scenario`
  FIELDS(kind, scenario, time_ms_max, bytes_max, check, verify, sweep, property, finding)
};

// How far it is. What a kind of job does not count stays 0.
struct JobProgress {
  std::int64_t elapsed_ms = 0;
  std::uint64_t done =
      0;  // explore: states; sweep: seeds; shrink, fuzz, verify: runs; judge: steps of the run
  std::uint64_t total = 0;  // seeds of the sweep
  std::uint64_t steps = 0;  // explore, sweep
  std::uint64_t frontier = 0;
  std::uint64_t depth = 0;
  std::uint64_t failing = 0;  // seeds
  std::uint64_t states = 0;   // fuzz: abstract states; verify: those of the model checkers
  std::uint64_t left = 0;     // shrink: inputs in the smallest script so far; verify: single faults
  FIELDS(elapsed_ms, done, total, steps, frontier, depth, failing, states, left)
};

// Something the work has found out: of a property, of a seed, of a part of a history.
struct JobFinding {
  Phrase name;
  Phrase kind;  // of the property: "safety"
  PropertyStatus standing = PropertyStatus::open;
  bool expected = true;
  Phrase verdict;                // in words
  Phrase sentence;               // what the property says
  Phrase why;                    // the witness
  Phrase remark;                 // on the timing that the steps need, and on what can follow them
  std::vector<Phrase> steps;     // how it comes to that, in order
  std::vector<Phrase> changes;   // of the acting node at each step; may be empty
  std::int64_t loop_start = -1;  // the index of the first step of a lasso's loop; -1: none
  Time at_us = -1;               // a moment of the request's own run; -1: none
  std::string scenario;          // a run that shows it, as a file; empty: none
  std::string link;              // the same as a link; empty when it is too long for one
  bool is_sampled = false;       // it holds only in the runs that were tried
  // The property fails only under a variation of the design, unless this is `violation`.
  Variation::Consequence consequence{};
  Phrase advice;  // on such a failure
  FIELDS(name, kind, standing, expected, verdict, sentence, why, remark, steps, changes, loop_start,
         at_us, scenario, link, is_sampled, consequence, advice)

  bool is_varied() const { return consequence != Variation::Consequence::violation; }
};

// A call in a design's code, and the outcomes that it had in the simulated runs.
struct JobCall {
  std::string file;  // empty for the main file
  std::int32_t line = 0;
  std::string code;
  bool has_run = false;
  std::vector<fuzz::CallOutcome> happened;
  std::vector<fuzz::CallOutcome> missing;  // although the fault model allows them
  FIELDS(file, line, code, has_run, happened, missing)
};

struct JobResult {
  JobKind kind{};
  PropertyStatus standing = PropertyStatus::open;
  Phrase headline;
  std::vector<CoverageLine> coverage;  // what was looked at and what was not
  std::vector<JobFinding> findings;
  bool offers_small_setup = false;
  std::int64_t elapsed_ms = 0;
  // The rest is of a verification. The gaps are also among the lines of `coverage`.
  VerifyOutcome outcome = VerifyOutcome::not_tested;
  Phrase start_times;  // that a pass covers
  std::vector<JobCall> calls;
  std::vector<Gap> gaps;
  FIELDS(kind, standing, headline, coverage, findings, offers_small_setup, elapsed_ms, outcome,
         start_times, calls, gaps)
};

// What a job last said: how far it is and what it has found by then, or what came out, or why
// nothing can.
struct JobNews {
  JobProgress progress;
  std::optional<JobResult> result;
  std::string error;
  Phrase error_phrase;   // the same message; empty if the host wrote the error
  bool goes_on = false;  // the result is not the last word
  bool over() const { return !error.empty() || (result.has_value() && !goes_on); }
  FIELDS(progress, result, error, error_phrase, goes_on)
};

std::string write_job(const JobRequest& request);
// Errors: as every reader here.
Result<JobRequest> parse_job(std::string_view text);
std::string write_news(const JobNews& news);
Result<JobNews> parse_news(std::string_view text);

// The command that does the same without a window. Empty when the scenario is neither in the
// library nor short enough for a link.
std::string job_command(JobRequest request);

// What the core does not have of itself.
struct JobHelp {
  check::Executor execute = check::run_in_order;
  std::function<void(const std::string&)> tell;  // news, some ten times a second
  // Any thread may call these two functions.
  std::function<std::int64_t()> now_ms;  // any clock that does not go back
  std::function<bool()> is_cancelled = [] { return false; };
};

// Does what the request says; the last news. Requires: now_ms and tell are set. A request about a
// recorded history is answered as history_job.h says.
std::string run_job(std::string_view request, const JobHelp& help);

}  // namespace netsplit
