#include "core/verify/verify.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "core/base/assert.h"
#include "core/base/error_text.h"
#include "core/base/names.h"
#include "core/base/node_semantics.h"
#include "core/programs/recording/recording.h"
#include "core/run/design_info.h"
#include "core/run/faults/fault_entries.h"
#include "core/run/script_bundle.h"
#include "core/scenario/registry.h"
#include "core/scenario/unhandled_failures.h"
#include "core/search/fuzz/long_run.h"
#include "core/verify/drivers/check_search.h"
#include "core/verify/findings/model_gate.h"
#include "core/verify/variations/variation_stage.h"
#include "core/verify/verify_findings.h"
#include "core/verify/verify_model_checks.h"
#include "core/verify/verify_obstacles.h"

namespace netsplit {
namespace {

// The searches share the work in proportion to these weights.
constexpr std::uint64_t random_weight = 65;
constexpr std::uint64_t single_fault_lead_weight = 200;
constexpr std::uint64_t variation_weight = 400;  // until the stage has used its part
constexpr std::uint64_t timed_weight = 23;
constexpr std::uint64_t untimed_weight = 12;
// A proof that is within reach is worth more than further random runs.
constexpr std::uint64_t near_proof_weight = 170;
// Most steps of a simulated run are new to a project, and a proof makes the single faults needless.
constexpr std::uint64_t project_random_weight = 15;
// A check that cannot finish may still find a short counterexample.
constexpr std::uint64_t hopeless_weight = 2;
constexpr std::uint64_t quick_atomic_states = 10'000;
// At first, this share of the random runs' work goes to sweeps.
constexpr std::uint32_t sweep_percent = 33;
// The model checkers start first, because their counterexamples have the fewest faults.
constexpr std::uint64_t head_start_work = 7'500;
// Most designs get their first proof within this much work, which then comes before the samples.
constexpr std::uint64_t first_proof_work = 400'000;
constexpr std::uint64_t simplifying_work = 80'000;
constexpr std::int64_t simplifying_ms_max = 1'000;
// The single faults come before the random runs for this many steps. The compiled protocols mostly
// have long runs, in which the fuzzer finds a bug sooner.
constexpr std::uint64_t script_lead_steps = 80'000;
constexpr std::uint64_t compiled_lead_steps = 10'000;
// For this many further steps, they get one for every two of the random runs; then one for sixteen.
constexpr std::uint64_t single_fault_shared_steps = 400'000;
constexpr std::uint64_t run_work = 30;
constexpr std::uint64_t compiled_step_work = 1;
constexpr std::uint64_t script_step_work = 5;
// Even after a proof, this many runs show which handlers never run.
constexpr std::uint64_t runs_min = 200;
// The random runs have found something new if their abstract states have grown by a twentieth.
constexpr std::uint64_t news_divisor = 20;
constexpr std::int64_t after_failure_ms = 2'000;
constexpr std::int64_t project_proof_ms = 45'000;
constexpr std::size_t long_schedule_entries = 500;
constexpr std::uint64_t saturated_runs_min = 5'000;
// Each such run takes many steps, and no further run can turn the verdict into a pass.
constexpr std::uint64_t undecided_runs_max = 8;
constexpr std::uint64_t checker_turn_work = 250;
constexpr std::int64_t memory_shares = 3;  // the fuzzer and the two model checkers

bool is_requested(const Scenario& scenario, const VerifyRequest& request,
                  const PropertyState& state) {
  return request.properties.empty() ? is_verified_by_default(scenario, state)
                                    : std::ranges::contains(request.properties, state.name);
}

Result<std::vector<VerifiedProperty>> properties_to_verify(const Scenario& scenario,
                                                           const VerifyRequest& request) {
  const Result<std::unique_ptr<Session>> initial = make_session(scenario.setup);
  if (!initial) return initial.failure();
  if (const auto named = judge(scenario, *initial.value()); !named) return named.failure();
  std::vector<VerifiedProperty> properties;
  std::vector<std::string> known;
  for (const PropertyState& state : initial.value()->properties()) {
    known.emplace_back(state.name);
    // A script error voids every pass, so the searches always look for one.
    if (!is_requested(scenario, request, state) && state.name != "no_fault") continue;
    VerifiedProperty& property = properties.emplace_back();
    property.name = state.name;
    property.sentence = state.sentence;
    property.place = known.size() - 1;
    property.kind = state.kind;
    property.is_violation_expected = expected_of(scenario, state.name) == PropertyStatus::violated;
  }
  for (const std::string& name : request.properties) {
    if (!std::ranges::contains(known, name))
      return Error{unknown_name(phrase("property"), name, known)};
  }
  for (const PropertyState& state : initial.value()->properties()) {
    if (is_requested(scenario, request, state)) return properties;
  }
  return Error{phrase("the scenario claims no property, so there is nothing to verify")};
}

ExplainOptions explain_options(const VerifyRequest& request) {
  using Detail = ExplainOptions::Detail;
  return {request.explains_every_message ? Detail::every_message : Detail::calls, request.file};
}

class Verifier {
 public:
  Verifier(const Scenario& scenario, const VerifyRequest& request, const SearchControl& control,
           const OnVerifyProgress& on_progress, std::vector<VerifiedProperty> properties)
      : scenario_(scenario),
        request_(request),
        control_(control),
        on_progress_(on_progress),
        findings_(
            scenario, report_, control, [this](std::int64_t, const Setup&) { report_progress(); },
            explain_options(request)) {
    control_.bytes_max /= memory_shares;
    report_.properties = std::move(properties);
    options_ = {{}, scenario.fault_model, request.seed, request.runs_max, sweep_percent};
    for (VerifiedProperty& property : report_.properties) {
      property.allowed = possible_kinds(findings_.rules_of(property));
      if (property.kind != PropertyKind::sometimes) options_.properties.push_back(property.name);
    }
  }

  // Whether a run has used an order of keys or a shared object, which its setup does not preserve.
  // The search then ends early, and its report is void.
  bool needs_node_semantics() const {
    if (!is_script() || !random_ || has_node_semantics(scenario_.setup.defaults)) return false;
    return random_->initial().protocol().design->has_shared_initial_state ||
           random_->tally().coverage.saving_may_matter ||
           (single_faults_ && single_faults_->tally().coverage.saving_may_matter) ||
           (variations_ && variations_->coverage().saving_may_matter) ||
           timed_probe_.coverage().saving_may_matter ||
           untimed_probe_.coverage().saving_may_matter ||
           replay_probe_.coverage().saving_may_matter;
  }

  Result<VerifyReport> run() {
    const ProbeScope replays(&replay_probe_);
    // The own run of a long schedule can outlast the usual time, and nothing else can replace it.
    const std::optional<std::int64_t> usual_ms = control_.deadline_ms;
    const bool has_long_schedule =
        may_finish() && !is_project_ && scenario_.setup.script.size() >= long_schedule_entries;
    if (has_long_schedule) set_deadline(request_.finishing_ms_max);
    Result<std::unique_ptr<fuzz::Search>> random =
        fuzz::Search::make(scenario_.setup, options_, make_session, control_);
    if (!random) return random.failure();
    random_ = std::move(random).value();
    report_.is_fruitless = random_->activity().is_fruitless;
    if (may_finish() && is_project_) {
      usual_deadline_ms_ = usual_ms;
      set_deadline(project_proof_ms);
    }
    // The scenario's own run comes first, and is repeated for each property that it violates.
    while (take_random_turn() && is_running()) exclude_decided();
    if (has_long_schedule) set_deadline(std::max(*usual_ms, control_.elapsed_ms()));
    SearchControl probed = control_;
    probed.execute = timed_probe_.watching(control_.execute);
    TimedChecks timed({findings_, random_->initial(), random_->activity(), probed, report_,
                       request_.forced_reductions});
    SearchControl probed_untimed = control_;
    probed_untimed.execute = untimed_probe_.watching(control_.execute);
    UntimedChecks untimed({findings_, random_->initial(), random_->activity(), probed_untimed,
                           report_, request_.forced_reductions});
    if (leads_with_proof()) timed_.free_work = first_proof_work;
    while (leads_with_proof() && timed.faults() == 0 && !is_proved_without_faults() &&
           timed.has_work() && spent(timed_) < first_proof_work && is_running())
      take_check_turn(timed, timed_, timed_probe_);
    while (follow_long_run() && is_running()) exclude_decided();
    variations_.emplace(findings_, report_, request_, *random_, control_);
    variations_->try_start_times();
    if (control_.deadline_ms) switched_ms_ = control_.elapsed_ms();
    single_faults_.emplace(random_->initial(), findings_.all_rules().front(), random_->activity(),
                           random_->judge(), control_);
    exclude_decided();
    while (const std::optional<Turn> turn = next_turn(timed, untimed)) {
      switch (*turn) {
        case Turn::random:
          take_random_turn();
          break;
        case Turn::single_faults:
          take_single_fault_turn();
          break;
        case Turn::variations:
          charge(varying_, variations_->advance() * step_work());
          break;
        case Turn::timed:
          take_check_turn(timed, timed_, timed_probe_);
          break;
        case Turn::untimed:
          take_check_turn(untimed, untimed_, untimed_probe_);
          break;
      }
      drop_doubtful_proofs();
      exclude_decided();
      end_extension(timed);
      shorten_after_failure();
    }
    report_.stop = reason_to_stop();
    finish_single_faults();
    drop_doubtful_proofs();
    conclude();
    return std::move(report_);
  }

 private:
  enum class Turn : std::uint8_t { single_faults, random, variations, timed, untimed };
  struct Account {
    std::uint64_t work = 0;
    std::int64_t elapsed_ms = 0;
    std::uint64_t weight = random_weight;
    // The sum of each turn's cost divided by the weight at that time. The lowest goes next.
    std::uint64_t position = 0;
    std::uint64_t free_work = 0;  // that does not count towards the position
  };

  bool is_script() const { return scenario_.setup.code.text != nullptr; }
  bool is_design() const {
    const DesignInfo* design = random_->initial().protocol().design;
    return design != nullptr && !design->parts.empty();
  }
  void report_progress() const {
    if (on_progress_ && !needs_node_semantics()) on_progress_(report_);
  }

  // Counted work makes the order of the turns reproducible. Under a time limit, the clock takes
  // over for a search that is much slower than its count suggests.
  static std::uint64_t spent(const Account& account) {
    return std::max(account.work, static_cast<std::uint64_t>(account.elapsed_ms) * 1'000 / 2);
  }
  void charge(Account& account, std::uint64_t work) {
    const std::int64_t at_ms = control_.deadline_ms ? control_.elapsed_ms() : 0;
    const std::uint64_t before = std::max(spent(account), account.free_work);
    account.work += work;
    account.elapsed_ms += at_ms - std::exchange(switched_ms_, at_ms);
    account.position += (std::max(spent(account), before) - before) * 1'000 / account.weight;
    report_progress();
  }

  void take_check_turn(CheckSeries& checks, Account& account, fuzz::CheckProbe& probe) {
    const ProbeScope scope(&probe);
    charge(account, checks.advance(checker_turn_work));
  }

  // A fixed amount of work should stay small, and a project's proof has its own rules.
  bool leads_with_proof() const {
    return is_design() && !is_project_ && (control_.deadline_ms || request_.faults_to_prove > 0) &&
           !has_violation();
  }
  bool owes_proof(const TimedChecks& timed) const {
    return request_.faults_to_prove > 0 && timed.faults() <= request_.faults_to_prove &&
           report_.states < request_.states_max && !has_violation() && !is_decided() &&
           !control_.should_stop();
  }
  bool is_proved_without_faults() const {
    return std::all_of(
        report_.properties.begin(), report_.properties.end(), [](const VerifiedProperty& one) {
          return one.kind == PropertyKind::sometimes ||
                 (one.proof && one.proof->is_exact && one.proof->until_us == never_us);
        });
  }

  void set_weights(const TimedChecks& timed, const UntimedChecks& untimed) {
    // A fixed amount of work should stay small, so it favours only the first proof.
    const bool is_proof_near = timed.is_design()
                                   ? timed.faults() <= 1 || control_.deadline_ms
                                   : timed.faults() <= 1 && random_->activity().goes_idle;
    timed_.weight = is_proof_near && !has_violation() ? near_proof_weight : timed_weight;
    if (timed.faults() > 1 || !leads_with_proof())
      timed_.free_work = std::min(timed_.free_work, std::max(spent(timed_), 2 * head_start_work));
    untimed_.weight = untimed_weight;
    if (untimed.is_in_atomic_check())
      untimed_.weight = untimed.states() < quick_atomic_states ? near_proof_weight : random_weight;
    if (timed.is_hopeless()) timed_.weight = hopeless_weight;
    if (untimed.is_hopeless()) untimed_.weight = hopeless_weight;
    simulation_.weight = single_faults_lead() ? single_fault_lead_weight : random_weight;
    if (is_project_proof_near(timed)) simulation_.weight = project_random_weight;
  }

  // A fixed amount of work should stay small, so only a search with a deadline favours this proof.
  bool is_project_proof_near(const TimedChecks& timed) const {
    return is_project_ && control_.deadline_ms && timed.has_work() && timed.faults() <= 1 &&
           !timed.is_hopeless() && !has_violation();
  }

  // The search that is behind its share, or nothing if the verification is over.
  std::optional<Turn> next_turn(const TimedChecks& timed, const UntimedChecks& untimed) {
    if (needs_node_semantics() || (may_finish() && control_.is_out_of_time())) return std::nullopt;
    set_weights(timed, untimed);
    finds_nothing_new_ = finds_nothing_new_ || is_saturated(timed, untimed);
    const bool is_untimed_due =
        untimed.has_work() && (!timed.has_work() || untimed_.position < timed_.position);
    const bool running = is_running();
    const bool has_lead = single_faults_lead();
    if (are_variations_due(running, has_lead, is_project_proof_near(timed)))
      return Turn::variations;
    const Turn simulation =
        has_lead || are_single_faults_due() ? Turn::single_faults : Turn::random;
    const bool is_behind = simulation_.position < (is_untimed_due ? untimed_ : timed_).position;
    // One batch of a model checker can take seconds for a script, so a first sample comes before
    // it.
    const bool lacks_sample =
        has_lead && is_script() && report_.single_faults.runs < sampled_runs_min;
    if (running && (is_behind || lacks_sample)) return simulation;

    const bool may_check = running && report_.states < request_.states_max;
    if (may_check && is_untimed_due) return Turn::untimed;
    if (timed.has_work() && (may_check || owes_proof(timed) || may_simplify())) return Turn::timed;
    const bool seeks_single_fault =
        has_lead && !control_.should_stop() &&
        std::any_of(report_.properties.begin(), report_.properties.end(), has_several_faults);
    if (running || seeks_single_fault) return simulation;
    return std::nullopt;
  }

  void set_deadline(std::int64_t deadline_ms) {
    control_.deadline_ms = deadline_ms;
    findings_.set_limits(control_);
  }
  bool may_finish() const { return request_.finishing_ms_max > 0 && control_.deadline_ms; }

  // Real programs respond slowly at first. A project therefore gets more than the usual time until
  // it has a proof for one fault, or a violation and a complete check without faults.
  void end_extension(const TimedChecks& timed) {
    if (!usual_deadline_ms_) return;
    const std::uint32_t faults_max = has_violation() ? 0 : 1;
    if (timed.has_work() && timed.faults() <= faults_max) return;
    control_.deadline_ms = std::max(*usual_deadline_ms_, control_.elapsed_ms());
    usual_deadline_ms_.reset();
  }

  // The user will change the design anyway, so its other properties get only a little more time.
  void shorten_after_failure() {
    if (!may_finish() || !is_design() || report_.verdict() != RunVerdict::not_as_expected) return;
    if (!failure_ms_) failure_ms_ = control_.elapsed_ms();
    if (usual_deadline_ms_) return;
    const std::int64_t end_ms = std::max(*failure_ms_ + after_failure_ms, control_.elapsed_ms());
    *control_.deadline_ms = std::min(*control_.deadline_ms, end_ms);
  }

  // No further proof is within reach, and the random runs have long found no new state.
  bool is_saturated(const TimedChecks& timed, const UntimedChecks& untimed) const {
    const auto is_spent = [](const CheckSeries& checks) {
      return !checks.has_work() || checks.is_hopeless();
    };
    const auto is_beyond_runs = [](const VerifiedProperty& one) {
      return one.is_too_costly || one.is_error_check();
    };
    const std::vector<VerifiedProperty>& all = report_.properties;
    const bool are_runs_spent =
        (all.size() > 1 && std::all_of(all.begin(), all.end(), is_beyond_runs)) ||
        (!(has_single_faults() && report_.lacks_single_faults()) &&
         report_.random.runs >= std::max(saturated_runs_min, 2 * runs_at_last_news_));
    // The size of a check is only estimated, so a design's first proof gets the whole time.
    const bool seeks_first_proof = timed.is_design() && timed.faults() <= 1 && timed.has_work();
    return may_finish() && !seeks_first_proof && is_spent(timed) && is_spent(untimed) &&
           are_runs_spent;
  }

  // Only the searches that have an end continue beyond the usual time.
  void finish_single_faults() {
    const auto is_wanted = [&] {
      return report_.verdict() != RunVerdict::not_as_expected && !control_.should_stop() &&
             !variations_->has_failed_workload() && !needs_node_semantics();
    };
    if (!may_finish()) return;
    const std::int64_t usual_ms = *control_.deadline_ms;
    set_deadline(request_.finishing_ms_max + (is_project_ ? project_proof_ms : 0));
    variations_->begin_finishing();
    if (is_wanted() && variation_plans_ < 2) variations_->plan(exercised(coverage()));
    for (bool has_all_assumptions = false; is_wanted();) {
      if (has_single_faults() && !report_.single_faults.is_truncated &&
          report_.lacks_single_faults()) {
        take_single_fault_turn();
      } else if (!std::exchange(has_all_assumptions, true)) {
        // The runs since the last plan may have relied on further assumptions.
        variations_->add_assumptions(exercised(coverage()));
      } else if (variations_->has_work()) {
        charge(varying_, variations_->advance() * step_work());
      } else {
        break;
      }
      exclude_decided();
    }
    if (control_.is_cancelled()) report_.stop = VerifyStop::cancelled;
    control_.deadline_ms = std::max(usual_ms, control_.elapsed_ms());
  }

  // The single faults show which variations the design could depend on. The later searches may
  // reach further code, so the variations are planned once more when those are about to end.
  bool are_variations_due(bool running, bool has_lead, bool waits_for_proof) {
    if (running && has_lead && report_.single_faults.runs < sampled_runs_min) return false;
    const bool is_late = !running || (control_.deadline_ms &&
                                      4 * control_.elapsed_ms() >= 3 * *control_.deadline_ms);
    if (waits_for_proof && !is_late) return false;
    if (variation_plans_ < (is_late ? 2 : 1)) {
      variation_plans_ = is_late ? 2 : 1;
      variations_->plan(exercised(coverage()));
      varying_.position = simulation_.position;
    }
    return variations_->has_work() && (is_late || varying_.position <= simulation_.position);
  }

  // With a fixed amount of work, the stage makes fewer runs than the fuzzer.
  std::uint64_t single_fault_runs_left() const {
    return request_.runs_max - std::min(request_.runs_max, single_faults_->report().runs + 1);
  }
  bool has_single_faults() const {
    return single_faults_->has_work() && single_fault_runs_left() > 0;
  }
  bool single_faults_lead() const {
    // The model checkers run beside this stage, so it counts only its own time.
    const bool is_late =
        control_.deadline_ms && 5 * simulation_.elapsed_ms >= 2 * *control_.deadline_ms;
    const std::uint64_t steps = is_script() ? script_lead_steps : compiled_lead_steps;
    return has_single_faults() && report_.single_faults.steps < steps && !is_late;
  }
  bool are_single_faults_due() const {
    const std::uint64_t random_steps = report_.random.steps;
    return has_single_faults() &&
           single_faults_->report().steps <
               lead_steps_ + std::max(std::min(random_steps / 2, single_fault_shared_steps),
                                      random_steps / 16);
  }

  static bool has_several_faults(const VerifiedProperty& property) {
    return property.counterexample && property.counterexample->faults > 1;
  }

  void exclude_decided() {
    for (const VerifiedProperty& property : report_.properties) {
      if (!property.counterexample && property.obstacle.empty() && !property.is_too_costly)
        continue;
      random_->exclude(property.name);
      if (!single_faults_) continue;
      single_faults_->exclude_from_outages(property.name);
      if (!has_several_faults(property)) single_faults_->exclude(property.name);
    }
  }

  std::uint64_t step_work() const { return is_script() ? script_step_work : compiled_step_work; }
  template <class Report>
  std::uint64_t work_between(const Report& before, const Report& after) const {
    return (after.steps - before.steps) * step_work() + (after.runs - before.runs) * run_work;
  }

  // Copies what the simulated runs have shown into each property's record.
  void record_runs(std::optional<fuzz::Finding> finding, Counterexample::Source source) {
    for (VerifiedProperty& property : report_.properties) {
      const fuzz::RunTally::Property random = random_->tally().properties[property.place];
      fuzz::RunTally::Property single;
      if (single_faults_) single = single_faults_->tally().properties[property.place];
      property.random_runs_made = report_.random.runs;
      property.random_runs = random.runs;
      property.single_fault_runs = single.runs;
      property.struck = (random.struck | single.struck) & property.allowed;
      property.is_too_costly = random.undecided_runs + single.undecided_runs >= undecided_runs_max;
      property.has_undecided_runs =
          random.undecided_runs + single.undecided_runs > 0 ||
          (property.kind != PropertyKind::always && report_.random.runaway_runs > 0);
    }
    if (!finding) return;
    VerifiedProperty& property = *findings_.find(finding->property);
    if (findings_.offer(property, std::move(finding->setup), source)) return;
    property.obstacle = property.breach ? outside_model_phrase(*property.breach)
                                        : phrase("a run violated it, but did not do so again");
  }

  // Returns whether the run without faults violates a further property long after the scenario.
  bool follow_long_run() {
    if (!is_design() || random_->activity().goes_idle || is_proved_without_faults()) return false;
    exclude_decided();
    std::optional<fuzz::LateViolation> late =
        fuzz::find_late_violation(random_->initial(), random_->judge(), control_);
    // This run belongs to no search, so no search is charged for its time.
    if (control_.deadline_ms) switched_ms_ = control_.elapsed_ms();
    if (!late) return false;
    if (late->is_forecast) {
      findings_.find(late->finding.property)->obstacle = phrase(
          "without any fault, it is violated within {} if the polling is skipped, which is too "
          "long to replay; shorten the long ttl or timer to see the run",
          {format_duration((late->finding.setup.until_us / hours(1) + 1) * hours(1))});
    } else {
      record_runs(std::move(late->finding), Counterexample::Source::random_run);
    }
    return true;
  }

  // A proof includes every random choice, but the faults of one run do not.
  void add_other_choices() {
    const auto needs_runs = [](const VerifiedProperty& one) { return one.needs_single_faults(); };
    if (std::exchange(has_other_choices_, true) || has_violation() ||
        std::none_of(report_.properties.begin(), report_.properties.end(), needs_runs))
      return;
    single_faults_->add_other_choices();
    report_.single_faults = single_faults_->report();
  }

  void take_single_fault_turn() {
    const bool has_lead = single_faults_lead();
    const fuzz::SingleFaultReport before = report_.single_faults;
    const std::uint64_t runs = 2 * std::clamp<std::uint64_t>(before.runs / 8, 1, 16);
    record_runs(single_faults_->run_round(std::min(runs, single_fault_runs_left())),
                Counterexample::Source::single_fault);
    report_.single_faults = single_faults_->report();
    if (report_.single_faults.is_complete() && is_design()) add_other_choices();
    if (has_lead) lead_steps_ = report_.single_faults.steps;
    charge(simulation_, work_between(before, report_.single_faults));
  }

  // Returns whether the round found a violation.
  bool take_random_turn() {
    random_has_ended_ = !random_->run_round();
    const std::uint64_t work = work_between(report_.random, random_->report());
    report_.random = random_->report();
    if (report_.random.states > known_states_ + known_states_ / news_divisor) {
      known_states_ = report_.random.states;
      runs_at_last_news_ = report_.random.runs;
    }
    const bool has_finding = report_.random.finding.has_value();
    record_runs(std::exchange(report_.random.finding, std::nullopt),
                Counterexample::Source::random_run);
    charge(simulation_, work);
    return has_finding;
  }

  bool is_reported(const VerifiedProperty& property) const {
    return property.counterexample ||
           is_requested(scenario_, request_, random_->initial().properties()[property.place]);
  }

  bool is_decided() const {
    bool any_open = false;
    bool any_passing = false;
    bool is_error_check_open = false;
    for (const VerifiedProperty& property : report_.properties) {
      const bool is_open = property.is_open() && is_reported(property);
      if (property.name == "no_fault" && report_.properties.size() > 1) {
        is_error_check_open = is_open;
        continue;
      }
      if (has_handler_error(report_)) continue;
      any_open = any_open || is_open;
      any_passing = any_passing || (!property.counterexample && property.obstacle.empty());
    }
    // Nobody waits for the verdict on script errors once every other property has failed.
    const bool has_no_other_verdict = !any_passing && !is_error_check_open;
    if (any_open || (any_passing && is_error_check_open)) return false;
    const std::uint64_t runs = report_.random.runs + (any_passing ? 0 : report_.single_faults.runs);
    return has_no_other_verdict || runs >= runs_min;
  }

  bool is_running() const {
    return !random_has_ended_ && !finds_nothing_new_ && !is_decided() && !control_.should_stop() &&
           !needs_node_semantics();
  }

  // After the verdicts, the timed check briefly looks for counterexamples with fewer faults.
  bool may_simplify() {
    if (!simplifying_since_) simplifying_since_ = timed_;
    return timed_.work < simplifying_since_->work + simplifying_work &&
           timed_.elapsed_ms < simplifying_since_->elapsed_ms + simplifying_ms_max &&
           !control_.should_stop() &&
           std::any_of(report_.properties.begin(), report_.properties.end(),
                       [&](const VerifiedProperty& one) { return findings_.wants_simpler(one); });
  }

  bool has_violation() const {
    return std::any_of(report_.properties.begin(), report_.properties.end(),
                       [](const VerifiedProperty& one) { return one.counterexample.has_value(); });
  }

  fuzz::ScriptCoverage coverage() const {
    fuzz::ScriptCoverage coverage = random_->tally().coverage;
    coverage.merge(single_faults_->tally().coverage);
    // With hidden dates, the timed checker also takes branches that no run can take.
    if (is_project_ || timed_probe_.coverage().wall_clock_readers.empty())
      coverage.merge(timed_probe_.coverage());
    // The code that the other runs reach does not count, because they leave the fault model or the
    // workload. A difference from Node.js still invalidates their results.
    for (const fuzz::ScriptCoverage* other :
         {&timed_probe_.coverage(), &untimed_probe_.coverage(), &variations_->coverage(),
          &replay_probe_.coverage()}) {
      coverage.constant_saved |= other->constant_saved;
      coverage.constant_compared |= other->constant_compared;
      coverage.node_differences.insert(other->node_differences.begin(),
                                       other->node_differences.end());
    }
    return coverage;
  }

  Exercised exercised(const fuzz::ScriptCoverage& coverage) const {
    return {scenario_,
            random_->initial(),
            findings_.all_rules().front(),
            coverage,
            single_faults_->report().longest_us,
            fuzz::affordable_fault_us(random_->activity())};
  }

  VerifyStop reason_to_stop() const {
    return is_decided()                ? VerifyStop::decided
           : control_.is_cancelled()   ? VerifyStop::cancelled
           : finds_nothing_new_        ? VerifyStop::nothing_new
           : control_.is_out_of_time() ? VerifyStop::time
                                       : VerifyStop::runs;
  }

  // The model checkers continue, because their counterexamples are still real runs.
  void drop_doubtful_proofs() {
    const auto has_doubt = [](const fuzz::ScriptCoverage& coverage) {
      return std::any_of(coverage.remarks.begin(), coverage.remarks.end(),
                         [](const auto& one) { return one.first == Remark::no_proof; });
    };
    if (!has_doubt(random_->tally().coverage) && !has_doubt(single_faults_->tally().coverage) &&
        !has_doubt(timed_probe_.coverage()) && !has_doubt(untimed_probe_.coverage()))
      return;
    for (VerifiedProperty& property : report_.properties)
      property.proof = property.timed_part = property.untimed_part = std::nullopt;
  }

  void conclude() {
    report_.single_faults = single_faults_->report();
    const Session& initial = random_->initial();
    const fuzz::ScriptCoverage coverage = this->coverage();
    report_.handlers_not_run = fuzz::handlers_not_in(coverage, initial.protocol());
    for (std::size_t i = 0; i < initial.properties().size(); ++i) {
      const std::string_view name = initial.properties()[i].name;
      if (std::ranges::contains(report_.random.not_reached, name) &&
          single_faults_->tally().properties[i].runs == 0)
        report_.not_reached.emplace_back(name);
    }
    const Exercised exercised = this->exercised(coverage);
    add_time_caveats(report_, exercised);
    report_.calls = tried_calls(exercised);
    variations_->conclude(exercised);
    // If every cause is verified and none is violated, each difference has ended later in its run.
    add_obstacles(report_, exercised, has_violation() || !request_.properties.empty());
    for (VerifiedProperty& property : report_.properties) property.stop = report_.stop;
    add_remarks(report_, coverage);
    for (const auto& remark : variations_->coverage().remarks) {
      if (remark.first == Remark::reused_key) report_.remarks.insert(remark);
    }
    std::erase_if(report_.properties,
                  [&](const VerifiedProperty& one) { return !is_reported(one); });
  }

  const Scenario& scenario_;
  const VerifyRequest& request_;
  SearchControl control_;  // with the memory budget of one search
  const OnVerifyProgress& on_progress_;
  const bool is_project_ = has_project(scenario_.setup.code);
  std::int64_t switched_ms_ = 0;
  std::optional<std::int64_t> usual_deadline_ms_;  // while a project has a later one
  std::optional<std::int64_t> failure_ms_;         // when the first violation was found
  VerifyReport report_;
  VerifyFindings findings_;
  fuzz::Options options_;
  std::unique_ptr<fuzz::Search> random_;
  bool random_has_ended_ = false;
  std::uint64_t known_states_ = 0;
  std::uint64_t runs_at_last_news_ = 0;
  bool finds_nothing_new_ = false;
  std::optional<fuzz::SingleFaultStage> single_faults_;
  fuzz::CheckProbe timed_probe_;
  fuzz::CheckProbe untimed_probe_;
  fuzz::CheckProbe replay_probe_;  // for the runs that belong to no search
  std::uint64_t lead_steps_ = 0;
  bool has_other_choices_ = false;
  Account simulation_;  // the single faults and the random runs
  std::optional<VariationStage> variations_;
  int variation_plans_ = 0;
  Account varying_{.weight = variation_weight};
  Account timed_{.free_work = 2 * head_start_work};
  Account untimed_{.free_work = head_start_work};
  std::optional<Account> simplifying_since_;
};

// Verifies the scenario again, and spends at least half of the time limit on that.
Result<VerifyReport> verify_as_in_node(Scenario scenario, const VerifyRequest& request,
                                       SearchControl control, const OnVerifyProgress& on_progress) {
  if (on_progress) on_progress({});  // withdraws the violations that have been reported
  if (const std::optional<std::int64_t> limit_ms = control.deadline_ms)
    control.deadline_ms = std::max(*limit_ms, control.elapsed_ms() + *limit_ms / 2);
  add_node_semantics(scenario.setup.defaults);
  Result<VerifyReport> result = verify_scenario(scenario, request, control, on_progress);
  if (!result) return result;
  VerifyReport& report = result.value();
  report.has_node_semantics = true;
  const auto simplify = [&](VerifiedProperty& property) {
    drop_unneeded_node_semantics(property, scenario, explain_options(request));
  };
  std::for_each(report.properties.begin(), report.properties.end(), simplify);
  for (TriedVariation& variation : report.variations) {
    if (variation.violated) simplify(*variation.violated);
  }
  return result;
}

}  // namespace

bool is_verified_by_default(const Scenario& scenario, const PropertyState& state) {
  const std::optional<PropertyStatus> expected = expected_of(scenario, state.name);
  if (state.kind == PropertyKind::sometimes)
    return std::ranges::contains(scenario.claims, state.name) &&
           expected != PropertyStatus::violated;
  return is_claimed(scenario, state.name) && expected != PropertyStatus::open;
}

Setup verified_setup(Setup setup) {
  const Time default_us = Setup().until_us;
  if (setup.until_us == default_us && !setup.script.empty() &&
      setup.script.back().at_us > default_us)
    setup.until_us = std::min(setup.script.back().at_us + default_us, check::search_end_max_us / 8);
  return setup;
}

Result<VerifyReport> verify_scenario(const Scenario& scenario, const VerifyRequest& request,
                                     const SearchControl& control,
                                     const OnVerifyProgress& on_progress) {
  if (is_recording(scenario.setup)) return recording_is_fixed();
  if (scenario.setup.manual) {
    return Error{phrase(
        "a scenario in manual mode cannot be verified, because only its schedule delivers messages "
        "and fires timers")};
  }
  Result<std::vector<VerifiedProperty>> properties = properties_to_verify(scenario, request);
  if (!properties) return properties.failure();
  Scenario trimmed = with_crashing_failures(scenario);
  trimmed.setup = check::without_late_entries(verified_setup(std::move(trimmed.setup)));
  std::optional<Verifier> verifier;
  verifier.emplace(trimmed, request, control, on_progress, std::move(properties).value());
  Result<VerifyReport> report = verifier->run();
  if (!verifier->needs_node_semantics()) return report;
  verifier.reset();  // frees the memory of its searches
  return verify_as_in_node(scenario, request, control, on_progress);
}

}  // namespace netsplit
