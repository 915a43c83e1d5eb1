// Carries out a plan: starts and initializes the nodes, invokes the operations, injects the faults,
// and lets the nodes recover before the final operations.
//
// test_run.cpp has the event loop and the nodes, test_run_network.cpp the messages and the faults,
// and test_run_clients.cpp the clients.
#pragma once

#include <map>
#include <memory>
#include <queue>
#include <set>
#include <tuple>

#include "core/programs/maelstrom/journal.h"
#include "core/programs/maelstrom/node_host.h"
#include "core/programs/maelstrom/services.h"
#include "core/programs/maelstrom/workload.h"

namespace netsplit::maelstrom {

// With a host that runs in virtual time, the journal is a function of the options and the plan.
Journal run_plan(const TestOptions& options, const Plan& plan, NodeHost& host);

class TestRun {
 public:
  TestRun(const TestOptions& options, const Plan& plan, NodeHost& host);
  Journal run() &&;

 private:
  enum class Phase : std::uint8_t { setup, load, draining, recovery, final, done };

  using Action = void (TestRun::*)(std::size_t);
  struct Scheduled {
    Time at_us = 0;
    std::uint64_t order = 0;
    Action action = nullptr;
    std::size_t index = 0;
    bool operator<(const Scheduled& other) const {  // the queue's top is its greatest element
      return std::tie(at_us, order) > std::tie(other.at_us, other.order);
    }
  };

  struct Node {
    std::unique_ptr<NodeProcess> process;
    std::uint32_t starts = 0;
    bool has_init = false;  // until then it receives nothing else
    bool is_ready = false;  // until its setup is complete it receives no operations
    bool is_paused = false;
    Time wake_us = never_us;
    Time skew_us = 0;
    std::string partial_line;
    std::int64_t line_count = 0;
    std::vector<std::size_t> inbox;  // messages that have arrived and must wait
    std::string ignored_response;    // the last one that no client could use, and why
    Time ignored_us = 0;
  };

  struct Client {
    std::size_t node = 0;
    std::int64_t process = 0;
    std::int64_t message_id = 0;  // of the last request
    std::string request_type;     // empty unless a request is open
    Time requested_us = 0, deadline_us = never_us;
    std::size_t operation = 0;
    std::set<std::int64_t> abandoned_ids;  // of the requests that timed out
    std::int32_t final_count = 0;
    Time final_deadline_us = never_us;
    ClientState state;
  };

  struct Link {
    std::int32_t cuts = 0;
    Time last_arrival_us = 0;
    Time last_send_ms = -1;
    std::uint32_t sends_in_ms = 0;
  };

  void schedule(Time at_us, Action action, std::size_t index = 0);
  void record(Entry::Kind kind, std::size_t index, LossReason loss = LossReason::none);
  void fail(std::size_t node, std::string kind, const std::string& predicate,
            bool hit_limit = false);
  void warn_of_schema(std::size_t node, const std::string& objection, std::string_view json);
  const std::string& name_of(std::size_t endpoint) const;

  // Nodes.
  void start_node(std::size_t node);
  void set_wall_clock(std::size_t node);
  void on_wake(std::size_t node);
  void run_node(std::size_t node, std::string_view input);
  void keep_log(std::size_t node, std::string log);
  void on_line(std::size_t node, std::string_view line);
  Status send_for_node(std::size_t node, std::string_view line);

  // The network and the faults.
  void send(std::size_t from, std::size_t source, std::size_t to, const Value& content);
  void put_in_flight(std::size_t message, Time arrival_us);
  void stop_at_message_limit(std::size_t node);
  void on_arrival(std::size_t message);
  bool must_wait(const Message& message) const;
  void deliver(std::size_t message);
  void call_service(const Message& request);
  void empty_inbox(std::size_t node);
  void begin_fault(std::size_t fault);
  void end_fault(std::size_t fault);
  void change_cuts(const std::vector<Cut>& cuts, std::int32_t change);
  void skew_clock(std::size_t node, Time skew_us);
  void crash(std::size_t node);

  // Clients, which are named by their endpoints.
  Client& client_at(std::size_t endpoint) { return clients_[endpoint - first_setup_client_]; }
  void request(std::size_t client, Value content, Time timeout_us);
  void on_response(std::size_t message);
  void ignore_response(std::size_t node, const std::string& reason, std::string_view json);
  std::string hint_for_timeout(const Client& client) const;
  void on_timeout(std::size_t client);
  void begin_setup(std::size_t node);
  void continue_setup(std::size_t node, const std::string& answered);
  void begin_load();
  void invoke_planned(std::size_t);
  void end_load(std::size_t);
  void invoke(std::size_t client, const Invocation& invocation);
  void take_step(std::size_t client, ClientStep step);
  void complete_with_error(std::size_t client, bool is_definite, std::string error);
  void recover_if_idle();
  void begin_final(std::size_t);
  void invoke_final(std::size_t client);

  const TestOptions& options_;
  const Plan& plan_;
  NodeHost& host_;
  std::unique_ptr<Workload> workload_;
  Services services_;
  Journal journal_;
  std::map<std::string, std::size_t, std::less<>> endpoint_named_;
  std::size_t first_setup_client_ = 0, first_client_ = 0;
  std::vector<Node> nodes_;
  std::vector<Client> clients_;
  std::map<std::pair<std::size_t, std::size_t>, Link> links_;
  std::priority_queue<Scheduled> queue_;
  std::uint64_t scheduled_count_ = 0;
  Time now_us_ = 0;
  Phase phase_ = Phase::setup;
  std::int64_t loss_ppm_ = 0, duplicate_ppm_ = 0;
  std::size_t next_planned_ = 0;
  Time backlog_us_ = 0;  // how much busy clients have delayed the plan
  bool waits_for_client_ = false;
  std::size_t unfinished_clients_ = 0;  // in the final phase
  std::int64_t messages_in_flight_ = 0;
  std::size_t message_bytes_ = 0, log_bytes_ = 0;
};

}  // namespace netsplit::maelstrom
