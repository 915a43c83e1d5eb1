// The event loop, and what the nodes write.
#include "core/programs/maelstrom/test_run.h"

#include <algorithm>

#include "core/programs/maelstrom/schema.h"

namespace netsplit::maelstrom {

Journal run_plan(const TestOptions& options, const Plan& plan, NodeHost& host) {
  return TestRun(options, plan, host).run();
}

TestRun::TestRun(const TestOptions& options, const Plan& plan, NodeHost& host)
    : options_(options),
      plan_(plan),
      host_(host),
      workload_(make_workload(options)),
      services_(Rng(plan.seed, service_stream, 0)),
      nodes_(options.nodes.size()) {
  std::vector<Endpoint>& endpoints = journal_.endpoints;
  for (const std::string& name : options.nodes) endpoints.push_back({name, Role::node});
  for (const std::string_view name : service_names)
    endpoints.push_back({std::string(name), Role::service});
  first_setup_client_ = endpoints.size();
  first_client_ = first_setup_client_ + nodes_.size();
  // A node that has no client during the test gets one for its final read.
  clients_.resize(nodes_.size() +
                  std::max(static_cast<std::size_t>(options.concurrency), nodes_.size()));
  for (std::size_t i = 0; i < clients_.size(); ++i) {
    endpoints.push_back(
        {"c" + std::to_string(i), i < nodes_.size() ? Role::setup_client : Role::client});
    clients_[i].node = i % nodes_.size();
    clients_[i].process = static_cast<std::int64_t>(i) - std::ssize(nodes_);
  }
  for (std::size_t i = 0; i < endpoints.size(); ++i) endpoint_named_[endpoints[i].name] = i;
  journal_.plan = {plan.seed, plan.time_limit_us, {}, plan.faults, true};
}

Journal TestRun::run() && {
  // Nodes that started at the same instant would seed their generators with the same time.
  Rng starts(plan_.seed, node_stream, UINT32_MAX);
  Time start_us = 0;
  for (std::size_t node = 0; node < nodes_.size(); ++node) {
    schedule(start_us, &TestRun::start_node, node);
    start_us += starts.between(1000, 3000);
  }
  while (phase_ != Phase::done && !journal_.has_stopped()) {
    NETSPLIT_ASSERT(!queue_.empty());
    const Scheduled next = queue_.top();
    const Wakeup wakeup = host_.wait(next.at_us);
    now_us_ = std::max(now_us_, wakeup.now_us);
    if (wakeup.node >= 0) {
      run_node(static_cast<std::size_t>(wakeup.node), {});
    } else {
      queue_.pop();
      (this->*next.action)(next.index);
    }
  }
  journal_.end_us = now_us_;
  nodes_.clear();
  return std::move(journal_);
}

void TestRun::schedule(Time at_us, Action action, std::size_t index) {
  queue_.push({std::max(at_us, now_us_), ++scheduled_count_, action, index});
}

void TestRun::record(Entry::Kind kind, std::size_t index, LossReason loss) {
  journal_.entries.push_back({now_us_, index, kind, loss});
}

void TestRun::fail(std::size_t node, std::string kind, const std::string& predicate,
                   bool hit_limit) {
  if (journal_.has_stopped()) return;
  journal_.error = {std::move(kind), name_of(node) + " " + predicate, node, hit_limit};
}

void TestRun::warn_of_schema(std::size_t node, const std::string& objection,
                             std::string_view json) {
  if (objection.empty() || journal_.warnings.contains("schema")) return;
  journal_.warnings["schema"] = "Maelstrom's schema refuses this message of " + name_of(node) +
                                ", because " + objection + ":\n    " + abbreviated(json, 200);
}

const std::string& TestRun::name_of(std::size_t endpoint) const {
  return journal_.endpoints[endpoint].name;
}

void TestRun::start_node(std::size_t node) {
  Node& state = nodes_[node];
  const std::uint64_t seed =
      Rng(plan_.seed, node_stream, static_cast<std::uint32_t>(node)).next() + state.starts;
  Result<std::unique_ptr<NodeProcess>> process = host_.start(static_cast<std::int32_t>(node), seed);
  if (!process) return fail(node, "start", "could not be started: " + process.error(), true);
  record(state.starts++ == 0 ? Entry::Kind::start : Entry::Kind::restart, node);
  state.process = std::move(process).value();
  set_wall_clock(node);
  run_node(node, {});
  begin_setup(node);
}

// The test begins on a day in 2025 that depends on the seed.
void TestRun::set_wall_clock(std::size_t node) {
  constexpr Time year_2025_us = seconds(1'735'689'600);
  const Time begin_us =
      year_2025_us + Rng(plan_.seed, node_stream, UINT32_MAX - 1).between(0, hours(24 * 364));
  if (nodes_[node].process) nodes_[node].process->set_wall_clock(begin_us + nodes_[node].skew_us);
}

void TestRun::on_wake(std::size_t node) {
  const Node& state = nodes_[node];
  if (state.process && !state.is_paused && state.wake_us <= now_us_) run_node(node, {});
}

void TestRun::run_node(std::size_t node, std::string_view input) {
  if (journal_.has_stopped()) return;
  Node& state = nodes_[node];
  NodeOutput output = state.process->run(now_us_, input);
  if (output.next_us != state.wake_us && output.next_us != never_us)
    schedule(output.next_us, &TestRun::on_wake, node);
  state.wake_us = output.next_us;
  if (input.empty() && !(output.out.empty() && output.err.empty())) record(Entry::Kind::wake, node);
  keep_log(node, std::move(output.err));
  if (output.needs_real_time) {
    journal_.limit = {name_of(node) + " " + output.failure, true};
    return;
  }
  if (output.hit_limit) return fail(node, "limit", output.failure, true);

  std::string_view rest = output.out;
  for (std::size_t end = rest.find('\n'); end != rest.npos; end = rest.find('\n')) {
    on_line(node, std::exchange(state.partial_line, {}).append(rest.substr(0, end)));
    if (journal_.has_stopped()) return;
    rest.remove_prefix(end + 1);
  }
  state.partial_line += rest;
  if (state.partial_line.size() > output_bytes_max)
    fail(node, "limit", "wrote a line of more than 16 MiB to standard output", true);
  if (!output.failure.empty()) fail(node, "exit", output.failure);
}

void TestRun::keep_log(std::size_t node, std::string log) {
  constexpr std::size_t log_bytes_max = std::size_t{256} << 20;
  if (log.empty() || log_bytes_ > log_bytes_max) return;
  log_bytes_ += log.size() + sizeof(NodeLog) + sizeof(Entry);
  if (log_bytes_ > log_bytes_max) log += "\nnetsplit: the logs have reached 256 MiB and end here\n";
  record(Entry::Kind::log, journal_.logs.size());
  journal_.logs.push_back({node, std::move(log)});
}

void TestRun::on_line(std::size_t node, std::string_view line) {
  const std::int64_t number = ++nodes_[node].line_count;
  if (line.find_first_not_of(" \t\r") == line.npos) return;
  const Status sent = send_for_node(node, line);
  if (sent) return;
  fail(node, "malformed-message",
       "wrote an invalid message on line " + std::to_string(number) +
           " of its standard output: " + sent.error() + "\n    " + abbreviated(line, 300));
}

Status TestRun::send_for_node(std::size_t node, std::string_view line) {
  const Result<Value> message = parse_value(line);
  if (!message) {
    return Error{"expected one JSON object per line, and logs on standard error (" +
                 message.error() + ")"};
  }
  const Value* const source = field_of(message.value(), "src", Value::Kind::text);
  const Value* const destination = field_of(message.value(), "dest", Value::Kind::text);
  const Value* const content = field_of(message.value(), "body", Value::Kind::map);
  if (source == nullptr || destination == nullptr || content == nullptr)
    return Error{R"(expected an object with the strings "src" and "dest" and the object "body")"};
  for (const Value* name : {source, destination}) {
    if (endpoint_named_.contains(name->text)) continue;
    return Error{std::string(name == source ? "\"src\"" : "\"dest\"") + " is " +
                 check::shown(*name) + "; expected the name of a node, a client or a service"};
  }
  warn_of_schema(node, objection_to_envelope(message.value()), line);
  const std::size_t sender = endpoint_named_[source->text];
  if (sender >= first_setup_client_ && content->find("in_reply_to") != nullptr)
    ignore_response(node, R"(its "src" is a client, so "src" and "dest" are probably swapped)",
                    line);
  send(node, sender, endpoint_named_[destination->text], *content);
  return Done{};
}

}  // namespace netsplit::maelstrom
