// Identifiers: none may be given twice (jepsen.checker/unique-ids).
#include <map>
#include <string>

#include "core/history/workloads/workload_judge.h"

namespace netsplit::check {

Result<WorkloadJudgement> judge_unique_ids(const RecordedHistory& history) {
  WorkloadJudgement judgement;
  std::map<std::string, const RecordedOperation*> given;
  for (const RecordedOperation& one : history.operations) {
    if (history.function_of(one) != "generate" || one.outcome != Outcome::ok) continue;
    const Result<Datum> value = history.value(one.answered, one.answer_line);
    if (!value) return value.failure();
    const auto [at, fresh] = given.try_emplace(written(value.value()), &one);
    if (fresh) continue;
    add_case(judgement.violations, "duplicated",
             phrase("The ID {} was generated more than once.", {at->first}), history,
             {at->second, &one});
  }
  judgement.facts.push_back(phrase("Unique IDs generated: {}.", {given.size()}));
  return judgement;
}

}  // namespace netsplit::check
