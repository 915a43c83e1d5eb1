// Everything that happened in one run. Histories, statistics, logs and recordings derive from it.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/programs/maelstrom/plan.h"
#include "core/run/operation.h"
#include "core/run/trace/event.h"

namespace netsplit::maelstrom {

// Each node has a setup client, which sends only "init" and "topology".
enum class Role : std::uint8_t { node, service, setup_client, client };

// Something that sends and receives messages. The nodes come first, in the order of the options.
struct Endpoint {
  std::string name;
  Role role{};
};

struct Message {
  std::size_t from = 0, to = 0;  // endpoints
  std::size_t source = 0;        // "src"; differs from `from` if a node forwards a request as it is
  std::string body;              // JSON
  Time sent_us = 0;
  std::size_t original = 0;  // its own index, unless the network made it as a duplicate
};

struct ClientOperation {
  std::size_t client = 0;  // an endpoint
  std::size_t node = 0;
  std::int64_t process = 0;  // a client gets a new number after an unknown outcome
  Invocation invocation;
  Time invoked_us = 0, completed_us = never_us;
  Outcome outcome = Outcome::pending;
  std::string result, error;  // EDN
  std::string request;        // the type of its last request; empty if it needed none
  std::size_t request_message = SIZE_MAX, response_message = SIZE_MAX;  // of that request
  std::size_t first_message = SIZE_MAX;                                 // its first request
};

// The error of an operation that got no response.
inline constexpr std::string_view timeout_error = ":net-timeout";

struct Entry {
  enum class Kind : std::uint8_t {
    start,  // `index` is a node, down to `restart`
    wake,   // the node wrote something without having received a message
    pause,
    resume,
    crash,
    restart,
    send,  // `index` is a message, down to `lose`
    duplicate,
    deliver,
    lose,
    invoke,  // `index` is an operation
    complete,
    begin_fault,  // `index` is a fault of the plan
    end_fault,
    log,  // `index` is a log
  };
  Time at_us = 0;
  std::size_t index = 0;
  Kind kind{};
  LossReason loss{};
};

struct NodeLog {
  std::size_t node = 0;
  std::string text;  // from standard error
};

// A node program misbehaved, which ended the run.
struct ProgramError {
  std::string kind;  // equal for errors that shrinking treats as the same; empty if there is none
  std::string message;
  std::size_t node = 0;
  bool hit_limit = false;  // another run would be slow or large
};

// One of Netsplit's limits ended the run, which says nothing about the program.
struct ReachedLimit {
  std::string reason;  // a clause: "n1 computed for 5 s …"; empty if no limit was reached
  bool needs_real_time = false;
};

struct Journal {
  Plan plan;  // as it was carried out: with the time and the client that each operation really had
  Time origin_us = 0;  // the time at which the plan began
  Time end_us = 0;
  std::vector<Endpoint> endpoints;
  std::vector<Entry> entries;  // in order
  std::vector<Message> messages;
  std::vector<ClientOperation> operations;  // those of the plan, then the final ones
  std::vector<NodeLog> logs;
  ProgramError error;
  ReachedLimit limit;
  std::int64_t storm_size = 0;  // the messages in flight when their growth ended the run
  std::set<std::string> accepted_requests;  // the types of the operations' requests that succeeded
  std::set<std::size_t> clients_behind;     // their final polls never reached the end of the log
  // For each response of a service that an old state gave: the response of the latest state.
  std::map<std::size_t, std::string> stale_responses;
  std::map<std::string, std::string> warnings;  // about the program: the first of each kind

  bool has_stopped() const {
    return !error.kind.empty() || !limit.reason.empty() || storm_size > 0;
  }
  bool is_between_nodes(const Message& message) const {
    return endpoints[message.from].role == Role::node && endpoints[message.to].role == Role::node;
  }
};

enum class HistoryFormat : std::uint8_t { edn, text };

struct HistoryText {
  std::string text;
  std::vector<std::size_t> operation_of_line;  // from line 1; SIZE_MAX for the line of a fault
};

// Jepsen's history.edn or history.txt.
HistoryText history_of(const Journal& journal, const TestOptions& options, HistoryFormat format);

// A hash of all messages, operations and their times. Standard error is not part of it.
std::uint64_t digest_of(const Journal& journal);

std::string log_of(const Journal& journal, std::size_t node);

// "broadcast 3" or "read"
std::string invocation_text(const Invocation& invocation);

}  // namespace netsplit::maelstrom
