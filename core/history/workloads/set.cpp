// A set, or a broadcast, that is read whole. An element is there for certain once its addition was
// answered or a read has shown it. It is lost when the last read that looked does not show it;
// stale when reads missed it and later ones did not (jepsen.checker/set-full). One that somebody
// removes is judged by whether each read could see it or miss it.
#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "core/history/workloads/workload_judge.h"

namespace netsplit::check {
namespace {

struct Element {
  std::int32_t added = -1;         // the operation that added it
  std::int64_t known = INT64_MAX;  // since when it is there for certain
  std::int32_t last_present = -1;  // reads, by when they began
  std::int32_t last_absent = -1;
  std::int32_t first_absent = -1;  // after it was known
  std::int32_t seen_in = -1;       // the last read that was looked at
  bool failed = false;
  // Of one that somebody removes: who did, and who added it.
  std::vector<std::int32_t> removals;
  std::vector<std::int32_t> additions;
  std::int32_t last_read = -1;  // by when they began
  bool last_is_wrong = false;
  bool last_shows_it = false;
  std::int32_t first_wrong = -1;
};

// The elements of one set; there are several where values are [key value].
using Elements = std::map<std::string, Element>;

class SetJudge {
 public:
  explicit SetJudge(const RecordedHistory& history)
      : history_(history), keyed_(values_name_keys(history)) {}
  Result<WorkloadJudgement> run();

 private:
  const RecordedOperation& operation(std::int32_t i) const {
    return history_.operations[static_cast<std::size_t>(i)];
  }
  Status take_changes();
  Status look_at_read(std::int32_t reader);
  bool may_show(const Element& element, const RecordedOperation& read) const;
  bool may_miss(const Element& element, const RecordedOperation& read) const;
  void look_at_removed(Element& element, std::int32_t reader) const;
  void judge(const Phrase& name, const Element& element);
  void judge_removed(const Phrase& name, const Element& element);

  const RecordedHistory& history_;
  bool keyed_;
  std::map<std::string, Elements> sets_;
  WorkloadJudgement judgement_;
  std::uint64_t never_read_ = 0;
  std::uint64_t added_ = 0;
};

Status SetJudge::take_changes() {
  for (std::int32_t i = 0; i < static_cast<std::int32_t>(history_.operations.size()); ++i) {
    const RecordedOperation& one = operation(i);
    const std::string& function = history_.function_of(one);
    const bool adds = function == "add" || function == "broadcast" || function == "write";
    const bool removes = function == "remove" || function == "delete";
    if (!adds && !removes) continue;
    // Some are only told by the answer what it was that they added.
    const Span span = one.asked.empty() ? one.answered : one.asked;
    const Result<KeyedValue> element = keyed_value(history_, one, span, one.line, keyed_);
    if (!element) return element.failure();
    Element& known = sets_[element.value().key][written(element.value().value)];
    if (one.outcome != Outcome::failed) (adds ? known.additions : known.removals).push_back(i);
    if (removes) continue;
    if (known.added < 0 || known.failed) known.added = i;
    known.failed = known.additions.empty();
    if (one.outcome == Outcome::ok) known.known = std::min(known.known, one.completed);
    ++added_;
  }
  return Done{};
}

Status SetJudge::look_at_read(std::int32_t reader) {
  const RecordedOperation& read = operation(reader);
  const Result<KeyedValue> answer =
      keyed_value(history_, read, read.answered, read.answer_line, keyed_);
  if (!answer) return answer.failure();
  const Datum& seen = answer.value().value;
  if (seen.kind != Datum::Kind::list && seen.kind != Datum::Kind::set &&
      seen.kind != Datum::Kind::nil) {
    return history_.fault(
        read.answer_line,
        "expected a set read to return a list or set of elements, found " + shown(seen));
  }
  Elements& elements = sets_[answer.value().key];
  for (const Datum& item : seen.items) {
    const std::string name = written(item);
    const auto at = elements.find(name);
    if (at == elements.end() || at->second.added < 0) {
      add_case(judgement_.violations, "unexpected",
               phrase("A read returned {}, which no operation added.", {name}), history_, {&read});
      continue;
    }
    Element& element = at->second;
    const RecordedOperation& addition = operation(element.added);
    if (element.failed) {
      add_case(judgement_.violations, "failed-addition",
               phrase("A read returned {}, but every attempt to add it failed.", {name}), history_,
               {&addition, &read});
    } else if (addition.invoked > read.completed) {
      add_case(judgement_.violations, "future-read",
               phrase("A read returned {} before its add was invoked.", {name}), history_,
               {&read, &addition});
    }
    if (element.seen_in == reader) {
      add_case(judgement_.violations, "duplicated",
               phrase("A single read returned {} more than once.", {name}), history_, {&read});
    }
    element.seen_in = reader;
    element.known = std::min(element.known, read.completed);
    if (element.last_present < 0 || operation(element.last_present).invoked < read.invoked)
      element.last_present = reader;
  }
  for (auto& [name, element] : elements) {
    if (!element.removals.empty()) look_at_removed(element, reader);
    if (element.seen_in == reader || element.failed) continue;
    if (element.last_absent < 0 || operation(element.last_absent).invoked < read.invoked)
      element.last_absent = reader;
    if (element.first_absent < 0 && element.known < read.invoked) element.first_absent = reader;
  }
  return Done{};
}

// Somebody had begun to add it, and nobody had removed it since.
bool SetJudge::may_show(const Element& element, const RecordedOperation& read) const {
  return std::any_of(element.additions.begin(), element.additions.end(), [&](std::int32_t a) {
    const RecordedOperation& addition = operation(a);
    return addition.invoked < read.completed &&
           std::none_of(element.removals.begin(), element.removals.end(), [&](std::int32_t r) {
             const RecordedOperation& removal = operation(r);
             return addition.outcome == Outcome::ok && removal.outcome == Outcome::ok &&
                    addition.completed < removal.invoked && removal.completed < read.invoked;
           });
  });
}

// Of each addition that was over, somebody may have removed it since.
bool SetJudge::may_miss(const Element& element, const RecordedOperation& read) const {
  return std::all_of(element.additions.begin(), element.additions.end(), [&](std::int32_t a) {
    const RecordedOperation& addition = operation(a);
    return addition.outcome != Outcome::ok || addition.completed > read.invoked ||
           std::any_of(element.removals.begin(), element.removals.end(), [&](std::int32_t r) {
             const RecordedOperation& removal = operation(r);
             return removal.invoked < read.completed &&
                    (removal.outcome != Outcome::ok || removal.completed > addition.invoked);
           });
  });
}

void SetJudge::look_at_removed(Element& element, std::int32_t reader) const {
  const RecordedOperation& read = operation(reader);
  const bool shows = element.seen_in == reader;
  const bool wrong = shows ? !may_show(element, read) : !may_miss(element, read);
  if (wrong && element.first_wrong < 0) element.first_wrong = reader;
  if (element.last_read >= 0 && operation(element.last_read).invoked > read.invoked) return;
  element.last_read = reader;
  element.last_is_wrong = wrong;
  element.last_shows_it = shows;
}

void SetJudge::judge_removed(const Phrase& name, const Element& element) {
  if (element.first_wrong < 0 || element.additions.empty()) return;
  const std::int32_t change =
      element.last_is_wrong && element.last_shows_it ? element.removals.back() : element.added;
  const std::int32_t reader = element.last_is_wrong ? element.last_read : element.first_wrong;
  const std::vector<const RecordedOperation*> by{&operation(change), &operation(reader)};
  if (!element.last_is_wrong) {
    add_case(judgement_.delays, "stale",
             phrase("A read missed a completed add or remove of {}. The last read is up to date.",
                    {name}),
             history_, by);
  } else if (element.last_shows_it) {
    add_case(judgement_.violations, "not-removed",
             phrase("Element {} was removed, but the last read still contains it.", {name}),
             history_, by);
  } else {
    add_case(judgement_.violations, "lost",
             phrase("Element {} was added, but the last read does not contain it.", {name}),
             history_, by);
  }
}

void SetJudge::judge(const Phrase& name, const Element& element) {
  if (!element.removals.empty()) return judge_removed(name, element);
  if (element.failed || element.known == INT64_MAX) return;
  const auto begun = [&](std::int32_t i) { return i < 0 ? -1 : operation(i).invoked; };
  const RecordedOperation& addition = operation(element.added);
  const bool missed = begun(element.last_absent) > element.known;
  if (missed && begun(element.last_absent) > begun(element.last_present)) {
    const RecordedOperation& last = operation(element.last_absent);
    HistoryFinding* first_case =
        add_case(judgement_.violations, "lost",
                 phrase("Element {} was added, but the last read does not contain it.", {name}),
                 history_, {&addition, &last});
    if (first_case != nullptr && element.last_present >= 0) {
      first_case->steps.insert(first_case->steps.begin() + 1,
                               named(history_, operation(element.last_present)));
    }
  } else if (missed) {
    const RecordedOperation& first = operation(element.first_absent);
    add_case(judgement_.delays, "stale",
             phrase("A read missed {}, which was added before the read was invoked. A later read "
                    "contains it.",
                    {name}),
             history_, {&addition, &first});
  } else if (element.last_present < 0) {
    ++never_read_;
  }
}

Result<WorkloadJudgement> SetJudge::run() {
  const Status taken = take_changes();
  if (!taken) return taken.failure();
  // By their answers, so that what an earlier read has shown is known to the later one.
  std::vector<std::int32_t> reads;
  for (std::int32_t i = 0; i < static_cast<std::int32_t>(history_.operations.size()); ++i) {
    const RecordedOperation& one = operation(i);
    if (history_.function_of(one) == "read" && one.outcome == Outcome::ok) reads.push_back(i);
  }
  std::stable_sort(reads.begin(), reads.end(), [&](std::int32_t a, std::int32_t b) {
    return operation(a).completed < operation(b).completed;
  });
  for (const std::int32_t i : reads) {
    const Status looked = look_at_read(i);
    if (!looked) return looked.failure();
  }
  judgement_.untested = phrase("no read returned any element");
  for (const auto& [key, elements] : sets_) {
    for (const auto& [name, element] : elements) {
      judge(!key.empty() ? phrase("{} (key {})", {name, key}) : Phrase(name), element);
      if (element.last_present >= 0 || element.last_read >= 0) judgement_.untested = {};
    }
  }
  judgement_.facts.push_back(
      phrase("The history has {} and {}.",
             {plural(added_, "{} attempt to add an element", "{} attempts to add an element"),
              plural(reads.size(), "{} successful read", "{} successful reads")}));
  if (never_read_ > 0) {
    judgement_.facts.push_back(plural(
        never_read_, "{} element was not checked, because no successful read followed its add.",
        "{} elements were not checked, because no successful read followed their adds."));
  }
  return std::move(judgement_);
}

}  // namespace

Result<WorkloadJudgement> judge_set(const RecordedHistory& history) {
  return SetJudge(history).run();
}

}  // namespace netsplit::check
