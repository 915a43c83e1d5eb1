// A consumer must not miss a value. So a poll starts at the first value from the requested offset
// on, and the committed offset, which may be old, never lies beyond a value that nobody committed.
#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "core/programs/maelstrom/checks.h"
#include "core/programs/maelstrom/explanation.h"

namespace netsplit::maelstrom {
namespace {

using OffsetsByKey = std::map<std::string, std::int64_t>;
using LogOffsets = std::map<std::string, std::set<std::int64_t>>;  // all offsets, by key

OffsetsByKey offsets_in(const Journal& journal, std::size_t message) {
  OffsetsByKey offsets;
  const Value content = parse_value(journal.messages[message].body).value();
  const std::vector<Value>& items = content.find("offsets")->items;
  for (std::size_t i = 0; i < items.size(); i += 2) {
    if (items[i + 1].kind == Value::Kind::integer) offsets[items[i].text] = items[i + 1].integer;
  }
  return offsets;
}

LogOffsets acknowledged_offsets(const Journal& journal) {
  LogOffsets offsets;
  for (const ClientOperation& operation : journal.operations) {
    if (operation.request != "send" || operation.outcome != Outcome::ok) continue;
    const Value response = parse_value(journal.messages[operation.response_message].body).value();
    offsets[operation.invocation.value.items[0].items[1].text].insert(
        response.find("offset")->integer);
  }
  return offsets;
}

void check_start_of_poll(Results& results, const Journal& journal, std::size_t index,
                         LogOffsets& acknowledged) {
  const ClientOperation& poll = journal.operations[index];
  const Result<Value> result = check::EdnReader(poll.result, "a poll").datum();
  if (!result) return;  // the history's checker reports it
  const Value& logs = result.value().items[0].items[1];
  if (logs.items.empty()) return;
  for (const auto& [key, requested] : offsets_in(journal, poll.first_message)) {
    const Value* const log = logs.find(key);
    if (log == nullptr || log->items.empty()) continue;
    const std::int64_t first = log->items[0].items[0].integer;
    const auto skipped = acknowledged[key].lower_bound(requested);
    if (skipped == acknowledged[key].end() || *skipped >= first) continue;
    Anomaly& anomaly = add_anomaly(
        results, Anomaly::Check::workload, "poll-skip",
        "A client polled key " + key + " from offset " + std::to_string(requested) + ", but " +
            journal.endpoints[poll.node].name + " started at offset " + std::to_string(first) +
            " and skipped the value at offset " + std::to_string(*skipped) + ".");
    anomaly.operations = {index};
    anomaly.details = {operation_text(journal, index),
                       "Maelstrom checks for skips only between two polls of a client."};
    return;
  }
}

class CommittedOffsetsChecker {
 public:
  CommittedOffsetsChecker(Results& results, const Journal& journal, LogOffsets& acknowledged)
      : results_(results), journal_(journal), acknowledged_(acknowledged) {}

  void check() {
    // Requests and responses are numbered in the order in which they were sent.
    std::map<std::size_t, std::size_t> operation_of_message;
    for (std::size_t i = 0; i < journal_.operations.size(); ++i) {
      const ClientOperation& operation = journal_.operations[i];
      if (operation.request == "commit_offsets")
        operation_of_message[operation.request_message] = i;
      if (operation.request == "list_committed_offsets" && operation.outcome == Outcome::ok)
        operation_of_message[operation.response_message] = i;
    }
    for (const auto& [message, operation] : operation_of_message) {
      const OffsetsByKey offsets = offsets_in(journal_, message);
      if (journal_.operations[operation].request == "commit_offsets") {
        for (const auto& [key, offset] : offsets)
          committed_[key] = std::max(committed_[key], offset);
      } else if (!check_listing(operation, offsets)) {
        return;
      }
    }
    constexpr std::int64_t enough_listings = 10;
    if (listings_of_committed_keys_ >= enough_listings && !has_listed_a_commit_) {
      results_.warn(
          "list_committed_offsets never returned an offset that a client had committed, so "
          "committing has no effect.");
    }
  }

 private:
  bool check_listing(std::size_t operation, const OffsetsByKey& offsets) {
    for (const Value& key : journal_.operations[operation].invocation.value.items) {
      const auto commit = committed_.find(key.text);
      const bool is_committed = commit != committed_.end();
      if (is_committed && commit->second > 0) ++listings_of_committed_keys_;
      const auto offset = offsets.find(key.text);
      if (offset == offsets.end()) continue;
      has_listed_a_commit_ = has_listed_a_commit_ || (is_committed && offset->second > 0);
      const std::set<std::int64_t>& log = acknowledged_[key.text];
      const auto next = is_committed ? log.upper_bound(commit->second) : log.begin();
      if (next == log.end() || *next >= offset->second) continue;
      Anomaly& anomaly = add_anomaly(
          results_, Anomaly::Check::workload, "invented-commit",
          journal_.endpoints[journal_.operations[operation].node].name + " reported " +
              std::to_string(offset->second) + " as the committed offset of key " + key.text +
              (is_committed ? ", but no client had committed more than " +
                                  std::to_string(commit->second) + "."
                            : ", but no client had committed an offset of that key."));
      anomaly.operations = {operation};
      anomaly.messages = {journal_.operations[operation].response_message};
      anomaly.details = {message_text(journal_, anomaly.messages.front()),
                         "A consumer that resumes there skips the value at offset " +
                             std::to_string(*next) +
                             ". Maelstrom does not check committed offsets."};
      return false;
    }
    return true;
  }

  Results& results_;
  const Journal& journal_;
  LogOffsets& acknowledged_;
  OffsetsByKey committed_;  // the highest that a client has requested so far
  std::int64_t listings_of_committed_keys_ = 0;
  bool has_listed_a_commit_ = false;
};

}  // namespace

void check_offsets(Results& results, const Journal& journal) {
  LogOffsets acknowledged = acknowledged_offsets(journal);
  for (std::size_t i = 0; i < journal.operations.size() && results.anomalies.empty(); ++i) {
    const ClientOperation& operation = journal.operations[i];
    if (operation.invocation.function == "poll" && operation.outcome == Outcome::ok)
      check_start_of_poll(results, journal, i, acknowledged);
  }
  CommittedOffsetsChecker(results, journal, acknowledged).check();
}

}  // namespace netsplit::maelstrom
