#include "core/search/verify_model_checks.h"

#include <algorithm>
#include <utility>

#include "core/check/checked_protocol.h"
#include "core/check/counterexample/paced_run.h"
#include "core/check/fault_bounds.h"
#include "core/check/run_check.h"
#include "core/faults/latency_bound.h"
#include "core/scenario/registry.h"

namespace netsplit {
namespace {

using check::FaultKind;
using check::FaultSet;

constexpr std::uint32_t verified_faults_max = 10;
constexpr std::uint32_t verified_repeats_max = 2;
constexpr std::uint64_t first_states_max = 10'000;
constexpr std::uint64_t paced_seeds = 16;  // for a path that depends on a handler's choices

// The costs, in the unit of CheckSeries::advance.
constexpr std::uint64_t timed_transition_work = 4;
constexpr std::uint64_t untimed_transition_work = 1;
constexpr std::uint64_t uncounted_slice_work = 2'000;  // of the search for lassos
constexpr std::uint64_t stage_work = 300;

constexpr FaultSet counted_kinds = set_of(FaultKind::loss, FaultKind::duplicate, FaultKind::crash);
constexpr FaultSet timing_kinds = set_of(FaultKind::reorder, FaultKind::pause);

// The most faults of these kinds that one run can have.
std::uint32_t model_limit(const check::FaultRules& rules, FaultSet kinds) {
  std::uint32_t sum = 0;
  for (std::uint32_t i = 0; i < check::fault_kinds; ++i) {
    const auto kind = static_cast<FaultKind>(i);
    if ((kinds & set_of(kind)) == 0) continue;
    const std::optional<std::uint32_t> count = rules.allowance(kind).count;
    if (!count || rules.happens_by_chance(kind)) return Proof::any_number;
    sum += *count;
  }
  return sum;
}

// `counted` are the kinds of which the check injected at most `faults`. It covered any number of
// the kinds in `free`.
Proof proof_of(const check::FaultRules& rules, std::uint32_t faults, FaultSet counted,
               FaultSet free, bool needs_no_more) {
  const FaultSet possible = possible_kinds(rules);
  Proof proof;
  proof.explored = possible & (counted | free);
  proof.unexplored = possible & ~proof.explored;
  proof.reaches_model_limit = needs_no_more || faults >= model_limit(rules, counted & possible);
  proof.faults = proof.reaches_model_limit ? model_limit(rules, proof.explored) : faults;
  return proof;
}

// A path may hold messages back until a timer of a day fires. Thousands of retries then arrive at
// once, and simulating them takes minutes, although the fault model excludes such a delay.
bool is_far_outside(const Setup& run, const check::FaultRules& rules) {
  constexpr Time factor = 100;
  const check::FaultAllowance delays = rules.allowance(FaultKind::reorder);
  return delays.count != 0 &&
         std::any_of(run.script.begin(), run.script.end(), [&](const Input& entry) {
           return entry.action == Action::delay && entry.duration_us / factor > delays.longest_us;
         });
}

// The longest crash, pause or delay that the model allows: 0 if none, never_us if it sets no bound.
Time longest_fault_us(const check::FaultRules& rules) {
  Time longest_us = 0;
  for (const FaultKind kind : {FaultKind::crash, FaultKind::pause, FaultKind::reorder}) {
    const check::FaultAllowance allowance = rules.allowance(kind);
    if (allowance.count != 0) longest_us = std::max(longest_us, allowance.longest_us);
  }
  return longest_us;
}

// How far the timed check follows the runs beyond the end of the scenario's own run.
Time extension_us(const check::Activity& activity, const check::FaultRules& rules,
                  const Setup& setup, std::uint32_t faults) {
  constexpr std::int64_t wait_steps_max = 10'000;
  constexpr Time recovery_rounds = 8;
  // If the nodes always give up, a distant end costs nothing. Otherwise each fault gets a timeout.
  if (activity.us_per_step == never_us) return check::fault_length_max_us;
  Time wait_us = std::min(activity.longest_wait_us, activity.affordable_us(wait_steps_max));
  // A system that goes idle usually does so again after a bounded fault, which decides liveness.
  const Time fault_us = longest_fault_us(rules);
  if (activity.goes_idle && fault_us > 0 && fault_us <= check::fault_length_max_us)
    wait_us = fault_us + recovery_rounds * wait_us;
  return (faults + 1) * wait_us + 16 * check::latency_bound(setup);
}

bool has_held(const check::CheckedProperty& property) {
  return property.standing == PropertyStatus::holds && property.not_judged.empty() &&
         property.unproven.empty();
}

const check::CheckedProperty& checked_as(const check::CheckReport& report,
                                         const VerifiedProperty& property) {
  return *std::find_if(
      report.properties.begin(), report.properties.end(),
      [&](const check::CheckedProperty& one) { return one.name == property.name; });
}

}  // namespace

CheckSeries::CheckSeries(bool is_timed, VerifyFindings& findings, const SearchControl& control,
                         VerifyReport& report)
    : findings_(findings),
      control_(control),
      setup_(findings.scenario().setup),
      is_timed_(is_timed),
      report_(report) {
  setup_.workload.clear();  // its requests are in the schedule
}

std::uint64_t CheckSeries::advance(std::uint64_t work) {
  NETSPLIT_ASSERT(has_work());
  work_ = 0;
  if (!is_in_check()) start_stage();
  while (is_in_check() && work_ < work && !control_.should_stop()) {
    if (std::none_of(attempt_.properties.begin(), attempt_.properties.end(),
                     [&](const VerifiedProperty* one) { return is_wanted(*one); })) {
      check_.reset();
    } else if (!check_->step()) {
      finish(check_->finish());
    }
  }
  return work_;
}

bool CheckSeries::is_wanted(const VerifiedProperty& property) const {
  return (property.is_open() || (is_timed_ && findings_.wants_simpler(property))) &&
         !beyond_.contains(property.name);
}

auto CheckSeries::prepare(const check::FaultRules& rules, std::uint32_t faults) const -> Attempt {
  Attempt attempt{&rules, setup_, {}, {}};
  for (const check::PropertyEntry& entry : protocol_of(setup_).value().checked->properties) {
    VerifiedProperty* property = findings_.find(entry.name);
    const bool can_check =
        entry.kind == PropertyKind::always || entry.kind == PropertyKind::finally;
    if (property != nullptr && can_check && &findings_.rules_of(*property) == &rules &&
        is_wanted(*property)) {
      attempt.properties.push_back(property);
    } else {
      attempt.options.skipped.emplace_back(entry.name);
    }
  }
  if (is_timed_) {
    check::TimedBounds& bounds = attempt.options.timed.emplace();
    bounds.starts_without_faults = bounds.proves_liveness = false;
  }
  attempt.options.limits.stop_at_violation = false;
  attempt.options.limits.bytes_max = control_.bytes_max;
  if (!attempt.properties.empty()) check::allow_faults(attempt.options, rules, setup_, faults);
  return attempt;
}

void CheckSeries::start(Attempt attempt) {
  NETSPLIT_ASSERT(!is_in_check());
  if (attempt.properties.empty()) return;
  attempt_ = std::move(attempt);
  attempt_.options.on_found = [this](const check::CheckedProperty& found) {
    VerifiedProperty* property = findings_.find(found.name);
    if (property == nullptr || !found.way || found.standing != PropertyStatus::violated) return;
    beyond_.insert(found.name);
    offer_path(*property, found.way->setup);
  };
  work_ += stage_work;
  counted_ = {};
  Result<std::unique_ptr<check::ModelCheck>> started =
      check::start_check({*protocol_of(setup_).value().checked, attempt_.setup, attempt_.options,
                          control_, [this](const check::Progress& progress) { count(progress); }});
  if (!started) return finish(started.failure());
  check_ = std::move(started).value();
}

void CheckSeries::count(const check::Progress& progress) {
  if (progress.generated < counted_.generated) counted_ = {};  // the timed check has restarted
  const std::uint64_t transitions = progress.generated - counted_.generated;
  report_.states += progress.distinct - std::min(counted_.distinct, progress.distinct);
  counted_ = progress;
  work_ += transitions * (is_timed_ ? timed_transition_work : untimed_transition_work);
  if (transitions == 0 && !is_timed_) work_ += uncounted_slice_work;
}

void CheckSeries::finish(const Result<check::CheckReport>& made) {
  check_.reset();
  if (!made && is_timed_) report_.unsupported = made.error().substr(0, made.error().find("; use "));
  const bool is_complete = made && made.value().exploration.stop == check::Stop::complete;
  const bool is_too_large = made && made.value().exploration.stop == check::Stop::memory;
  if (is_too_large) report_.reached_memory_limit = true;
  // A check that found a violation, or cannot evaluate a property, would do so again.
  for (const VerifiedProperty* property : attempt_.properties) {
    if (!made || is_too_large || !checked_as(made.value(), *property).not_judged.empty() ||
        (is_complete && property->kind == PropertyKind::always &&
         !has_held(checked_as(made.value(), *property))))
      beyond_.insert(property->name);
  }
  if (made) conclude(made.value());
}

bool TimedChecks::has_stage() const {
  return stages_started_ / findings_.all_rules().size() <= verified_faults_max;
}

void TimedChecks::start_stage() {
  const std::vector<check::FaultRules>& all_rules = findings_.all_rules();
  faults_ = static_cast<std::uint32_t>(stages_started_ / all_rules.size());
  const check::FaultRules& rules = all_rules[stages_started_++ % all_rules.size()];
  if (exhausted_.contains(&rules)) return;
  Attempt attempt = prepare(rules, faults_);
  Setup& setup = attempt.setup;
  const Time more_us = extension_us(activity_, rules, setup, faults_);
  setup.until_us =
      std::max(activity_.end_us, std::min(activity_.end_us + more_us, check::search_end_max_us));
  if (!setup.script.empty()) setup.until_us = std::max(setup.until_us, setup.script.back().at_us);
  start(std::move(attempt));
}

void TimedChecks::offer_path(VerifiedProperty& property, const Setup& path) {
  findings_.offer(property, path, Counterexample::Source::timed_check);
}

void TimedChecks::conclude(const check::CheckReport& report) {
  if (report.exploration.stop != check::Stop::complete) return;
  const bool proves_liveness = attempt_.options.timed->proves_liveness;
  if (!proves_liveness) derive_proof(report);
  // Beside a fast loop, the runs may all have ended before a long timer could fire.
  if (proof_.until_us < activity_.longest_wait_us) return;
  for (VerifiedProperty* property : attempt_.properties) {
    if (has_held(checked_as(report, *property)) && !(proves_liveness && report.passes_end))
      findings_.offer(*property, proof_);
  }
  if (!proves_liveness && (faults_ == 1 || exhausted_.contains(attempt_.rules)) &&
      activity_.goes_idle && !report.passes_end)
    start_liveness_proof();
}

void TimedChecks::derive_proof(const check::CheckReport& report) {
  const check::FaultRules& rules = *attempt_.rules;
  const FaultSet injected = check::injected_kinds(attempt_.options);
  // Clock steps are tried only with their largest size, and drifts with their largest rate.
  const FaultSet clock_kinds = set_of(FaultKind::clock_step, FaultKind::clock_drift);
  Proof proof =
      proof_of(rules, faults_, counted_kinds | timing_kinds,
               report.reads_clock ? 0 : set_of(FaultKind::clock_step), !report.uses_all_faults);
  proof.until_us = report.passes_end ? attempt_.setup.until_us : never_us;
  proof.assumes_exact_latencies = has_exact_latencies(setup_, rules);
  proof.is_exact = !report.uses_grid && report.limits.empty();
  const FaultSet tried_clock_kinds =
      injected & (report.reads_clock ? clock_kinds : set_of(FaultKind::clock_drift));
  const bool is_last = proof.reaches_model_limit &&
                       (!report.uses_all_faults || (faults_ > 0 && tried_clock_kinds == 0) ||
                        possible_kinds(rules) == 0);
  if (is_last) exhausted_.insert(&rules);
  proof_ = proof;
}

// The stages merge states that differ only in time, which hides a loop that never goes idle. This
// search keeps them apart, so a liveness property holds if every run goes idle and satisfies it.
void TimedChecks::start_liveness_proof() {
  Attempt attempt = prepare(*attempt_.rules, faults_);
  attempt.setup = attempt_.setup;
  std::erase_if(attempt.properties, [&](const VerifiedProperty* property) {
    if (property->kind != PropertyKind::finally) attempt.options.skipped.push_back(property->name);
    return property->kind != PropertyKind::finally;
  });
  attempt.options.timed->proves_liveness = true;
  start(std::move(attempt));
}

UntimedChecks::UntimedChecks(VerifyFindings& findings, const SearchControl& control,
                             VerifyReport& report)
    : CheckSeries(false, findings, control, report) {
  if (protocol_of(setup_).value().checked->needs_trace) return;
  for (std::size_t rules = 0; rules < findings.all_rules().size(); ++rules)
    add_stage({first_states_max, 0, 0, rules});
}

void UntimedChecks::add_stage(Stage stage) {
  if (known_stages_.emplace(stage.faults, stage.repeats, stage.rules).second)
    stages_.push_back(stage);
}

void UntimedChecks::start_stage() {
  const auto cheapest =
      std::min_element(stages_.begin(), stages_.end(),
                       [](const Stage& a, const Stage& b) { return a.states_max < b.states_max; });
  stage_ = *cheapest;
  stages_.erase(cheapest);
  Attempt attempt = prepare(findings_.all_rules()[stage_.rules], stage_.faults);
  attempt.options.repeats = stage_.repeats;
  attempt.options.limits.states_max = stage_.states_max;
  start(std::move(attempt));
}

void UntimedChecks::conclude(const check::CheckReport& report) {
  const Stage& stage = stage_;
  if (report.exploration.stop == check::Stop::states)
    stages_.push_back({4 * stage.states_max, stage.faults, stage.repeats, stage.rules});
  if (report.exploration.stop != check::Stop::complete) return;

  // If the bound on timers cut runs off, only the search for lassos has followed them further.
  const bool is_bounded = report.exploration.held_back > 0;
  const FaultSet clock_kinds = set_of(FaultKind::clock_step, FaultKind::clock_drift);
  Proof proof = proof_of(*attempt_.rules, stage.faults, counted_kinds,
                         is_bounded ? 0 : timing_kinds | clock_kinds, false);
  proof.assumes_partial_synchrony = is_bounded;
  for (VerifiedProperty* property : attempt_.properties) {
    const bool is_proved = !is_bounded || (property->kind == PropertyKind::finally &&
                                           stage.repeats == verified_repeats_max);
    if (is_proved && report.limits.empty() && has_held(checked_as(report, *property)))
      findings_.offer(*property, proof);
  }
  const std::uint64_t states_max = std::max(first_states_max, 4 * report.exploration.distinct);
  if (is_bounded && stage.repeats < verified_repeats_max)
    add_stage({states_max, stage.faults, stage.repeats + 1, stage.rules});
  if (!proof.reaches_model_limit && stage.faults < verified_faults_max)
    add_stage({states_max, stage.faults + 1, stage.repeats, stage.rules});
}

void UntimedChecks::offer_path(VerifiedProperty& property, const Setup& path) {
  const check::CheckedProtocol& protocol = *protocol_of(setup_).value().checked;
  const bool has_choices = std::any_of(path.script.begin(), path.script.end(),
                                       [](const Input& entry) { return !entry.choices.empty(); });
  const bool restarts = !findings_.rules_of(property).crashes_are_permanent();
  for (std::uint64_t i = 0; i < (has_choices ? paced_seeds : 1); ++i) {
    Setup run = check::paced_setup(protocol, setup_, path, restarts, setup_.seed + i);
    if (is_far_outside(run, findings_.rules_of(property))) break;
    if (findings_.offer(property, std::move(run), Counterexample::Source::untimed_check)) return;
    if (control_.should_stop()) return;
  }
  property.depends_on_timing = true;
}

}  // namespace netsplit
