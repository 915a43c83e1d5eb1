// The clients, and the phases of a test. A client has at most one request open.
#include <algorithm>

#include "core/programs/maelstrom/schema.h"
#include "core/programs/maelstrom/test_run.h"

namespace netsplit::maelstrom {
namespace {

constexpr Time setup_timeout_us = seconds(10);
constexpr Time recovery_us = seconds(10);
constexpr Time final_patience_us = seconds(10);  // how long a client polls without progress

Time request_timeout_us(const TestOptions& options) {
  return options.workload == "lin-kv" ? std::max(10 * options.latency_us, seconds(1)) : seconds(5);
}

Value topology_request(const TestOptions& options) {
  const auto topology =
      make_topology(options.topology, static_cast<std::int32_t>(options.nodes.size()));
  Value map = object({});
  for (std::size_t node = 0; node < topology.size(); ++node) {
    Value names = list({});
    for (const std::int32_t neighbour : topology[node])
      names.items.push_back(text(options.nodes[static_cast<std::size_t>(neighbour)]));
    add_field(map, options.nodes[node], std::move(names));
  }
  return body("topology", {{"topology", std::move(map)}});
}

}  // namespace

void TestRun::request(std::size_t client, Value content, Time timeout_us) {
  Client& state = client_at(client);
  state.request_type = type_of(content);
  state.requested_us = now_us_;
  state.deadline_us = now_us_ + timeout_us;
  add_field(content, "msg_id", integer(++state.message_id));
  if (client >= first_client_) {
    ClientOperation& operation = journal_.operations[state.operation];
    if (operation.request.empty()) operation.first_message = journal_.messages.size();
    operation.request = state.request_type;
    operation.request_message = journal_.messages.size();
  }
  send(client, client, state.node, content);
  schedule(state.deadline_us, &TestRun::on_timeout, client);
}

void TestRun::on_response(std::size_t message) {
  const Message arrived = journal_.messages[message];  // a copy, because the list may grow
  const std::size_t client = arrived.to;
  const Value response = parse_value(arrived.body).value();
  Client& state = client_at(client);
  const Value* const id = field_of(response, "in_reply_to", Value::Kind::integer);
  if (id == nullptr)
    return ignore_response(state.node, R"(it lacks an integer "in_reply_to")", arrived.body);
  if (state.request_type.empty() || id->integer != state.message_id) {
    const bool is_late = state.abandoned_ids.contains(id->integer);
    if (is_late || (state.request_type.empty() && id->integer == state.message_id)) return;
    return ignore_response(
        state.node,
        name_of(client) + "'s last request had the \"msg_id\" " + std::to_string(state.message_id),
        arrived.body);
  }
  const std::string request_type = std::exchange(state.request_type, {});
  const auto reject = [&](const std::string& expected) {
    fail(state.node, "malformed-response",
         "sent an invalid response to \"" + request_type + "\": expected " + expected + "\n    " +
             abbreviated(arrived.body, 300));
  };
  const bool is_setup = client < first_client_;
  if (type_of(response) == "error" && !is_setup) {
    const Value* const code = field_of(response, "code", Value::Kind::integer);
    const std::int64_t number = code != nullptr ? code->integer : -1;
    const std::string_view name = error_name(number);
    const Value* const explanation = field_of(response, "text", Value::Kind::text);
    const Value error = list({keyword(name.empty() ? "unknown" : name),
                              explanation != nullptr ? *explanation : Value{}});
    return complete_with_error(client, is_definite_error(number), check::written(error));
  }
  if (type_of(response) != request_type + "_ok") return reject("the type " + request_type + "_ok");
  const Invocation invocation =
      is_setup ? Invocation{} : journal_.operations[state.operation].invocation;
  const Conformance conformance = check_response(options_.workload, invocation, response);
  if (!conformance.expected.empty()) return reject(conformance.expected);
  warn_of_schema(state.node, conformance.objection, arrived.body);
  if (is_setup) return continue_setup(state.node, request_type);
  journal_.accepted_requests.insert(request_type);
  journal_.operations[state.operation].response_message = message;
  take_step(client, workload_->resume(invocation, response, state.state));
}

void TestRun::ignore_response(std::size_t node, const std::string& reason, std::string_view json) {
  nodes_[node].ignored_us = now_us_;
  nodes_[node].ignored_response =
      "This response was ignored, because " + reason + ":\n    " + abbreviated(json, 300);
}

// Something that the node wrote and that may have been meant as the response; empty if there is
// none.
std::string TestRun::hint_for_timeout(const Client& client) const {
  const Node& state = nodes_[client.node];
  if (state.ignored_us > client.requested_us) return state.ignored_response;
  if (state.partial_line.empty()) return {};
  return "Its last output does not end with a newline:\n    " +
         abbreviated(state.partial_line, 300);
}

void TestRun::on_timeout(std::size_t client) {
  Client& state = client_at(client);
  if (state.request_type.empty() || state.deadline_us > now_us_) return;
  const std::string request_type = std::exchange(state.request_type, {});
  const std::string hint = hint_for_timeout(state);
  const std::string silence = "did not respond to \"" + request_type + "\"";
  state.abandoned_ids.insert(state.message_id);
  if (client >= first_client_) {
    if (!hint.empty())
      journal_.warnings.try_emplace("timeout", name_of(state.node) + " " + silence + ". " + hint);
    return complete_with_error(client, false, std::string(timeout_error));
  }
  fail(state.node, "no-" + request_type,
       silence + " within 10 s; expected a message to " + name_of(client) + " of type " +
           request_type + "_ok with \"in_reply_to\": " + std::to_string(state.message_id) + ". " +
           (hint.empty() ? "Does the program flush standard output after each line?" : hint));
}

void TestRun::begin_setup(std::size_t node) {
  Value names = list({});
  for (const std::string& name : options_.nodes) names.items.push_back(text(name));
  request(first_setup_client_ + node,
          body("init", {{"node_id", text(name_of(node))}, {"node_ids", std::move(names)}}),
          setup_timeout_us);
}

void TestRun::continue_setup(std::size_t node, const std::string& answered) {
  if (answered == "init" && options_.workload == "broadcast")
    return request(first_setup_client_ + node, topology_request(options_), setup_timeout_us);
  nodes_[node].is_ready = true;
  empty_inbox(node);
  if (phase_ == Phase::setup &&
      std::all_of(nodes_.begin(), nodes_.end(), [](const Node& one) { return one.is_ready; }))
    begin_load();
}

void TestRun::begin_load() {
  phase_ = Phase::load;
  const Time origin_us = journal_.origin_us = now_us_;
  for (std::size_t i = 0; i < plan_.faults.size(); ++i) {
    schedule(origin_us + plan_.faults[i].from_us, &TestRun::begin_fault, i);
    schedule(origin_us + plan_.faults[i].until_us, &TestRun::end_fault, i);
  }
  schedule(origin_us + plan_.time_limit_us, &TestRun::end_load);
  invoke_planned(0);
}

// If every client is busy, the rest of the plan is delayed until one is free.
void TestRun::invoke_planned(std::size_t) {
  const auto count = static_cast<std::size_t>(options_.concurrency);
  while (phase_ == Phase::load && next_planned_ < plan_.operations.size()) {
    const PlannedOperation& planned = plan_.operations[next_planned_];
    const Time due_us = journal_.origin_us + planned.at_us + backlog_us_;
    if (due_us > now_us_) return schedule(due_us, &TestRun::invoke_planned);
    std::size_t tried = 0;
    auto chosen = static_cast<std::size_t>(planned.client);
    for (; tried < count && !client_at(first_client_ + chosen).request_type.empty(); ++tried)
      chosen = (chosen + 1) % count;
    if (tried == count) {
      waits_for_client_ = true;
      return;
    }
    backlog_us_ += now_us_ - due_us;
    ++next_planned_;
    const Invocation invocation =
        plan_.is_replay ? planned.invocation : workload_->adapted(planned.invocation);
    journal_.plan.operations.push_back(
        {now_us_ - journal_.origin_us, static_cast<std::int32_t>(chosen), invocation});
    invoke(first_client_ + chosen, invocation);
  }
}

void TestRun::invoke(std::size_t client, const Invocation& invocation) {
  Client& state = client_at(client);
  state.operation = journal_.operations.size();
  ClientOperation& operation = journal_.operations.emplace_back();
  operation.client = client;
  operation.node = state.node;
  operation.process = state.process;
  operation.invocation = invocation;
  operation.invoked_us = now_us_;
  record(Entry::Kind::invoke, state.operation);
  take_step(client, workload_->begin(invocation, state.state));
}

void TestRun::take_step(std::size_t client, ClientStep step) {
  if (step.request) return request(client, std::move(*step.request), request_timeout_us(options_));
  Client& state = client_at(client);
  ClientOperation& operation = journal_.operations[state.operation];
  operation.completed_us = now_us_;
  operation.outcome = step.outcome;
  operation.result = check::written(step.result);
  record(Entry::Kind::complete, state.operation);
  workload_->note_outcome(operation.invocation, step.outcome);
  if (step.outcome == Outcome::unknown) {
    state.process += static_cast<std::int64_t>(journal_.endpoints.size() - first_client_);
    if (phase_ != Phase::final) state.state = {};
  }
  if (std::exchange(waits_for_client_, false)) schedule(now_us_, &TestRun::invoke_planned);
  if (phase_ == Phase::draining) recover_if_idle();
  if (phase_ != Phase::final) return;
  if (step.made_progress) state.final_deadline_us = now_us_ + final_patience_us;
  schedule(now_us_ + (step.made_progress ? 0 : milliseconds(10)), &TestRun::invoke_final, client);
}

void TestRun::complete_with_error(std::size_t client, bool is_definite, std::string error) {
  ClientOperation& operation = journal_.operations[client_at(client).operation];
  operation.error = std::move(error);
  // These operations change nothing, so they count as failed whatever the node has done.
  const std::string& function = operation.invocation.function;
  const bool failed = is_definite || function == "read" || function == "assign";
  take_step(client, {{}, failed ? Outcome::failed : Outcome::unknown, {}});
}

void TestRun::end_load(std::size_t) {
  phase_ = Phase::draining;
  recover_if_idle();
}

void TestRun::recover_if_idle() {
  for (std::size_t client = first_client_; client < journal_.endpoints.size(); ++client) {
    if (!client_at(client).request_type.empty()) return;
  }
  phase_ = workload_->final_operation({}, 0) ? Phase::recovery : Phase::done;
  schedule(now_us_ + recovery_us, &TestRun::begin_final);
}

void TestRun::begin_final(std::size_t) {
  phase_ = Phase::final;
  unfinished_clients_ = journal_.endpoints.size() - first_client_;
  for (std::size_t client = first_client_; client < journal_.endpoints.size(); ++client) {
    client_at(client).final_deadline_us = now_us_ + final_patience_us;
    invoke_final(client);
  }
}

void TestRun::invoke_final(std::size_t client) {
  Client& state = client_at(client);
  const std::optional<Invocation> next =
      workload_->final_operation(state.state, state.final_count++);
  if (next && now_us_ < state.final_deadline_us) return invoke(client, *next);
  if (next) journal_.clients_behind.insert(client);
  if (--unfinished_clients_ == 0) phase_ = Phase::done;
}

}  // namespace netsplit::maelstrom
