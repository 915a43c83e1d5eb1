#include "core/history/transactions/read_anomalies.h"

#include <algorithm>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

namespace netsplit::check {
namespace {

Phrase aborted_read(const std::string& value, const std::string& key) {
  return phrase(
      "A transaction read {} from key {}, but the writer of that value aborted (aborted read).",
      {value, key});
}

Phrase intermediate_read(const std::string& key) {
  return phrase(
      "A transaction read key {} between two writes of another transaction (intermediate read).",
      {key});
}

class ReadJudge {
 public:
  ReadJudge(const TransactionHistory& history, const WriteTable& writes)
      : history_(history), writes_(writes), longest_(longest_reads(history)) {}

  ReadAnomalies run();

 private:
  void found(const char* name, const Phrase& sentence, const std::vector<std::int32_t>& of);
  void look_into_transactions();
  void look_into_lists();
  void look_at_elements(std::int32_t part);
  void found_garbage(ValueCode value, std::int32_t key, std::int32_t reader);
  void found_internal(std::int32_t key, std::int32_t reader, bool misses_own_write);
  void look_at_read(std::int32_t reader, std::int32_t part, std::int32_t longest,
                    std::uint32_t first_failed);
  void look_into_registers();
  void look_for_lost_updates();

  const TransactionHistory& history_;
  const WriteTable& writes_;
  std::vector<std::int32_t> longest_;  // by key
  ReadAnomalies anomalies_;
};

// One finding for each name; the first case is shown.
void ReadJudge::found(const char* name, const Phrase& sentence,
                      const std::vector<std::int32_t>& of) {
  for (HistoryFinding& known : anomalies_.findings) {
    if (known.name != name) continue;
    ++known.count;
    return;
  }
  HistoryFinding made;
  made.name = name;
  made.sentence = sentence;
  for (const std::int32_t i : of) {
    made.steps.push_back(history_.named(i));
    made.lines.push_back(history_.transaction(i).line);
  }
  anomalies_.findings.push_back(std::move(made));
}

void ReadJudge::found_garbage(ValueCode value, std::int32_t key, std::int32_t reader) {
  const std::vector<Phrase> what{history_.name_of(value), history_.key_name(key)};
  found(
      "garbage-read",
      history_.lists
          ? phrase("A transaction read {} from key {}, but no transaction appended that value.",
                   what)
          : phrase("A transaction read {} from key {}, but no transaction wrote that value.", what),
      {reader});
}

void ReadJudge::found_internal(std::int32_t key, std::int32_t reader, bool misses_own_write) {
  found("internal",
        phrase("A transaction's read of key {} contradicts its own earlier reads or writes.",
               {history_.key_name(key)}),
        {reader});
  if (misses_own_write && anomalies_.missed_own_write == 0)
    anomalies_.missed_own_write = history_.transaction(reader).line;
}

// Reads that contradict what the same transaction read or wrote.
void ReadJudge::look_into_transactions() {
  for (std::int32_t i = 0; i < static_cast<std::int32_t>(history_.transactions.size()); ++i) {
    const Transaction& one = history_.transaction(i);
    if (one.outcome != Outcome::ok) continue;
    const TransactionPart* const begin = history_.begin_of(one);
    for (const TransactionPart* read = begin; read != history_.end_of(one); ++read) {
      if (read->writes) continue;
      // What was appended since the last read of the key, and that read.
      std::vector<ValueCode> since;
      const TransactionPart* last = nullptr;
      for (const TransactionPart* at = read; at != begin && last == nullptr;) {
        --at;
        if (at->key != read->key) continue;
        if (at->writes) {
          since.insert(since.begin(), at->value);
          if (!history_.lists) break;
        } else {
          last = at;
        }
      }
      if (!history_.lists) {
        const bool differs = !since.empty() ? since.back() != read->value
                                            : last != nullptr && last->value != read->value;
        if (differs) found_internal(read->key, i, !since.empty());
        continue;
      }
      const ValueCode* const seen = history_.list(*read);
      const std::size_t own = since.size();
      const bool ends =
          read->count >= own && std::equal(since.begin(), since.end(), seen + (read->count - own));
      const bool begins =
          last == nullptr || (read->count == last->count + own &&
                              std::equal(seen, seen + last->count, history_.list(*last)));
      if (!ends || !begins) {
        const bool has_own =
            own == 0 || std::find(seen, seen + read->count, since.back()) != seen + read->count;
        found_internal(read->key, i, !has_own);
      }
      for (const TransactionPart* later = read + 1; later != history_.end_of(one); ++later) {
        if (!later->writes || later->key != read->key) continue;
        if (std::find(seen, seen + read->count, later->value) == seen + read->count) continue;
        found("future-read",
              phrase("A transaction read an element before appending that element itself."), {i});
      }
    }
  }
}

void ReadJudge::look_at_read(std::int32_t reader, std::int32_t part_number,
                             std::int32_t longest_part, std::uint32_t first_failed) {
  const TransactionPart& read = history_.part(part_number);
  const TransactionPart& longest = history_.part(longest_part);
  const std::string& key = history_.key_name(read.key);
  const bool fits =
      std::equal(history_.list(read), history_.list(read) + read.count, history_.list(longest));
  if (!fits) {
    look_at_elements(part_number);
    found("incompatible-order",
          phrase("Two reads of key {} disagree on the version order: neither list is a prefix of "
                 "the other.",
                 {key}),
          {reader, writes_.transaction_of(longest_part)});
  }
  for (std::uint32_t i = fits ? first_failed : 0; i < read.count; ++i) {
    const std::int32_t writer = writes_.find(read.key, history_.list(read)[i]);
    if (writer < 0) continue;
    const std::int32_t by = writes_.transaction_of(writer);
    if (!history_.failed(by)) continue;
    found("G1a", aborted_read(history_.name_of(history_.list(read)[i]), key), {reader, by});
    break;
  }
  const std::int32_t last = writes_.find(read.key, history_.list(read)[read.count - 1]);
  if (last < 0 || writes_.transaction_of(last) == reader) return;
  const std::int32_t by = writes_.transaction_of(last);
  const TransactionPart* const end = history_.end_of(history_.transaction(by));
  for (const TransactionPart* at = &history_.part(last) + 1; at != end; ++at) {
    if (!at->writes || at->key != read.key) continue;
    found("G1b", intermediate_read(key), {reader, by});
    break;
  }
}

// A read of a list must hold only elements that were appended, and each of them once.
void ReadJudge::look_at_elements(std::int32_t part) {
  const TransactionPart& read = history_.part(part);
  const std::int32_t reader = writes_.transaction_of(part);
  std::vector<ValueCode> sorted(history_.list(read), history_.list(read) + read.count);
  for (const ValueCode element : sorted) {
    if (writes_.find(read.key, element) < 0) found_garbage(element, read.key, reader);
  }
  std::sort(sorted.begin(), sorted.end());
  const auto twice = std::adjacent_find(sorted.begin(), sorted.end());
  if (twice == sorted.end()) return;
  found("duplicate-elements",
        phrase("A read of key {} contains {} more than once.",
               {history_.key_name(read.key), history_.name_of(*twice)}),
        {reader});
}

void ReadJudge::look_into_lists() {
  const auto keys = static_cast<std::int32_t>(history_.keys.size());
  std::vector<std::uint32_t> first_failed(history_.keys.size(), UINT32_MAX);
  for (std::int32_t key = 0; key < keys; ++key) {
    const std::int32_t longest = longest_[static_cast<std::size_t>(key)];
    if (longest < 0) continue;
    const TransactionPart& read = history_.part(longest);
    look_at_elements(longest);
    std::int32_t aborted = -1;
    for (std::uint32_t i = 0; i < read.count; ++i) {
      const std::int32_t writer = writes_.find(key, history_.list(read)[i]);
      if (writer < 0) continue;
      const std::int32_t by = writes_.transaction_of(writer);
      if (history_.failed(by)) {
        aborted = by;
        std::uint32_t& first = first_failed[static_cast<std::size_t>(key)];
        first = std::min(first, i);
      } else if (aborted >= 0 && history_.happened(by)) {
        found("dirty-update",
              phrase("A committed transaction appended to key {} on top of an aborted "
                     "transaction's append.",
                     {history_.key_name(key)}),
              {aborted, by});
        aborted = -1;
      }
    }
  }
  for (std::size_t i = 0; i < history_.parts.size(); ++i) {
    const TransactionPart& one = history_.parts[i];
    const auto number = static_cast<std::int32_t>(i);
    if (!one.writes && one.value != nothing) {
      found("garbage-read",
            phrase("A transaction read {} from key {}, but that value is not a list.",
                   {history_.name_of(one.value), history_.key_name(one.key)}),
            {writes_.transaction_of(number)});
    }
    if (one.writes || one.count == 0) continue;
    const auto key = static_cast<std::size_t>(one.key);
    look_at_read(writes_.transaction_of(number), number, longest_[key], first_failed[key]);
  }
}

// Reads of registers that show what was never there, or only for a moment.
void ReadJudge::look_into_registers() {
  for (std::int32_t i = 0; i < static_cast<std::int32_t>(history_.parts.size()); ++i) {
    const TransactionPart& read = history_.part(i);
    if (read.writes || read.value == nothing) continue;
    const std::int32_t reader = writes_.transaction_of(i);
    const std::int32_t writer = writes_.find(read.key, read.value);
    if (writer < 0) {
      if (history_.starts_empty) {
        found_garbage(read.value, read.key, reader);
      } else {
        anomalies_.warnings.add(phrase(
            "Line {} read {} from key {}. No transaction wrote that value, so it was taken as an "
            "initial value. With --starts-empty, such a read is an anomaly.",
            {history_.transaction(reader).line, history_.name_of(read.value),
             history_.key_name(read.key)}));
      }
      continue;
    }
    const std::int32_t by = writes_.transaction_of(writer);
    if (history_.failed(by)) {
      found("G1a", aborted_read(history_.name_of(read.value), history_.key_name(read.key)),
            {reader, by});
    }
    if (by == reader && writer > i) {
      found("future-read", phrase("A transaction read a value before writing that value itself."),
            {reader});
    }
    const TransactionPart* const end = history_.end_of(history_.transaction(by));
    const bool replaced = std::any_of(
        &history_.part(writer) + 1, end,
        [&](const TransactionPart& later) { return later.writes && later.key == read.key; });
    if (replaced && by != reader) {
      found("G1b", intermediate_read(history_.key_name(read.key)), {reader, by});
    }
  }
}

// Two transactions read the same version of a key and both replaced it.
void ReadJudge::look_for_lost_updates() {
  struct Update {
    std::int32_t key;
    ValueCode version;
    std::int32_t by;
  };
  std::vector<Update> updates;
  for (std::int32_t i = 0; i < static_cast<std::int32_t>(history_.transactions.size()); ++i) {
    const Transaction& one = history_.transaction(i);
    if (one.outcome != Outcome::ok) continue;
    const TransactionPart* const begin = history_.begin_of(one);
    const TransactionPart* const end = history_.end_of(one);
    for (const TransactionPart* read = begin; read != end; ++read) {
      const auto same = [&](const TransactionPart& other) { return other.key == read->key; };
      if (read->writes || std::any_of(begin, read, same)) continue;
      const bool updates_it = std::any_of(
          read + 1, end, [&](const TransactionPart& other) { return same(other) && other.writes; });
      if (!updates_it) continue;
      const ValueCode version = !history_.lists    ? read->value
                                : read->count == 0 ? nothing
                                                   : history_.list(*read)[read->count - 1];
      updates.push_back({read->key, version, i});
    }
  }
  const auto version = [](const Update& one) { return std::tie(one.key, one.version); };
  std::stable_sort(updates.begin(), updates.end(),
                   [&](const Update& a, const Update& b) { return version(a) < version(b); });
  for (std::size_t i = 0; i + 1 < updates.size(); ++i) {
    if (version(updates[i]) != version(updates[i + 1])) continue;
    if (i > 0 && version(updates[i]) == version(updates[i - 1])) continue;
    const std::string value = history_.name_of(updates[i].version);
    const bool is_element = history_.lists && updates[i].version != nothing;
    found(
        "lost-update",
        phrase(
            "Two transactions read the same version of key {} ({}), and both then updated the key.",
            {history_.key_name(updates[i].key),
             is_element ? phrase("the list ending in {}", {value}) : Phrase(value)}),
        {updates[i].by, updates[i + 1].by});
  }
}

ReadAnomalies ReadJudge::run() {
  look_into_transactions();
  if (history_.lists) {
    look_into_lists();
  } else {
    look_into_registers();
  }
  look_for_lost_updates();
  return std::move(anomalies_);
}

}  // namespace

ReadAnomalies anomalies_of_reads(const TransactionHistory& history, const WriteTable& writes) {
  return ReadJudge(history, writes).run();
}

}  // namespace netsplit::check
