// Echoes: each answer is what was asked (Maelstrom's workload of this name).
#include "core/history/workloads/workload_judge.h"

namespace netsplit::check {

Result<WorkloadJudgement> judge_echo(const RecordedHistory& history) {
  WorkloadJudgement judgement;
  std::size_t answered = 0;
  for (const RecordedOperation& one : history.operations) {
    if (history.function_of(one) != "echo" || one.outcome != Outcome::ok) continue;
    ++answered;
    const Result<Datum> asked = history.value(one.asked, one.line);
    if (!asked) return asked.failure();
    const Result<Datum> answer = history.value(one.answered, one.answer_line);
    if (!answer) return answer.failure();
    const Datum* const inner = answer.value().find("echo");  // Maelstrom shows the whole message
    const std::string echo = written(inner != nullptr ? *inner : answer.value());
    if (one.begins_unseen || echo == written(asked.value())) continue;
    add_case(judgement.violations, "wrong-echo",
             phrase("The response does not echo the request {}.", {shown(asked.value())}), history,
             {&one});
  }
  judgement.facts.push_back(phrase("Echo requests completed: {}.", {answered}));
  return judgement;
}

}  // namespace netsplit::check
