// Checks a run's history, and words the checker's findings with the names of clients and nodes.
#include <algorithm>
#include <string>
#include <vector>

#include "core/history/history_phrases.h"
#include "core/history/linearizability/explanation.h"
#include "core/history/transactions/isolation_level.h"
#include "core/programs/maelstrom/checks.h"
#include "core/programs/maelstrom/workload.h"
#include "core/report/judged_history.h"

namespace netsplit::maelstrom {
namespace {

class HistoryChecker {
 public:
  HistoryChecker(Results& results, const Journal& journal, const TestOptions& options)
      : results_(results),
        journal_(journal),
        model_(workload_info(options).model),
        history_(history_of(journal, options, HistoryFormat::edn)) {}

  // `consistency` is empty unless the history is one of transactions.
  void check(const std::string& consistency) {
    JudgeQuestion question;
    question.model = model_;
    question.consistency = consistency;
    question.starts_empty = true;
    question.limits.bytes_max = std::int64_t{1} << 30;
    const Result<JudgedHistory> checked = judge_file(history_.text, "history.edn", question);
    if (!checked) {
      results_.why_unknown = "the history cannot be checked: " + checked.error();
      return;
    }
    const JudgedHistory& judged = checked.value();
    if (judged.ruling == check::Ruling::unknown && results_.why_unknown.empty()) {
      results_.why_unknown =
          judged.untested.empty() ? "the checker reached its limit" : judged.untested.english();
    }
    for (const Phrase& warning : judged.warnings) results_.warn(worded(warning));
    if (judged.history && judged.ruling == check::Ruling::not_linearizable)
      add_nonlinearizable(judged);
    for (const check::HistoryFinding& finding : judged.findings) {
      if (consistency.empty() || violates(finding.name, consistency)) add_finding(finding);
    }
  }

 private:
  static bool violates(const std::string& anomaly, const std::string& consistency) {
    const std::vector<std::string> excluded = check::excluded_levels({anomaly});
    return std::count(excluded.begin(), excluded.end(), check::isolation_level_named(consistency)) >
           0;
  }

  // SIZE_MAX if the line has no operation.
  std::size_t operation_on(std::int64_t line) const {
    if (line < 1 || line > std::ssize(history_.operation_of_line)) return SIZE_MAX;
    return history_.operation_of_line[static_cast<std::size_t>(line - 1)];
  }

  std::string worded(const Phrase& sentence) const {
    const auto operation_name = [&](std::int64_t line) -> std::string {
      const std::size_t index = operation_on(line);
      if (index == SIZE_MAX) return "line " + std::to_string(line);
      const ClientOperation& operation = journal_.operations[index];
      return journal_.endpoints[operation.client].name + " → " +
             journal_.endpoints[operation.node].name + " at " +
             format_time_for_people(operation.invoked_us);
    };
    const auto client_name = [&](std::int64_t process) -> std::string {
      for (const ClientOperation& operation : journal_.operations) {
        if (operation.process == process) return journal_.endpoints[operation.client].name;
      }
      return "process " + std::to_string(process);
    };
    const std::string english = check::with_names(sentence, operation_name, client_name).english();
    // The checker of logs calls the values in a log messages. Here, nodes exchange messages.
    constexpr std::string_view subject = "Message ";
    return english.starts_with(subject) ? "The value " + english.substr(subject.size()) : english;
  }

  void add_finding(const check::HistoryFinding& finding) {
    if (results_.find(finding.name) != nullptr) return;
    Anomaly& anomaly =
        add_anomaly(results_, Anomaly::Check::workload, finding.name, worded(finding.sentence));
    for (const Phrase& step : finding.steps) anomaly.details.push_back(worded(step));
    for (const std::int64_t line : finding.lines) {
      if (operation_on(line) != SIZE_MAX) anomaly.operations.push_back(operation_on(line));
    }
  }

  // Explains the first operation that no order of the operations can account for.
  void add_nonlinearizable(const JudgedHistory& judged) {
    const check::History& history = *judged.history;
    check::HistoryFinding finding;
    finding.name = "not-linearizable";
    finding.sentence = "The history is not linearizable.";
    for (const check::PartRuling& part : judged.judgement.parts) {
      if (part.misfits.empty()) continue;
      results_.failed_keys.push_back(history.keys[static_cast<std::size_t>(part.key)]);
      const std::int32_t first = part.misfits.front();
      const std::int64_t line = history.operations[static_cast<std::size_t>(first)].line;
      if (!finding.lines.empty() && finding.lines.front() < line) continue;
      finding.lines = {line};
      finding.sentence = "No order of the operations on key " + results_.failed_keys.back() +
                         " explains this one:";
      finding.steps = check::explain(history, part, first);
      finding.steps.insert(finding.steps.begin(), check::named_by_line(history, first));
    }
    add_finding(finding);
  }

  Results& results_;
  const Journal& journal_;
  std::string model_;
  HistoryText history_;
};

}  // namespace

void check_history(Results& results, const Journal& journal, const TestOptions& options) {
  HistoryChecker checker(results, journal, options);
  if (!options.workload.starts_with("txn-")) return checker.check({});
  for (const std::string& model : options.consistency_models) checker.check(model);
}

}  // namespace netsplit::maelstrom
