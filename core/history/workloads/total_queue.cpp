// A queue that promises no order: what was put in comes out (jepsen.checker/total-queue).
#include <map>
#include <string>

#include "core/history/workloads/workload_judge.h"

namespace netsplit::check {
namespace {

struct Entry {
  const RecordedOperation* enqueued = nullptr;  // the first that tried
  std::int64_t attempts = 0;
  std::int64_t additions = 0;  // that are known to have happened
  std::int64_t taken = 0;
};

}  // namespace

Result<WorkloadJudgement> judge_total_queue(const RecordedHistory& history) {
  WorkloadJudgement judgement;
  std::map<std::string, Entry> elements;
  for (const RecordedOperation& one : history.operations) {
    if (history.function_of(one) != "enqueue") continue;
    const Result<Datum> value = history.value(one.asked, one.line);
    if (!value) return value.failure();
    Entry& element = elements[written(value.value())];
    if (element.attempts++ == 0) element.enqueued = &one;
    element.additions += one.outcome == Outcome::ok ? 1 : 0;
  }
  bool drained = false;
  const auto take = [&](const Datum& value, const RecordedOperation& by) {
    const std::string name = written(value);
    Entry& element = elements[name];
    ++element.taken;
    if (element.attempts > 0) return;
    add_case(judgement.violations, "unexpected",
             phrase("Element {} was dequeued but never enqueued.", {name}), history, {&by});
  };
  for (const RecordedOperation& one : history.operations) {
    const std::string& function = history.function_of(one);
    if (one.outcome != Outcome::ok || (function != "dequeue" && function != "drain")) continue;
    const Result<Datum> value = history.value(one.answered, one.answer_line);
    if (!value) return value.failure();
    if (function == "drain") {
      drained = true;
      for (const Datum& each : value.value().items) take(each, one);
    } else if (value.value().kind != Datum::Kind::nil) {
      take(value.value(), one);
    }
  }
  std::uint64_t left = 0;
  std::uint64_t again = 0;
  for (const auto& [name, element] : elements) {
    if (element.attempts > 0 && element.taken > element.attempts) ++again;
    if (element.taken >= element.additions) continue;
    ++left;
    add_case(judgement.violations, "lost",
             phrase("Element {} was enqueued but never dequeued.", {name}), history,
             {element.enqueued});
  }
  if (!drained && left > 0)
    judgement.facts.push_back(
        phrase("The history has no :drain, so elements still queued count as lost."));
  if (again > 0)
    judgement.facts.push_back(
        phrase("Elements dequeued more often than they were enqueued: {}.", {again}));
  return judgement;
}

}  // namespace netsplit::check
