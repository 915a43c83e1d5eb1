#include "core/programs/maelstrom/set_statistics.h"

#include <algorithm>
#include <map>

namespace netsplit::maelstrom {
namespace {

constexpr std::size_t no_read = SIZE_MAX;

struct ElementHistory {
  std::size_t addition = 0;
  Time known_us = never_us;
  std::size_t last_present = no_read, last_absent = no_read;
  std::vector<std::size_t> final_misses;
};

void note_read(std::map<std::int64_t, ElementHistory>& elements, const Journal& journal,
               std::size_t index) {
  const ClientOperation& read = journal.operations[index];
  const Result<Value> seen = check::EdnReader(read.result, "a read").datum();
  if (!seen) return;  // the checker reports it
  for (const Value& item : seen.value().items) {
    const auto found = elements.find(item.integer);
    if (item.kind != Value::Kind::integer || found == elements.end()) continue;
    found->second.last_present = index;
    found->second.known_us = std::min(found->second.known_us, read.completed_us);
  }
  for (auto& [value, element] : elements) {
    if (element.last_present == index || element.known_us >= read.invoked_us) continue;
    element.last_absent = index;
    if (read.invocation.final) element.final_misses.push_back(index);
  }
}

}  // namespace

SetStatistics set_statistics(const Journal& journal) {
  std::map<std::int64_t, ElementHistory> elements;
  for (std::size_t i = 0; i < journal.operations.size(); ++i) {
    const ClientOperation& operation = journal.operations[i];
    if (operation.invocation.function == "read") continue;
    ElementHistory& element = elements[operation.invocation.value.integer];
    element.addition = i;
    if (operation.outcome == Outcome::ok) element.known_us = operation.completed_us;
  }
  for (std::size_t i = 0; i < journal.operations.size(); ++i) {
    const ClientOperation& operation = journal.operations[i];
    if (operation.invocation.function == "read" && operation.outcome == Outcome::ok)
      note_read(elements, journal, i);
  }

  SetStatistics statistics;
  statistics.attempt_count = std::ssize(elements);
  for (const auto& [value, element] : elements) {
    const bool was_missed = element.last_absent != no_read;
    const bool was_read = element.last_present != no_read;
    if (!element.final_misses.empty()) {
      statistics.lost.push_back({value, element.addition, element.final_misses});
    } else if (was_missed && (!was_read || element.last_absent > element.last_present)) {
      statistics.lost.push_back({value, element.addition, {element.last_absent}});
    } else if (!was_read) {
      ++statistics.never_read_count;
    } else {
      const Time missed_us = was_missed ? journal.operations[element.last_absent].invoked_us : 0;
      statistics.stable_latencies_us.push_back(std::max<Time>(missed_us - element.known_us, 0));
      if (statistics.stable_latencies_us.back() > 0) ++statistics.stale_count;
    }
  }
  std::sort(statistics.stable_latencies_us.begin(), statistics.stable_latencies_us.end());
  return statistics;
}

Time quantile_of(const std::vector<Time>& sorted, std::int64_t percent) {
  const std::int64_t count = std::ssize(sorted);
  return sorted[static_cast<std::size_t>(std::min(count - 1, count * percent / 100))];
}

}  // namespace netsplit::maelstrom
