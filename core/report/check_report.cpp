#include "core/report/check_report.h"

#include <algorithm>

#include "core/base/names.h"
#include "core/library/share_link_check.h"
#include "core/report/report_json.h"
#include "core/report/sweep_file.h"

namespace netsplit {

Phrase names_phrase(const std::vector<std::string>& names) {
  return joined(std::vector<Phrase>(names.begin(), names.end()), ", ");
}

// The English names are those that --faults accepts.
Phrase fault_kinds_phrase(check::FaultSet kinds) {
  const std::vector<Phrase> all{
      phrase("partition"),      phrase("one_way"),   phrase("isolate"),    phrase("cut"),
      phrase("pause"),          phrase("crash"),     phrase("clock_step"), phrase("clock_drift"),
      phrase("loss"),           phrase("duplicate"), phrase("reorder"),    phrase("lost_disk"),
      phrase("unsynced_writes")};
  NETSPLIT_ASSERT(all.size() == check::fault_kinds);
  std::vector<Phrase> names;
  for (std::size_t kind = 0; kind < all.size(); ++kind) {
    if ((kinds >> kind & 1) != 0) names.push_back(all[kind]);
  }
  return joined(names, ", ");
}

std::vector<Phrase> check_omissions(const Scenario& scenario, const check::CheckOptions& options,
                                    const check::CheckReport& report) {
  std::vector<Phrase> sentences = report.limits;
  if (const check::FaultSet kinds = faults_left_out(scenario, options); kinds != 0) {
    sentences.push_back(
        phrase("The fault model also allows these faults, which this check did not inject: {}. "
               "\"netsplit verify\" injects them.",
               {fault_kinds_phrase(kinds)}));
  }
  return sentences;
}

std::string check_json(const Scenario& scenario, const check::CheckOptions& options,
                       const check::CheckReport& report, const std::string& stop) {
  const check::Exploration& exploration = report.exploration;
  Json json = report_start_json(scenario);
  const auto& properties = report.properties;
  const RunVerdict verdict = check_verdict_of(scenario, report).outcome;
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
  json["faults_not_injected"] = fault_names(faults_left_out(scenario, options));
  json["left_out"] = english_list(check_omissions(scenario, options, report));
  json["whole"] = english_list(report.whole);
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
      one["steps"] = english_list(property.way->steps);
      one["changes"] = english_list(property.way->changes);
      if (property.way->loop_start) one["loop_start"] = *property.way->loop_start;
      if (const auto& delay = property.way->unusual_delay) one["timing"] = delay->english();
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
