#include "core/report/check_text.h"

#include <algorithm>

#include "core/base/names.h"
#include "core/explain/explanation.h"
#include "core/report/run_report.h"
#include "core/report/timed_check_report.h"
#include "core/run/property_text.h"
#include "core/scenario/fault_model_json.h"
#include "core/scenario/registry.h"

namespace netsplit {
namespace {

Phrase stop_phrase(const std::string& stop) {
  if (stop == "violation") return phrase("stopped at a violation");
  if (stop == "interrupted") return phrase("interrupted");
  if (stop == "states") return phrase("state limit reached");
  if (stop == "depth") return phrase("depth limit reached");
  if (stop == "memory") return phrase("memory limit reached");
  if (stop == "time") return phrase("time limit reached");
  return {};
}

Phrase symmetry_phrase(const check::CheckReport& report) {
  if (report.interchangeable.empty()) return phrase("no two nodes are interchangeable");
  std::vector<Phrase> groups;
  groups.reserve(report.interchangeable.size());
  for (const auto& names : report.interchangeable) groups.emplace_back("{" + listed(names) + "}");
  return phrase("interchangeable nodes: {}; one state stands for up to {} permutations",
                {joined(groups, ", "), count_phrase(report.renamings)});
}

Phrase bounds_phrase(const check::CheckOptions& options, const check::Exploration& explored) {
  const check::FaultBudget& most = options.faults;
  const std::vector<Phrase> faults{
      most.drops == 0 ? phrase("no lost messages")
                      : plural(most.drops, "at most {} lost message", "at most {} lost messages"),
      most.duplicates == 0
          ? phrase("no duplicates")
          : plural(most.duplicates, "at most {} duplicate", "at most {} duplicates"),
      most.crashes == 0 ? phrase("no crashes")
                        : plural(most.crashes, "at most {} crash", "at most {} crashes")};
  Phrase text = joined(faults, ", ");
  if (options.repeats == check::repeats_unbounded) return text;
  if (options.repeats == 0) return text + phrase("; no timer fires");
  text += plural(options.repeats, "; at most {} firing of each timer",
                 "; at most {} firings of each timer");
  if (explored.held_back == 0) return text + phrase(" (this bound never blocked a timer)");
  return text + plural(explored.held_back, " (this bound blocked a timer in {} state)",
                       " (this bound blocked a timer in {} states)");
}

Phrase why_undecided(const check::CheckedProperty& property, const check::CheckReport& report) {
  if (property.kind == PropertyKind::sometimes) return phrase("no run has reached it so far");
  if (!report.whole.empty()) {
    return phrase(
        "the search stopped before it could reach a verdict. The lines marked \"Exhaustive\" list "
        "the runs that it did cover in full");
  }
  if (!report.near.empty() && property.kind == PropertyKind::always)
    return phrase("no violation was found in variations of the scenario's run");
  return phrase("no violation was found so far");
}

Phrase violated_verdict(const Scenario& scenario, const check::CheckedProperty& property) {
  const bool sometimes = property.kind == PropertyKind::sometimes;
  const bool expected = expected_of(scenario, property.name) == PropertyStatus::violated;
  if (is_excused_by_timing(scenario, property))
    return phrase("violated with delays that the scenario does not have, as expected");
  if (!sometimes && !is_claimed(scenario, property.name) && !expected)
    return phrase("violated, but the scenario does not claim it");
  if (holds_in_time(scenario, property.name) &&
      !(property.way && property.way->kind == check::WayKind::timed))
    return phrase("violated unexpectedly, even with the scenario's own timing");
  const Phrase text = sometimes ? phrase("unreachable") : phrase("violated");
  if (expected) return text + phrase(", as expected");
  return is_as_expected(scenario, property) ? text : text + phrase(", which was not expected");
}

std::string remark_line(const Phrase& remark) {
  return remark.empty() ? "" : "    " + remark.english() + "\n";
}

// The largest power of ten for which the bound still holds: "1,000,000".
Phrase collision_odds(std::uint64_t parts_per_billion) {
  std::uint64_t odds = 1;
  while (odds * 10 * parts_per_billion <= 1'000'000'000) odds *= 10;
  return count_phrase(odds);
}

const char* path_heading(const check::CheckedProperty& property) {
  const bool violated = property.standing == PropertyStatus::violated;
  if (property.way->steps.empty() && property.way->kind != check::WayKind::own_run)
    return violated ? "The initial state violates the property." : "The initial state reaches it.";
  switch (property.way->kind) {
    case check::WayKind::shortest:
      return violated ? "Shortest counterexample:" : "Shortest run that reaches it:";
    case check::WayKind::shortened:
      return violated ? "Minimized counterexample (no single step can be removed):"
                      : "Minimized run that reaches it (no single step can be removed):";
    case check::WayKind::timed:
      return violated ? "Counterexample:" : "A run that reaches it:";
    case check::WayKind::lasso:
      return property.way->loop_start ? "Counterexample with a loop that can repeat forever:"
                                      : "Counterexample:";
    case check::WayKind::own_run:
      break;
  }
  if (property.way->steps.empty()) return "A simulated run violates it before its first step.";
  return "Found by simulation:";
}

// Indents the changes below their step, and breaks long lines between two changes.
std::string changes_text(std::string_view changes) {
  constexpr std::size_t line_bytes = 90;
  std::string text;
  while (!changes.empty()) {
    const std::string_view line = changes.substr(0, changes.find('\n'));
    std::size_t end = line.size() <= line_bytes ? line.size() : line.rfind("; ", line_bytes);
    if (end == std::string_view::npos) end = std::min(line.find("; "), line.size());
    text.append(13, ' ').append(line.substr(0, end)).append("\n");
    changes.remove_prefix(std::min(end + (end < line.size() ? 2 : 1), changes.size()));
  }
  return text;
}

std::string numbered_steps_text(const std::vector<Phrase>& steps,
                                const std::vector<Phrase>& changes,
                                std::optional<std::size_t> loop_start) {
  constexpr std::size_t number_columns = 7;
  std::string text;
  for (std::size_t i = 0; i < steps.size(); ++i) {
    if (loop_start == i) text += "    Loop:\n";
    const std::string number = std::to_string(i + 1);
    text.append(number_columns - std::min(number.size(), number_columns), ' ');
    text += number + "  " + steps[i].english() + "\n";
    if (i < changes.size()) text += changes_text(changes[i].english());
  }
  return text;
}

// A timed path already has the steps of its explanation, and a loop needs every one of its steps.
std::string path_text(const check::Path& path, std::string_view property) {
  const std::string remarks =
      remark_line(path.afterwards) + remark_line(path.unusual_delay.value_or(Phrase()));
  if (!path.setup.manual || path.loop_start)
    return numbered_steps_text(path.steps, path.changes, path.loop_start) + remarks;
  const Explanation explanation = explain_run(*make_session(path.setup).value(), property);
  return explained_steps_text(explanation) + remark_line(explanation.left_out) + remarks;
}

const char* status_mark(const check::CheckedProperty& property) {
  if (!why_not_checked(property).empty() || property.standing == PropertyStatus::open) return "? ";
  return property.standing == PropertyStatus::holds ? "✓ " : "✗ ";
}

}  // namespace

std::string explained_steps_text(const Explanation& explanation) {
  std::vector<Phrase> details;
  details.reserve(explanation.steps.size());
  for (const ExplainedStep& step : explanation.steps)
    details.push_back(joined(step_details(explanation, step), step.is_code ? "\n" : "; "));
  return numbered_steps_text(timed_sentences(explanation), details, {});
}

Phrase gap_phrase(const CheckVerdict& verdict, const check::CheckReport& report,
                  const std::string& stop) {
  if (verdict.gap == CheckVerdict::Gap::no_request)
    return phrase("the schedule has no request, so nothing happens");
  if (verdict.gap == CheckVerdict::Gap::nothing_checked)
    return phrase("the model checker cannot check any of these properties");
  if (stop == "violation") return phrase("the search stopped early");
  if (stop != "complete") return stop_phrase(stop);
  if (report.choices_cut_short) return phrase("a handler has too many choices");
  return report.timed ? phrase("some runs were not covered")
                      : phrase("a history is too large to check");
}

std::string check_result(const Scenario& scenario, const check::CheckOptions& options,
                         const check::CheckReport& report, const std::string& stop) {
  const CheckVerdict verdict = check_verdict_of(scenario, report);
  const std::vector<std::string>& unexpected = verdict.unexpected;
  if (!unexpected.empty())
    return listed(unexpected) + (unexpected.size() == 1 ? " is violated" : " are violated");
  std::string rest;
  if (verdict.expected > 0)
    rest += "; " + counted(verdict.expected, "property", "properties") + " violated, as expected";
  if (verdict.unclaimed > 0) {
    rest += "; " + counted(verdict.unclaimed, "unclaimed property", "unclaimed properties") +
            " violated";
  }
  const std::string found = std::string(rest.empty() ? "no" : "no unexpected") + " violation in " +
                            counted(report.exploration.distinct, "state", "states");
  if (verdict.outcome == RunVerdict::undecided)
    return "undecided: " + found + " (" + gap_phrase(verdict, report, stop).english() + ")" + rest;
  if (!verdict.unchecked.empty()) rest += "; not checked: " + listed(verdict.unchecked);
  if (const check::FaultSet kinds = faults_left_out(scenario, options); kinds != 0)
    rest += "; faults not injected: " + fault_kinds_phrase(kinds).english();
  return found + rest;
}

PropertyVerdict check_verdict(const Scenario& scenario, const check::CheckedProperty& property,
                              const check::CheckReport& report) {
  if (const Phrase why = why_not_checked(property); !why.empty()) {
    const bool near = !report.near.empty() && property.kind == PropertyKind::always;
    return {phrase("not checked"),
            why + (near ? phrase("; no violation in variations of the scenario's run") : Phrase())};
  }
  if (property.standing == PropertyStatus::open)
    return {phrase("undecided"), why_undecided(property, report)};
  if (property.standing == PropertyStatus::violated)
    return {violated_verdict(scenario, property), {}};
  const bool is_bounded = report.exploration.held_back > 0 || report.timed;
  const bool is_surprising = expected_of(scenario, property.name) == PropertyStatus::violated;
  return {property.kind == PropertyKind::sometimes ? phrase("reachable")
          : is_bounded                             ? phrase("holds within the bounds")
                                                   : phrase("holds"),
          is_surprising ? phrase("the scenario expects a violation, but the check found none")
                        : Phrase()};
}

std::string check_properties_text(const Scenario& scenario, const check::CheckReport& report) {
  struct Group {
    std::string label;
    std::string reason;
    std::string assumptions;  // of any member, each stated once
    std::vector<PropertyState> members;
  };
  std::string text;
  std::vector<Group> groups;
  for (const check::CheckedProperty& property : report.properties) {
    const auto [status, reason] = check_verdict(scenario, property, report);
    if (property.way || property.standing == PropertyStatus::violated) {
      const std::string verdict =
          status.english() + (reason.empty() ? "" : ": " + reason.english());
      text += status_mark(property) + property_lines(property.name, property.kind, verdict,
                                                     property.sentence, property.witness.why);
      if (property.way)
        text += std::string("    ") + path_heading(property) + "\n" +
                path_text(*property.way, property.name);
      text += remark_line(joined(property.provided, " ")) + "\n";
      continue;
    }
    std::string label = capitalized(status.english());
    if (label.starts_with("Holds")) label.replace(0, 5, "Properties that hold");
    label = status_mark(property) + label;
    const std::string why = reason.empty() ? "" : remark_line(capitalized(reason.english()) + ".");
    auto group = std::find_if(groups.begin(), groups.end(), [&](const Group& one) {
      return one.label == label && one.reason == why;
    });
    if (group == groups.end()) group = groups.insert(group, {label, why, {}, {}});
    for (const Phrase& assumption : property.provided) {
      const std::string line = remark_line(assumption);
      if (!group->assumptions.contains(line)) group->assumptions += line;
    }
    PropertyState& member = group->members.emplace_back();
    member.name = property.name;
    member.kind = property.kind;
  }
  for (const Group& group : groups) {
    std::vector<const PropertyState*> members;
    members.reserve(group.members.size());
    for (const PropertyState& member : group.members) members.push_back(&member);
    text += lines_by_kind(group.label, members) + group.reason + group.assumptions;
  }
  return groups.empty() ? text : text + "\n";
}

Phrase elapsed_phrase(std::int64_t ms) {
  return ms < 1000 ? phrase("in {} ms", {ms}) : phrase("in {}.{} s", {ms / 1000, ms / 100 % 10});
}

std::vector<CoverageLine> check_coverage(const Scenario& scenario,
                                         const check::CheckOptions& options,
                                         const check::CheckReport& report, const std::string& stop,
                                         std::int64_t taken_ms) {
  const check::Exploration& all = report.exploration;
  Phrase explored =
      phrase("{} and {} to depth {}, {}", {plural(all.distinct, "{} state", "{} states"),
                                           plural(all.generated, "{} transition", "{} transitions"),
                                           all.depth, elapsed_phrase(taken_ms)});
  if (stop != "complete") {
    explored += "; " + stop_phrase(stop);
  } else if (!report.choices_cut_short && !report.time_stops) {
    explored += "; " + phrase("exhaustive within the bounds");
  }
  if (all.frontier > 0)
    explored += plural(all.frontier, ", {} state still queued", ", {} states still queued");
  if (stop == "states" && all.distinct > options.limits.states_max) {
    explored += phrase(". The count exceeds the limit of {} because states are explored in batches",
                       {count_phrase(options.limits.states_max)});
  }
  std::vector<CoverageLine> lines =
      report.timed ? timed_bounds_lines(scenario, options, report)
                   : std::vector<CoverageLine>{{phrase("Bounds"), bounds_phrase(options, all)}};
  lines.insert(lines.begin(), {phrase("Explored"), explored});
  if (!report.handlers.empty()) lines.push_back({phrase("Handlers"), report.handlers});
  if (!report.liveness.empty()) lines.push_back({phrase("Liveness"), report.liveness});
  if (scenario.fault_model && (report.timed || scenario.fault_model->applies_to.empty()))
    lines.push_back({phrase("Fault model"), fault_model_text(*scenario.fault_model)});
  if (options.symmetry) lines.push_back({phrase("Symmetry"), symmetry_phrase(report)});
  for (const Phrase& bound : report.whole) lines.push_back({phrase("Exhaustive"), bound});
  if (!report.near.empty()) lines.push_back({phrase("Simulated"), report.near});
  for (const Phrase& sentence : check_omissions(scenario, options, report))
    lines.push_back({phrase("Limitation"), sentence});
  if (all.collision_ppb > 0) {
    lines.push_back({phrase("Hashing"),
                     phrase("the probability that a hash collision hid a state is below 1 in {}",
                            {collision_odds(all.collision_ppb)})});
  }
  return lines;
}

}  // namespace netsplit
