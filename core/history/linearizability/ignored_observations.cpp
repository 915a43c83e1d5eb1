#include "core/history/linearizability/ignored_observations.h"

#include <algorithm>
#include <map>

namespace netsplit::check {

Phrase difference_from_maelstrom(const History& history, const JudgeLimits& limits) {
  const auto is_ignored = [](const HistoryOperation& one) {
    return one.observation != Observation::none;
  };
  if (std::none_of(history.operations.begin(), history.operations.end(), is_ignored)) return {};
  History lenient = history;
  bool has_nil_reads = false;
  for (HistoryOperation& one : lenient.operations) {
    if (is_ignored(one)) one.outcome = Outcome::failed;
    has_nil_reads = has_nil_reads || one.observation == Observation::nil_read;
  }
  if (judge(lenient, limits).ruling != Ruling::linearizable) return {};
  if (has_nil_reads) {
    return phrase(
        "The history is linearizable if reads of nil and failed operations are ignored. Maelstrom "
        "ignores them and would pass this run.");
  }
  return phrase(
      "The history is linearizable if the errors key-does-not-exist and precondition-failed are "
      "ignored. Maelstrom ignores these errors and would pass this run.");
}

void warn_of_ignored_reads(const History& history, HistoryWarnings& warnings) {
  std::map<std::int64_t, std::int64_t> written_at;  // by key: when the first write completed
  const auto access = [&](const HistoryOperation& one, bool writes, std::int64_t key,
                          std::int64_t value) {
    if (writes) {
      std::int64_t& first = written_at.try_emplace(key, one.completed).first->second;
      first = std::min(first, one.completed);
    } else if (value == unsaid && written_at.contains(key) && written_at[key] < one.invoked) {
      warnings.add(phrase(
          "The read on line {} returned nil after a write had completed, and was ignored. With "
          "--starts-empty, nil means that there is no value.",
          {one.line}));
    }
  };
  for (const HistoryOperation& one : history.operations) {
    if (one.outcome != Outcome::ok) continue;
    if (one.verb == Verb::transact) {
      for (const RegisterStep& step : history.transactions[static_cast<std::size_t>(one.argument)])
        access(one, step.writes, step.key, step.value);
    } else if (one.verb == Verb::read || one.verb == Verb::write || one.verb == Verb::append) {
      access(one, one.verb != Verb::read, one.key, one.result);
    }
  }
}

}  // namespace netsplit::check
