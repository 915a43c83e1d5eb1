// A consumer resumes at the offset that list_committed_offsets returns. That offset may be old, but
// it must not lie beyond a message that no client has committed, or the consumer would skip it.
#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "core/maelstrom/checks.h"
#include "core/maelstrom/explanation.h"

namespace netsplit::maelstrom {
namespace {

using OffsetsByKey = std::map<std::string, std::int64_t>;

OffsetsByKey offsets_in(const Journal& journal, std::size_t message) {
  OffsetsByKey offsets;
  const Value content = parse_value(journal.messages[message].body).value();
  const std::vector<Value>& items = content.find("offsets")->items;
  for (std::size_t i = 0; i < items.size(); i += 2) {
    if (items[i + 1].kind == Value::Kind::integer) offsets[items[i].text] = items[i + 1].integer;
  }
  return offsets;
}

std::map<std::string, std::set<std::int64_t>> acknowledged_offsets(const Journal& journal) {
  std::map<std::string, std::set<std::int64_t>> offsets;
  for (const ClientOperation& operation : journal.operations) {
    if (operation.request != "send" || operation.outcome != Outcome::ok) continue;
    const Value response = parse_value(journal.messages[operation.response_message].body).value();
    offsets[operation.invocation.value.items[0].items[1].text].insert(
        response.find("offset")->integer);
  }
  return offsets;
}

class CommittedOffsetsChecker {
 public:
  CommittedOffsetsChecker(Results& results, const Journal& journal)
      : results_(results), journal_(journal), acknowledged_(acknowledged_offsets(journal)) {}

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
  std::map<std::string, std::set<std::int64_t>> acknowledged_;
  OffsetsByKey committed_;  // the highest that a client has requested so far
  std::int64_t listings_of_committed_keys_ = 0;
  bool has_listed_a_commit_ = false;
};

}  // namespace

void check_committed_offsets(Results& results, const Journal& journal) {
  CommittedOffsetsChecker(results, journal).check();
}

}  // namespace netsplit::maelstrom
