#include "core/report/sweep_report.h"

#include <algorithm>

#include "core/base/hash.h"
#include "core/base/names.h"
#include "core/scenario/json_reader.h"

namespace netsplit {
namespace {

std::string seeds_text(const check::SeedRange& seeds) {
  return std::to_string(seeds.first) + ".." + std::to_string(seeds.last);
}

bool is_among(const std::vector<std::string>& names, const std::string& name) {
  return std::find(names.begin(), names.end(), name) != names.end();
}

std::string violations_text(const SweepHeader& header, const check::FailingSeed& failing) {
  std::string text;
  for (const check::Violation& one : failing.violations) {
    text += text.empty() ? "" : ", ";
    text += header.properties[static_cast<std::size_t>(one.property)] + " is violated at " +
            format_time_for_people(one.at_us) + " (step " + std::to_string(one.step) + ")";
  }
  return text;
}

std::string faults_text(const std::vector<std::string>& kinds, const SweepHeader& header) {
  if (!header.vary_script) return listed(kinds);
  return (kinds.empty() ? "" : listed(kinds) + ", and ") + "the script's own, varied";
}

}  // namespace

void SweepTotals::add(const check::SweptBlock& block) {
  runs += block.runs;
  steps += block.steps;
  failing += block.failing.size();
  undecided += block.undecided;
  outside += block.outside;
  for (std::size_t i = 0; i < violated.size(); ++i) violated[i] += block.violated[i];
  for (std::size_t i = 0; i < block.violated_outside.size(); ++i)
    violated_outside[i] += block.violated_outside[i];
}

std::string why_undecided(const SweepHeader& header, const SweepTotals& totals) {
  if (totals.runs == 0) return "this shard has none of the seeds";
  if (totals.undecided > 0)
    return "the step limit cut off " + counted(totals.undecided, "seed", "seeds");
  if (totals.outside == totals.runs && !header.modelled.empty())
    return "no seed is inside the fault model";
  bool any_judged = false;
  for (std::size_t i = 0; i < header.properties.size(); ++i) {
    const std::string& name = header.properties[i];
    if (name == "no_fault" || is_among(header.unclaimed, name)) continue;
    if (!is_among(header.sometimes, name)) {
      any_judged = any_judged || is_among(header.judged, name) || totals.violated[i] > 0;
    } else if (!header.unclaimed.empty()) {
      // The scenario lists its claims, and this is one of them.
      if (totals.violated[i] == totals.runs) return "no seed showed " + name;
      any_judged = true;
    }
  }
  return any_judged ? "" : "no property was judged";
}

RunVerdict verdict_on(const SweepHeader& header, const SweepTotals& totals) {
  if (totals.failing > 0) return RunVerdict::not_as_expected;
  return why_undecided(header, totals).empty() ? RunVerdict::as_expected : RunVerdict::undecided;
}

std::string property_total_text(const SweepHeader& header, const SweepTotals& totals,
                                std::size_t property) {
  const std::string& name = header.properties[property];
  const std::uint64_t all = totals.violated[property];
  if (is_among(header.sometimes, name)) return "seen in " + std::to_string(totals.runs - all);
  const std::uint64_t outside = totals.violated_outside[property];
  if (outside == 0 || !is_among(header.modelled, name)) return "violated in " + std::to_string(all);
  return "violated in " + std::to_string(all - outside) + " inside the fault model, and in " +
         std::to_string(outside) + " outside";
}

FoundSeed found_seed(const Scenario& scenario, const check::Sweep& sweep,
                     const check::FailingSeed& failing, const std::string& command) {
  FoundSeed found;
  found.failing = failing;
  found.command = command;
  check::FaultSet drawn = 0;
  const Setup setup = sweep.setup_of(failing.seed, &drawn);
  found.faults = fault_names(drawn);
  const std::string name = scenario.id.empty() ? scenario.title : scenario.id;
  Result<FoundScenario> run = found_scenario(
      scenario, setup, name + ", seed " + std::to_string(failing.seed) + " of a sweep");
  NETSPLIT_ASSERT(run.ok());  // it ran before
  found.scenario = std::move(run.value().scenario);
  found.link = run.value().link;
  found.trace_hash = run.value().trace_hash;
  const auto first = static_cast<std::size_t>(failing.violations.front().property);
  found.why = run.value().properties[sweep.properties()[first].place].witness.why;
  return found;
}

std::string header_for_people(const SweepHeader& header) {
  std::string text = header.scenario + ", seeds " + seeds_text(header.seeds);
  if (header.shard.count > 1) {
    text += ", shard " + std::to_string(header.shard.index) + " of " +
            std::to_string(header.shard.count);
  }
  return text + "\nJudged  " + listed(header.judged) + "\nFaults  " +
         faults_text(header.faults, header) +
         (header.fault_model.empty() ? "" : "\nModel   " + header.fault_model) + "\n\n";
}

std::string found_seed_text(const SweepHeader& header, const FoundSeed& found) {
  std::string text = "Seed " + std::to_string(found.failing.seed) + ": " +
                     violations_text(header, found.failing) + "\n";
  text += "    Faults: " + faults_text(found.faults, header) + "\n";
  if (!found.why.empty()) text += "    Why: " + found.why + "\n";
  text += "    " + found.command + "\n";
  if (found.link.empty()) return text + "    It is too long for a link.\n";
  return text + "    netsplit run '" + found.link + "'\n";
}

std::vector<std::string> unjudged_violated(const SweepHeader& header, const SweepTotals& totals) {
  std::vector<std::string> names;
  for (std::size_t i = 0; i < header.properties.size(); ++i) {
    const std::string& name = header.properties[i];
    if (totals.violated[i] > 0 && !is_among(header.judged, name) &&
        !is_among(header.sometimes, name))
      names.push_back(name);
  }
  return names;
}

std::string totals_text(const SweepHeader& header, const SweepTotals& totals) {
  const std::vector<std::string> unjudged = unjudged_violated(header, totals);
  std::string besides;
  for (std::size_t i = 0; i < header.properties.size(); ++i) {
    if (!is_among(unjudged, header.properties[i])) continue;
    besides += counted(totals.violated[i], "violates ", "violate ") + header.properties[i] + ", ";
  }
  const std::string none = besides.empty() ? "none fails" : besides + "none fails otherwise";
  const std::string undecided = why_undecided(header, totals);
  if (totals.runs == 0) return "0 seeds: undecided, because " + undecided + "\n";
  std::string outcome = totals.failing == 0 ? none : counted(totals.failing, "fails", "fail");
  if (totals.failing == 0 && !undecided.empty()) outcome = "undecided: " + besides + undecided;
  if (totals.failing > 0 && totals.undecided > 0) outcome += "; " + undecided;
  std::string text = counted(totals.runs, "seed", "seeds") + ", " +
                     counted(totals.steps, "step", "steps") + ": " + outcome + "\n";
  if (!header.fault_model.empty()) {
    text += "    " + std::to_string(totals.runs - totals.outside) + " inside the fault model, " +
            std::to_string(totals.outside) + " outside (--ignore-model judges those too)\n";
  }
  for (std::size_t i = 0; i < header.properties.size(); ++i) {
    const std::string& name = header.properties[i];
    text += "    " + name + ": " + property_total_text(header, totals, i);
    if (!is_among(header.judged, name) && !is_among(header.sometimes, name))
      text += is_among(header.unclaimed, name) ? " (not claimed)" : " (not judged)";
    text += "\n";
  }
  return text;
}

std::string failing_seeds_text(const SweepFile& file) {
  std::string text;
  std::size_t count = 0;
  for (const check::SweptBlock& block : file.blocks) {
    for (const check::FailingSeed& failing : block.failing) {
      if (count++ >= shown_seeds_max) return text + "\n";
      text += "Seed " + std::to_string(failing.seed) + ": " +
              violations_text(file.header, failing) + "\n";
    }
  }
  return text.empty() ? text : text + "\n";
}

std::string sweep_json(const SweepHeader& header, const SweepTotals& totals,
                       const std::vector<FoundSeed>& first) {
  Json json = Json::object();
  json["scenario"] = header.scenario;
  json["first_seed"] = header.seeds.first;
  json["last_seed"] = header.seeds.last;
  json["shard"] = header.shard.index;
  json["shards"] = header.shard.count;
  json["faults"] = header.faults;
  json["vary_script"] = header.vary_script;
  json["seeds"] = totals.runs;
  json["steps"] = totals.steps;
  json["failing"] = totals.failing;
  json["undecided"] = totals.undecided;
  json["verdict"] = enumerator_name_of(verdict_on(header, totals));
  if (!header.fault_model.empty()) {
    json["fault_model"] = header.fault_model;
    json["outside"] = totals.outside;
  }
  json["properties"] = Json::array();
  for (std::size_t i = 0; i < header.properties.size(); ++i) {
    const std::string& name = header.properties[i];
    Json one = Json::object();
    one["name"] = name;
    one["judged"] = is_among(header.judged, name);
    if (is_among(header.unclaimed, name)) one["claimed"] = false;
    if (is_among(header.sometimes, name)) {
      one["seen"] = totals.runs - totals.violated[i];
    } else {
      one["violated"] = totals.violated[i];
      if (!header.fault_model.empty()) one["violated_outside"] = totals.violated_outside[i];
    }
    json["properties"].push_back(std::move(one));
  }
  json["first_failing"] = Json::array();
  for (const FoundSeed& found : first) {
    Json one = Json::object();
    one["seed"] = found.failing.seed;
    for (const check::Violation& violation : found.failing.violations) {
      one["violated"].push_back(header.properties[static_cast<std::size_t>(violation.property)]);
    }
    one["faults"] = found.faults;
    one["why"] = found.why;
    one["command"] = found.command;
    one["trace_hash"] = format_hash(found.trace_hash);
    if (!found.link.empty()) one["link"] = found.link;
    json["first_failing"].push_back(std::move(one));
  }
  return pretty_json(json);
}

}  // namespace netsplit
