#include "core/verify/drivers/headless_run.h"

#include <algorithm>
#include <utility>

#include "core/base/names.h"
#include "core/run/faulty_property.h"
#include "core/scenario/json_reader.h"
#include "core/scenario/lessons/lesson.h"
#include "core/scenario/registry.h"

namespace netsplit {
namespace {

// A counterexample is a manual run, or stops at its safety violation. Either way its end
// says nothing about liveness.
bool ends_early(const Scenario& scenario, const Session& session) {
  const auto is_last_event = [&](const PropertyState& state) {
    return state.kind == PropertyKind::always && state.standing == PropertyStatus::violated &&
           std::max<Time>(state.first_us, 1) == scenario.setup.until_us;
  };
  return scenario.setup.manual ||
         std::any_of(session.properties().begin(), session.properties().end(), is_last_event);
}

Status check_property_names(const Scenario& scenario, const std::vector<std::string>& known) {
  std::vector<std::pair<std::string, std::string>> named;  // where, and which property
  named.reserve(scenario.expect.size() + scenario.claims.size());
  for (const Expectation& one : scenario.expect) named.emplace_back("expect", one.property);
  for (const std::string& name : scenario.claims) named.emplace_back("claims", name);
  if (scenario.fault_model) {
    for (const std::string& name : scenario.fault_model->applies_to)
      named.emplace_back("fault_model.applies_to", name);
  }
  const auto unknown = std::find_if(named.begin(), named.end(), [&](const auto& one) {
    return std::find(known.begin(), known.end(), one.second) == known.end();
  });
  if (unknown == named.end()) return Done{};
  return Error{unknown->first + ": " + unknown_name(phrase("property"), unknown->second, known)};
}

}  // namespace

Result<std::vector<JudgedProperty>> judge(const Scenario& scenario, const Session& session) {
  std::vector<JudgedProperty> judged;
  std::vector<std::string> known;
  const bool requires_liveness = is_own_protocol(scenario.setup) && !ends_early(scenario, session);
  for (const PropertyState& state : session.properties()) {
    JudgedProperty one{state, std::nullopt, true};
    const auto named = std::find_if(
        scenario.expect.begin(), scenario.expect.end(),
        [&](const Expectation& expectation) { return expectation.property == state.name; });
    if (named != scenario.expect.end()) {
      one.expected = named->standing;
      one.is_recorded_violation = scenario.id.empty() && state.kind != PropertyKind::sometimes &&
                                  named->standing == PropertyStatus::violated;
      one.as_expected =
          named->standing == PropertyStatus::open || state.standing == named->standing;
    } else {
      const bool required = is_claimed(scenario, state.name) &&
                            (state.kind == PropertyKind::always ||
                             (state.kind == PropertyKind::budget && !scenario.claims.empty()) ||
                             (state.kind == PropertyKind::finally && requires_liveness));
      one.as_expected = state.standing == PropertyStatus::holds ||
                        (state.standing == PropertyStatus::violated && !required);
    }
    if (is_faulty(state.witness)) one.as_expected = false;
    judged.push_back(std::move(one));
    known.emplace_back(state.name);
  }
  const Status named = check_property_names(scenario, known);
  if (!named) return named.failure();
  const Status told = check_lesson(scenario, session);
  if (!told) return told.failure();
  return judged;
}

RunVerdict verdict_on(const std::vector<JudgedProperty>& properties) {
  RunVerdict verdict = RunVerdict::as_expected;
  for (const JudgedProperty& one : properties) {
    if (one.as_expected) continue;
    if (one.state.standing != PropertyStatus::open) return RunVerdict::not_as_expected;
    verdict = RunVerdict::undecided;
  }
  return verdict;
}

Result<HeadlessRun> run_headless(const Scenario& scenario, const OnEvents& on_events,
                                 std::int64_t events_max) {
  Result<std::unique_ptr<Session>> made = make_session(scenario.setup);
  if (!made) return made.failure();
  HeadlessRun run{std::move(made).value(), Trace(), {}, std::nullopt};
  const Result<std::vector<JudgedProperty>> before = judge(scenario, *run.session);
  if (!before) return before.failure();
  run.trace = Trace(run.session->node_count(), events_max);
  EventIndex seen = 0;
  while (run.session->step(&run.trace)) {
    if (on_events && run.trace.size() > seen) on_events(*run.session, run.trace, seen);
    seen = run.trace.size();
  }
  run.properties = judge(scenario, *run.session).value();
  return run;
}

std::string protocol_label(const Setup& setup) {
  if (setup.protocol != script_protocol) return setup.protocol;
  const Result<ProtocolEntry> protocol = protocol_of(setup);
  return protocol && !protocol.value().info->title.empty() ? protocol.value().info->title
                                                           : "JavaScript protocol";
}

}  // namespace netsplit
