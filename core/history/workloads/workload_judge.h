// Workloads that are judged by what must never happen to them: elements of a set or messages that
// are lost, a counter that is no sum, a bank whose total changes, an identifier given twice, a log
// that forgets, a wrong echo. What is looked for is what Jepsen's checkers of these names look for.
#pragma once

#include <string>
#include <vector>

#include "core/history/finding.h"
#include "core/history/history_reader.h"
#include "core/history/workload.h"

namespace netsplit::check {

struct WorkloadJudgement {
  std::vector<HistoryFinding> violations;
  // What is allowed where nobody promised that it is seen at once: stale reads.
  std::vector<HistoryFinding> delays;
  std::vector<Phrase> facts;  // "Unique IDs generated: 12."
  // Why the history could not have shown a violation; without one, the ruling is then unknown.
  Phrase untested;
  HistoryWarnings warnings;
};

// Requires: a workload that is neither an object's nor one of transactions. Errors: a value that is
// not what the workload's operations have, with its line.
Result<WorkloadJudgement> judge_workload(const RecordedHistory& history, Workload workload);

// Each in a file of its own.
Result<WorkloadJudgement> judge_set(const RecordedHistory& history);
Result<WorkloadJudgement> judge_counter(const RecordedHistory& history);
Result<WorkloadJudgement> judge_bank(const RecordedHistory& history);
Result<WorkloadJudgement> judge_unique_ids(const RecordedHistory& history);
Result<WorkloadJudgement> judge_log(const RecordedHistory& history);
Result<WorkloadJudgement> judge_echo(const RecordedHistory& history);
Result<WorkloadJudgement> judge_total_queue(const RecordedHistory& history);

// One of several sets or counters, which a :key tells apart, or values that are [key value].
struct KeyedValue {
  std::string key;  // empty where there is one
  Datum value;
};
// `keyed`: values are [key value].
Result<KeyedValue> keyed_value(const RecordedHistory& history, const RecordedOperation& operation,
                               Span span, std::int64_t line, bool keyed);

// Counts a case of the finding with this name. The first case creates the finding, which shows the
// operations in `by` that are not null. Returns the finding if it is new, and otherwise null.
HistoryFinding* add_case(std::vector<HistoryFinding>& findings, const std::string& name,
                         const Phrase& sentence, const RecordedHistory& history,
                         const std::vector<const RecordedOperation*>& by);

// Warns that a successful read had no value to check.
void warn_of_empty_read(HistoryWarnings& warnings, const RecordedOperation& read);

// "read [1 2]", "add 3 (failed)"; of a long value the end.
std::string worded(const RecordedHistory& history, const RecordedOperation& operation);
// "line 7, process 2: read [1 2]"
Phrase named(const RecordedHistory& history, const RecordedOperation& operation);

}  // namespace netsplit::check
