#include "core/search/fuzz/shrink_finding.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "core/run/faulty_property.h"
#include "core/sim/activity/activity.h"
#include "core/sim/activity/recovery.h"

namespace netsplit::fuzz {
namespace {

constexpr std::int64_t shrink_runs_max = 20'000;
constexpr std::uint64_t shrink_work_max = 1'500'000;
constexpr int shown_rounds = 3;  // of a run that stays busy

// Every attempt to shrink a liveness violation runs to the same end, which a polling loop can make
// expensive. Returns an early time for the end of the faults if the run is that long.
std::optional<Time> early_end_of_faults_us(Session& run, const SearchControl& control) {
  constexpr std::uint64_t short_run_steps = 500;
  constexpr std::uint64_t long_run_steps = 4'000;
  Time early_us = 0;
  while (run.steps() < long_run_steps) {
    if (!run.step_unrecorded() || control.should_stop_at(run.steps())) return std::nullopt;
    if (run.steps() <= short_run_steps) early_us = run.now_us();
  }
  return early_us;
}

// Moves all late entries to an early time.
void shorten_fault_phase(check::Shrinker& shrinker, const Setup& own,
                         const check::MakeSession& make_session, const SearchControl& control) {
  if (shrinker.kind() != PropertyKind::finally) return;
  const std::optional<Time> early_us =
      early_end_of_faults_us(*make_session(shrinker.best()).value(), control);
  if (!early_us) return;
  const Time end_us = std::max(*early_us, own.until_us);
  shrinker.attempt_change([&](Setup& shorter) {
    for (Input& entry : shorter.script) entry.at_us = std::min(entry.at_us, end_us);
    shorter.until_us = std::min(shorter.until_us, end_us + own.until_us);
  });
}

// Requires: the finding is about a liveness property.
Setup with_few_rounds(const Finding& finding, const check::MakeSession& make_session,
                      const SearchControl& control) {
  const std::unique_ptr<Session> run = make_session(finding.setup).value();
  const std::size_t place = check::place_of_property(*run, finding.property);
  Setup early = finding.setup;
  early.until_us = std::max<Time>(early.script.empty() ? 0 : early.script.back().at_us, 1);
  if (!finish_run(*run, control)) return finding.setup;
  if (run->ending() == Ending::quiet) {
    early.until_us = std::max(early.until_us, run->now_us());
    return early;
  }
  run->restart(std::make_shared<const Setup>(early));
  if (!finish_run(*run, control)) return finding.setup;
  for (int round = 0; round < shown_rounds; ++round) {
    early.until_us = std::max(early.until_us, check::end_of_round_us(*run));
    if (early.until_us >= finding.setup.until_us) return finding.setup;
    run->set_until(early.until_us);
    if (!finish_run(*run, control)) return finding.setup;
  }
  return run->properties()[place].standing == PropertyStatus::violated ? early : finding.setup;
}

}  // namespace

bool is_confirmed(const Finding& finding, const check::MakeSession& make_session,
                  const SearchControl& control) {
  const Result<std::unique_ptr<Session>> run = make_session(finding.setup);
  return run &&
         check::judge_run(*run.value(), check::place_of_property(*run.value(), finding.property),
                          [&] { return control.should_stop(); }) == check::RunOutcome::violated;
}

Setup with_lasting_result(Setup setup, const std::string& property,
                          const check::MakeSession& make_session, const SearchControl& control) {
  constexpr std::uint64_t further_steps_max = 3'000;
  constexpr int lasting_doublings = 2;
  const std::unique_ptr<Session> run = make_session(setup).value();
  const std::size_t place = check::place_of_property(*run, property);
  if (!finish_run(*run, control)) return setup;
  const std::uint64_t last_step = run->steps() + further_steps_max;
  const auto reason = [&] { return run->properties()[place].witness.why; };
  const auto is_violated = [&] {
    return run->properties()[place].standing == PropertyStatus::violated;
  };
  std::string latest = reason();
  Time changed_by_us = setup.until_us;
  int unchanged = 0;
  for (Time end_us = 2 * setup.until_us;
       is_violated() && run->ending() == Ending::end_of_time && end_us < check::search_end_max_us;
       end_us *= 2) {
    run->set_until(end_us);
    while (run->steps() < last_step && run->step_unrecorded()) {
    }
    if (run->ending() == Ending::running || handler_error(run->properties()) != nullptr) {
      // A reason that keeps changing, as one with a counter does, needs no longer run.
      if (unchanged >= lasting_doublings) setup.until_us = changed_by_us;
      return setup;
    }
    ++unchanged;
    if (is_violated() && reason() == latest) continue;
    latest = reason();
    changed_by_us = end_us;
    unchanged = 0;
  }
  setup.until_us = changed_by_us;
  return setup;
}

Setup with_early_end(const Finding& finding, const check::MakeSession& make_session,
                     const SearchControl& control) {
  if (finding.kind != PropertyKind::finally) return finding.setup;
  Setup early = with_few_rounds(finding, make_session, control);
  // The early end may fall into a passing state, which a correct design goes through as well.
  Setup lasting = with_lasting_result(early, finding.property, make_session, control);
  if (lasting == early) return early;
  const std::unique_ptr<Session> run = make_session(lasting).value();
  const std::size_t place = check::place_of_property(*run, finding.property);
  const bool is_violated =
      finish_run(*run, control) && run->properties()[place].standing == PropertyStatus::violated;
  return is_violated ? lasting : early;
}

bool tidy_finding(check::Shrinker& shrinker, const Setup& own, const check::FaultRules* rules,
                  const check::MakeSession& make_session, const SearchControl& control) {
  const Setup found = shrinker.best();
  check::ShrinkPlan plan = check::plan_within_scenario();
  plan.allows = [&](const Setup& candidate, const Counters& counters) {
    const auto has_links_of = [&](const Setup& other) {
      return candidate.network == other.network && candidate.links == other.links;
    };
    const auto is_missing = [&](const Input& entry) {
      const bool may_go =
          entry.action == Action::request && shrinker.kind() == PropertyKind::always;
      return !may_go && entry.at_us <= candidate.until_us &&
             !std::ranges::contains(candidate.script, entry) &&
             std::ranges::contains(found.script, entry);
    };
    return (has_links_of(own) || has_links_of(found)) &&
           std::none_of(own.script.begin(), own.script.end(), is_missing) &&
           (rules == nullptr || !rules->breach_in(candidate, shrinker.kind(), counters));
  };
  plan.runs_max = shrink_runs_max;
  plan.work_max = shrink_work_max;
  plan.control = control;
  check::ShrinkPlan shortening = plan;
  shortening.passes = {
      [&](check::Shrinker&) { shorten_fault_phase(shrinker, own, make_session, control); }};
  shortening.knows_faults = true;
  shrinker.apply(shortening);
  shrinker.apply(plan);
  return shrinker.best() != found;
}

check::Shrunk shrink_finding(const Finding& finding,
                             const std::function<void(check::Shrinker&)>& reduce,
                             const check::MakeSession& make_session, const SearchControl& control,
                             const check::OnShrink& on_shrink) {
  const auto shrunk_with = [&](check::Patience patience) {
    check::Shrinker shrinker(finding.setup, finding.property, make_session, patience, on_shrink);
    reduce(shrinker);
    return shrinker.result();
  };
  // Little patience is fast, but can turn a run that is stuck into one that is only slow.
  check::Shrunk shrunk = shrunk_with(check::Patience::shrinking);
  if (finding.kind == PropertyKind::finally && shrunk.setup != finding.setup &&
      !is_confirmed({finding.property, finding.kind, shrunk.setup}, make_session, control))
    shrunk = shrunk_with(check::Patience::verdict);
  shrunk.setup =
      with_early_end({finding.property, finding.kind, shrunk.setup}, make_session, control);
  return shrunk;
}

check::Shrunk shrink_finding(const Setup& setup, const check::FaultRules* rules,
                             const Finding& finding, const check::MakeSession& make_session,
                             const SearchControl& control, const check::OnShrink& on_shrink) {
  const auto tidy = [&](check::Shrinker& shrinker) {
    tidy_finding(shrinker, setup, rules, make_session, control);
  };
  return shrink_finding(finding, tidy, make_session, control, on_shrink);
}

}  // namespace netsplit::fuzz
