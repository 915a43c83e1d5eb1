#include "cli/maelstrom/test_report.h"

#include <algorithm>

#include "core/base/names.h"
#include "core/programs/maelstrom/explanation.h"

namespace netsplit::cli {
namespace {

std::string grouped(std::int64_t number) { return with_commas(static_cast<std::uint64_t>(number)); }

std::string anomaly_text(const maelstrom::Anomaly& anomaly) {
  std::string text = "✗ " + anomaly.name + ": " + anomaly.sentence + "\n";
  for (const std::string& detail : anomaly.details) text += "    " + detail + "\n";
  return text;
}

std::string plan_size_text(const maelstrom::Plan& plan) {
  return counted(plan.operations.size(), "operation", "operations") + " and " +
         counted(plan.faults.size(), "fault", "faults");
}

}  // namespace

std::string statistics_text(const maelstrom::Results& results) {
  const maelstrom::OperationCounts& operations = results.operations;
  if (operations.count == 0) return {};
  const std::int64_t messages = results.server_messages.sent;
  std::string text = "Operations: " + grouped(operations.count) + " (" + grouped(operations.ok) +
                     " ok, " + grouped(operations.fail) + " failed, " + grouped(operations.info) +
                     " unknown)\nMessages between servers: " + grouped(messages) + " (" +
                     maelstrom::ratio_text(messages, operations.count, 2) + " per operation)\n";
  if (!results.set || results.set->stable_latencies_us.empty()) return text;
  const auto quantile = [&](std::int64_t percent) {
    return grouped(maelstrom::quantile_of(results.set->stable_latencies_us, percent) / 1000) +
           " ms";
  };
  return text + "Stable latency: median " + quantile(50) + ", 95th percentile " + quantile(95) +
         ", maximum " + quantile(100) +
         "\n    A value's stable latency is the time from its acknowledgement to the last read "
         "that missed it. Lost values are excluded.\n";
}

std::string faults_text(const maelstrom::Journal& journal, const maelstrom::TestOptions& options) {
  constexpr std::size_t listed_max = 5;
  const std::vector<maelstrom::PlannedFault>& faults = journal.plan.faults;
  if (journal.has_stopped()) return {};  // the plan was not carried out
  if (faults.empty()) return "Faults: none\n";
  std::string text = "Faults: " + grouped(std::ssize(faults)) + "\n";
  for (std::size_t i = 0; i < std::min(faults.size(), listed_max); ++i) {
    text += "    " + format_time_for_people(journal.origin_us + faults[i].from_us) + " to " +
            format_time_for_people(journal.origin_us + faults[i].until_us) + ": " +
            maelstrom::abbreviated(fault_text(faults[i], options.nodes), 200) + "\n";
  }
  return faults.size() > listed_max ? text + "    … history.txt lists the others.\n" : text;
}

std::string warnings_text(const maelstrom::Results& results) {
  std::string text;
  for (const std::string& warning : results.warnings) text += "Warning: " + warning + "\n";
  return text;
}

std::string anomalies_text(const maelstrom::Results& results) {
  constexpr std::size_t explained_max = 3;
  std::string text;
  std::vector<std::string> others;
  for (std::size_t i = 0; i < results.anomalies.size(); ++i) {
    if (i < explained_max) {
      text += anomaly_text(results.anomalies[i]);
    } else {
      others.push_back(results.anomalies[i].name);
    }
  }
  return others.empty() ? text : text + "✗ Also found: " + listed(others) + "\n";
}

std::string shrunk_text(const maelstrom::CheckedRun& shrunk, const maelstrom::CheckedRun& original,
                        const maelstrom::TestOptions& options) {
  constexpr std::size_t lines_max = 20;
  const bool has_final_reads =
      original.journal.operations.size() > original.journal.plan.operations.size();
  std::string text = "Shrunk from " + plan_size_text(original.journal.plan) + " to " +
                     plan_size_text(shrunk.journal.plan) +
                     (has_final_reads ? " (not counting the final reads):\n" : ":\n");
  const std::vector<std::string> lines = outline_of(shrunk.journal, options);
  for (std::size_t i = 0; i < std::min(lines.size(), lines_max); ++i)
    text += "    " + lines[i] + "\n";
  if (lines.size() > lines_max) text += "    …\n";
  const maelstrom::Anomaly& before = original.results.anomalies.front();
  const std::string after = anomaly_text(*shrunk.results.find(before.name));
  if (anomaly_text(before).starts_with(after))
    return text + "The shrunk run has the same anomaly.\n";
  return text + "The shrunk run has an anomaly of the same kind:\n" + after;
}

std::string requested_logs(const maelstrom::Journal& journal, const TestWords& words) {
  using Kind = maelstrom::Entry::Kind;
  std::string text;
  for (const maelstrom::Entry& entry : journal.entries) {
    const auto add = [&](const std::string& what, std::string_view line) {
      (text += format_time_for_people(entry.at_us) + " " + what + " ").append(line) += '\n';
    };
    if ((entry.kind == Kind::send && words.log_net_send) ||
        (entry.kind == Kind::deliver && words.log_net_recv)) {
      const maelstrom::Message& message = journal.messages[entry.index];
      add((entry.kind == Kind::send ? "send " : "recv ") + journal.endpoints[message.from].name +
              " → " + journal.endpoints[message.to].name,
          message.body);
    }
    if (entry.kind != Kind::log || !words.log_stderr) continue;
    const maelstrom::NodeLog& log = journal.logs[entry.index];
    for (std::string_view rest = log.text; !rest.empty();) {
      const std::string_view line = rest.substr(0, rest.find('\n'));
      add(journal.endpoints[log.node].name + ":", line);
      rest.remove_prefix(std::min(line.size() + 1, rest.size()));
    }
  }
  return text;
}

}  // namespace netsplit::cli
