// A bank. Transfers move money between accounts, so each read of all of them has the same total,
// and none is below zero (jepsen.tests.bank).
#include <optional>
#include <string>

#include "core/history/workloads/workload_judge.h"

namespace netsplit::check {

Result<WorkloadJudgement> judge_bank(const RecordedHistory& history) {
  WorkloadJudgement judgement;
  std::optional<std::int64_t> total;
  const RecordedOperation* first = nullptr;
  for (const RecordedOperation& one : history.operations) {
    if (history.function_of(one) != "read" || one.outcome != Outcome::ok) continue;
    const Result<Datum> value = history.value(one.answered, one.answer_line);
    if (!value) return value.failure();
    const Datum& accounts = value.value();
    if (accounts.kind == Datum::Kind::nil) {
      warn_of_empty_read(judgement.warnings, one);
      continue;
    }
    if (accounts.kind != Datum::Kind::map) {
      return history.fault(
          one.answer_line,
          "expected a bank read to return a map from accounts to balances, found " +
              shown(accounts));
    }
    std::int64_t sum = 0;
    for (std::size_t i = 0; i + 1 < accounts.items.size(); i += 2) {
      const Datum& balance = accounts.items[i + 1];
      constexpr std::int64_t largest = std::int64_t{1} << 40;
      if (balance.kind != Datum::Kind::integer || balance.integer > largest ||
          balance.integer < -largest) {
        add_case(judgement.violations, "no-balance",
                 phrase("A read returned {} for account {}, which is not a valid balance.",
                        {shown(balance), written(accounts.items[i])}),
                 history, {&one});
        continue;
      }
      sum += balance.integer;
      if (balance.integer < 0) {
        add_case(judgement.violations, "negative-balance",
                 phrase("A read returned the negative balance {} for account {}.",
                        {balance.integer, written(accounts.items[i])}),
                 history, {&one});
      }
    }
    if (!total) {
      total = sum;
      first = &one;
    } else if (sum != *total) {
      add_case(
          judgement.violations, "wrong-total",
          phrase("The balances total {} in one read, but {} in the first read.", {sum, *total}),
          history, {first, &one});
    }
  }
  if (total)
    judgement.facts.push_back(phrase("The balances in the first read total {}.", {*total}));
  if (!total) judgement.untested = phrase("no read succeeded");
  return judgement;
}

}  // namespace netsplit::check
