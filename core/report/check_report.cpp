#include "core/report/check_report.h"

#include <algorithm>

#include "core/base/names.h"
#include "core/check/checked_protocol.h"
#include "core/library/share_link_check.h"
#include "core/report/run_report.h"
#include "core/run/faulty_property.h"
#include "core/scenario/fault_model_json.h"
#include "core/scenario/json_reader.h"
#include "core/scenario/registry.h"

namespace netsplit {
namespace {

std::string some_or_no(std::uint64_t count, const char* one, const char* many) {
  return count == 0 ? std::string("no ") + many : counted(count, one, many);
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
  if (scenario.claims.empty()) return names;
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

std::string why_not_checked(const check::CheckedProperty& property) {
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

std::string check_result(const Scenario& scenario, const check::CheckReport& report,
                         const std::string& stop) {
  const RunVerdict verdict = verdict_on(scenario, report);
  if (verdict == RunVerdict::not_as_expected) return "violated";
  const std::string states = counted(report.exploration.distinct, "state", "states");
  if (verdict == RunVerdict::undecided) {
    std::string why = stop + " limit";
    if (stop == "states") why = "state limit";
    if (stop == "interrupted") why = stop;
    if (stop == "violation") why = "stopped early";
    if (stop == "complete") why = "limit on a handler's choices or on judging a history";
    return "undecided: no unexpected violation in " + states + " (" + why + ")";
  }
  std::vector<std::string> unchecked;
  for (const check::CheckedProperty& property : report.properties) {
    if (property.standing == PropertyStatus::open || !property.unproven.empty())
      unchecked.push_back(property.name);
  }
  return "no unexpected violation in " + states +
         (unchecked.empty() ? "" : "; not checked: " + listed(unchecked));
}

Scenario scenario_of(const Scenario& checked, const check::CheckedProperty& property) {
  NETSPLIT_ASSERT(property.way.has_value());
  const bool violated = property.standing == PropertyStatus::violated;
  const bool in_time = property.way->kind == check::WayKind::own_run;
  Scenario found;
  found.title = (in_time                                          ? "A run that comes to "
                 : property.way->kind == check::WayKind::shortest ? "A shortest way to "
                                                                  : "A short way to ") +
                std::string(violated ? "violate " : "") + words(property.name);
  found.summary = "Found by exploring every run of " +
                  (checked.id.empty() ? checked.setup.protocol : checked.id) + ". " +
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

namespace {

std::string symmetry_text(const check::CheckReport& report) {
  if (report.interchangeable.empty()) return "no two nodes are interchangeable";
  std::string text;
  for (const auto& names : report.interchangeable) {
    text += text.empty() ? "" : "; ";
    for (std::size_t i = 0; i < names.size(); ++i)
      text += (i == 0 ? "" : i + 1 == names.size() ? " and " : ", ") + names[i];
    text += " are interchangeable";
  }
  return text + ": of " + std::to_string(report.renamings) +
         " states that differ only by their names one is explored";
}

// What the check does not explore of the scenario, and of its fault model.
std::vector<std::string> left_out(const Scenario& scenario, const check::CheckReport& report) {
  std::vector<std::string> sentences = report.limits;
  if (!scenario.fault_model || !scenario.fault_model->applies_to.empty()) return sentences;
  const auto allows = [&](std::initializer_list<check::FaultKind> kinds) {
    return std::any_of(kinds.begin(), kinds.end(),
                       [&](check::FaultKind kind) { return scenario.fault_model->allows(kind); });
  };
  using enum check::FaultKind;
  if (allows({partition, one_way, isolate, cut})) {
    sentences.emplace_back(
        "The fault model allows cut links, but a check explores only the script's own cuts. A "
        "sweep injects others.");
  }
  if (allows({clock_step, clock_drift})) {
    sentences.emplace_back(
        "The fault model allows clock faults, but a check has no clocks. A sweep injects them.");
  }
  return sentences;
}

}  // namespace

std::vector<CoverageLine> check_coverage(const Scenario& scenario,
                                         const check::CheckOptions& options,
                                         const check::CheckReport& report, const std::string& stop,
                                         std::int64_t taken_ms) {
  const check::Exploration& all = report.exploration;
  const check::FaultBudget& faults = options.faults;
  std::string text = stop == "complete" ? "all " : "";
  text += some_or_no(all.distinct, "state", "states") + ", " +
          some_or_no(all.generated, "step", "steps") + ", depth " + std::to_string(all.depth) +
          ", in " + std::to_string(taken_ms / 1000) + "." + std::to_string(taken_ms / 100 % 10) +
          " s";
  if (stop == "violation") text += "; stopped at a violation";
  if (stop == "interrupted") text += "; interrupted";
  if (stop == "states" || stop == "depth" || stop == "memory" || stop == "time")
    text += "; stopped by the limit on " + stop;
  if (all.frontier > 0) text += ", " + std::to_string(all.frontier) + " not looked beyond";
  std::vector<CoverageLine> lines{{"Explored", text}};
  text = some_or_no(faults.drops, "drop", "drops") + ", " +
         some_or_no(faults.duplicates, "duplicate", "duplicates") + ", " +
         some_or_no(faults.crashes, "crash", "crashes");
  if (options.repeats != check::repeats_unbounded) {
    text += "; the same timer of a node runs out at most " +
            some_or_no(options.repeats, "time", "times") +
            (all.held_back == 0
                 ? ", which left nothing out"
                 : ", which left something out in " + some_or_no(all.held_back, "state", "states"));
  }
  lines.push_back({"Within", text});
  if (scenario.fault_model && scenario.fault_model->applies_to.empty())
    lines.push_back({"Model", fault_model_text(*scenario.fault_model)});
  if (options.symmetry) lines.push_back({"Symmetry", symmetry_text(report)});
  for (const std::string& bound : report.whole) lines.push_back({"Whole", bound});
  if (!report.near.empty()) lines.push_back({"Near", "the scenario's own run, " + report.near});
  for (const std::string& sentence : left_out(scenario, report))
    lines.push_back({"Left out", sentence});
  if (all.collision_ppb > 0) {
    lines.push_back({"Chance", "of a state missed for an equal hash: below " +
                                   std::to_string(all.collision_ppb) + " in 1000000000"});
  }
  return lines;
}

std::string way_heading(const check::Path& way) {
  switch (way.kind) {
    case check::WayKind::shortest:
      return "A shortest way:";
    case check::WayKind::shortened:
      return "A short way, of which no step can be left out:";
    case check::WayKind::own_run:
      break;
  }
  if (way.steps.empty()) return "It happens in a timed run without any request or fault.";
  return "A run in time, in which this is done from outside:";
}

std::string check_verdict(const Scenario& scenario, const check::CheckedProperty& property,
                          const check::CheckReport& report) {
  if (const std::string why = why_not_checked(property); !why.empty()) {
    const bool near = !report.near.empty() && property.kind == PropertyKind::always;
    return "not checked: " + why + (near ? "; no violation near the scenario's own run" : "");
  }
  const bool sometimes = property.kind == PropertyKind::sometimes;
  const auto expected = expected_of(scenario, property.name);
  const std::string proviso =
      property.provided.empty() ? "" : ", provided that " + property.provided;
  switch (property.standing) {
    case PropertyStatus::open:
      if (sometimes) return "not seen so far";
      if (!report.whole.empty()) return "undecided: no violation within smaller bounds";
      if (!report.near.empty() && property.kind == PropertyKind::always)
        return "undecided: no violation near the scenario's own run";
      return "undecided: no violation so far";
    case PropertyStatus::violated:
      if (is_excused_by_timing(scenario, property)) return "violated by other timing, as expected";
      if (!sometimes && !is_claimed(scenario, property.name) &&
          expected != PropertyStatus::violated)
        return "violated, but not claimed";
      if (holds_in_time(scenario, property.name))
        return "violated, not as expected; a run with the scenario's own times violates it too";
      return std::string(sometimes ? "never happens" : "violated") + proviso +
             (expected == PropertyStatus::violated ? ", as expected"
              : is_as_expected(scenario, property) ? ""
                                                   : ", not as expected");
    case PropertyStatus::holds:
      break;
  }
  std::string text = sometimes                          ? "seen"
                     : report.exploration.held_back > 0 ? "holds within the bounds"
                                                        : "holds";
  text += proviso;
  if (expected == PropertyStatus::violated) text += "; the scenario expects a violation";
  return text;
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
  json["repeats"] = options.repeats == check::repeats_unbounded ? Json() : Json(options.repeats);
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
  json["left_out"] = left_out(scenario, report);
  json["whole"] = report.whole;
  json["near"] = report.near;
  json["properties"] = Json::array();
  for (const check::CheckedProperty& property : properties) {
    Json one = Json::object();
    one["name"] = property.name;
    one["kind"] = enumerator_name_of(property.kind);
    one["sentence"] = property.sentence;
    if (!property.not_judged.empty()) {
      one["not_judged"] = property.not_judged;
      json["properties"].push_back(std::move(one));
      continue;
    }
    one["standing"] =
        enumerator_name_of(property.unproven.empty() ? property.standing : PropertyStatus::open);
    if (!property.unproven.empty()) one["not_judged"] = why_not_checked(property);
    const auto expected = expected_of(scenario, property.name);
    if (expected && *expected != PropertyStatus::open)
      one["expected"] = enumerator_name_of(*expected);
    one["as_expected"] = is_as_expected(scenario, property);
    if (!property.provided.empty()) one["provided"] = property.provided;
    if (!property.witness.why.empty()) one["why"] = property.witness.why;
    if (property.way) {
      one["way"] = enumerator_name_of(property.way->kind);
      one["steps"] = property.way->steps;
      if (!property.way->timing.empty()) one["timing"] = property.way->timing;
      if (!property.way->afterwards.empty()) one["afterwards"] = property.way->afterwards;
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
