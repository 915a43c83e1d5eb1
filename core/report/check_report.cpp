#include "core/report/check_report.h"

#include <algorithm>

#include "core/base/names.h"
#include "core/check/checked_protocol.h"
#include "core/library/share_link_check.h"
#include "core/recording/recorded_run.h"
#include "core/report/run_report.h"
#include "core/report/timed_check_report.h"
#include "core/run/faulty_property.h"
#include "core/scenario/json_reader.h"
#include "core/scenario/node_names.h"
#include "core/scenario/registry.h"

namespace netsplit {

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

check::CheckOptions check_options_of(const Scenario& scenario) {
  check::CheckOptions options;
  options.widening = true;
  options.expected_violations = expected_violations(scenario);
  for (const Expectation& expectation : scenario.expect) {
    if (expectation.in_time) options.hold_in_time.push_back(expectation.property);
  }
  set_faults(options, scenario, check::faults_of(scenario.setup, scenario.fault_model));
  return options;
}

void set_faults(check::CheckOptions& options, const Scenario& scenario,
                const check::FaultBudget& faults) {
  options.faults = faults;
  options.never_crash.clear();
  options.down_at_once = check::faults_max;
  // A model that only some properties need must not hide runs from the others.
  const std::optional<check::FaultModel>& model = scenario.fault_model;
  if (!model || !model->applies_to.empty() || faults.crashes == 0) return;
  options.never_crash = check::never_crashing(scenario.setup, *model);
  if (std::ssize(options.never_crash) == NodeIndex(scenario.setup.nodes).count())
    options.never_crash.clear();
  const auto at_once = model->bounds(check::FaultKind::crash).max_at_once;
  if (at_once && *at_once < faults.crashes)
    options.down_at_once = static_cast<std::uint32_t>(*at_once);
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

RunVerdict verdict_on(const Scenario& scenario, const check::CheckReport& report) {
  bool any_open = false;
  bool any_decided = false;
  for (const check::CheckedProperty& property : report.properties) {
    if (!is_as_expected(scenario, property)) return RunVerdict::not_as_expected;
    if (!property.not_judged.empty()) continue;
    (property.standing == PropertyStatus::open ? any_open : any_decided) = true;
  }
  const bool finished = report.exploration.stop == check::Stop::complete;
  return !any_open && (finished || any_decided) ? RunVerdict::as_expected : RunVerdict::undecided;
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
                  (checked.id.empty() ? "the protocol" : checked.id) + ". " +
                  property.sentence;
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

std::vector<Phrase> check_omissions(const Scenario& scenario, const check::CheckOptions& options,
                                    const check::CheckReport& report) {
  std::vector<Phrase> sentences = report.limits;
  if (options.timed) {
    if (const Phrase faults = faults_not_injected(scenario, options); !faults.empty())
      sentences.push_back(faults);
    return sentences;
  }
  if (!scenario.fault_model || !scenario.fault_model->applies_to.empty()) return sentences;
  const auto allows = [&](std::initializer_list<check::FaultKind> kinds) {
    return std::any_of(kinds.begin(), kinds.end(),
                       [&](check::FaultKind kind) { return scenario.fault_model->allows(kind); });
  };
  using enum check::FaultKind;
  if (allows({partition, one_way, isolate, cut})) {
    sentences.push_back(
        phrase("The fault model allows link cuts, but the model checker explores only the cuts in "
               "the schedule. A sweep injects others."));
  }
  if (allows({clock_step, clock_drift})) {
    sentences.push_back(
        phrase("The fault model allows clock faults, which the model checker does not explore. A "
               "sweep injects them."));
  }
  if (allows({lost_disk, unsynced_writes})) {
    sentences.push_back(
        phrase("The fault model allows disk faults, which the model checker does not explore. Use "
               "the fuzzer to test them."));
  }
  return sentences;
}

const check::CheckedProperty* worth_showing(const Scenario& scenario,
                                            const check::CheckReport& report) {
  const check::CheckedProperty* best = nullptr;
  const auto worth = [&](const check::CheckedProperty& one) {
    if (!is_as_expected(scenario, one)) return 2;
    return one.standing == PropertyStatus::violated ? 1 : 0;
  };
  for (const check::CheckedProperty& one : report.properties) {
    if (one.way && (best == nullptr || worth(one) > worth(*best))) best = &one;
  }
  return best;
}

std::string check_json(const Scenario& scenario, const check::CheckOptions& options,
                       const check::CheckReport& report, const std::string& stop) {
  const auto in_english = [](const std::vector<Phrase>& phrases) {
    Json list = Json::array();
    for (const Phrase& one : phrases) list.push_back(one.english());
    return list;
  };
  const check::Exploration& exploration = report.exploration;
  Json json = Json::object();
  if (!scenario.id.empty()) json["id"] = scenario.id;
  if (!scenario.title.empty()) json["title"] = scenario.title;
  json["protocol"] = scenario.setup.protocol;
  const auto& properties = report.properties;
  const RunVerdict verdict = verdict_on(scenario, report);
  json["as_expected"] = verdict == RunVerdict::as_expected;
  json["verdict"] = enumerator_name_of(verdict);
  json["stop"] = stop;
  json["states"] = exploration.distinct;
  json["generated"] = exploration.generated;
  json["depth"] = exploration.depth;
  json["not_expanded"] = exploration.frontier;
  json["held_back"] = exploration.held_back;
  json["bytes"] = exploration.bytes;
  json["collision_ppb"] = exploration.collision_ppb;
  json["faults"] = {{"drops", options.faults.drops},
                    {"duplicates", options.faults.duplicates},
                    {"crashes", options.faults.crashes}};
  const bool bounds_timers = options.repeats != check::repeats_unbounded && !options.timed;
  json["repeats"] = bounds_timers ? Json(options.repeats) : Json();
  if (const auto& timed = options.timed) {
    const auto limit = [](Time most_us) { return most_us == never_us ? Json() : Json(most_us); };
    json["timed"] = {{"until_us", scenario.setup.until_us},
                     {"delays", timed->delays},
                     {"max_latency_us", limit(timed->max_latency_us)},
                     {"pauses", timed->pauses},
                     {"max_pause_us", limit(timed->max_pause_us)},
                     {"max_downtime_us", limit(timed->max_downtime_us)},
                     {"clock_steps", timed->clock_steps},
                     {"clock_step_us", timed->clock_step_size_us(scenario.setup.until_us)},
                     {"drift_ppm", timed->drift_ppm},
                     {"grid_us", timed->grid_us},
                     {"used_grid", report.uses_grid}};
  }
  json["handlers"] = report.handlers.english();
  if (!report.liveness.empty()) json["liveness"] = report.liveness.english();
  json["symmetry"] = Json();
  if (options.symmetry) {
    json["symmetry"] = {{"interchangeable", report.interchangeable},
                        {"renamings", report.renamings}};
  }
  json["local_states"] = report.local_states;
  json["local_steps"] = report.local_steps;
  json["messages"] = report.messages;
  json["networks"] = report.networks;
  json["histories"] = report.histories;
  json["left_out"] = in_english(check_omissions(scenario, options, report));
  json["whole"] = in_english(report.whole);
  json["near"] = report.near.english();
  json["properties"] = Json::array();
  for (const check::CheckedProperty& property : properties) {
    Json one = Json::object();
    one["name"] = property.name;
    one["kind"] = enumerator_name_of(property.kind);
    one["sentence"] = property.sentence;
    if (!property.not_judged.empty()) {
      one["not_judged"] = property.not_judged.english();
      json["properties"].push_back(std::move(one));
      continue;
    }
    one["standing"] =
        enumerator_name_of(property.unproven.empty() ? property.standing : PropertyStatus::open);
    if (!property.unproven.empty()) one["not_judged"] = why_not_checked(property).english();
    const auto expected = expected_of(scenario, property.name);
    if (expected && *expected != PropertyStatus::open)
      one["expected"] = enumerator_name_of(*expected);
    one["as_expected"] = is_as_expected(scenario, property);
    if (!property.provided.empty()) one["provided"] = joined(property.provided, " ").english();
    if (!property.witness.why.empty()) one["why"] = property.witness.why;
    if (property.way) {
      one["way"] = enumerator_name_of(property.way->kind);
      one["steps"] = in_english(property.way->steps);
      one["changes"] = in_english(property.way->changes);
      if (property.way->loop_start) one["loop_start"] = *property.way->loop_start;
      if (!property.way->timing.empty()) one["timing"] = property.way->timing.english();
      if (!property.way->afterwards.empty()) one["afterwards"] = property.way->afterwards.english();
      ShareLink link;
      link.scenario = scenario_of(scenario, property);
      const auto text = encode_share_link(link);
      if (text) one["link"] = text.value();
    }
    json["properties"].push_back(std::move(one));
  }
  return pretty_json(json);
}

}  // namespace netsplit
