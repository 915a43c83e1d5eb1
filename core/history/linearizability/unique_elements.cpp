// An answer fits unless
// - nobody had begun to put the element in, or somebody else took it;
// - another element was in before this one's put began, and nobody has begun to take that one;
// - the queue is said to be empty, and at each moment until the answer some element was surely in.
//
// What is put into a queue and never taken, or taken by an answer that does not fit, stays there:
// all that is put in later is stuck behind it.
#include "core/history/linearizability/unique_elements.h"

#include <algorithm>
#include <map>
#include <queue>
#include <utility>

namespace netsplit::check {
namespace {

constexpr std::int64_t endless = INT64_MAX;
using Moments = std::pair<std::int64_t, std::int64_t>;

struct QueueElement {
  std::int32_t put = -1;  // places in the part
  std::int32_t take = -1;
  std::int64_t put_begin = endless;
  std::int64_t put_end = endless;
  std::int64_t take_begin = endless;
  std::int64_t take_end = endless;
  bool taken_twice = false;

  // It was in by then, whoever put it there.
  std::int64_t in() const { return std::min(put_end, take_end); }
};

// The queue was said to be empty, and could be at this moment.
struct EmptyMoment {
  std::int64_t moment;
  std::int32_t operation;
};

class QueueJudge {
 public:
  QueueJudge(const History& history, const std::vector<std::int32_t>& part)
      : history_(history), part_(part) {}

  std::optional<PartRuling> run();

 private:
  const HistoryOperation& operation(std::int32_t i) const {
    return history_.operations[static_cast<std::size_t>(part_[static_cast<std::size_t>(i)])];
  }
  QueueElement& element(std::int64_t value) {
    const auto [at, fresh] = places_.try_emplace(value, elements_.size());
    if (fresh) elements_.emplace_back();
    return elements_[at->second];
  }
  std::size_t place_of(const QueueElement& one) const {
    return static_cast<std::size_t>(&one - elements_.data());
  }
  bool find_elements();
  bool take(std::int32_t i);
  void give_to_unknown_takers();
  void prepare();
  bool fits(std::int32_t i);
  bool is_behind_another(const QueueElement& one, std::int64_t answered) const;
  std::int64_t first_chance_to_be_empty(std::int64_t from) const;
  bool add_order(std::vector<std::int32_t>& order) const;
  bool add_stretch(std::vector<const QueueElement*> elements, std::vector<bool>& placed,
                   std::vector<std::int32_t>& order) const;

  const History& history_;
  const std::vector<std::int32_t>& part_;
  std::map<std::int64_t, std::size_t> places_;  // of elements, by value
  std::vector<QueueElement> elements_;
  std::vector<std::int32_t> answers_;
  std::vector<std::int32_t> unknown_takers_;
  // By when an element was in: when the last one was begun to be taken, of those until here.
  std::vector<Moments> taken_by_;
  std::vector<Moments> filled_;  // while the queue was surely not empty
  std::int64_t stuck_since_ = endless;
  std::vector<EmptyMoment> empty_;
};

// False when somebody else took the element too, and might have been the one who did.
bool QueueJudge::take(std::int32_t i) {
  const HistoryOperation& one = operation(i);
  QueueElement& taken = element(one.result);
  if (taken.take >= 0) {
    taken.taken_twice = true;
    return taken.take_end < one.completed;
  }
  taken.take = i;
  taken.take_begin = one.invoked;
  taken.take_end = one.completed;
  return true;
}

bool QueueJudge::find_elements() {
  for (std::int32_t i = 0; i < static_cast<std::int32_t>(part_.size()); ++i) {
    const HistoryOperation& one = operation(i);
    const bool answered = one.outcome == Outcome::ok;
    if (one.verb == Verb::enqueue) {
      QueueElement& put = element(one.argument);
      if (put.put >= 0) return false;
      put.put = i;
      put.put_begin = one.invoked;
      if (answered) put.put_end = one.completed;
    } else if (!answered) {
      unknown_takers_.push_back(i);
    } else {
      answers_.push_back(i);
      if (one.result != nothing && !take(i)) return false;
    }
  }
  std::stable_sort(answers_.begin(), answers_.end(), [&](std::int32_t a, std::int32_t b) {
    return operation(a).completed < operation(b).completed;
  });
  return true;
}

// Who takes something and gets no answer may have what is missing: first what others are soonest
// known to have stood behind.
void QueueJudge::give_to_unknown_takers() {
  if (unknown_takers_.empty()) return;
  std::vector<Moments> taken;  // when put, and when taken
  for (const QueueElement& one : elements_) {
    if (one.take >= 0) taken.emplace_back(one.put_begin, one.take_end);
  }
  std::sort(taken.begin(), taken.end());
  for (std::size_t i = taken.size(); i-- > 1;)
    taken[i - 1].second = std::min(taken[i - 1].second, taken[i].second);
  struct Missing {
    std::int64_t until;
    std::int64_t since;
    QueueElement* element;
  };
  std::vector<Missing> missing;
  for (QueueElement& one : elements_) {
    if (one.take >= 0 || one.put_end == endless) continue;
    const auto behind =
        std::upper_bound(taken.begin(), taken.end(), std::pair{one.put_end, endless});
    missing.push_back({behind == taken.end() ? endless : behind->second, one.put_end, &one});
  }
  std::sort(missing.begin(), missing.end(), [](const Missing& a, const Missing& b) {
    return std::pair(a.until, a.since) < std::pair(b.until, b.since);
  });
  for (std::size_t i = 0; i < std::min(missing.size(), unknown_takers_.size()); ++i) {
    QueueElement& one = *missing[i].element;
    one.take = unknown_takers_[i];
    one.take_begin = operation(one.take).invoked;
  }
}

void QueueJudge::prepare() {
  for (const QueueElement& one : elements_) {
    if (one.put_end != endless) taken_by_.emplace_back(one.put_end, one.take_begin);
  }
  std::sort(taken_by_.begin(), taken_by_.end());
  for (const auto& [from, to] : taken_by_) {
    if (from >= to) continue;
    if (filled_.empty() || from >= filled_.back().second) filled_.emplace_back(from, to);
    filled_.back().second = std::max(filled_.back().second, to);
  }
  for (std::size_t i = 1; i < taken_by_.size(); ++i)
    taken_by_[i].second = std::max(taken_by_[i].second, taken_by_[i - 1].second);
}

bool QueueJudge::is_behind_another(const QueueElement& one, std::int64_t answered) const {
  if (stuck_since_ < one.put_begin) return true;
  const auto at =
      std::lower_bound(taken_by_.begin(), taken_by_.end(), std::pair{one.put_begin, INT64_MIN});
  return at != taken_by_.begin() && std::prev(at)->second > answered;
}

std::int64_t QueueJudge::first_chance_to_be_empty(std::int64_t from) const {
  const auto after = std::lower_bound(filled_.begin(), filled_.end(), std::pair{from, INT64_MIN});
  return after == filled_.begin() ? from : std::max(from, std::prev(after)->second);
}

bool QueueJudge::fits(std::int32_t i) {
  const HistoryOperation& one = operation(i);
  if (one.result == nothing) {
    const std::int64_t moment = first_chance_to_be_empty(one.invoked);
    if (moment > std::min(one.completed, stuck_since_)) return false;
    empty_.push_back({moment, i});
    return true;
  }
  QueueElement& taken = element(one.result);
  if (taken.take != i) return false;
  if (taken.put_begin <= one.completed && !is_behind_another(taken, one.completed)) return true;
  taken.take = -1;
  taken.take_begin = taken.take_end = endless;
  stuck_since_ = std::min(stuck_since_, taken.put_end);
  return false;
}

// Appends an order of what was put in between two moments at which the queue was empty. Next comes
// an element that no other one must precede, neither when it is put in nor when it is taken.
bool QueueJudge::add_stretch(std::vector<const QueueElement*> elements, std::vector<bool>& placed,
                             std::vector<std::int32_t>& order) const {
  const auto take_begin = [](const QueueElement* one) {
    return std::max(one->take_begin, one->put_begin);
  };
  const auto later = [&](const QueueElement* a, const QueueElement* b) {
    return std::pair(take_begin(a), a->in()) > std::pair(take_begin(b), b->in());
  };
  std::priority_queue<const QueueElement*, std::vector<const QueueElement*>, decltype(later)> next(
      later);
  std::vector<const QueueElement*> by_in = elements;
  std::sort(by_in.begin(), by_in.end(),
            [](const QueueElement* a, const QueueElement* b) { return a->in() < b->in(); });
  std::sort(elements.begin(), elements.end(), [](const QueueElement* a, const QueueElement* b) {
    return a->put_begin < b->put_begin;
  });
  struct Step {
    std::int64_t moment;
    bool takes;
    std::int32_t operation;
  };
  std::vector<Step> steps;
  std::int64_t put = INT64_MIN;
  std::int64_t taken = INT64_MIN;
  std::size_t begun = 0;
  for (std::size_t first_in = 0; first_in < by_in.size();) {
    if (placed[place_of(*by_in[first_in])]) {
      ++first_in;
      continue;
    }
    for (; begun < elements.size() && elements[begun]->put_begin <= by_in[first_in]->in(); ++begun)
      next.push(elements[begun]);
    const QueueElement& one = *next.top();
    next.pop();
    placed[place_of(one)] = true;
    put = std::max(put, one.put_begin);
    if (put > one.in()) return false;
    steps.push_back({put, false, one.put});
    if (one.take < 0) continue;
    taken = std::max({taken, put, one.take_begin});
    if (taken > one.take_end) return false;
    steps.push_back({taken, true, one.take});
  }
  std::stable_sort(steps.begin(), steps.end(), [](const Step& a, const Step& b) {
    return std::pair(a.moment, a.takes) < std::pair(b.moment, b.takes);
  });
  for (const Step& step : steps) order.push_back(step.operation);
  return true;
}

bool QueueJudge::add_order(std::vector<std::int32_t>& order) const {
  std::vector<EmptyMoment> moments = empty_;
  std::stable_sort(moments.begin(), moments.end(),
                   [](const EmptyMoment& a, const EmptyMoment& b) { return a.moment < b.moment; });
  std::vector<const QueueElement*> elements;
  for (const QueueElement& one : elements_) {
    if (one.in() != endless) elements.push_back(&one);
  }
  std::sort(elements.begin(), elements.end(),
            [](const QueueElement* a, const QueueElement* b) { return a->in() < b->in(); });
  std::vector<bool> placed(elements_.size(), false);
  std::size_t at = 0;
  for (std::size_t i = 0; i <= moments.size(); ++i) {
    std::vector<const QueueElement*> stretch;
    for (; at < elements.size() && (i == moments.size() || elements[at]->in() < moments[i].moment);
         ++at)
      stretch.push_back(elements[at]);
    if (!stretch.empty() && !add_stretch(std::move(stretch), placed, order)) return false;
    if (i < moments.size()) order.push_back(moments[i].operation);
  }
  // What nobody has seen the effect of was not needed.
  while (!order.empty() && operation(order.back()).outcome != Outcome::ok) order.pop_back();
  return true;
}

std::optional<PartRuling> QueueJudge::run() {
  if (!find_elements()) return std::nullopt;
  give_to_unknown_takers();
  prepare();
  PartRuling ruling;
  for (const std::int32_t i : answers_) {
    if (fits(i)) continue;
    // Who took it instead, or what else was taken without an answer, is for the search to find out.
    const bool is_doubtful = operation(i).result != nothing &&
                             element(operation(i).result).taken_twice &&
                             element(operation(i).result).take < 0;
    if (!unknown_takers_.empty() || is_doubtful) return std::nullopt;
    ruling.misfits.push_back(part_[static_cast<std::size_t>(i)]);
  }
  std::vector<std::int32_t> order;
  if (!add_order(order)) return std::nullopt;
  for (const std::int32_t i : order) ruling.order.push_back(part_[static_cast<std::size_t>(i)]);
  ruling.ruling = ruling.misfits.empty() ? Ruling::linearizable : Ruling::not_linearizable;
  return ruling;
}

}  // namespace

std::optional<PartRuling> judge_unique_elements(const History& history,
                                                const std::vector<std::int32_t>& part) {
  return QueueJudge(history, part).run();
}

}  // namespace netsplit::check
