#include "core/report/sweep_report.h"

#include <algorithm>

#include "core/base/hash.h"
#include "core/base/names.h"
#include "core/report/disk_fault_caveat.h"
#include "core/report/run_report.h"
#include "core/run/property_text.h"
#include "core/scenario/json_reader.h"

namespace netsplit {
namespace {

std::string seeds_text(const check::SeedRange& seeds) {
  return std::to_string(seeds.first) + ".." + std::to_string(seeds.last);
}

std::string violations_text(const SweepHeader& header, const check::FailingSeed& failing) {
  std::string text;
  for (const check::Violation& one : failing.violations) {
    text += text.empty() ? "" : ", ";
    text += header.properties[static_cast<std::size_t>(one.property)] + " is violated at " +
            format_time_for_people(one.at_us) + " (step " + with_commas(one.step) + ")";
  }
  return text;
}

std::string faults_text(const std::vector<std::string>& kinds, const SweepHeader& header) {
  if (!header.vary_script) return listed(kinds);
  return (kinds.empty() ? "" : listed(kinds) + ", and ") + "variations of the scheduled faults";
}

Phrase share_of_seeds(std::uint64_t count, std::uint64_t total) {
  if (total == 1) return phrase("{} of 1 seed", {count});
  return phrase("{} of {} seeds", {count_phrase(count), count_phrase(total)});
}

// Null when the property is not in the list.
const JudgedProperty* find_described(const std::vector<JudgedProperty>& described,
                                     const std::string& name) {
  const auto found =
      std::find_if(described.begin(), described.end(),
                   [&](const JudgedProperty& one) { return one.state.name == name; });
  return found == described.end() ? nullptr : &*found;
}

bool is_expected_violation(const JudgedProperty* property) {
  return property != nullptr && property->expected == PropertyStatus::violated;
}

// The number of seeds that fail because of this property.
std::uint64_t failures_of(const SweepHeader& header, const SweepTotals& totals, std::size_t index) {
  const std::string& name = header.properties[index];
  if (!std::ranges::contains(header.judged, name)) return 0;
  const bool needs_model = std::ranges::contains(header.modelled, name);
  return totals.violated[index] - (needs_model ? totals.violated_outside[index] : 0);
}

// Few of the seeds could have failed, because the fault model excuses all the others.
bool is_weak_evidence(const SweepHeader& header, const SweepTotals& totals) {
  return !header.modelled.empty() && totals.failing == 0 &&
         (totals.runs - totals.outside) * 20 < totals.runs;
}

std::string sweep_result(const SweepHeader& header, const SweepTotals& totals,
                         const std::vector<JudgedProperty>& described) {
  const std::string undecided = why_undecided(header, totals).english();
  std::vector<std::string> failed;
  bool is_violated_outside = false;
  for (std::size_t i = 0; i < header.properties.size(); ++i) {
    if (failures_of(header, totals, i) > 0) failed.push_back(header.properties[i]);
    if (totals.violated_outside[i] > 0 &&
        std::ranges::contains(header.modelled, header.properties[i]))
      is_violated_outside = true;
  }
  if (totals.failing > 0) {
    return "violation in " + share_of_seeds(totals.failing, totals.runs).english() + ": " +
           listed(failed) + (totals.undecided > 0 ? "; " + undecided : "");
  }
  if (!undecided.empty()) return "undecided: " + undecided;

  const std::string scope =
      is_violated_outside || is_weak_evidence(header, totals)
          ? " in the " + counted(totals.runs - totals.outside, "seed", "seeds") +
                " inside the fault model (of " + with_commas(totals.runs) + " seeds in total)"
          : " in " + counted(totals.runs, "seed", "seeds");
  const std::vector<std::string> others = unjudged_violated(header, totals);
  if (others.empty()) return "no violation" + scope;
  const bool all_expected = std::all_of(others.begin(), others.end(), [&](const std::string& name) {
    return is_expected_violation(find_described(described, name));
  });
  if (all_expected) {
    return "no unexpected violation" + scope + "; " +
           counted(others.size(), "property", "properties") + " violated, as expected";
  }
  const std::string verdict = "the required properties hold" + scope + "; ";
  if (others.size() == 1) return verdict + others[0] + " is violated, but is not required to hold";
  return verdict + std::to_string(others.size()) + " other properties are violated";
}

// For a property that some seed violates, or a reachability property that no seed reaches.
std::string swept_property_text(const SweepHeader& header, const SweepTotals& totals,
                                std::size_t index, const JudgedProperty* described) {
  const std::string& name = header.properties[index];
  const bool is_reachability = std::ranges::contains(header.sometimes, name);
  const bool only_outside =
      std::ranges::contains(header.judged, name) && failures_of(header, totals, index) == 0;
  const bool is_untested = only_outside && (totals.outside == totals.runs || totals.undecided > 0);
  std::string text = (is_reachability || is_untested ? "? " : only_outside ? "✓ " : "✗ ") + name;
  if (described != nullptr) text += " (" + kind_phrase(described->state.kind).english() + ")";
  text += ": " + property_total_text(header, totals, index).english();
  if (!is_reachability && !std::ranges::contains(header.judged, name)) {
    if (is_expected_violation(described)) {
      text += ", as expected";
    } else {
      text += std::ranges::contains(header.unclaimed, name) ? " (not claimed)"
                                                            : " (not required to hold)";
    }
  }
  return text + "\n" + (described ? description_line(name, described->state.sentence) : "");
}

// Explains why a property that the scenario's own run violates can hold in a sweep.
std::string missing_violation_text(const std::vector<std::string>& names) {
  if (names.empty()) return {};
  return "\nThe scenario's own run is expected to violate " + listed(names) +
         ", but no run of this sweep did.\nIn a sweep, even the scenario's scheduled faults end "
         "before the run does (see Recovery).\n";
}

// The properties that can fail the sweep.
std::string checked_text(const SweepHeader& header) {
  if (header.judged.empty()) return "no property that can fail the sweep";
  return listed(header.judged) + " (a violation of " +
         (header.judged.size() == 1 ? "this property" : "any of these") + " fails the sweep" +
         (header.modelled.empty() ? ")" : ", unless the fault model excuses it)");
}

// Empty unless the sweep has too few blocks of seeds to give this shard one.
std::string empty_shard_text(const SweepHeader& header) {
  if (header.shard.index <= header.seeds.blocks()) return {};
  return "This shard is empty: seeds are assigned to shards in blocks of " +
         with_commas(check::seeds_per_block) + ", and this sweep has only " +
         counted(header.seeds.blocks(), "block", "blocks") + ".\n";
}

}  // namespace

Phrase why_undecided(const SweepHeader& header, const SweepTotals& totals) {
  if (totals.runs == 0) return phrase("no seeds were run");
  if (totals.undecided > 0)
    return phrase("the step limit cut off {}", {share_of_seeds(totals.undecided, totals.runs)});
  if (totals.outside == totals.runs && !header.modelled.empty())
    return phrase("every seed exceeds the fault model");
  bool any_judged = false;
  for (std::size_t i = 0; i < header.properties.size(); ++i) {
    const std::string& name = header.properties[i];
    if (name == "no_fault" || std::ranges::contains(header.unclaimed, name)) continue;
    if (!std::ranges::contains(header.sometimes, name)) {
      any_judged =
          any_judged || std::ranges::contains(header.judged, name) || totals.violated[i] > 0;
    } else if (!header.unclaimed.empty()) {
      // The scenario lists its claims, and this is one of them.
      if (totals.violated[i] == totals.runs) return phrase("no seed reached {}", {supplied(name)});
      any_judged = true;
    }
  }
  return any_judged ? Phrase() : phrase("no property is required to hold");
}

RunVerdict verdict_on(const SweepHeader& header, const SweepTotals& totals) {
  if (totals.failing > 0) return RunVerdict::not_as_expected;
  return why_undecided(header, totals).empty() ? RunVerdict::as_expected : RunVerdict::undecided;
}

Phrase property_total_text(const SweepHeader& header, const SweepTotals& totals,
                           std::size_t property) {
  const std::string& name = header.properties[property];
  const std::uint64_t all = totals.violated[property];
  if (std::ranges::contains(header.sometimes, name))
    return phrase("reached in {}", {share_of_seeds(totals.runs - all, totals.runs)});
  const std::uint64_t outside = totals.violated_outside[property];
  if (outside == 0 || !std::ranges::contains(header.modelled, name))
    return phrase("violated in {}", {share_of_seeds(all, totals.runs)});
  if (totals.outside == totals.runs) {
    return phrase("violated in {} (no seed is inside the fault model)",
                  {share_of_seeds(all, totals.runs)});
  }
  return phrase("violated in {} inside the fault model, and in {} outside it",
                {share_of_seeds(all - outside, totals.runs - totals.outside),
                 share_of_seeds(outside, totals.outside)});
}

std::string header_for_people(const SweepHeader& header) {
  std::string text = (header.scenario.empty() ? "Seeds " : header.scenario + ", seeds ") +
                     seeds_text(header.seeds);
  if (header.shard.count > 1) {
    text += ", shard " + std::to_string(header.shard.index) + " of " +
            std::to_string(header.shard.count);
  }
  return text + "\n";
}

std::string found_seed_text(const SweepHeader& header, const FoundSeed& found) {
  std::string text = "Seed " + std::to_string(found.failing.seed) + ": " +
                     violations_text(header, found.failing) + "\n";
  text += "    Faults added to the scenario: " + faults_text(found.faults, header) + "\n";
  if (!found.why.empty()) text += "    Why: " + found.why.english() + "\n";
  text += found.link.empty() ? "    To reproduce:\n" : "    To reproduce, run either command:\n";
  text += "    " + found.command + "\n";
  if (found.link.empty()) return text + "    This run is too long for a share link.\n";
  return text + "    netsplit run '" + found.link + "'\n";
}

std::string example_seed_text(const SweepHeader& header, const check::FailingSeed& failing,
                              const std::string& command) {
  std::vector<std::string> names;
  names.reserve(failing.violations.size());
  for (const check::Violation& one : failing.violations)
    names.push_back(header.properties[static_cast<std::size_t>(one.property)]);
  return "Example   seed " + std::to_string(failing.seed) + " violates " + listed(names) +
         "; for details and a share link, run:\n          " + command + "\n";
}

std::string totals_text(const SweepHeader& header, const SweepTotals& totals,
                        const std::vector<JudgedProperty>& described, const std::string& preface) {
  std::string text = "Result: " + preface + sweep_result(header, totals, described) + "\n";
  if (totals.runs == 0) return text + empty_shard_text(header);
  if (is_weak_evidence(header, totals)) {
    text +=
        "This is weak evidence, because so few seeds are inside the fault model. \"netsplit "
        "verify\" injects only the faults that the model allows.\n";
  }
  text += "\n";
  std::vector<const PropertyState*> holding;
  std::vector<std::string> holding_undescribed;
  std::vector<std::string> expected_violated;  // but not violated by any seed
  std::vector<std::string> reached;
  for (std::size_t i = 0; i < header.properties.size(); ++i) {
    const std::string& name = header.properties[i];
    const JudgedProperty* property = find_described(described, name);
    if (std::ranges::contains(header.sometimes, name) && totals.violated[i] < totals.runs) {
      reached.push_back(name + " (" + counted(totals.runs - totals.violated[i], "seed", "seeds") +
                        ")");
    } else if (totals.violated[i] > 0) {
      text += swept_property_text(header, totals, i, property);
    } else if (property == nullptr) {
      holding_undescribed.push_back(name);
    } else {
      holding.push_back(&property->state);
      if (is_expected_violation(property)) expected_violated.push_back(name);
    }
  }
  const std::string label =
      why_undecided(header, totals).empty() ? "✓ Properties that hold" : "? No violation found";
  text += lines_by_kind(label, holding);
  if (!holding_undescribed.empty()) text += label + ": " + listed(holding_undescribed) + "\n";
  if (!reached.empty()) text += "✓ Reached: " + listed(reached) + "\n";
  return text + missing_violation_text(expected_violated);
}

std::string sweep_summary_text(const SweepHeader& header, const SweepTotals& totals) {
  std::string text = "Required  " + checked_text(header);
  text += "\nInjected  " + faults_text(header.faults, header) +
          "\nRecovery  before each run ends, the sweep stops injecting faults, heals cut links, "
          "restarts crashed nodes and resumes paused nodes\n";
  const std::vector<std::string> disk_faults = fault_names(check::disk_faults);
  if (std::find_first_of(header.faults.begin(), header.faults.end(), disk_faults.begin(),
                         disk_faults.end()) != header.faults.end())
    text += "Note      " + disk_fault_caveat().english() + "\n";
  if (!header.fault_model.empty()) {
    text += "Model     " + header.fault_model + "\n          " +
            counted(totals.runs - totals.outside, "seed", "seeds") + " inside the fault model, " +
            with_commas(totals.outside) + " outside (--ignore-model counts those violations too)\n";
    if (totals.outside > totals.runs / 2 && !is_weak_evidence(header, totals))
      text +=
          "          Most seeds exceed the model. \"netsplit verify\" injects only faults that it "
          "allows.\n";
  }
  return text + "Total     " + counted(totals.runs, "seed", "seeds") + ", " +
         counted(totals.steps, "step", "steps") + "\n";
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
    one["judged"] = std::ranges::contains(header.judged, name);
    if (std::ranges::contains(header.unclaimed, name)) one["claimed"] = false;
    if (std::ranges::contains(header.sometimes, name)) {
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
    one["why"] = found.why.english();
    one["command"] = found.command;
    one["trace_hash"] = format_hash(found.trace_hash);
    if (!found.link.empty()) one["link"] = found.link;
    json["first_failing"].push_back(std::move(one));
  }
  return pretty_json(json);
}

}  // namespace netsplit
