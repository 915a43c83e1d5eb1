// Messages and faults. Faults affect only messages between two nodes, and --latency does not apply
// to the messages of clients.
#include <algorithm>

#include "core/programs/maelstrom/test_run.h"

namespace netsplit::maelstrom {
namespace {

constexpr std::size_t messages_max = 2'000'000;
constexpr std::size_t message_bytes_max = std::size_t{1} << 30;

Latency configured_latency(const TestOptions& options) {
  const Time mean_us = options.latency_us;
  if (options.latency_model == LatencyModel::fixed) return {LatencyModel::fixed, mean_us, 0};
  const bool uniform = options.latency_model == LatencyModel::uniform;
  return {options.latency_model, 0, uniform ? 2 * mean_us : mean_us};
}

}  // namespace

void TestRun::send(std::size_t from, std::size_t source, std::size_t to, const Value& content) {
  const std::size_t index = journal_.messages.size();
  journal_.messages.push_back({from, to, source, json_text(content), now_us_, index});
  record(Entry::Kind::send, index);
  message_bytes_ += journal_.messages.back().body.size();
  if (from < nodes_.size() && (index >= messages_max || message_bytes_ > message_bytes_max))
    return stop_at_message_limit(from);

  // The draws depend on the link and the time, and not on earlier messages. A message therefore
  // keeps its fate when shrinking removes other operations.
  Link& link = links_[{from, to}];
  const Time now_ms = now_us_ / 1000;
  if (std::exchange(link.last_send_ms, now_ms) != now_ms) link.sends_in_ms = 0;
  Rng rng(mix64(plan_.seed) + static_cast<std::uint64_t>(now_ms),
          static_cast<std::uint32_t>(from << 16 | to), link.sends_in_ms++);
  // Every message takes a little time, as through a pipe, so that a retry loop lets time pass.
  // A call to a service takes about as long as in Maelstrom, so that operations overlap as often.
  const bool of_client = std::max(from, to) >= first_setup_client_;
  const bool between_nodes = std::max(from, to) < nodes_.size();
  const auto arrival_us = [&] {
    const Time transfer_us = rng.between(50, 250) * (between_nodes || of_client ? 1 : 5);
    return now_us_ + transfer_us +
           (of_client ? 0 : draw_latency(configured_latency(options_), rng));
  };
  Time due_us = arrival_us();
  if (of_client || options_.latency_model == LatencyModel::fixed)
    due_us = link.last_arrival_us = std::max(due_us, link.last_arrival_us);

  if (between_nodes && rng.chance_ppm(loss_ppm_))
    return record(Entry::Kind::lose, index, LossReason::network);
  put_in_flight(index, due_us);
  if (!between_nodes || !rng.chance_ppm(duplicate_ppm_)) return;
  journal_.messages.push_back(Message(journal_.messages.back()));
  record(Entry::Kind::duplicate, index + 1);
  const Time delay_us = rng.between(0, milliseconds(100));
  put_in_flight(index + 1, arrival_us() + delay_us);
}

// Computation takes no virtual time, so messages that multiply would never make a client time out.
// The bound lets every operation so far have 20 messages in flight on every link, at once.
void TestRun::put_in_flight(std::size_t message, Time arrival_us) {
  schedule(arrival_us, &TestRun::on_arrival, message);
  const std::int64_t links = std::ssize(nodes_) * std::ssize(nodes_);
  const std::int64_t bound = (10'000 + 20 * links * (std::ssize(journal_.operations) + 1)) *
                             (1 + options_.latency_us / milliseconds(100));
  if (++messages_in_flight_ > bound) journal_.storm_size = messages_in_flight_;
}

// A large test can reach the limit with a correct program, but a few operations cannot.
void TestRun::stop_at_message_limit(std::size_t node) {
  constexpr std::size_t few_operations = 200;
  const std::string amount = "2,000,000 messages or 1 GiB";
  if (journal_.operations.size() > few_operations) {
    journal_.limit.reason = "the run reached Netsplit's limit of " + amount + " at " +
                            format_time_for_people(now_us_) + "; lower --rate or --time-limit";
    return;
  }
  fail(node, "limit",
       "floods the network: the run has exceeded " + amount + ". The last message was " +
           abbreviated(journal_.messages.back().body, 200),
       true);
}

void TestRun::on_arrival(std::size_t message) {
  --messages_in_flight_;
  const Message& arrived = journal_.messages[message];
  if (arrived.to >= nodes_.size()) return deliver(message);
  Node& node = nodes_[arrived.to];
  if (links_[{arrived.from, arrived.to}].cuts > 0)
    return record(Entry::Kind::lose, message, LossReason::cut);
  if (!node.process && node.starts > 0)
    return record(Entry::Kind::lose, message, LossReason::receiver_down);
  if (must_wait(arrived)) return node.inbox.push_back(message);
  deliver(message);
}

bool TestRun::must_wait(const Message& message) const {
  const Node& node = nodes_[message.to];
  const Role sender = journal_.endpoints[message.from].role;
  if (node.is_paused || !node.process) return true;
  if (sender == Role::setup_client) return false;
  return sender == Role::client ? !node.is_ready : !node.has_init;
}

void TestRun::deliver(std::size_t message) {
  record(Entry::Kind::deliver, message);
  const Message arrived = journal_.messages[message];  // a copy, because the list may grow
  if (arrived.to < nodes_.size()) {
    run_node(arrived.to, R"({"id":)" + std::to_string(message) + R"(,"src":")" +
                             name_of(arrived.source) + R"(","dest":")" + name_of(arrived.to) +
                             R"(","body":)" + arrived.body + "}\n");
    if (!std::exchange(nodes_[arrived.to].has_init, true)) empty_inbox(arrived.to);
    return;
  }
  if (arrived.to >= first_setup_client_) return on_response(message);
  if (journal_.endpoints[arrived.from].role != Role::service) call_service(arrived);
}

void TestRun::call_service(const Message& request) {
  const Value content = parse_value(request.body).value();
  const auto service = static_cast<Service>(request.to - nodes_.size());
  const bool may_be_stale = (service == Service::seq_kv || service == Service::lww_kv) &&
                            (type_of(content) == "read" || type_of(content) == "cas");
  const std::string latest =
      may_be_stale ? json_text(services_.latest_response(service, content)) : "";
  Value response = services_.handle(service, static_cast<std::int32_t>(request.source), content);
  if (may_be_stale && json_text(response) != latest)
    journal_.stale_responses[journal_.messages.size()] = abbreviated(latest, 100);
  const Value* const id = content.find("msg_id");
  add_field(response, "in_reply_to", id != nullptr ? *id : Value{});
  send(request.to, request.to, request.source, response);
}

void TestRun::empty_inbox(std::size_t node) {
  for (const std::size_t message : std::exchange(nodes_[node].inbox, {})) {
    if (must_wait(journal_.messages[message])) {
      nodes_[node].inbox.push_back(message);
    } else {
      deliver(message);
    }
  }
}

void TestRun::change_cuts(const std::vector<Cut>& cuts, std::int32_t change) {
  for (const Cut& cut : cuts) {
    for (const std::int32_t from : cut.from) {
      for (const std::int32_t to : cut.to) {
        links_[{from, to}].cuts += change;
        if (!cut.one_way) links_[{to, from}].cuts += change;
      }
    }
  }
}

void TestRun::crash(std::size_t node) {
  record(Entry::Kind::crash, node);
  Node crashed = std::exchange(nodes_[node], {});
  nodes_[node].starts = crashed.starts;
  nodes_[node].skew_us = crashed.skew_us;
  for (const std::size_t message : crashed.inbox)
    record(Entry::Kind::lose, message, LossReason::receiver_down);
  client_at(first_setup_client_ + node).request_type.clear();
}

// The node runs, because the jump may have expired a timer of its wall clock.
void TestRun::skew_clock(std::size_t node, Time skew_us) {
  nodes_[node].skew_us = skew_us;
  set_wall_clock(node);
  if (nodes_[node].process && !nodes_[node].is_paused) run_node(node, {});
}

void TestRun::begin_fault(std::size_t fault) {
  const PlannedFault& planned = plan_.faults[fault];
  const auto node = static_cast<std::size_t>(planned.node);
  Node& state = nodes_[node];
  record(Entry::Kind::begin_fault, fault);
  change_cuts(planned.cuts, 1);
  if (planned.kind == FaultKind::loss) loss_ppm_ = planned.amount;
  if (planned.kind == FaultKind::duplicate) duplicate_ppm_ = planned.amount;
  if (planned.kind == FaultKind::kill) crash(node);
  if (planned.kind == FaultKind::clock) skew_clock(node, planned.amount);
  // A node that is starting is not paused, because it would miss the deadline for "init".
  if (planned.kind == FaultKind::pause && state.is_ready) {
    record(Entry::Kind::pause, node);
    state.is_paused = true;
    state.process->set_paused(true);
  }
}

void TestRun::end_fault(std::size_t fault) {
  const PlannedFault& planned = plan_.faults[fault];
  const auto node = static_cast<std::size_t>(planned.node);
  Node& state = nodes_[node];
  record(Entry::Kind::end_fault, fault);
  change_cuts(planned.cuts, -1);
  if (planned.kind == FaultKind::loss) loss_ppm_ = 0;
  if (planned.kind == FaultKind::duplicate) duplicate_ppm_ = 0;
  if (planned.kind == FaultKind::kill) start_node(node);
  if (planned.kind == FaultKind::clock) skew_clock(node, 0);
  if (planned.kind == FaultKind::pause && state.is_paused) {
    record(Entry::Kind::resume, node);
    state.is_paused = false;
    state.process->set_paused(false);
    run_node(node, {});
    empty_inbox(node);
  }
}

}  // namespace netsplit::maelstrom
