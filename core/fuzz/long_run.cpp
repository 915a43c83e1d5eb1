#include "core/fuzz/long_run.h"

#include <algorithm>
#include <cstdint>
#include <memory>
#include <utility>

#include "core/activity/activity.h"
#include "core/activity/repetition.h"
#include "core/run/generator_switch.h"

namespace netsplit::fuzz {
namespace {

constexpr std::uint64_t late_search_steps = 15'000;  // over an hour of one call a second
constexpr std::uint64_t steps_per_judgement = 100;   // of liveness, to keep a counterexample short
constexpr std::uint64_t skipping_steps_max = 2'000;
constexpr std::int64_t long_run_time_divisor = 10;  // its share of a time limit

// A budget is stated for a run of the scenario's length, so a longer run must not judge it.
RunJudge judge_without_budgets(const RunJudge& judge) {
  RunJudge rest = judge;
  for (const check::SweptProperty& property : judge.judged()) {
    if (property.kind == PropertyKind::budget) rest.exclude(property.name);
  }
  return rest;
}

// Liveness is evaluated at the end of a run, so this ends a copy.
std::optional<Finding> finding_so_far(const Session& run, const RunJudge& judge,
                                      const SearchControl& control) {
  JudgedRun result;
  if (judge.must_end(run, result)) return std::move(result.finding);
  const std::unique_ptr<Session> ended = run.clone();
  ended->set_until(run.now_us());
  if (finish_run(*ended, control)) judge.finish(*ended, result);
  return std::move(result.finding);
}

}  // namespace

std::optional<LateViolation> find_late_violation(const Session& initial, const RunJudge& judge,
                                                 const SearchControl& control) {
  Setup endless = initial.setup();
  if (std::any_of(endless.script.begin(), endless.script.end(), is_switch)) return std::nullopt;
  endless.until_us = check::search_end_max_us;
  const RunJudge late_judge = judge_without_budgets(judge);
  SearchControl share = control;
  if (control.deadline_ms) {
    share.deadline_ms = std::min(
        *control.deadline_ms, control.elapsed_ms() + *control.deadline_ms / long_run_time_divisor);
  }
  const std::unique_ptr<Session> run = initial.clone();
  run->restart(std::make_shared<const Setup>(std::move(endless)));
  JudgedRun result;
  const auto step = [&](const SearchControl& limit) {
    return !limit.should_stop_at(run->steps()) && run->step_unrecorded() &&
           !late_judge.must_end(*run, result);
  };
  for (bool continues = true; continues;) {
    continues = run->steps() < late_search_steps && step(share);
    if (continues && run->steps() % steps_per_judgement != 0) continue;
    if (run->now_us() <= initial.setup().until_us) continue;  // the searches cover this time
    if (std::optional<Finding> found = finding_so_far(*run, late_judge, control))
      return LateViolation{std::move(*found), false};
  }
  if (run->now_us() <= initial.setup().until_us || result.finding) return std::nullopt;

  check::Repetition repetition;
  bool has_skipped = false;
  const std::uint64_t last_step = run->steps() + skipping_steps_max;
  while (run->steps() < last_step && step(control)) {
    if (!repetition.observe(*run)) continue;
    const Time next_us = repetition.next_change_us(*run);
    // A skip could expire a deadline that an inexact loop keeps renewing.
    if (!repetition.is_exact() || next_us >= check::search_end_max_us) break;
    repetition.skip_to(*run, next_us);
    has_skipped = true;
  }
  std::optional<Finding> found = finding_so_far(*run, late_judge, control);
  if (!found) return std::nullopt;
  return LateViolation{std::move(*found), has_skipped};
}

}  // namespace netsplit::fuzz
