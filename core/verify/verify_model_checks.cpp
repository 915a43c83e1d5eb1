#include "core/verify/verify_model_checks.h"

#include <algorithm>
#include <utility>

#include "core/base/lists.h"
#include "core/run/design_info.h"
#include "core/run/faults/latency_bound.h"
#include "core/run/script_bundle.h"
#include "core/scenario/registry.h"
#include "core/search/check/checked_protocol.h"
#include "core/search/check/counterexample/paced_run.h"
#include "core/search/check/fault_bounds.h"
#include "core/search/check/run_check.h"
#include "core/search/fuzz/proof_audit.h"

namespace netsplit {
namespace {

using check::FaultKind;
using check::FaultSet;

constexpr std::uint32_t verified_faults_max = 10;
constexpr std::uint32_t verified_repeats_max = 2;
constexpr std::uint64_t first_states_max = 10'000;
constexpr std::uint64_t atomic_states_max = 200'000;
constexpr std::uint32_t audited_faults_max = 3;  // of a proof for any number
constexpr std::uint64_t paced_seeds = 16;        // for a path that depends on a handler's choices

// The costs, in the unit of CheckSeries::advance.
constexpr std::uint64_t timed_transition_work = 4;
constexpr std::uint64_t untimed_transition_work = 1;
constexpr std::uint64_t uncounted_slice_work = 2'000;  // of the search for lassos
constexpr std::uint64_t stage_work = 300;

constexpr FaultSet counted_kinds = set_of(FaultKind::loss, FaultKind::duplicate, FaultKind::crash);
constexpr FaultSet timing_kinds = set_of(FaultKind::reorder, FaultKind::pause);
constexpr FaultSet clock_kinds = set_of(FaultKind::clock_step, FaultKind::clock_drift);
constexpr FaultSet checked_kinds = counted_kinds | timing_kinds | clock_kinds;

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

void allow_only(check::CheckOptions& options, FaultSet kinds) {
  const auto allow = [&](FaultKind kind, auto& amount) {
    if ((kinds & set_of(kind)) == 0) amount = 0;
  };
  allow(FaultKind::loss, options.faults.drops);
  allow(FaultKind::duplicate, options.faults.duplicates);
  allow(FaultKind::crash, options.faults.crashes);
  allow(FaultKind::reorder, options.timed->delays);
  allow(FaultKind::pause, options.timed->pauses);
  allow(FaultKind::clock_step, options.timed->clock_steps);
  allow(FaultKind::clock_drift, options.timed->drift_ppm);
}

bool has_held(const check::CheckedProperty& property) {
  return property.standing == PropertyStatus::holds && property.not_judged.empty() &&
         property.unproven.empty();
}

const check::CheckedProperty& checked_as(const check::CheckReport& report,
                                         const VerifiedProperty& property) {
  return *find_named(report.properties, property.name);
}

}  // namespace

CheckSeries::CheckSeries(bool is_timed, const CheckSurroundings& around)
    : findings_(around.findings),
      activity_(around.activity),
      control_(around.control),
      reductions_{.forced = around.forced_reductions},
      setup_(findings_.scenario().setup),
      is_timed_(is_timed),
      report_(around.report),
      initial_(around.initial),
      protocol_(*protocol_of(setup_).value().checked) {
  protocol_.reached = &reached_;
  setup_.workload.clear();  // its requests are in the schedule
  const DesignInfo* design = protocol_.info->design;
  is_design_ = design != nullptr && !design->parts.empty();
  protocol_.handler_results = is_timed && is_design_ ? &handler_results_ : nullptr;
}

std::uint64_t CheckSeries::advance(std::uint64_t work) {
  NETSPLIT_ASSERT(has_work());
  work_ = 0;
  if (must_start_over()) {
    known_withdrawals_ = report_.withdrawals.size();
    check_.reset();
    beyond_.clear();
    reductions_ = {check::TimedReductions::zone_inclusion};
    start_over();
  }
  if (!is_in_check() && has_stage()) start_stage();
  while (is_in_check() && !must_start_over() && work_ < work && !control_.should_stop()) {
    if (std::none_of(attempt_.properties.begin(), attempt_.properties.end(),
                     [&](const VerifiedProperty* one) { return is_wanted(*one); })) {
      check_.reset();
    } else if (!check_->step()) {
      finish(check_->finish());
    }
  }
  return work_;
}

// A breadth-first search has about a dozen times its frontier still to visit, and much more while
// the frontier is a large part of all its states. The speed is that of a slow machine, not a
// measurement, so that the limit on states also limits the memory.
bool CheckSeries::is_hopeless() const {
  constexpr std::int64_t default_ms = 10'000;
  constexpr std::uint64_t states_per_ms = 100;
  const std::uint64_t frontiers_left = 4 * counted_.frontier > counted_.distinct ? 48 : 12;
  const std::uint64_t estimate =
      std::max(attempt_.expected_states, counted_.distinct + frontiers_left * counted_.frontier);
  const auto limit_ms = static_cast<std::uint64_t>(control_.deadline_ms.value_or(default_ms));
  return is_in_check() && estimate > states_per_ms * limit_ms;
}

void CheckSeries::Attempt::keep_only(PropertyKind kind) {
  std::erase_if(properties, [&](const VerifiedProperty* property) {
    if (property->kind != kind) options.skipped.push_back(property->name);
    return property->kind != kind;
  });
}

bool CheckSeries::is_wanted(const VerifiedProperty& property) const {
  return (property.is_open() || (is_timed_ && findings_.wants_simpler(property))) &&
         !beyond_.contains(property.name) && report_.may_have_proofs();
}

auto CheckSeries::prepare(const check::FaultRules& rules, std::uint32_t faults,
                          bool uses_timed_model) const -> Attempt {
  Attempt attempt{&rules, setup_, {}, {}, faults};
  for (const check::PropertyEntry& entry : protocol_.properties) {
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
  if (uses_timed_model) {
    check::TimedBounds& bounds = attempt.options.timed.emplace();
    bounds.starts_without_faults = bounds.proves_liveness = false;
    bounds.reductions = reductions_;
    // A parked poller reaches code that a run may reach only after further pauses.
    if (rules.allowance(FaultKind::pause).count)
      bounds.reductions.kinds &= ~check::TimedReductions::idle_pollers;
  }
  attempt.options.limits.stop_at_violation = false;
  attempt.options.limits.bytes_max = control_.bytes_max;
  if (!attempt.properties.empty()) check::allow_faults(attempt.options, rules, setup_, faults);
  return attempt;
}

void CheckSeries::start(Attempt attempt) {
  NETSPLIT_ASSERT(!is_in_check());
  if (attempt.properties.empty()) return;
  // The results show whether a handler reads a clock, which may depend on the kinds of fault.
  if (attempt.rules != attempt_.rules) handler_results_.reset();
  attempt_ = std::move(attempt);
  attempt_.options.on_found = [this](const check::CheckedProperty& found) {
    VerifiedProperty* property = findings_.find(found.name);
    if (property == nullptr || !found.way || found.standing != PropertyStatus::violated) return;
    beyond_.insert(found.name);
    offer_path(*property, found.way->setup);
  };
  attempt_.options.on_failed_precondition = [this](const check::FailedPrecondition& failed) {
    if (is_timed_ && is_design_) report_.failed_preconditions.insert(failed);
  };
  reached_.clear();
  work_ += stage_work;
  counted_ = {};
  Result<std::unique_ptr<check::ModelCheck>> started =
      check::start_check({protocol_, attempt_.setup, attempt_.options, control_,
                          [this](const check::Progress& progress) { count(progress); }});
  if (!started) return finish(started.failure());
  check_ = std::move(started).value();
}

void CheckSeries::count(const check::Progress& progress) {
  if (progress.generated < counted_.generated) counted_ = {};  // the timed check has restarted
  const std::uint64_t transitions = progress.generated - counted_.generated;
  report_.states += progress.distinct - std::min(counted_.distinct, progress.distinct);
  counted_ = progress;
  work_ += transitions * (attempt_.options.timed ? timed_transition_work : untimed_transition_work);
  if (transitions == 0 && !is_timed_) work_ += uncounted_slice_work;
}

void CheckSeries::finish(const Result<check::CheckReport>& made) {
  check_.reset();
  if (!made && is_timed_) report_.unsupported = made.error().substr(0, made.error().find("; use "));
  const bool is_complete = made && made.value().exploration.stop == check::Stop::complete;
  const bool is_too_large = made && made.value().exploration.stop == check::Stop::memory;
  if (is_too_large) report_.reached_memory_limit = true;
  // The other untimed checks support more scenarios, and need less memory.
  if (!is_timed_ && attempt_.options.timed && !is_complete) return;
  // A check that found a violation, or cannot evaluate a property, would do so again.
  for (const VerifiedProperty* property : attempt_.properties) {
    if (!made || is_too_large || !checked_as(made.value(), *property).not_judged.empty() ||
        (is_complete && property->kind == PropertyKind::always &&
         !has_held(checked_as(made.value(), *property))))
      beyond_.insert(property->name);
  }
  if (made && !must_start_over() && (!is_complete || passes_audit(made.value())))
    conclude(made.value());
}

// A check that has left some runs out proves nothing, and needs no audit.
bool CheckSeries::passes_audit(const check::CheckReport& report) {
  if (report.uses_grid || !report.limits.empty()) return true;
  const check::CheckOptions& options = attempt_.options;
  const bool is_endless = options.timed && options.timed->is_endless;
  fuzz::AuditedCheck audited{reached_, {}, attempt_.setup, *attempt_.rules};
  for (const VerifiedProperty* property : attempt_.properties) {
    if (has_held(checked_as(report, *property))) audited.properties.push_back(property->place);
  }
  if (audited.properties.empty()) return true;
  audited.kinds = check::injected_kinds(options);
  audited.faults = is_endless && options.timed->ignores_time ? audited_faults_max : attempt_.faults;
  if (options.timed && !is_endless) audited.until_us = attempt_.setup.until_us;
  if (report.exploration.held_back > 0) audited.repeats = options.repeats;
  audited.has_judged_loops = is_endless;

  const std::int64_t begin_ms = control_.elapsed_ms();
  const std::uint64_t transitions_per_step = options.timed ? 16 : 64;
  const fuzz::Audit audit = fuzz::audit_check(audited, initial_, activity_,
                                              report.exploration.generated / transitions_per_step,
                                              control_.with_grace_period());
  report_.audit_runs += audit.runs;
  if (control_.deadline_ms) report_.audit_ms += control_.elapsed_ms() - begin_ms;
  if (audit.missed) {
    findings_.withdraw_proofs(
        phrase("in a simulated run, {} reads data that a model checker never reached",
               {supplied(std::string(protocol_.properties[*audit.missed].name))}));
  }
  return audit.is_finished && !audit.missed;
}

bool TimedChecks::has_stage() const {
  return !level_.kinds_left.empty() ||
         levels_started_ / findings_.all_rules().size() <= verified_faults_max;
}

void TimedChecks::start_over() {
  levels_started_ = 0;
  level_ = {};
  states_.clear();
  exhausted_.clear();
}

// A run with one fault has only one kind, so a design gets a check for each kind. Pauses cause the
// most states, and come last.
void TimedChecks::start_level() {
  const std::vector<check::FaultRules>& all_rules = findings_.all_rules();
  faults_ = static_cast<std::uint32_t>(levels_started_ / all_rules.size());
  level_ = {};
  level_.rules = &all_rules[levels_started_++ % all_rules.size()];
  FaultSet rest = checked_kinds;
  for (const FaultKind kind :
       {FaultKind::loss, FaultKind::duplicate, FaultKind::crash, FaultKind::reorder}) {
    const FaultSet possible = possible_kinds(*level_.rules) & rest;
    if (faults_ != 1 || !is_design() || (possible & set_of(kind)) == 0 || possible == set_of(kind))
      continue;
    level_.kinds_left.push_back(set_of(kind));
    rest &= ~set_of(kind);
  }
  level_.kinds_left.push_back(rest);
}

void TimedChecks::start_stage() {
  if (level_.kinds_left.empty()) start_level();
  const FaultSet kinds = level_.kinds_left.front();
  level_.kinds_left.pop_front();
  if (!exhausted_.contains(level_.rules)) start_check(kinds);
}

Time TimedChecks::horizon_us() const {
  constexpr std::int64_t settling_steps_max = 5'000;
  constexpr Time settling_rounds = 8;
  Time more_us = extension_us(activity_, *level_.rules, setup_, faults_);
  if (is_endless_) {
    const Time round_us = std::min(longest_fault_us(*level_.rules), check::fault_length_max_us) +
                          std::min(activity_.longest_wait_us, check::fault_length_max_us);
    more_us += std::min(settling_rounds * round_us, activity_.affordable_us(settling_steps_max));
  }
  return std::max({activity_.end_us, std::min(activity_.end_us + more_us, check::search_end_max_us),
                   setup_.script.empty() ? 0 : setup_.script.back().at_us});
}

void TimedChecks::start_check(FaultSet kinds) {
  constexpr std::uint64_t growth_min = 6;  // of a design's states, with each further fault
  kinds_ = kinds;
  Attempt attempt = prepare(*level_.rules, faults_, true);
  allow_only(attempt.options, kinds);
  check::TimedBounds& bounds = *attempt.options.timed;
  bounds.is_endless = bounds.proves_liveness = is_endless_;
  attempt.setup.until_us = horizon_us();
  if (is_design()) attempt.expected_states = growth_min * states_[level_.rules];
  start(std::move(attempt));
}

void TimedChecks::offer_path(VerifiedProperty& property, const Setup& path) {
  findings_.offer(property, path, Counterexample::Source::timed_check);
}

void TimedChecks::conclude(const check::CheckReport& report) {
  if (report.needs_end) {
    is_endless_ = false;
    return start_check(kinds_);
  }
  if (report.exploration.stop != check::Stop::complete) return;
  const bool is_liveness_proof = attempt_.options.timed->proves_liveness && !is_endless_;
  if (is_liveness_proof && report.passes_end) return;
  if (!is_liveness_proof) reductions_ = report.reductions;
  if (report.passes_end) level_.until_us = attempt_.setup.until_us;
  level_.kinds_done |= kinds_;
  level_.is_exact = level_.is_exact && !report.uses_grid && report.limits.empty();
  level_.reads_clock = level_.reads_clock || report.reads_clock;
  level_.uses_all_faults = level_.uses_all_faults || report.uses_all_faults;
  level_.states += report.exploration.distinct;
  const bool is_complete = level_.kinds_done == checked_kinds;
  if (is_complete) states_[level_.rules] = level_.states;
  const Proof proof = derive_proof();
  for (VerifiedProperty* property : attempt_.properties) {
    const check::CheckedProperty& checked = checked_as(report, *property);
    if (is_endless_ && property->kind == PropertyKind::finally && report.limits.empty() &&
        checked.not_judged.empty() && checked.standing != PropertyStatus::holds)
      property->has_unconfirmed_path = true;
    if (!has_held(checked)) continue;
    const FaultSet held = level_.held[property] |= kinds_;
    // Beside a fast loop, the runs may all have ended before a long timer could fire.
    if (held == checked_kinds && proof.until_us >= activity_.longest_wait_us) {
      findings_.offer(*property, proof);
    } else if (faults_ > 0 && proof.is_exact && findings_.scenario().setup.workload.empty()) {
      property->timed_part = proof;
      property->timed_part->faults = faults_;
      property->timed_part->explored &= held;
    }
  }
  if (is_complete && !attempt_.options.timed->proves_liveness && activity_.goes_idle &&
      level_.until_us == never_us && (faults_ == 1 || exhausted_.contains(level_.rules)))
    start_liveness_proof();
}

// The proof for a property that holds in all checks of the level.
Proof TimedChecks::derive_proof() {
  const check::FaultRules& rules = *level_.rules;
  // Clock steps are tried only with their largest size, and drifts with their largest rate.
  Proof proof =
      proof_of(rules, faults_, counted_kinds | timing_kinds,
               level_.reads_clock ? 0 : set_of(FaultKind::clock_step), !level_.uses_all_faults);
  proof.until_us = level_.until_us;
  proof.assumes_exact_latencies = has_exact_latencies(setup_, rules);
  proof.is_exact = level_.is_exact;
  const FaultSet tried_clock_kinds =
      check::injected_kinds(attempt_.options) &
      (level_.reads_clock ? clock_kinds : set_of(FaultKind::clock_drift));
  const bool is_last = level_.kinds_done == checked_kinds && proof.reaches_model_limit &&
                       (!level_.uses_all_faults || (faults_ > 0 && tried_clock_kinds == 0) ||
                        possible_kinds(rules) == 0);
  if (is_last) exhausted_.insert(&rules);
  return proof;
}

// A check with an end merges states that differ only in time, which hides a loop that never goes
// idle. This search keeps them apart, so a liveness property holds if every run goes idle and
// satisfies it.
void TimedChecks::start_liveness_proof() {
  kinds_ = checked_kinds;
  Attempt attempt = prepare(*attempt_.rules, faults_, true);
  attempt.setup = attempt_.setup;
  attempt.keep_only(PropertyKind::finally);
  attempt.options.timed->proves_liveness = true;
  start(std::move(attempt));
}

UntimedChecks::UntimedChecks(const CheckSurroundings& around) : CheckSeries(false, around) {
  start_over();
  // Without time, a node that never gives up would fill the network with its requests.
  tries_atomic_calls_ =
      has_stage() && is_design() && activity_.us_per_step == never_us &&
      (possible_kinds(findings_.all_rules().front()) & set_of(FaultKind::duplicate)) == 0;
}

void UntimedChecks::start_over() {
  tries_atomic_calls_ = false;
  stages_.clear();
  known_stages_.clear();
  if (protocol_of(setup_).value().checked->needs_trace) return;
  // Without time, a project's retries never end, and nearly each step is new to its real servers.
  if (has_project(setup_.code)) return;
  for (std::size_t rules = 0; rules < findings_.all_rules().size(); ++rules)
    add_stage({first_states_max, 0, 0, rules});
}

void UntimedChecks::start_atomic_check() {
  Attempt attempt = prepare(findings_.all_rules().front(), 1, true);
  attempt.keep_only(PropertyKind::always);
  allow_only(attempt.options, counted_kinds | timing_kinds);
  attempt.options.timed->is_endless = attempt.options.timed->ignores_time = true;
  attempt.options.limits.stop_at_violation = true;
  attempt.options.limits.states_max = atomic_states_max;
  start(std::move(attempt));
}

void UntimedChecks::add_stage(Stage stage) {
  if (known_stages_.emplace(stage.faults, stage.repeats, stage.rules).second)
    stages_.push_back(stage);
}

void UntimedChecks::start_stage() {
  if (std::exchange(tries_atomic_calls_, false)) return start_atomic_check();
  const auto cheapest =
      std::min_element(stages_.begin(), stages_.end(),
                       [](const Stage& a, const Stage& b) { return a.states_max < b.states_max; });
  stage_ = *cheapest;
  stages_.erase(cheapest);
  Attempt attempt = prepare(findings_.all_rules()[stage_.rules], stage_.faults, false);
  attempt.options.repeats = stage_.repeats;
  attempt.options.limits.states_max = stage_.states_max;
  start(std::move(attempt));
}

void UntimedChecks::conclude(const check::CheckReport& report) {
  if (attempt_.options.timed) {
    NETSPLIT_ASSERT(report.exploration.stop == check::Stop::complete && !report.reads_clock);
    for (VerifiedProperty* property : attempt_.properties) {
      if (has_held(checked_as(report, *property)))
        findings_.offer(*property, proof_of(*attempt_.rules, 0, 0, checked_kinds, true));
    }
    return;
  }
  const Stage& stage = stage_;
  if (report.exploration.stop == check::Stop::states)
    stages_.push_back({4 * stage.states_max, stage.faults, stage.repeats, stage.rules});
  if (report.exploration.stop != check::Stop::complete) return;

  // If the bound on timers cut runs off, only the search for lassos has followed them further.
  const bool is_bounded = report.exploration.held_back > 0;
  Proof proof = proof_of(*attempt_.rules, stage.faults, counted_kinds,
                         is_bounded ? 0 : timing_kinds | clock_kinds, false);
  proof.assumes_partial_synchrony = is_bounded;
  for (VerifiedProperty* property : attempt_.properties) {
    const bool is_proved = !is_bounded || (property->kind == PropertyKind::finally &&
                                           stage.repeats == verified_repeats_max);
    if (!report.limits.empty() || !has_held(checked_as(report, *property))) continue;
    std::optional<Proof>& part = property->untimed_part;
    if (is_proved) {
      findings_.offer(*property, proof);
    } else if (property->kind == PropertyKind::always && stage.faults > 0 && stage.repeats > 0 &&
               findings_.scenario().setup.workload.empty() &&
               (!part ||
                std::pair(*part->repeats, part->faults) < std::pair(stage.repeats, stage.faults))) {
      part = proof_of(*attempt_.rules, stage.faults, counted_kinds, timing_kinds, false);
      part->faults = stage.faults;
      part->repeats = stage.repeats;
    }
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
  property.has_unconfirmed_path = true;
}

}  // namespace netsplit
