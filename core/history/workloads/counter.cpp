// A counter. A read must be the sum of all additions that were over when it began and of some of
// those that had begun when it ended (jepsen.checker/counter, and Maelstrom's pn-counter). Where
// some reads are marked as final, the others may be late.
#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/history/workloads/workload_judge.h"

namespace netsplit::check {
namespace {

// Sums of what was added up to a moment.
class Sums {
 public:
  void add(std::int64_t at, std::int64_t value) { entries_.emplace_back(at, value); }
  void seal() {
    std::sort(entries_.begin(), entries_.end());
    for (std::size_t i = 1; i < entries_.size(); ++i) entries_[i].second += entries_[i - 1].second;
  }
  std::int64_t before(std::int64_t moment) const {
    const auto at = std::lower_bound(entries_.begin(), entries_.end(),
                                     std::pair<std::int64_t, std::int64_t>{moment, INT64_MIN});
    return at == entries_.begin() ? 0 : std::prev(at)->second;
  }

 private:
  std::vector<std::pair<std::int64_t, std::int64_t>> entries_;
};

// Of additions above and below zero: those that have begun, and those that are over.
struct Count {
  Sums begun[2];
  Sums over[2];
  std::vector<std::pair<const RecordedOperation*, std::int64_t>> changes;  // with their amounts
  bool only_ones = true;  // then every number between the bounds is a possible sum
};

class CounterJudge {
 public:
  explicit CounterJudge(const RecordedHistory& history)
      : history_(history), keyed_(values_name_keys(history)) {}
  Result<WorkloadJudgement> run();

 private:
  Status take_change(const RecordedOperation& one, int direction);
  Status look_at_read(const RecordedOperation& read);
  bool is_possible_sum(const Count& count, const RecordedOperation& read, std::int64_t sum);

  const RecordedHistory& history_;
  bool keyed_;
  bool has_final_ = false;
  // The work left for subset sums, for other reads and for final ones. After that, bounds decide.
  std::array<std::int64_t, 2> budgets_{20'000'000, 20'000'000};
  std::map<std::string, Count> counts_;  // by key
  WorkloadJudgement judgement_;
};

Status CounterJudge::take_change(const RecordedOperation& one, int direction) {
  const Result<KeyedValue> value = keyed_value(history_, one, one.asked, one.line, keyed_);
  if (!value) return value.failure();
  const Datum& asked = value.value().value;
  constexpr std::int64_t largest = std::int64_t{1} << 40;
  // Who increments says by how much, or means one.
  const bool by_one = asked.kind == Datum::Kind::nil && history_.function_of(one) != "add";
  const std::int64_t added = direction * (by_one ? 1 : asked.integer);
  if ((asked.kind != Datum::Kind::integer && !by_one) || added > largest || added < -largest) {
    return history_.fault(
        one.line, "expected an integer increment between -2^40 and 2^40, found " + shown(asked));
  }
  Count& count = counts_[value.value().key];
  count.changes.emplace_back(&one, added);
  count.only_ones = count.only_ones && added >= -1 && added <= 1;
  count.begun[added < 0 ? 1 : 0].add(one.invoked, added);
  if (one.outcome == Outcome::ok) count.over[added < 0 ? 1 : 0].add(one.completed, added);
  return Done{};
}

bool CounterJudge::is_possible_sum(const Count& count, const RecordedOperation& read,
                                   std::int64_t sum) {
  constexpr std::size_t sums_max = 100'000;
  std::int64_t& budget = budgets_[read.final ? 1 : 0];
  if (count.only_ones || budget < 0) return true;
  std::set<std::int64_t> optional{0};
  for (const auto& [change, amount] : count.changes) {
    if (change->invoked >= read.completed) break;
    --budget;
    if (change->outcome == Outcome::ok && change->completed < read.invoked) {
      sum -= amount;
      continue;
    }
    budget -= 10 * std::ssize(optional);
    if (budget < 0 || optional.size() > sums_max) return true;
    for (const std::int64_t known : std::vector(optional.begin(), optional.end()))
      optional.insert(known + amount);
  }
  return optional.contains(sum);
}

Status CounterJudge::look_at_read(const RecordedOperation& read) {
  const Result<KeyedValue> value =
      keyed_value(history_, read, read.answered, read.answer_line, keyed_);
  if (!value) return value.failure();
  const Datum& answer = value.value().value;
  if (answer.kind == Datum::Kind::nil) {
    warn_of_empty_read(judgement_.warnings, read);
    return Done{};
  }
  if (read.final || !has_final_) judgement_.untested = {};
  if (answer.kind != Datum::Kind::integer) {
    return history_.fault(read.answer_line,
                          "expected a counter read to return an integer, found " + shown(answer));
  }
  const Count& count = counts_[value.value().key];
  const std::int64_t least =
      count.over[0].before(read.invoked) + count.begun[1].before(read.completed);
  const std::int64_t most =
      count.begun[0].before(read.completed) + count.over[1].before(read.invoked);
  const bool within = answer.integer >= least && answer.integer <= most;
  if (within && is_possible_sum(count, read, answer.integer)) return Done{};
  const bool may_be_late = has_final_ && !read.final;
  // A stale read misses additions, but it cannot contain more than have begun.
  const std::int64_t lowest = count.begun[1].before(read.completed);
  const std::int64_t highest = count.begun[0].before(read.completed);
  if (may_be_late && (answer.integer < lowest || answer.integer > highest)) {
    add_case(judgement_.violations, "impossible-sum",
             phrase("A read returned {}, but even a stale read must be between {} and {}.",
                    {answer.integer, lowest, highest}),
             history_, {&read});
    return Done{};
  }
  const Phrase sentence =
      within ? phrase("A read returned {}, but no combination of the increments has that sum.",
                      {answer.integer})
      : least == most
          ? phrase("A read returned {}, but the counter was {}.", {answer.integer, least})
          : phrase("A read returned {}, but the counter was between {} and {}.",
                   {answer.integer, least, most});
  add_case(may_be_late ? judgement_.delays : judgement_.violations,
           may_be_late ? "stale" : "wrong-sum", sentence, history_, {&read});
  return Done{};
}

Result<WorkloadJudgement> CounterJudge::run() {
  for (const RecordedOperation& one : history_.operations) {
    has_final_ = has_final_ || one.final;
    const int direction = direction_of_count(history_.function_of(one));
    if (direction == 0 || one.outcome == Outcome::failed) continue;
    const Status taken = take_change(one, direction);
    if (!taken) return taken.failure();
  }
  for (auto& [key, count] : counts_) {
    for (Sums* sums : {&count.begun[0], &count.begun[1], &count.over[0], &count.over[1]})
      sums->seal();
  }
  judgement_.untested =
      has_final_ ? phrase("no final read succeeded") : phrase("no read succeeded");
  for (const RecordedOperation& one : history_.operations) {
    if (history_.function_of(one) != "read" || one.outcome != Outcome::ok) continue;
    const Status looked = look_at_read(one);
    if (!looked) return looked.failure();
  }
  if (!has_final_ && !judgement_.violations.empty()) {
    judgement_.facts.push_back(
        phrase("No read is marked :final? true, so stale reads count as violations."));
    judgement_.facts.push_back(
        phrase("To check an eventually consistent counter, use history.edn: history.txt and log "
               "files do not record which reads are final."));
  }
  return std::move(judgement_);
}

}  // namespace

Result<WorkloadJudgement> judge_counter(const RecordedHistory& history) {
  return CounterJudge(history).run();
}

}  // namespace netsplit::check
