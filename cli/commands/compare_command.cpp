// `netsplit compare`: variants under one seed and script, their verdicts and meters side by side.
#include <algorithm>

#include "cli/commands/commands.h"
#include "cli/output/line_wrap.h"
#include "cli/shared/common.h"
#include "core/report/compare.h"
#include "core/report/run_report.h"
#include "core/run/random_requests.h"
#include "core/scenario/registry.h"

namespace netsplit::cli {
namespace {

struct CompareOptions {
  std::vector<std::string> what;
  std::vector<std::string> set;
  std::optional<std::uint64_t> seed;
  bool json = false;
};

struct Variant {
  std::string name;
  Scenario scenario;
};

std::string name_of(const Scenario& scenario, const std::string& what) {
  if (!scenario.id.empty()) return scenario.id;
  return scenario.title.empty() ? what.substr(0, 40) : scenario.title;
}

// A variant is judged for itself: what another setup is expected to do says nothing of it.
Variant variant(std::string name, const Scenario& scenario, Setup setup) {
  Variant made{std::move(name), scenario};
  made.scenario.setup = std::move(setup);
  made.scenario.expect.clear();
  made.scenario.lesson.clear();
  made.scenario.stagings.clear();
  return made;
}

Result<std::vector<Variant>> variants_of(const CompareOptions& options) {
  std::vector<Variant> variants;
  Setup first;
  std::vector<std::string> all = options.what;
  for (std::size_t i = 0; i < all.size(); ++i) {
    const Result<Source> source = open_source(all[i]);
    if (!source) return source.failure();
    const Scenario& scenario = source.value().scenario;
    if (i == 0) {
      first = scenario.setup;
      if (options.seed) set_seed(first, *options.seed);
      // On its own it is compared with what it names.
      if (all.size() == 1 && options.set.empty() && !scenario.compare.empty())
        all.push_back(scenario.compare);
    }
    Setup setup = i == 0 ? first : beside(first, scenario.setup);
    variants.push_back(variant(name_of(scenario, all[i]), scenario, std::move(setup)));
  }
  const Scenario base = variants[0].scenario;
  for (const std::string& assignments : options.set) {
    Result<Setup> changed = with_parameters(base.setup, assignments);
    if (!changed) return Error{"--set: " + changed.error()};
    variants.push_back(variant(assignments, base, std::move(changed).value()));
  }
  if (variants.size() < 2) {
    return Error{"\"" + options.what[0].substr(0, 80) + "\"" +
                 " has no default scenario to compare with; give a second scenario, or --set "
                 "key=value"};
  }
  return variants;
}

// The table omits these rows.
bool is_all_zero(const MeterRow& row) {
  return std::all_of(row.values.begin(), row.values.end(),
                     [](const auto& value) { return value.value_or(0) == 0; });
}

bool is_shared(const VerdictRow& row) { return !std::ranges::contains(row.states, nullptr); }

// These metrics describe successful operations, so they are undefined in a run that has none.
bool is_undefined(const ComparisonTable& table, const MeterRow& row, std::size_t run) {
  if (row.name != "latency_mean" && row.name != "latency_max" && row.name != "message_delays")
    return false;
  return std::any_of(table.meters.begin(), table.meters.end(), [&](const MeterRow& other) {
    return other.name == "operations_ok" && other.values[run] == 0;
  });
}

// A budget's value has no unit of its own, so the protocol's sentence about it is printed instead.
std::string budgets_text(const ComparisonTable& table) {
  std::string text;
  for (const VerdictRow& row : table.verdicts) {
    for (std::size_t run = 0; run < row.states.size(); ++run) {
      const PropertyState* state = row.states[run];
      if (state == nullptr || state->kind != PropertyKind::budget || state->witness.why.empty())
        continue;
      text += "  " + std::string(row.name) + " in " + table.names[run] + ": " + state->witness.why +
              "\n";
    }
  }
  return text.empty() ? text : "\nBudgets:\n" + text;
}

// Defines each metric in the table, except the plain counts of messages and operations.
std::string metrics_text(const ComparisonTable& table) {
  constexpr std::string_view self_explanatory[] = {
      "sent", "delivered", "lost", "duplicated", "operations_ok", "operations_failed"};
  std::string text;
  for (const MeterRow& row : table.meters) {
    if (is_all_zero(row) ||
        std::count(std::begin(self_explanatory), std::end(self_explanatory), row.name) > 0 ||
        description_line(row.name, row.sentence).empty())
      continue;
    text += "  " + words(row.name) + ": " + std::string(row.sentence) + "\n";
  }
  return text.empty() ? text : "\nMetrics:\n" + text;
}

std::string legend_of(const std::vector<std::vector<std::string>>& rows) {
  const auto has_cell = [&](const char* cell) {
    return std::any_of(rows.begin(), rows.end(), [&](const std::vector<std::string>& row) {
      return std::ranges::contains(row, cell);
    });
  };
  std::string text = "\nA * marks each verdict or metric that differs.\n";
  if (has_cell("-")) text += "A - means that the protocol has no such property or metric.\n";
  if (has_cell("n/a")) text += "n/a means that no operation succeeded in that run.\n";
  return text;
}

std::string comparison_result(const ComparisonTable& table) {
  std::vector<std::string> properties;
  for (const VerdictRow& row : table.verdicts) {
    if (row.differs) properties.emplace_back(row.name);
  }
  std::size_t metrics = 0;
  for (const MeterRow& row : table.meters) metrics += row.differs && !is_all_zero(row) ? 1 : 0;
  std::string verdicts = "the verdicts differ for " + listed(properties);
  if (properties.empty()) {
    const auto shared = std::count_if(table.verdicts.begin(), table.verdicts.end(), is_shared);
    verdicts = shared == std::ssize(table.verdicts) ? "the runs have the same verdicts"
               : shared == 0                        ? "no property belongs to every run"
                             : "the runs have the same verdicts for the properties that they share";
  }
  if (metrics == 0) return verdicts + "; no metric differs";
  return verdicts + "; " + counted(metrics, "metric differs", "metrics differ");
}

std::vector<std::vector<std::string>> rows_of(const ComparisonTable& table) {
  std::vector<std::vector<std::string>> rows;
  rows.push_back({""});
  rows[0].insert(rows[0].end(), table.names.begin(), table.names.end());
  for (const VerdictRow& row : table.verdicts) {
    std::vector<std::string> line{std::string(row.differs ? "* " : "  ") + std::string(row.name)};
    for (const PropertyState* state : row.states)
      line.push_back(state == nullptr ? "-" : verdict_text(*state));
    rows.push_back(std::move(line));
  }
  for (const MeterRow& row : table.meters) {
    if (is_all_zero(row)) continue;
    std::vector<std::string> line{std::string(row.differs ? "* " : "  ") + words(row.name)};
    for (std::size_t run = 0; run < row.values.size(); ++run) {
      const std::optional<std::int64_t>& value = row.values[run];
      line.push_back(!value                          ? "-"
                     : is_undefined(table, row, run) ? "n/a"
                                                     : format_reading(row.unit, *value));
    }
    rows.push_back(std::move(line));
  }
  return rows;
}

int compare_command(const CompareOptions& options) {
  const Result<std::vector<Variant>> variants = variants_of(options);
  if (!variants) return refuse(variants.error());
  std::vector<HeadlessRun> ran;
  for (const Variant& one : variants.value()) {
    Result<HeadlessRun> run = run_headless(one.scenario);
    if (!run) return refuse(one.name + ": " + run.error());
    ran.push_back(std::move(run).value());
  }
  std::vector<Compared> runs;
  for (std::size_t i = 0; i < ran.size(); ++i)
    runs.push_back({variants.value()[i].name, ran[i].session.get(), &ran[i].trace});
  const ComparisonTable table = compare_runs(runs);
  if (options.json) {
    print(comparison_json(table, runs));
    return as_expected;
  }
  std::string heading;
  for (const std::string& name : table.names) heading += (heading.empty() ? "" : " vs ") + name;
  print(heading + "  (seed " + std::to_string(runs[0].session->setup().seed) + ")\n");
  print("Result: " + comparison_result(table) + "\n\n");
  const std::vector<std::vector<std::string>> rows = rows_of(table);
  print(table_text(rows));
  print_report(budgets_text(table) + metrics_text(table) + legend_of(rows));
  return as_expected;
}

}  // namespace

void add_compare_command(Commands& commands) {
  Command& command =
      commands.add("compare", "Compare the verdicts and costs of scenarios side by side");
  CompareOptions& options = command.runs(compare_command);
  command.list("scenario", "SCENARIO", options.what, scenario_help);
  command.required();
  command.list("--set", "KEY=VALUE", options.set,
               "Add a column for the first scenario with this parameter changed. Separate "
               "several parameters with commas; may be repeated");
  command.number("--seed", 0, UINT64_MAX, options.seed,
                 "Seed of the random number generator [default: the first scenario's]");
  command.flag("--json", options.json, "Print the table as JSON");
  command.memory_limit();
  command.help(
      {"All runs use the same seed. A single scenario without --set is compared with the "
       "scenario that its \"compare\" key names.",
       {{"Compare a broken design with its fix", {"netsplit compare lock-gc-pause"}},
        {"Compare two changes with the original",
         {"netsplit compare lock-gc-pause --set lease=10s --set fencing=token"}}},
       {{as_expected, "The table was printed, whatever the verdicts are"},
        {bad_input, bad_input_help}}});
}

}  // namespace netsplit::cli
