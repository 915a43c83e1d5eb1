// A value's write and its reads are a *cluster*, and an order puts the clusters one after the
// other. Cluster A must come before B when one of A's operations was over before one of B's began:
// when the first end in A is before the last begin in B. There is an order exactly when no two
// clusters must each come before the other, and no value is read before its write began.
//
// The answers are gone through in the order they came, so that the first one that makes this false
// is found; its operation is left out.
#include "core/history/linearizability/unique_writes.h"

#include <algorithm>
#include <numeric>

namespace netsplit::check {
namespace {

constexpr std::int64_t before_all = INT64_MIN;  // before everything
constexpr std::int64_t never = INT64_MAX;

// The least of some numbers, each at its place, from a place on.
class LeastFrom {
 public:
  explicit LeastFrom(std::size_t size) {
    while (leaves_ < size) leaves_ *= 2;
    least_.assign(leaves_ * 2, never);
  }
  void set(std::size_t place, std::int64_t number) {
    std::size_t at = place + leaves_;
    least_[at] = number;
    for (at /= 2; at > 0; at /= 2) {
      const std::int64_t now = std::min(least_[at * 2], least_[at * 2 + 1]);
      if (least_[at] == now) break;
      least_[at] = now;
    }
  }
  std::int64_t from(std::size_t place) const {
    if (place >= leaves_) return never;
    std::size_t at = place + leaves_;
    std::int64_t least = least_[at];
    for (; at > 1; at /= 2) {
      if (at % 2 == 0) least = std::min(least, least_[at + 1]);
    }
    return least;
  }

 private:
  std::size_t leaves_ = 1;
  std::vector<std::int64_t> least_;
};

struct Cluster {
  std::int32_t write = -1;         // a place in the part; -1: the first value, or never written
  std::int64_t first_end = never;  // while `never`: it need not have happened
  std::int32_t last_begun = -1;    // the operation that began last
  std::int64_t last_begin = before_all;
};

class ClusterJudge {
 public:
  ClusterJudge(const History& history, const std::vector<std::int32_t>& part,
               const SequentialObject& object)
      : history_(history), part_(part), object_(object), ends_(part.size()) {}

  // False when the part is of another kind.
  bool find_clusters();
  PartRuling run();

 private:
  const HistoryOperation& operation(std::int32_t i) const {
    return history_.operations[static_cast<std::size_t>(part_[static_cast<std::size_t>(i)])];
  }
  const StepOperation& step(std::int32_t i) const {
    return object_.operations()[static_cast<std::size_t>(i)];
  }
  Cluster& cluster_of(std::int32_t i) {
    return clusters_[static_cast<std::size_t>(cluster_[static_cast<std::size_t>(i)])];
  }
  bool answer(std::int32_t i);
  std::size_t first_begun_after(std::int64_t moment) const;
  std::vector<std::int32_t> order();
  void place_what_fits_anywhere(std::vector<std::int32_t>& order) const;

  const History& history_;
  const std::vector<std::int32_t>& part_;
  const SequentialObject& object_;
  std::vector<Cluster> clusters_;
  std::vector<std::int32_t> cluster_;  // by operation; -1: it fits anywhere
  std::vector<bool> left_out_;
  LeastFrom ends_;  // of clusters, at the place of the operation that began last
};

bool ClusterJudge::find_clusters() {
  if (object_.largest_value() < 0) return false;
  for (const StepOperation& one : object_.operations()) {
    if (one.kind != StepKind::read && one.kind != StepKind::write && one.kind != StepKind::any)
      return false;
  }
  const auto count = static_cast<std::int32_t>(part_.size());
  clusters_.resize(static_cast<std::size_t>(object_.largest_value()) + 1);
  // The first value was there before everything. 0 stands for values that nobody looks at.
  Cluster& first = clusters_[static_cast<std::size_t>(object_.initial())];
  if (object_.initial() != 0) first.first_end = before_all;
  cluster_.assign(part_.size(), -1);
  for (std::int32_t i = 0; i < count; ++i) {
    const StepOperation& one = step(i);
    if (one.kind == StepKind::any) continue;
    std::int64_t number = one.a;
    if (one.kind == StepKind::write) {
      if (number == 0) {
        number = static_cast<std::int64_t>(clusters_.size());
        clusters_.emplace_back();
      }
      Cluster& written = clusters_[static_cast<std::size_t>(number)];
      if (written.write >= 0 || written.first_end == before_all) return false;
      written.write = i;
    }
    cluster_[static_cast<std::size_t>(i)] = static_cast<std::int32_t>(number);
  }
  return true;
}

std::size_t ClusterJudge::first_begun_after(std::int64_t moment) const {
  const auto at =
      std::upper_bound(part_.begin(), part_.end(), moment, [&](std::int64_t time, std::int32_t i) {
        return time < history_.operations[static_cast<std::size_t>(i)].invoked;
      });
  return static_cast<std::size_t>(at - part_.begin());
}

// Takes an answer into account; false, and nothing changed, when it does not fit.
bool ClusterJudge::answer(std::int32_t i) {
  const HistoryOperation& one = operation(i);
  Cluster& cluster = cluster_of(i);
  const bool was_there_at_first = cluster.first_end == before_all;
  if (!was_there_at_first &&
      (cluster.write < 0 || operation(cluster.write).invoked > one.completed))
    return false;
  Cluster next = cluster;
  if (next.first_end == never) {
    next.first_end = one.completed;
    next.last_begun = cluster.write;
    next.last_begin = operation(cluster.write).invoked;
  }
  if (next.last_begun < 0 || one.invoked > next.last_begin) {
    next.last_begun = i;
    next.last_begin = one.invoked;
  }
  const bool changed = next.last_begun != cluster.last_begun || next.first_end != cluster.first_end;
  if (!changed) return true;
  if (cluster.last_begun >= 0) ends_.set(static_cast<std::size_t>(cluster.last_begun), never);
  // Does another one have to come after it, and before it too?
  const std::size_t after = next.first_end == before_all ? 0 : first_begun_after(next.first_end);
  const bool fits = ends_.from(after) >= next.last_begin;
  if (fits) cluster = next;
  if (cluster.last_begun >= 0)
    ends_.set(static_cast<std::size_t>(cluster.last_begun), cluster.first_end);
  return fits;
}

std::vector<std::int32_t> ClusterJudge::order() {
  std::vector<std::int32_t> by_end;
  for (std::size_t i = 0; i < clusters_.size(); ++i) {
    if (clusters_[i].last_begun >= 0) by_end.push_back(static_cast<std::int32_t>(i));
  }
  const auto at = [&](std::int32_t i) -> const Cluster& {
    return clusters_[static_cast<std::size_t>(i)];
  };
  std::vector<std::int32_t> by_begin = by_end;
  std::sort(by_end.begin(), by_end.end(), [&](std::int32_t a, std::int32_t b) {
    return std::pair(at(a).first_end, a) < std::pair(at(b).first_end, b);
  });
  std::sort(by_begin.begin(), by_begin.end(), [&](std::int32_t a, std::int32_t b) {
    return std::pair(at(a).last_begin, a) < std::pair(at(b).last_begin, b);
  });
  // Next comes whoever ends before all others begin, or else whoever begins first: nobody has to
  // come before that one.
  std::vector<std::int32_t> places(clusters_.size(), -1);
  std::int32_t placed = 0;
  std::size_t end = 0;
  std::size_t begin = 0;
  while (placed < static_cast<std::int32_t>(by_end.size())) {
    const auto is_placed = [&](std::int32_t i) { return places[static_cast<std::size_t>(i)] >= 0; };
    while (is_placed(by_end[end])) ++end;
    while (is_placed(by_begin[begin])) ++begin;
    const bool ends_first = at(by_end[end]).first_end < at(by_begin[begin]).last_begin;
    places[static_cast<std::size_t>(ends_first ? by_end[end] : by_begin[begin])] = placed++;
  }
  // Within a cluster the write, and then reads as they began.
  std::vector<std::int32_t> operations;
  for (std::int32_t i = 0; i < static_cast<std::int32_t>(part_.size()); ++i) {
    const std::int32_t cluster = cluster_[static_cast<std::size_t>(i)];
    if (cluster >= 0 && !left_out_[static_cast<std::size_t>(i)] && at(cluster).last_begun >= 0)
      operations.push_back(i);
  }
  std::stable_sort(operations.begin(), operations.end(), [&](std::int32_t a, std::int32_t b) {
    const auto place = [&](std::int32_t i) {
      return std::pair(places[static_cast<std::size_t>(cluster_[static_cast<std::size_t>(i)])],
                       step(i).kind != StepKind::write);
    };
    return place(a) < place(b);
  });
  place_what_fits_anywhere(operations);
  return operations;
}

// Each goes behind all that were over when it began.
void ClusterJudge::place_what_fits_anywhere(std::vector<std::int32_t>& order) const {
  std::vector<std::int32_t> others;
  for (std::int32_t i = 0; i < static_cast<std::int32_t>(part_.size()); ++i) {
    if (cluster_[static_cast<std::size_t>(i)] < 0) others.push_back(i);
  }
  if (others.empty()) return;
  std::vector<std::pair<std::int64_t, std::size_t>> ends;  // and behind which place that is
  for (std::size_t place = 0; place < order.size(); ++place) {
    const HistoryOperation& one = operation(order[place]);
    if (one.outcome == Outcome::ok) ends.emplace_back(one.completed, place + 1);
  }
  std::sort(ends.begin(), ends.end());
  std::vector<std::int32_t> merged;
  std::size_t taken = 0;
  std::size_t over = 0;
  std::size_t behind = 0;
  for (const std::int32_t i : others) {
    for (; over < ends.size() && ends[over].first < operation(i).invoked; ++over)
      behind = std::max(behind, ends[over].second);
    for (; taken < behind; ++taken) merged.push_back(order[taken]);
    merged.push_back(i);
  }
  merged.insert(merged.end(), order.begin() + static_cast<std::ptrdiff_t>(taken), order.end());
  order.swap(merged);
}

PartRuling ClusterJudge::run() {
  PartRuling ruling;
  left_out_.assign(part_.size(), false);
  for (const std::int32_t i : responses_of(history_, part_)) {
    if (cluster_[static_cast<std::size_t>(i)] < 0 || answer(i)) continue;
    left_out_[static_cast<std::size_t>(i)] = true;
    ruling.misfits.push_back(part_[static_cast<std::size_t>(i)]);
  }
  for (const std::int32_t i : order()) ruling.order.push_back(part_[static_cast<std::size_t>(i)]);
  ruling.ruling = ruling.misfits.empty() ? Ruling::linearizable : Ruling::not_linearizable;
  return ruling;
}

}  // namespace

std::optional<PartRuling> judge_unique_writes(const History& history,
                                              const std::vector<std::int32_t>& part,
                                              const SequentialObject& object) {
  ClusterJudge judge(history, part, object);
  if (!judge.find_clusters()) return std::nullopt;
  return judge.run();
}

}  // namespace netsplit::check
