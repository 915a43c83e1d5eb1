#include "core/run/trace/trace.h"

#include <algorithm>
#include <utility>

namespace netsplit {
namespace {

// The first index in [low, high) for which `after` holds; events are ordered by step and by time.
template <class After>
EventIndex first_where(EventIndex low, EventIndex high, After after) {
  while (low < high) {
    const EventIndex middle = low + (high - low) / 2;
    if (after(middle)) {
      high = middle;
    } else {
      low = middle + 1;
    }
  }
  return low;
}

}  // namespace

std::vector<std::uint32_t> Trace::vector_stamp(EventIndex index) const {
  std::vector<std::uint32_t> stamp(static_cast<std::size_t>(width_));
  for (std::int32_t i = 0; i < width_; ++i) {
    stamp[static_cast<std::size_t>(i)] = vectors_[index * width_ + i];
  }
  return stamp;
}

bool Trace::happened_before(EventIndex a, EventIndex b) const {
  if (a >= b) return false;  // causes are recorded before their effects
  if (!events_[a].stamped() || !events_[b].stamped()) return false;
  if (width_ > 0) {
    const std::int64_t at = events_[a].node.value;
    return vectors_[a * width_ + at] <= vectors_[b * width_ + at];
  }
  std::vector<EventIndex> open{b};
  std::vector<bool> visited(static_cast<std::size_t>(b - a + 1));
  while (!open.empty()) {
    const EventIndex event = open.back();
    open.pop_back();
    if (event == a) return true;
    // Nothing before `a` can lead to it, and what was let go is before all that is kept.
    if (event < a || event < first()) continue;
    if (visited[static_cast<std::size_t>(event - a)]) continue;
    visited[static_cast<std::size_t>(event - a)] = true;
    if (events_[event].cause >= a) open.push_back(events_[event].cause);
    if (events_[event].previous >= a) open.push_back(events_[event].previous);
  }
  return false;
}

EventIndex Trace::first_after(Time time_us) const {
  return first_where(first(), size(), [&](EventIndex i) { return events_[i].at_us > time_us; });
}

EventIndex Trace::first_after_step(std::uint64_t step) const {
  return first_where(first(), size(), [&](EventIndex i) { return events_[i].step > step; });
}

void Trace::stamp(std::span<const std::uint32_t> vector) {
  static constexpr std::array<std::uint32_t, vector_nodes_max> no_stamp{};
  vectors_.append(vector.empty() ? std::span(no_stamp).first(static_cast<std::size_t>(width_))
                                 : vector.first(static_cast<std::size_t>(width_)));
  payload_bytes_ += std::ssize(back().payload);
  if (size() - first() > events_max_) release_before(size() - events_max_ + events_max_ / 8);
}

// A quarter of the events go at once, so that whatever indexes the trace seldom has to adapt.
void Trace::limit_bytes(std::int64_t bytes_max) {
  if (bytes() > bytes_max) release_before(first() + (size() - first()) / 4);
}

void Trace::release_before(EventIndex index) {
  const EventIndex new_first = std::max(first(), events_.chunk_start(index));
  payload_bytes_ -= payload_bytes_of(first(), new_first);
  events_.release_before(new_first);
  vectors_.release_before(new_first * width_);
  output_.erase(output_.begin(), output_.lower_bound(new_first));
}

std::int64_t Trace::payload_bytes_of(EventIndex from, EventIndex to) const {
  std::int64_t bytes = 0;
  for (EventIndex i = from; i < to; ++i) bytes += std::ssize(events_[i].payload);
  return bytes;
}

std::string_view Trace::output(EventIndex index) const {
  const auto found = output_.find(index);
  return found == output_.end() ? std::string_view() : found->second;
}

void Trace::set_output(EventIndex index, std::string lines) { output_[index] = std::move(lines); }

void Trace::truncate(std::int64_t new_size) {
  output_.erase(output_.lower_bound(new_size), output_.end());
  payload_bytes_ -= payload_bytes_of(std::max(first(), new_size), size());
  // Before all that is kept: nothing is left, and what comes next keeps its number.
  if (new_size < first()) {
    events_.restart_at(new_size);
    vectors_.restart_at(new_size * width_);
    return;
  }
  events_.truncate(new_size);
  vectors_.truncate(new_size * width_);
}

}  // namespace netsplit
