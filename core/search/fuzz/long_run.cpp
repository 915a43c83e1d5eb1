#include "core/search/fuzz/long_run.h"

#include <algorithm>
#include <cstdint>
#include <memory>
#include <utility>

#include "core/run/generator_switch.h"
#include "core/run/script_bundle.h"
#include "core/run/script_tokens.h"
#include "core/sim/activity/activity.h"
#include "core/sim/activity/repetition.h"
#include "core/sim/clock_reads.h"
#include "core/sim/world_base.h"

namespace netsplit::fuzz {
namespace {

constexpr std::uint64_t late_search_steps = 15'000;  // over an hour of one call a second
constexpr std::uint64_t steps_per_judgement = 100;   // of liveness, to keep a counterexample short
constexpr std::uint64_t skipping_steps_max = 2'000;
constexpr std::int64_t long_run_time_divisor = 10;  // its share of a time limit

constexpr std::uint64_t forecast_test_steps_max = 120'000;
constexpr Time first_leap_us = seconds(600);

constexpr Time calendar_leap_us = seconds(1'200);
constexpr int calendar_leaps = 8 * 24 * 3;  // more than a week
constexpr int settling_leaps = 4;           // until every loop has seen that time has leapt
constexpr std::uint64_t calendar_steps_max = 40'000;

// A budget is stated for a run of the scenario's length, so a longer run must not judge it.
RunJudge judge_without_budgets(const RunJudge& judge) {
  RunJudge rest = judge;
  for (const check::SweptProperty& property : judge.judged()) {
    if (property.kind == PropertyKind::budget) rest.exclude(property.name);
  }
  return rest;
}

// Liveness is evaluated at the end of a run, so this ends a copy.
JudgedRun judged_so_far(const Session& run, const RunJudge& judge, const SearchControl& control) {
  JudgedRun result;
  if (judge.must_end(run, result)) return result;
  const std::unique_ptr<Session> ended = run.clone();
  ended->set_until(run.now_us());
  if (finish_run(*ended, control)) judge.finish(*ended, result);
  return result;
}

std::optional<Finding> finding_so_far(const Session& run, const RunJudge& judge,
                                      const SearchControl& control) {
  return judged_so_far(run, judge, control).finding;
}

// Each further attempt to decide such a property would take as many steps.
void exclude_undecided(const Session& run, const JudgedRun& judged, RunJudge& judge) {
  for (std::size_t i = 0; i < judged.results.size(); ++i) {
    if (judged.results[i] == JudgedRun::Result::undecided) judge.exclude(run.properties()[i].name);
  }
}

// A skip postpones the loops, so it would expire a timer that a loop is going to renew. It is safe
// if the loops have gone round many times within `observed_us` without touching the awaited timer.
bool may_skip_to(const Session& run, Time due_us, Time observed_us) {
  constexpr Time observed_rounds_min = 20;
  bool is_safe = true;
  for (NodeId node{0}; node.value < run.node_count(); ++node.value) {
    run.current_world().each_timer(node, [&](const WorldBase::TimerRecord& timer, const void*) {
      const bool is_untouched = timer.set_us < observed_us / 2;
      const bool is_of_fast_loop =
          timer.due_us != due_us && timer.due_us - timer.set_us < observed_us / observed_rounds_min;
      is_safe = is_safe && (is_untouched || is_of_fast_loop);
    });
  }
  return is_safe;
}

bool has_remainder_operator(const Setup& setup) {
  const SourceTokens tokens(readable_code(*setup.code.text));
  for (TokenIndex i = 0; i < tokens.size(); ++i) {
    if (tokens.is(i, {"%"})) return true;
  }
  return false;
}

}  // namespace

std::optional<LateViolation> find_late_violation(const Session& initial, const RunJudge& judge,
                                                 const SearchControl& control) {
  Setup endless = initial.setup();
  if (std::any_of(endless.script.begin(), endless.script.end(), is_switch)) return std::nullopt;
  endless.until_us = check::search_end_max_us;
  RunJudge late_judge = judge_without_budgets(judge);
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
    JudgedRun so_far = judged_so_far(*run, late_judge, control);
    if (so_far.finding) return LateViolation{std::move(*so_far.finding), false};
    exclude_undecided(*run, so_far, late_judge);
  }
  if (run->now_us() <= initial.setup().until_us || result.finding) return std::nullopt;

  check::Repetition repetition;
  bool has_skipped = false;
  const Time observed_us = run->now_us();
  const std::uint64_t last_step = run->steps() + skipping_steps_max;
  while (run->steps() < last_step && step(control)) {
    if (!repetition.observe(*run)) continue;
    const Time next_us = repetition.next_change_us(*run);
    // A skip could expire a deadline that an inexact loop keeps renewing.
    if (!repetition.is_exact() || next_us >= check::search_end_max_us) break;
    if (!may_skip_to(*run, next_us, observed_us)) continue;
    repetition.skip_to(*run, next_us);
    has_skipped = true;
  }
  std::optional<Finding> found = finding_so_far(*run, late_judge, control);
  if (!found) return std::nullopt;
  return LateViolation{std::move(*found), has_skipped};
}

std::optional<Finding> forecast_violation(const Session& run, const RunJudge& judge,
                                          const SearchControl& control, std::uint64_t& steps) {
  const std::unique_ptr<Session> ahead = run.clone();
  ahead->set_until(check::search_end_max_us);
  check::Repetition repetition;
  JudgedRun result;
  const std::uint64_t last_step = steps + skipping_steps_max;
  while (++steps < last_step && !control.should_stop_at(steps) && ahead->step_unrecorded()) {
    if (judge.must_end(*ahead, result)) return std::move(result.finding);
    if (!repetition.observe(*ahead)) continue;
    if (std::optional<Finding> found = finding_so_far(*ahead, judge, control)) return found;
    const Time now_us = ahead->now_us();
    if (repetition.repeats_forever(*ahead)) break;
    repetition.skip_to(*ahead,
                       std::min(repetition.next_change_us(*ahead), 2 * now_us + first_leap_us));
  }
  return std::nullopt;
}

// The leaps visit every hour of a week. They can miss a shorter period, but a script has no Date
// objects, so it finds the minute of the day with a remainder.
bool may_wait_for_time_of_day(const Session& run, std::size_t property,
                              const SearchControl& control) {
  if (run.setup().protocol != script_protocol || run.setup().manual ||
      run.ending() == Ending::quiet)
    return false;
  const std::unique_ptr<Session> ahead = run.clone();
  check::Repetition repetition;
  std::optional<std::uint64_t> settled_reads;
  for (int leaps = 0; leaps < calendar_leaps;) {
    ahead->set_until(ahead->now_us() + hours(24 * 8));
    if (ahead->steps() > run.steps() + calendar_steps_max ||
        control.should_stop_at(ahead->steps()) || !ahead->step_unrecorded())
      break;
    if (!repetition.observe(*ahead)) continue;
    if (repetition.repeats_forever(*ahead)) return false;
    const std::unique_ptr<Session> ended = ahead->clone();
    ended->set_until(ahead->now_us());  // liveness is evaluated at the end of a run
    ended->step_unrecorded();
    // An early recovery means that a leap has expired a deadline which the loops keep renewing.
    if (ended->properties()[property].standing == PropertyStatus::holds)
      return settled_reads.has_value();
    const Time leap_end_us = ahead->now_us() + calendar_leap_us;
    const Time change_us = repetition.next_change_us(*ahead);
    if (change_us > leap_end_us && ++leaps == settling_leaps)
      settled_reads = clock_reads_of(*ahead);
    repetition.skip_to(*ahead, std::min(change_us, leap_end_us));
  }
  return clock_reads_of(*ahead) > settled_reads.value_or(*clock_reads_of(run)) &&
         has_remainder_operator(run.setup());
}

JudgedRun test_forecast(const Session& initial, const Finding& forecast, const RunJudge& judge,
                        const SearchControl& control) {
  Setup longer = forecast.setup;
  // A leap has shifted the loops, which may now need another round.
  longer.until_us = std::min(2 * longer.until_us, check::search_end_max_us);
  const std::unique_ptr<Session> run = initial.clone();
  run->restart(std::make_shared<const Setup>(std::move(longer)));
  const Time calm_us = run->setup().script.empty() ? 0 : run->setup().script.back().at_us;
  JudgedRun result;
  while (!result.finding && !result.complete && ++result.steps < forecast_test_steps_max &&
         !control.should_stop_at(result.steps)) {
    result.complete = !run->step_unrecorded() || judge.must_end(*run, result);
    const bool is_due = result.steps % steps_per_judgement == 0 && run->now_us() > calm_us;
    if (forecast.kind == PropertyKind::finally && !result.finding && (is_due || result.complete))
      result.finding = finding_so_far(*run, judge, control);
  }
  return result;
}

}  // namespace netsplit::fuzz
