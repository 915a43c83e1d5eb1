// How the result of a model check compares with what its scenario expects.
#include <algorithm>

#include "core/base/names.h"
#include "core/programs/recording/recording.h"
#include "core/run/faulty_property.h"
#include "core/scenario/registry.h"
#include "core/search/check/checked_protocol.h"
#include "core/verify/drivers/check_search.h"

namespace netsplit {
namespace {

CheckVerdict::Gap gap_in(const Scenario& scenario, const check::CheckReport& report) {
  using Gap = CheckVerdict::Gap;
  bool any_open = false;
  bool any_decided = false;
  bool any_own = false;
  bool any_own_decided = false;
  for (const check::CheckedProperty& property : report.properties) {
    const bool is_own = property.name != "no_fault";
    any_own = any_own || is_own;
    if (!property.not_judged.empty()) continue;
    const bool is_open = property.standing == PropertyStatus::open;
    (is_open ? any_open : any_decided) = true;
    any_own_decided = any_own_decided || (is_own && !is_open && property.unproven.empty());
  }
  if (any_open || (report.exploration.stop != check::Stop::complete && !any_decided))
    return Gap::limit;
  if (any_own && !any_own_decided) return Gap::nothing_checked;
  return report.runs_no_handler && lacks_requests(scenario.setup) ? Gap::no_request : Gap::none;
}

}  // namespace

std::optional<PropertyStatus> expected_of(const Scenario& scenario, std::string_view property) {
  for (const Expectation& expectation : scenario.expect) {
    if (expectation.property == property) return expectation.standing;
  }
  return std::nullopt;
}

std::vector<std::string> expected_violations(const Scenario& scenario) {
  std::vector<std::string> names;
  for (const Expectation& expectation : scenario.expect) {
    if (expectation.standing != PropertyStatus::holds || expectation.in_time)
      names.push_back(expectation.property);
  }
  if (scenario.claims.empty() || is_recording(scenario.setup)) return names;
  const Result<ProtocolEntry> entry = protocol_of(scenario.setup);
  for (const check::PropertyEntry& property : entry.value().checked->properties) {
    const bool can_stop =
        property.kind == PropertyKind::always || property.kind == PropertyKind::finally;
    if (can_stop && !is_claimed(scenario, property.name) &&
        std::find(names.begin(), names.end(), property.name) == names.end())
      names.emplace_back(property.name);
  }
  return names;
}

bool holds_in_time(const Scenario& scenario, std::string_view property) {
  return std::any_of(scenario.expect.begin(), scenario.expect.end(), [&](const Expectation& one) {
    return one.property == property && one.in_time;
  });
}

bool is_as_expected(const Scenario& scenario, const check::CheckedProperty& property) {
  if (is_faulty(property.witness)) return false;
  const auto expected = expected_of(scenario, property.name);
  // A cost of which the scenario says nothing is shown, and no more.
  const bool is_cost =
      property.kind == PropertyKind::budget && !expected && scenario.claims.empty();
  return !property.not_judged.empty() || property.standing != PropertyStatus::violated || is_cost ||
         expected == PropertyStatus::violated || expected == PropertyStatus::open ||
         !is_claimed(scenario, property.name) || is_excused_by_timing(scenario, property);
}

bool is_excused_by_timing(const Scenario& scenario, const check::CheckedProperty& property) {
  return holds_in_time(scenario, property.name) && !property.violated_in_own_run;
}

Phrase why_not_checked(const check::CheckedProperty& property) {
  return property.unproven.empty() ? property.not_judged : property.unproven;
}

bool lacks_requests(const Setup& setup) {
  return !protocol_of(setup).value().info->requests.empty() &&
         std::none_of(setup.script.begin(), setup.script.end(), [&](const Input& entry) {
           return entry.action == Action::request && entry.at_us <= setup.until_us;
         });
}

CheckVerdict check_verdict_of(const Scenario& scenario, const check::CheckReport& report) {
  CheckVerdict verdict;
  const auto keep_worse = [&](const check::CheckedProperty*& kept,
                              const check::CheckedProperty& other) {
    const auto severity = [&](const check::CheckedProperty& one) {
      if (!is_as_expected(scenario, one)) return 2;
      return one.standing == PropertyStatus::violated ? 1 : 0;
    };
    if (kept == nullptr || severity(other) > severity(*kept)) kept = &other;
  };
  for (const check::CheckedProperty& property : report.properties) {
    const bool is_violated = property.standing == PropertyStatus::violated;
    if (property.way) keep_worse(verdict.shown, property);
    if (is_violated) keep_worse(verdict.worst, property);
    if (!is_as_expected(scenario, property)) {
      verdict.unexpected.push_back(property.name);
    } else if (property.standing == PropertyStatus::open || !property.unproven.empty()) {
      verdict.unchecked.push_back(property.name);
    } else if (is_violated) {
      const bool is_expected = is_claimed(scenario, property.name) ||
                               expected_of(scenario, property.name) == PropertyStatus::violated;
      ++(is_expected ? verdict.expected : verdict.unclaimed);
    }
  }
  verdict.gap = gap_in(scenario, report);
  verdict.is_exhaustive = report.exploration.stop == check::Stop::complete && !report.time_stops &&
                          !report.choices_cut_short;
  verdict.outcome = !verdict.unexpected.empty()              ? RunVerdict::not_as_expected
                    : verdict.gap == CheckVerdict::Gap::none ? RunVerdict::as_expected
                                                             : RunVerdict::undecided;
  return verdict;
}

Scenario scenario_of(const Scenario& checked, const check::CheckedProperty& property) {
  NETSPLIT_ASSERT(property.way.has_value());
  const bool violated = property.standing == PropertyStatus::violated;
  const bool in_time =
      property.way->kind == check::WayKind::own_run || property.way->kind == check::WayKind::timed;
  Scenario found;
  const bool shortest = property.way->kind == check::WayKind::shortest;
  found.title = std::string(in_time    ? "A timed run"
                            : shortest ? "A shortest run"
                                       : "A short run") +
                (violated ? " that violates \"" : " that reaches \"") + words(property.name) + "\"";
  found.summary = "The model checker found this run of " +
                  (checked.id.empty() ? "the protocol" : checked.id) + ". " + property.sentence;
  found.setup = property.way->setup;
  found.positions = checked.positions;
  // On the way other properties may be violated too: that is what happens in it.
  const auto run = run_headless(found);
  NETSPLIT_ASSERT(run.ok());
  for (const JudgedProperty& judged : run.value().properties) {
    const bool meant = judged.state.name == property.name;
    if (meant || !judged.as_expected)
      found.expect.push_back({std::string(judged.state.name), judged.state.standing});
  }
  return found;
}

}  // namespace netsplit
