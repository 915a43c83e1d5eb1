#include "core/fuzz/shrink_finding.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "core/activity/activity.h"
#include "core/activity/recovery.h"
#include "core/base/assert.h"
#include "core/run/faulty_property.h"

namespace netsplit::fuzz {
namespace {

constexpr std::int64_t shrink_runs_max = 20'000;
constexpr std::uint64_t shrink_work_max = 1'500'000;
constexpr int shown_rounds = 3;  // of a run that stays busy

std::size_t place_of(const Session& run, const std::string& property) {
  const std::vector<PropertyState>& states = run.properties();
  const auto found = std::find_if(states.begin(), states.end(),
                                  [&](const PropertyState& one) { return one.name == property; });
  NETSPLIT_ASSERT(found != states.end());
  return static_cast<std::size_t>(found - states.begin());
}

bool stays_violated(Session& run, const std::string& property, check::Patience patience,
                    const SearchControl& control) {
  const std::size_t place = place_of(run, property);
  const PropertyState& state = run.properties()[place];
  if (state.standing != PropertyStatus::violated) return false;
  return state.kind != PropertyKind::finally || check::await_recovery(run, place, patience, [&] {
                                                  return control.should_stop();
                                                }) == check::Recovery::stalled;
}

bool has_entry(const Setup& run, const Input& entry) {
  return std::find(run.script.begin(), run.script.end(), entry) != run.script.end();
}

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

// The finding's run with all late entries moved to an early time, if it stays stuck that way.
Setup with_short_fault_phase(const Setup& own, const Finding& finding,
                             const check::MakeSession& make_session, const SearchControl& control) {
  if (finding.kind != PropertyKind::finally) return finding.setup;
  Result<std::unique_ptr<Session>> run = make_session(finding.setup);
  const std::optional<Time> early_us =
      run ? early_end_of_faults_us(*run.value(), control) : std::nullopt;
  if (!early_us) return finding.setup;
  const Time end_us = std::max(*early_us, own.until_us);
  Setup shorter = finding.setup;
  for (Input& entry : shorter.script) entry.at_us = std::min(entry.at_us, end_us);
  shorter.until_us = std::min(shorter.until_us, end_us + own.until_us);
  run = make_session(shorter);
  const bool is_stuck =
      run && finish_run(*run.value(), control) &&
      stays_violated(*run.value(), finding.property, check::Patience::sweep, control);
  return is_stuck ? shorter : finding.setup;
}

// Requires: the finding is about a liveness property.
Setup with_few_rounds(const Finding& finding, const check::MakeSession& make_session,
                      const SearchControl& control) {
  const std::unique_ptr<Session> run = make_session(finding.setup).value();
  const std::size_t place = place_of(*run, finding.property);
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
  return run && finish_run(*run.value(), control) &&
         stays_violated(*run.value(), finding.property, check::Patience::verdict, control);
}

Setup with_lasting_result(Setup setup, const std::string& property,
                          const check::MakeSession& make_session, const SearchControl& control) {
  constexpr std::uint64_t further_steps_max = 3'000;
  constexpr int lasting_doublings = 2;
  const std::unique_ptr<Session> run = make_session(setup).value();
  const std::size_t place = place_of(*run, property);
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
  const std::size_t place = place_of(*run, finding.property);
  const bool is_violated =
      finish_run(*run, control) && run->properties()[place].standing == PropertyStatus::violated;
  return is_violated ? lasting : early;
}

Result<check::Shrunk> shrink_finding(const Setup& setup, const check::FaultRules* rules,
                                     const Finding& finding, const check::MakeSession& make_session,
                                     const SearchControl& control,
                                     const check::OnShrink& on_shrink) {
  std::vector<Input> required = setup.script;
  std::erase_if(required, [&](const Input& entry) {
    return (entry.action == Action::request && finding.kind == PropertyKind::always) ||
           !has_entry(finding.setup, entry);
  });
  const auto make_if_allowed = [&](const Setup& candidate) -> Result<std::unique_ptr<Session>> {
    const auto has_links_of = [&](const Setup& other) {
      return candidate.network == other.network && candidate.links == other.links;
    };
    const auto is_missing = [&](const Input& entry) {
      return entry.at_us <= candidate.until_us && !has_entry(candidate, entry);
    };
    if (candidate.nodes != setup.nodes || candidate.parameters != setup.parameters ||
        !(has_links_of(setup) || has_links_of(finding.setup)) ||
        std::any_of(required.begin(), required.end(), is_missing) ||
        (rules != nullptr && rules->exceeded_by(candidate)))
      return Error{"the run is outside the scenario or its fault model"};
    return make_session(candidate);
  };
  const check::ShrinkLimits limits{shrink_runs_max, shrink_work_max, true, [&](Session& run) {
                                     return stays_violated(run, finding.property,
                                                           check::Patience::shrinking, control);
                                   }};
  const Setup start = with_short_fault_phase(setup, finding, make_if_allowed, control);
  Result<check::Shrunk> shrunk =
      check::shrink(start, finding.property, make_if_allowed, limits, control, on_shrink);
  if (!shrunk && control.should_stop()) return check::Shrunk{finding.setup, 0, false};
  if (!shrunk) return shrunk;
  // Shrinking has little patience, so it can turn a run that is stuck into one that is only slow.
  Finding smaller{finding.property, finding.kind, std::move(shrunk.value().setup)};
  if (finding.kind == PropertyKind::finally && smaller.setup != finding.setup &&
      !is_confirmed(smaller, make_session, control)) {
    smaller = finding;
    shrunk.value().finished = false;
  }
  shrunk.value().setup = with_early_end(smaller, make_session, control);
  return shrunk;
}

}  // namespace netsplit::fuzz
