// The remedies that are scripts, beyond their own runs: each beside the naive system.
#include <algorithm>
#include <array>
#include <string>

#include "core/report/check_report.h"
#include "core/report/compare.h"
#include "core/report/run_report.h"
#include "core/scenario/meters.h"
#include "core/scenario/registry.h"
#include "core/search/sweep/sweep.h"
#include "core/verify/findings/found_scenario.h"
#include "tests/script/experiments.h"

namespace netsplit::test::script_remedies_test {
namespace {

struct Remedy {
  const char* id;
  const char* property;
  std::uint32_t expiries;  // of timers, in a check
};
constexpr std::array<Remedy, 15> remedies{{
    {"retry-storm-budget", "few_retries", 6},
    {"session-guarantees-kept", "read_your_writes", 0},
    {"session-guarantees-kept", "monotonic_reads", 0},
    {"causal-order-kept", "question_first", 2},
    {"write-skew-serializable", "somebody_on_call", 2},
    {"log-exactly-once-fenced", "no_result_twice", 1},
    {"commit-wait-waited", "external_consistency", 4},
    {"payment-escrow-shares", "never_overdrawn", 1},
    {"deleted-comes-back-tombstones", "stays_deleted", 3},
    {"failure-suspicion-swim", "no_false_death", 3},
    {"global-snapshot-markers", "audit_adds_up", 0},
    {"byzantine-four", "order_obeyed", 0},
    {"byzantine-three-signed", "order_obeyed", 0},
    {"stale-cache-leases", "no_stale_read", 0},
    {"shard-move-handoff", "no_lost_write", 0},
}};

Scenario changed(std::string_view id, std::string_view assignments) {
  Scenario scenario = experiment(id);
  scenario.setup = with_parameters(scenario.setup, assignments).value();
  return scenario;
}

std::size_t failing_seeds(const Scenario& scenario, const std::vector<std::string>& properties,
                          check::FaultSet faults, std::uint64_t seeds = check::seeds_per_block) {
  const auto sweep = check::Sweep::make(scenario.setup, properties, faults, make_session);
  return sweep.value().run_block({1, seeds}, 0).failing.size();
}

// Open where not all within the bounds was explored.
PropertyStatus checked(const Scenario& scenario, std::string_view name, std::uint32_t expiries) {
  check::CheckOptions options;
  options.expiries = expiries;
  options.repeats = 3;
  options.limits.states_max = 200'000;
  options.expected_violations = expected_violations(scenario);
  std::erase(options.expected_violations, name);
  Setup setup = scenario.setup;
  // Every message may be late by any time, so a cut adds nothing; five requests are enough.
  std::erase_if(setup.script, [](const Input& input) { return input.action != Action::request; });
  setup.script.resize(std::min<std::size_t>(setup.script.size(), 5));
  const check::CheckReport report = explore_setup(setup, options).value();
  for (const check::CheckedProperty& property : report.properties) {
    if (property.name == name) return property.standing;
  }
  return PropertyStatus::open;
}

PropertyStatus at_end(const Scenario& scenario, std::string_view name) {
  const HeadlessRun run = run_headless(scenario).value();
  for (const JudgedProperty& property : run.properties) {
    if (property.state.name == name) return property.state.standing;
  }
  return PropertyStatus::open;
}

std::int64_t reading_of(std::string_view id, std::string_view meter) {
  const HeadlessRun run = run_headless(experiment(id)).value();
  for (const Reading& reading : read_meters(*run.session, run.trace)) {
    if (reading.name == meter) return reading.value;
  }
  return -1;
}

}  // namespace

TEST_CASE("remedies: each holds in every run within bounds in which the naive system is found") {
  for (const Remedy& remedy : remedies) {
    const Scenario& scenario = experiment(remedy.id);
    CAPTURE(scenario.id);
    CHECK(checked(scenario, remedy.property, remedy.expiries) == PropertyStatus::holds);
    CHECK(checked(experiment(scenario.compare), remedy.property, remedy.expiries) ==
          PropertyStatus::violated);
  }
  for (const char* id : {"byzantine-four", "byzantine-three-signed"})
    CHECK(checked(changed(id, "traitor=commander"), "loyal_agree", 0) == PropertyStatus::holds);
}

TEST_CASE("remedies: SWIM notices every crash, and errs less often, but not never") {
  const Scenario& swim = experiment("failure-suspicion-swim");
  CHECK(failing_seeds(swim, {"crash_noticed", "no_fault"}, check::all_faults, 30) == 0);
  const std::size_t mistakes = failing_seeds(swim, {"no_false_death"}, check::all_faults, 30);
  CHECK(mistakes > 0);
  CHECK(mistakes <
        failing_seeds(experiment(swim.compare), {"no_false_death"}, check::all_faults, 30));
}

TEST_CASE("remedies: other parameters do what the lessons say") {
  for (const char* alone : {"deadlines=on", "breaker=on"})
    CHECK(at_end(changed("retry-storm", alone), "recovers") == PropertyStatus::holds);
  const std::vector<std::array<std::string, 3>> too_little = {
      {"log-exactly-once-fenced", "fencing=off", "no_result_twice"},
      {"log-exactly-once-fenced", "transactions=off", "no_result_twice"},
      {"commit-wait-waited", "uncertainty=100ms", "external_consistency"},
      {"deleted-comes-back-tombstones", "discard_after=1s", "stays_deleted"},
      {"failure-suspicion-swim", "suspicion=0s", "no_false_death"}};
  for (const auto& one : too_little)
    CHECK_MESSAGE(at_end(changed(one[0], one[1]), one[2]) == PropertyStatus::violated, one[1]);
}

TEST_CASE("remedies: their prices show") {
  const std::vector<std::pair<std::string, std::string>> prices = {
      {"session-guarantees-kept", "latency_max"},
      {"causal-order-kept", "held_back"},
      {"write-skew-serializable", "aborts"},
      {"log-exactly-once-fenced", "results_hidden"},
      {"commit-wait-waited", "waited_out"},
      {"payment-escrow-shares", "refused_though_covered"},
      {"deleted-comes-back-tombstones", "tombstones_kept"},
      {"failure-suspicion-swim", "crash_unnoticed"},
      {"global-snapshot-markers", "sent"},
      {"byzantine-four", "sent"},
      {"byzantine-three-signed", "signatures_checked"},
      {"async-failover-sync", "awaiting_ack"},
      {"high-watermark-epochs", "fetch_delayed"},
      {"stale-cache-leases", "database_reads"},
      {"dual-write-outbox", "duplicate_events"},
      {"two-generals-retry", "sent"},
      {"redlock-delayed-restart", "restart_delay"},
      {"shard-move-handoff", "range_unavailable"},
      {"retry-storm-budget", "retries_withheld"}};
  for (const auto& price : prices) {
    CAPTURE(price.first);
    CHECK(reading_of(price.first, price.second) >
          reading_of(experiment(price.first).compare, price.second));
  }
}

}  // namespace netsplit::test::script_remedies_test
