// Logs as Kafka's: messages are sent to keys and get offsets, and are polled in their order
// (jepsen.tests.kafka). An offset has one message, and a message one offset. Some client must poll
// each acknowledged message. A client's sends and polls go forward, the polls without gaps, while
// it is assigned the key. Only committed messages are polled.
//
// Kafka does not isolate the sends of transactions from each other, so interleaved sends and
// cycles through the order of sends are not anomalies.
#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "core/history/transactions/dependency_graph.h"
#include "core/history/workloads/log_operations.h"
#include "core/history/workloads/workload_judge.h"

namespace netsplit::check {
namespace {

struct LoggedMessage {
  std::string value;
  const RecordedOperation* witness = nullptr;
};

// What the history says about one value of one key.
struct MessageFacts {
  const LogOperation* sender = nullptr;
  std::optional<std::int64_t> offset;
  bool polled = false;  // by an operation that succeeded
};

using Positions = std::map<std::string, std::int64_t>;  // the last offset, by key

struct LogClient {
  Positions sent;
  Positions polled;
  bool subscribed = false;  // a rebalance may then move its positions between two operations
};

bool succeeded(const LogOperation& operation) { return operation.recorded->outcome == Outcome::ok; }

class LogJudge {
 public:
  LogJudge(const RecordedHistory& history, std::vector<LogOperation> operations)
      : history_(history), operations_(std::move(operations)) {}
  WorkloadJudgement run();

 private:
  using Log = std::map<std::int64_t, LoggedMessage>;  // by offset
  MessageFacts& facts_of(const LogRecord& record) { return facts_[{record.key, record.value}]; }
  bool committed(const LogOperation& operation);
  void meet(const LogRecord& record, const LogOperation& by);
  void check_sender(const LogRecord& polled, const LogOperation& by);
  void follow_poll(Positions& positions, const LogRecord& polled, const LogOperation& by);
  void follow_send(Positions& positions, const LogRecord& sent, const LogOperation& by);
  void follow(const LogOperation& operation);
  void look_for_lost();
  void look_for_cycles();
  void violated(const char* name, const Phrase& sentence,
                const std::vector<const RecordedOperation*>& by) {
    add_case(judgement_.violations, name, sentence, history_, by);
  }

  const RecordedHistory& history_;
  std::vector<LogOperation> operations_;
  std::map<std::string, Log> logs_;
  std::map<std::pair<std::string, std::string>, MessageFacts> facts_;  // by key and value
  std::map<std::int32_t, LogClient> clients_;
  WorkloadJudgement judgement_;
};

// An indeterminate transaction has committed as a whole if one of its messages was polled.
bool LogJudge::committed(const LogOperation& operation) {
  if (operation.recorded->outcome != Outcome::unknown) return succeeded(operation);
  return std::any_of(operation.sends.begin(), operation.sends.end(),
                     [&](const LogRecord& sent) { return facts_of(sent).polled; });
}

void LogJudge::meet(const LogRecord& record, const LogOperation& by) {
  if (!record.offset) return;
  Log& log = logs_[record.key];
  LoggedMessage& message = log[*record.offset];
  if (message.witness != nullptr && message.value != record.value) {
    violated("inconsistent-offset",
             phrase("Offset {} of key {} holds two different messages, {} and {}.",
                    {*record.offset, record.key, message.value, record.value}),
             {message.witness, by.recorded});
  }
  message = {record.value, by.recorded};
  std::optional<std::int64_t>& known = facts_of(record).offset;
  if (!known) known = record.offset;
  if (*known == *record.offset) return;
  violated("duplicate",
           phrase("Message {} appears twice in key {}, at offsets {} and {}.",
                  {record.value, record.key, *known, *record.offset}),
           {log[*known].witness, by.recorded});
}

void LogJudge::check_sender(const LogRecord& polled, const LogOperation& by) {
  const LogOperation* sender = facts_of(polled).sender;
  if (sender == nullptr) {
    violated(
        "unexpected",
        phrase("Message {} was polled from key {} but never sent.", {polled.value, polled.key}),
        {by.recorded});
  } else if (sender->recorded->invoked > by.recorded->completed &&
             !sender->recorded->begins_unseen) {
    violated(
        "future-read",
        phrase("Message {} was polled from key {} before it was sent.", {polled.value, polled.key}),
        {by.recorded, sender->recorded});
  } else if (sender->recorded->outcome == Outcome::failed) {
    violated("aborted-read",
             phrase("Message {} was polled from key {}, but its send had failed.",
                    {polled.value, polled.key}),
             {sender->recorded, by.recorded});
  } else if (sender == &by) {
    violated(
        "precommitted-read",
        phrase("Message {} was polled from key {} before the transaction that sent it committed.",
               {polled.value, polled.key}),
        {by.recorded});
  }
}

void LogJudge::follow_poll(Positions& positions, const LogRecord& polled, const LogOperation& by) {
  const std::int64_t offset = polled.offset.value_or(0);
  const auto [at, fresh] = positions.try_emplace(polled.key, offset);
  if (fresh) return;
  const std::int64_t last = std::exchange(at->second, offset);
  if (offset <= last) {
    violated("nonmonotonic-poll",
             phrase("A client polled offset {} of key {} after it had already polled offset {}.",
                    {offset, polled.key, last}),
             {by.recorded});
    return;
  }
  const Log& log = logs_[polled.key];
  const auto between = log.upper_bound(last);
  if (between == log.end() || between->first >= offset) return;
  violated(
      "poll-skip",
      phrase(
          "A client polled key {} at offset {} and then at {}, skipping message {} at offset {}.",
          {polled.key, last, offset, between->second.value, between->first}),
      {between->second.witness, by.recorded});
}

void LogJudge::follow_send(Positions& positions, const LogRecord& sent, const LogOperation& by) {
  const std::optional<std::int64_t> offset = sent.offset ? sent.offset : facts_of(sent).offset;
  if (!offset) return;
  const auto [at, fresh] = positions.try_emplace(sent.key, *offset);
  const std::int64_t last = std::exchange(at->second, *offset);
  if (!fresh && *offset <= last) {
    violated("nonmonotonic-send",
             phrase("A client sent {} to key {} and got offset {}, although its previous send got "
                    "offset {}.",
                    {sent.value, sent.key, *offset, last}),
             {logs_[sent.key][last].witness, by.recorded});
  }
}

void LogJudge::follow(const LogOperation& operation) {
  LogClient& client = clients_[operation.recorded->client];
  const std::string& function = history_.function_of(*operation.recorded);
  if (function == "assign" || function == "subscribe") {
    if (operation.recorded->outcome == Outcome::failed) return;
    // A client keeps its position in the keys that stay assigned to it, and forgets the others.
    const std::set<std::string> kept(operation.keys.begin(), operation.keys.end());
    for (Positions* positions : {&client.sent, &client.polled})
      std::erase_if(*positions, [&](const auto& entry) { return !kept.contains(entry.first); });
    client.subscribed = function == "subscribe";
    return;
  }
  if (client.subscribed) client.polled.clear();
  if (operation.polls.empty() && !committed(operation)) return;
  // An aborted transaction rewinds the polls. An indeterminate send may be overtaken by later ones.
  LogClient unconfirmed;
  if (!succeeded(operation)) unconfirmed = client;
  LogClient& moved = succeeded(operation) ? client : unconfirmed;
  for (const LogRecord& polled : operation.polls) follow_poll(moved.polled, polled, operation);
  if (!committed(operation)) return;
  for (const LogRecord& sent : operation.sends) follow_send(moved.sent, sent, operation);
}

void LogJudge::look_for_lost() {
  std::map<std::string, std::pair<std::int64_t, const RecordedOperation*>> highest;  // by key
  for (const LogOperation& operation : operations_) {
    if (!succeeded(operation)) continue;
    for (const LogRecord& polled : operation.polls) {
      auto& [offset, by] = highest[polled.key];
      if (by != nullptr && polled.offset <= offset) continue;
      offset = polled.offset.value_or(0);
      by = operation.recorded;
    }
  }
  if (highest.empty()) judgement_.untested = phrase("no poll returned a message");
  for (const LogOperation& operation : operations_) {
    if (!committed(operation)) continue;
    for (const LogRecord& sent : operation.sends) {
      const MessageFacts& facts = facts_of(sent);
      if (facts.polled) continue;
      const auto last = highest.find(sent.key);
      if (facts.offset && last != highest.end() && *facts.offset < last->second.first) {
        violated("lost-write",
                 phrase("Message {} at offset {} of key {} was never polled, although the later "
                        "offset {} was.",
                        {sent.value, *facts.offset, sent.key, last->second.first}),
                 {operation.recorded, last->second.second});
      } else if (succeeded(operation)) {
        violated(
            "unseen",
            phrase("Message {} was sent to key {} and acknowledged, but no client ever polled it.",
                   {sent.value, sent.key}),
            {operation.recorded});
      }
    }
  }
}

// Adya's G1c: each transaction of a cycle polled a message of the one before it.
void LogJudge::look_for_cycles() {
  const auto index = [&](const LogOperation* operation) {
    return static_cast<std::int32_t>(operation - operations_.data());
  };
  DependencyGraph graph(static_cast<std::int32_t>(operations_.size()));
  for (const LogOperation& operation : operations_) {
    if (!succeeded(operation)) continue;
    for (const LogRecord& polled : operation.polls) {
      if (const LogOperation* sender = facts_of(polled).sender)
        graph.add({index(sender), index(&operation), write_read});
    }
  }
  graph.seal();
  const std::vector<std::int32_t> components = graph.components(write_read);
  CycleSearch search(graph);
  std::set<std::int32_t> reported;
  for (const DependencyEdge& edge : graph.edges()) {
    const std::int32_t component = components[static_cast<std::size_t>(edge.from)];
    if (component != components[static_cast<std::size_t>(edge.to)]) continue;
    if (!reported.insert(component).second) continue;
    std::vector<const RecordedOperation*> cycle;
    for (const DependencyEdge& step : search.through(edge, write_read, false, components))
      cycle.push_back(operations_[static_cast<std::size_t>(step.from)].recorded);
    violated("G1c",
             phrase("These transactions form a write-read cycle: each polled a message that "
                    "another one sent."),
             cycle);
  }
}

WorkloadJudgement LogJudge::run() {
  for (const LogOperation& operation : operations_) {
    for (const LogRecord& sent : operation.sends) {
      // A client may retry a failed send with the same value.
      const LogOperation*& sender = facts_of(sent).sender;
      if (sender == nullptr || sender->recorded->outcome == Outcome::failed) sender = &operation;
    }
    if (!succeeded(operation)) continue;
    if (operation.is_malformed) {
      judgement_.warnings.add(
          phrase("The response on line {} has a malformed send or poll, which was not checked.",
                 {operation.recorded->answer_line}));
    }
    for (const LogRecord& polled : operation.polls) facts_of(polled).polled = true;
  }
  for (const LogOperation& operation : operations_) {
    if (committed(operation)) {
      for (const LogRecord& sent : operation.sends) meet(sent, operation);
    }
    // A poll must return correct offsets whether or not its transaction commits.
    for (const LogRecord& polled : operation.polls) {
      meet(polled, operation);
      if (succeeded(operation)) check_sender(polled, operation);
    }
  }
  for (const LogOperation& operation : operations_) follow(operation);
  look_for_lost();
  look_for_cycles();
  return std::move(judgement_);
}

}  // namespace

Result<WorkloadJudgement> judge_log(const RecordedHistory& history) {
  Result<std::vector<LogOperation>> operations = log_operations(history);
  if (!operations) return operations.failure();
  return LogJudge(history, std::move(operations).value()).run();
}

}  // namespace netsplit::check
