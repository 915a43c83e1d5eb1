// What order there is, and how often an event takes effect.
#pragma once

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "core/protocols/partitioned_log/consumer.h"
#include "core/protocols/partitioned_log/partition.h"
#include "core/sim/view.h"

namespace netsplit::partitioned_log {

inline Phrase status_phrase(Status status) { return supplied(text_of(status)); }

// Where the effects are: of several the first, since it is the one that consumers ask.
template <class P>
std::pair<NodeId, const Tracking*> tracking_of(const View<P>& view) {
  std::pair<NodeId, const Tracking*> found{nobody, nullptr};
  view.template for_each<Tracking>([&](NodeId id, const Tracking& one) {
    if (found.second == nullptr) found = {id, &one};
  });
  return found;
}
// The events that took effect, in that order.
template <class P>
const std::vector<Event>& effects(const View<P>& view) {
  static const std::vector<Event> none;
  const Tracking* tracking = tracking_of(view).second;
  return tracking == nullptr ? none : tracking->disk.notes.entries;
}

using OrderedId = std::pair<NodeId, std::uint32_t>;
inline OrderedId ordered(EventId id) { return {id.producer, id.number}; }

// A number for each event.
using PerEvent = std::map<OrderedId, std::int64_t>;

inline PerEvent counts_by_id(std::span<const Event> events) {
  PerEvent counts;
  for (const Event& event : events) ++counts[ordered(event.id)];
  return counts;
}

// Looks at each effect only once, because the list of effects only grows.
struct EffectIndex {
  std::size_t count = 0;
  std::map<NodeId, std::size_t> sizes;  // of each node's list
  std::set<OrderedId> ids;
  std::map<std::pair<std::int64_t, NodeId>, std::uint32_t> newest;  // by parcel and producer
  bool has_repeat = false;
  bool has_reordering = false;

  template <class P>
  const EffectIndex& follow(const View<P>& view) {
    bool has_changed = false;
    view.template for_each_changed<Tracking>([&](NodeId id, const Tracking& one) {
      const std::size_t size = one.disk.notes.entries.size();
      has_changed |= std::exchange(sizes[id], size) != size;
    });
    if (!has_changed) return *this;
    const std::vector<Event>& events = effects(view);
    for (; count < events.size(); ++count) {
      const auto& [status, parcel, stamp_us, id] = events[count];
      has_repeat |= !ids.insert(ordered(id)).second;
      has_reordering |= id.number < std::exchange(newest[{parcel, id.producer}], id.number);
    }
    return *this;
  }
};

// Always: no event takes effect twice.
template <class P>
Verdict once(const View<P>& view) {
  const auto has_repeat = [&](EffectIndex& index) { return index.follow(view).has_repeat; };
  if (!view.template suspects<EffectIndex>(has_repeat)) return holds();
  const std::vector<Event>& notes = effects(view);
  const PerEvent counts = counts_by_id(notes);
  for (const Event& note : notes) {
    if (counts.at(ordered(note.id)) > 1)
      return violated(phrase("The event \"parcel {}: {}\" was applied twice.",
                             {note.parcel, status_phrase(note.status)}),
                      {tracking_of(view).first});
  }
  return holds();
}

// Always: of one key, a producer's events take effect in the order in which it published them.
template <class P>
Verdict in_order(const View<P>& view) {
  const auto is_reordered = [&](EffectIndex& index) { return index.follow(view).has_reordering; };
  if (!view.template suspects<EffectIndex>(is_reordered)) return holds();
  const std::vector<Event>& notes = effects(view);
  std::map<std::pair<std::int64_t, NodeId>, const Event*> newest;
  for (const Event& note : notes) {
    const Event*& before = newest[{note.parcel, note.id.producer}];
    if (before != nullptr && note.id.number < before->id.number)
      return violated(phrase("The event \"parcel {}: {}\" was applied after \"parcel {}: {}\", "
                             "which {} published later.",
                             {note.parcel, status_phrase(note.status), before->parcel,
                              status_phrase(before->status), view.name(note.id.producer)}),
                      {tracking_of(view).first});
    before = &note;
  }
  return holds();
}

// Finally: each key has the status published last, in true time, as the operations began; of
// several producers that published at the same moment, that of any.
template <class P>
Verdict latest(const View<P>& view) {
  std::map<std::int64_t, std::vector<OperationRecord>> last;
  for (std::int64_t i = view.history().first(); i < view.history().size(); ++i) {
    const OperationRecord& record = view.history()[i];
    std::vector<OperationRecord>& known = last[record.operation.key];
    std::erase_if(known, [&](const OperationRecord& one) {
      return one.invoked_us < record.invoked_us || one.client == record.client;
    });
    known.push_back(record);
  }
  const auto [tracking, state] = tracking_of(view);
  if (state == nullptr) return holds();
  const std::map<std::int64_t, Event>& latest = state->disk.latest;
  for (const auto& [parcel, records] : last) {
    const auto at = latest.find(parcel);
    const auto is_shown = [&](const OperationRecord& record) {
      return at != latest.end() &&
             at->second.status == static_cast<Status>(record.operation.argument);
    };
    if (std::any_of(records.begin(), records.end(), is_shown)) continue;
    const OperationRecord& record = records.back();
    const Phrase published = status_phrase(static_cast<Status>(record.operation.argument));
    return violated(at == latest.end()
                        ? phrase("Parcel {} has no status, but {} last published \"{}\".",
                                 {parcel, view.name(record.client), published})
                        : phrase("Parcel {} has the status \"{}\", but {} last published \"{}\".",
                                 {parcel, status_phrase(at->second.status),
                                  view.name(record.client), published}),
                    {tracking, record.client});
  }
  return holds();
}

// Finally: every event that was published has taken effect.
template <class P>
Verdict all_applied(const View<P>& view) {
  const PerEvent applied = counts_by_id(effects(view));
  for (std::int64_t i = view.history().first(); i < view.history().size(); ++i) {
    const OperationRecord& record = view.history()[i];
    const EventId id{record.client, record.number};
    if (!applied.contains(ordered(id)))
      return violated(phrase("The event \"parcel {}: {}\" has not been applied.",
                             {record.operation.key,
                              status_phrase(static_cast<Status>(record.operation.argument))}),
                      {id.producer});
  }
  return holds();
}

template <class P>
std::int64_t repeats(const View<P>& view) {
  return view.template sum<Tracking>([](const Tracking& one) { return one.disk.repeats; });
}

template <class P>
std::int64_t fullest_partition(const View<P>& view) {
  std::int64_t most = 0;
  view.template for_each<Partition>(
      [&](NodeId, const Partition& one) { most = std::max(most, one.disk.log.last().value); });
  return most;
}

template <class P>
std::int64_t names_kept(const View<P>& view) {
  return view.params().dedupe ? static_cast<std::int64_t>(effects(view).size()) : 0;
}

}  // namespace netsplit::partitioned_log
