#include "core/history/time_order.h"

#include <algorithm>
#include <cstddef>
#include <tuple>

namespace netsplit::check {

bool order_by_time(RecordedHistory& history, const std::vector<RecordedTime>& times) {
  if (std::is_sorted(times.begin(), times.end())) return false;
  struct Moment {
    RecordedTime time;
    bool completes;  // at equal times invocations come first, so those operations overlap
    std::int64_t* place;
  };
  std::vector<Moment> moments;
  const auto add = [&](std::int64_t& place, bool completes) {
    moments.push_back({times[static_cast<std::size_t>(place - 1)], completes, &place});
    return moments.back().time;
  };
  std::vector<RecordedTime> latest(history.clients.size());
  for (RecordedOperation& operation : history.operations) {
    if (operation.begins_unseen) return false;
    const RecordedTime invoked = add(operation.invoked, false);
    const RecordedTime completed =
        operation.completed > 0 ? add(operation.completed, true) : invoked;
    RecordedTime& last = latest[static_cast<std::size_t>(operation.client)];
    if (invoked == RecordedTime{} || invoked < last || completed < invoked) return false;
    last = completed;
  }
  for (RecordedFault& fault : history.faults) {
    if (add(fault.at, false) == RecordedTime{}) return false;
  }
  std::stable_sort(moments.begin(), moments.end(), [](const Moment& a, const Moment& b) {
    return std::tie(a.time, a.completes) < std::tie(b.time, b.completes);
  });
  std::int64_t place = 0;
  for (const Moment& moment : moments) *moment.place = ++place;
  std::sort(history.operations.begin(), history.operations.end(),
            [](const auto& a, const auto& b) { return a.invoked < b.invoked; });
  std::sort(history.faults.begin(), history.faults.end(),
            [](const auto& a, const auto& b) { return a.at < b.at; });
  return true;
}

}  // namespace netsplit::check
