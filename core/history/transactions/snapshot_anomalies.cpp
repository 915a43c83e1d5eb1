#include "core/history/transactions/snapshot_anomalies.h"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace netsplit::check {
namespace {

HistoryFinding finding_about(const TransactionHistory& history, const char* name, Phrase sentence,
                             const std::vector<std::int32_t>& transactions) {
  HistoryFinding finding{name, std::move(sentence), {}, {}, 1};
  for (const std::int32_t i : transactions) {
    const std::int64_t line = history.transaction(i).line;
    if (std::find(finding.lines.begin(), finding.lines.end(), line) != finding.lines.end())
      continue;
    finding.steps.push_back(history.named(i));
    finding.lines.push_back(line);
  }
  return finding;
}

// The part that wrote the version which this read saw; -1 if there is none.
std::int32_t source_of(const TransactionHistory& history, const WriteTable& writes,
                       const TransactionPart& read) {
  if (read.writes || (history.lists && read.count == 0)) return -1;
  return writes.find(read.key, history.lists ? history.list(read)[read.count - 1] : read.value);
}

// Whether the read certainly saw a version from before the write, which is a part of `writer`.
bool misses(const TransactionHistory& history, const TransactionPart& read,
            const Transaction& writer, const TransactionPart& write) {
  if (history.lists) {
    const auto end = std::make_reverse_iterator(history.list(read));
    return std::find(std::make_reverse_iterator(history.list(read) + read.count), end,
                     write.value) == end;
  }
  // A register's version is older when it is the initial one, or when the writer read it first.
  return read.value == nothing ||
         std::any_of(history.begin_of(writer), &write, [&](const TransactionPart& earlier) {
           return !earlier.writes && earlier.key == read.key && earlier.value == read.value;
         });
}

// A read of `reader` that misses a write of `writer`; null if there is none.
const TransactionPart* missed_read(const TransactionHistory& history, const Transaction& reader,
                                   const Transaction& writer) {
  for (const TransactionPart* write = history.begin_of(writer); write != history.end_of(writer);
       ++write) {
    if (!write->writes) continue;
    const TransactionPart* first =
        std::find_if(history.begin_of(reader), history.end_of(reader),
                     [&](const TransactionPart& part) { return part.key == write->key; });
    if (first != history.end_of(reader) && !first->writes &&
        misses(history, *first, writer, *write))
      return first;
  }
  return nullptr;
}

// A write and the reads of it: the transaction that ended first, and the one that began last.
struct VersionSpan {
  std::int32_t write = -1;
  std::int32_t ended_first = -1;
  std::int32_t began_last = -1;
};

// By key. A version that no acknowledged transaction wrote or read is left out.
std::map<std::int32_t, std::vector<VersionSpan>> version_spans(const TransactionHistory& history,
                                                               const WriteTable& writes) {
  std::map<std::int32_t, VersionSpan> by_write;
  for (std::int32_t i = 0; i < static_cast<std::int32_t>(history.parts.size()); ++i) {
    const std::int32_t by = writes.transaction_of(i);
    const std::int32_t write =
        history.part(i).writes ? i : source_of(history, writes, history.part(i));
    if (write < 0 || !history.happened(by) || history.failed(writes.transaction_of(write)))
      continue;
    VersionSpan& span =
        by_write.try_emplace(write, VersionSpan{write, by, writes.transaction_of(write)})
            .first->second;
    if (history.transaction(by).completed < history.transaction(span.ended_first).completed)
      span.ended_first = by;
    if (history.transaction(by).invoked > history.transaction(span.began_last).invoked)
      span.began_last = by;
  }
  std::map<std::int32_t, std::vector<VersionSpan>> by_key;
  for (const auto& [write, span] : by_write) by_key[history.part(write).key].push_back(span);
  return by_key;
}

}  // namespace

std::optional<HistoryFinding> find_fractured_read(const TransactionHistory& history,
                                                  const WriteTable& writes) {
  for (std::int32_t i = 0; i < static_cast<std::int32_t>(history.parts.size()); ++i) {
    const std::int32_t source = source_of(history, writes, history.part(i));
    if (source < 0) continue;
    const std::int32_t reader = writes.transaction_of(i);
    const std::int32_t writer = writes.transaction_of(source);
    if (writer == reader || history.failed(writer)) continue;
    const TransactionPart* missed =
        missed_read(history, history.transaction(reader), history.transaction(writer));
    // On one key this is an intermediate or a non-repeatable read, which have their own names.
    if (missed == nullptr || missed->key == history.part(i).key) continue;
    return finding_about(
        history, "fractured-read",
        phrase("A transaction observed another transaction's write to key {} but not its write to "
               "key {}.",
               {history.key_name(history.part(i).key), history.key_name(missed->key)}),
        {reader, writer});
  }
  return std::nullopt;
}

// The test of Gibbons and Korach, "Testing Shared Memories" (1997), key by key.
std::optional<HistoryFinding> find_version_conflict(const TransactionHistory& history,
                                                    const WriteTable& writes) {
  if (history.lists) return std::nullopt;
  const auto ended = [&](const VersionSpan& span) {
    return history.transaction(span.ended_first).completed;
  };
  const auto began = [&](const VersionSpan& span) {
    return history.transaction(span.began_last).invoked;
  };
  for (auto& [key, spans] : version_spans(history, writes)) {
    std::stable_sort(spans.begin(), spans.end(),
                     [&](const auto& a, const auto& b) { return ended(a) < ended(b); });
    std::vector<const VersionSpan*> latest;  // of the first 1, 2, … spans, the one that began last
    for (const VersionSpan& span : spans) {
      const auto earlier = std::partition_point(spans.begin(), spans.begin() + std::ssize(latest),
                                                [&](const VersionSpan& other) {
                                                  return ended(other) < began(span);
                                                }) -
                           spans.begin();
      const VersionSpan* other =
          earlier > 0 ? latest[static_cast<std::size_t>(earlier - 1)] : nullptr;
      if (other != nullptr && ended(span) < began(*other)) {
        return finding_about(
            history, "cyclic-versions-realtime",
            phrase("The writes to key {} have no valid order: in real time, {} and {} each "
                   "overwrote the other.",
                   {history.key_name(key), history.name_of(history.part(other->write).value),
                    history.name_of(history.part(span.write).value)}),
            {other->ended_first, span.began_last, span.ended_first, other->began_last});
      }
      latest.push_back(latest.empty() || began(span) > began(*latest.back()) ? &span
                                                                             : latest.back());
    }
  }
  return std::nullopt;
}

}  // namespace netsplit::check
