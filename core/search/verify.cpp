#include "core/search/verify.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "core/base/assert.h"
#include "core/base/error_text.h"
#include "core/base/names.h"
#include "core/faults/fault_entries.h"
#include "core/recording/recording.h"
#include "core/scenario/registry.h"
#include "core/search/check_search.h"
#include "core/search/verify_findings.h"
#include "core/search/verify_model_checks.h"

namespace netsplit {
namespace {

using VerifyStatus = VerifiedProperty::Status;

// The random runs get this share of the work, and a third of that goes to sweeps. The timed check
// gets two thirds of the rest.
constexpr std::uint64_t random_percent = 65;
// If the runs come to an end, covering all of them with one fault is usually within reach, and is
// worth more than further random runs. The timed check then gets most of the work until it is done.
constexpr std::uint64_t early_random_percent = 25;
constexpr std::uint32_t sweep_percent = 33;
// The model checkers start first, because their counterexamples have the fewest faults.
constexpr std::uint64_t head_start_work = 15'000;
constexpr std::uint64_t simplifying_work = 80'000;
constexpr std::uint64_t run_work = 30;
constexpr std::uint64_t compiled_step_work = 1;
constexpr std::uint64_t script_step_work = 5;
// Even after a proof, this many runs show which handlers never run.
constexpr std::uint64_t runs_min = 200;
constexpr std::uint64_t checker_turn_work = 250;
constexpr std::int64_t memory_shares = 3;  // the fuzzer and the two model checkers

bool is_listed(const std::vector<std::string>& names, std::string_view name) {
  return std::find(names.begin(), names.end(), name) != names.end();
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
    if (request.properties.empty() ? !is_verified_by_default(scenario, state)
                                   : !is_listed(request.properties, state.name))
      continue;
    VerifiedProperty& property = properties.emplace_back();
    property.name = state.name;
    property.sentence = state.sentence;
    property.kind = state.kind;
    property.is_violation_expected = expected_of(scenario, state.name) == PropertyStatus::violated;
  }
  for (const std::string& name : request.properties) {
    if (!is_listed(known, name)) return Error{unknown_name(phrase("property"), name, known)};
  }
  if (!properties.empty()) return properties;
  return Error{phrase("the scenario claims no property, so there is nothing to verify")};
}

class Verifier {
 public:
  Verifier(const Scenario& scenario, const VerifyRequest& request, const SearchControl& control,
           const OnVerifyProgress& on_progress, std::vector<VerifiedProperty> properties)
      : scenario_(scenario),
        request_(request),
        control_(control),
        on_progress_(on_progress),
        findings_(scenario, report_, control,
                  [this](std::int64_t, const Setup&) { report_progress(); }) {
    control_.bytes_max /= memory_shares;
    report_.properties = std::move(properties);
    options_ = {{}, scenario.fault_model, request.seed, request.runs_max, sweep_percent};
    for (const VerifiedProperty& property : report_.properties) {
      if (property.kind != PropertyKind::sometimes) options_.properties.push_back(property.name);
    }
  }

  Result<VerifyReport> run() {
    Result<std::unique_ptr<fuzz::Search>> random =
        fuzz::Search::make(scenario_.setup, options_, make_session, control_);
    if (!random) return random.failure();
    random_ = std::move(random).value();
    report_.is_fruitless = random_->activity().is_fruitless;
    TimedChecks timed(findings_, random_->activity(), control_, report_);
    UntimedChecks untimed(findings_, control_, report_);
    // The scenario's own run comes first, and is repeated for each property that it violates.
    while (take_random_turn() && is_running()) {
    }
    while (const std::optional<Turn> turn = next_turn(timed, untimed)) {
      switch (*turn) {
        case Turn::random:
          take_random_turn();
          break;
        case Turn::timed:
          charge(timed_, timed.advance(checker_turn_work));
          break;
        case Turn::untimed:
          charge(untimed_, untimed.advance(checker_turn_work));
          break;
      }
    }
    conclude();
    return std::move(report_);
  }

 private:
  enum class Turn : std::uint8_t { random, timed, untimed };
  struct Account {
    std::uint64_t work = 0;
    std::int64_t elapsed_ms = 0;
  };

  void report_progress() const {
    if (on_progress_) on_progress_(report_);
  }

  // Counted work makes the order of the turns reproducible. Under a time limit, the clock takes
  // over for a search that is much slower than its count suggests.
  static std::uint64_t spent(const Account& account) {
    return std::max(account.work, static_cast<std::uint64_t>(account.elapsed_ms) * 1'000 / 2);
  }
  void charge(Account& account, std::uint64_t work) {
    const std::int64_t at_ms = control_.deadline_ms ? control_.elapsed_ms() : 0;
    account.work += work;
    account.elapsed_ms += at_ms - std::exchange(switched_ms_, at_ms);
    report_progress();
  }

  // The search that is behind its share, or nothing if the verification is over.
  std::optional<Turn> next_turn(const TimedChecks& timed, const UntimedChecks& untimed) {
    const bool is_first_proof_near =
        random_->activity().goes_idle && timed.faults() <= 1 && !has_violation();
    const std::uint64_t checked = spent(timed_) + spent(untimed_);
    const std::uint64_t percent = is_first_proof_near ? early_random_percent : random_percent;
    const std::uint64_t due =
        (checked - std::min(checked, head_start_work)) * percent / (100 - percent);
    const bool running = is_running();
    if (running && spent(random_account_) < due) return Turn::random;

    const bool may_check = running && report_.states < request_.states_max;
    const std::uint64_t timed_share = is_first_proof_near ? 8 : 2;
    // An untimed check runs to its state limit before the timed check continues.
    const bool is_untimed_due =
        untimed.is_in_check() || !timed.has_work() || timed_share * spent(untimed_) < spent(timed_);
    if (may_check && untimed.has_work() && is_untimed_due) return Turn::untimed;
    if (timed.has_work() && (may_check || may_simplify())) return Turn::timed;
    if (running) return Turn::random;
    return std::nullopt;
  }

  // Returns whether the round found a violation.
  bool take_random_turn() {
    for (const VerifiedProperty& property : report_.properties) {
      if (property.status != VerifyStatus::no_violation) random_->exclude(property.name);
    }
    random_has_ended_ = !random_->run_round();
    const fuzz::Report& latest = random_->report();
    const std::uint64_t step_work =
        scenario_.setup.code.text != nullptr ? script_step_work : compiled_step_work;
    const std::uint64_t work = (latest.steps - report_.random.steps) * step_work +
                               (latest.runs - report_.random.runs) * run_work;
    report_.random = latest;
    std::optional<fuzz::Finding> finding = std::exchange(report_.random.finding, std::nullopt);
    if (finding) {
      VerifiedProperty& property = *findings_.find(finding->property);
      if (!findings_.offer(property, std::move(finding->setup), Counterexample::Source::random_run))
        set_not_tested(property, phrase("a random run violated it, but did not do so again"));
    }
    for (VerifiedProperty& property : report_.properties) {
      if (property.kind == PropertyKind::sometimes && report_.random.runs > 0 &&
          !is_listed(report_.random.not_reached, property.name))
        property.status = VerifyStatus::reached;
    }
    charge(random_account_, work);
    return finding.has_value();
  }

  bool is_decided() const {
    bool any_open = false;
    bool any_passing = false;
    bool is_error_check_open = false;
    for (const VerifiedProperty& property : report_.properties) {
      const bool is_open = VerifyFindings::is_open(property);
      if (property.name == "no_fault" && report_.properties.size() > 1) {
        is_error_check_open = is_open;
        continue;
      }
      if (has_handler_error()) continue;
      any_open = any_open || is_open;
      any_passing = any_passing || property.status == VerifyStatus::no_violation ||
                    property.status == VerifyStatus::reached;
    }
    // Nobody waits for the verdict on script errors once every other property has failed.
    const bool has_no_other_verdict = !any_passing && !is_error_check_open;
    if (any_open || (any_passing && is_error_check_open)) return false;
    return has_no_other_verdict || report_.random.runs >= runs_min;
  }

  bool is_running() const { return !random_has_ended_ && !is_decided() && !control_.should_stop(); }

  // After the verdicts, the timed check briefly looks for counterexamples with fewer faults.
  bool may_simplify() {
    if (!simplifying_since_) simplifying_since_ = spent(timed_);
    return spent(timed_) < *simplifying_since_ + simplifying_work && !control_.should_stop() &&
           std::any_of(report_.properties.begin(), report_.properties.end(),
                       [&](const VerifiedProperty& one) { return findings_.wants_simpler(one); });
  }

  static void set_not_tested(VerifiedProperty& property, Phrase why) {
    property.status = VerifyStatus::not_tested;
    property.why_not_tested = std::move(why);
    property.proof.reset();
  }

  // Without requests, a protocol may still do all its work by itself, as in a leader election.
  bool needs_request(const VerifiedProperty& property) const {
    if (!lacks_requests(scenario_.setup) || property.name == "no_fault") return false;
    const std::vector<fuzz::Handler>& not_run = report_.random.handlers_not_run;
    const auto count = [&](fuzz::Handler::Kind kind) {
      return std::count_if(not_run.begin(), not_run.end(),
                           [&](const fuzz::Handler& handler) { return handler.kind == kind; });
    };
    const ProtocolInfo& protocol = *protocol_of(scenario_.setup).value().info;
    const std::int64_t idle_messages = count(fuzz::Handler::Kind::message);
    const auto count_own = [](const auto& infos) {
      return std::count_if(infos.begin(), infos.end(),
                           [](const auto& info) { return !info.is_built_in; });
    };
    const bool is_idle = idle_messages == count_own(protocol.messages) &&
                         count(fuzz::Handler::Kind::timer) == count_own(protocol.timers);
    return is_idle || property.name == "linearizable" ||
           (scenario_.id.empty() && idle_messages > 0);
  }

  bool has_violation() const {
    return std::any_of(report_.properties.begin(), report_.properties.end(),
                       [](const VerifiedProperty& one) { return one.counterexample.has_value(); });
  }

  bool has_handler_error() const {
    return std::any_of(report_.properties.begin(), report_.properties.end(),
                       [](const VerifiedProperty& one) {
                         return one.name == "no_fault" && one.status == VerifyStatus::violated;
                       });
  }

  void conclude(VerifiedProperty& property) const {
    const fuzz::Report& random = report_.random;
    const bool needs_whole_run = property.kind != PropertyKind::always;
    property.runs = needs_whole_run ? random.complete_runs : random.runs;
    const std::optional<Proof>& proof = property.proof;
    if (random.runs > 0 && needs_request(property)) {
      set_not_tested(property, phrase("no request was made; add one to the scenario's schedule"));
    } else if (has_handler_error()) {
      set_not_tested(property, phrase("a handler fails; fix that error first"));
    } else if (proof && proof->is_exact &&
               (proof->faults > 0 || (proof->reaches_model_limit && proof->sampled == 0))) {
      property.status = VerifyStatus::holds;
    } else if (random.runs == 0 && report_.stop == VerifyReport::Stop::time) {
      set_not_tested(property,
                     phrase("the time ran out during the scenario's own run; if the scenario is "
                            "small, look for an endless loop of messages or timers"));
    } else if (property.runs < 2) {
      set_not_tested(property,
                     report_.stop == VerifyReport::Stop::time
                         ? phrase("the time ran out before a run with faults had ended")
                         : phrase("the search stopped before a run with faults had ended"));
    } else if (property.kind == PropertyKind::sometimes) {
      set_not_tested(property, plural(random.runs, "it was not reached in {} random run",
                                      "it was not reached in {} random runs"));
    } else if (is_listed(random.undecided, property.name) ||
               (needs_whole_run && random.runaway_runs > 0)) {
      set_not_tested(property,
                     phrase("some runs took too many steps to decide it, which may be a livelock"));
    }
  }

  void conclude() {
    using Stop = VerifyReport::Stop;
    report_.stop = is_decided()                ? Stop::decided
                   : control_.is_cancelled()   ? Stop::cancelled
                   : control_.is_out_of_time() ? Stop::time
                                               : Stop::runs;
    for (VerifiedProperty& property : report_.properties) {
      if (property.status == VerifyStatus::no_violation) conclude(property);
      NETSPLIT_ASSERT((property.status == VerifyStatus::violated) ==
                      property.counterexample.has_value());
    }
  }

  const Scenario& scenario_;
  const VerifyRequest& request_;
  SearchControl control_;  // with the memory budget of one search
  const OnVerifyProgress& on_progress_;
  std::int64_t switched_ms_ = 0;
  VerifyReport report_;
  VerifyFindings findings_;
  fuzz::Options options_;
  std::unique_ptr<fuzz::Search> random_;
  bool random_has_ended_ = false;
  Account random_account_;
  Account timed_;
  Account untimed_;
  std::optional<std::uint64_t> simplifying_since_;
};

}  // namespace

bool is_verified_by_default(const Scenario& scenario, const PropertyState& state) {
  const std::optional<PropertyStatus> expected = expected_of(scenario, state.name);
  if (state.kind == PropertyKind::sometimes)
    return is_listed(scenario.claims, state.name) && expected != PropertyStatus::violated;
  return is_claimed(scenario, state.name) && expected != PropertyStatus::open;
}

Setup verified_setup(Setup setup) {
  const Time default_us = Setup().until_us;
  if (setup.until_us == default_us && !setup.script.empty() &&
      setup.script.back().at_us > default_us)
    setup.until_us = std::min(setup.script.back().at_us + default_us, check::search_end_max_us / 8);
  return setup;
}

RunVerdict VerifyReport::verdict() const {
  RunVerdict verdict = RunVerdict::as_expected;
  for (const VerifiedProperty& property : properties) {
    if (property.fails()) return RunVerdict::not_as_expected;
    if (property.status == VerifyStatus::not_tested) verdict = RunVerdict::undecided;
  }
  return verdict;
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
  Scenario trimmed = scenario;
  trimmed.setup = check::without_late_entries(verified_setup(scenario.setup));
  return Verifier(trimmed, request, control, on_progress, std::move(properties).value()).run();
}

}  // namespace netsplit
