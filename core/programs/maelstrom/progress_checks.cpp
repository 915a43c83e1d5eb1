// The checks that the nodes did their work: they answered requests, often enough and at the end.
#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/base/names.h"
#include "core/programs/maelstrom/checks.h"
#include "core/programs/maelstrom/explanation.h"

namespace netsplit::maelstrom {
namespace {

bool timed_out(const ClientOperation& operation) { return operation.error == timeout_error; }

// Whether the operation ended with one of these errors of the protocol.
bool has_error(const ClientOperation& operation, std::initializer_list<std::string> names) {
  return std::any_of(names.begin(), names.end(), [&](const std::string& name) {
    return operation.error.starts_with("[:" + name + " ");
  });
}

// Whether a correct program can fail all of these operations, although it works.
bool may_fail_by_chance(const Journal& journal, const std::vector<std::size_t>& failures) {
  constexpr std::size_t few = 4;
  std::size_t refused = 0, failed = 0, permanent = 0;
  for (const std::size_t index : failures) {
    const ClientOperation& operation = journal.operations[index];
    const bool has_precondition = operation.request == "read" || operation.request == "cas";
    if (has_precondition && has_error(operation, {"key-does-not-exist", "precondition-failed"})) {
      ++refused;
    } else if (operation.outcome == Outcome::failed) {
      ++failed;
    }
    if (has_error(operation, {"not-supported", "malformed-request"})) ++permanent;
  }
  if (permanent > 0 || journal.accepted_requests.empty()) return false;
  return failures.size() <= few || (refused > 0 && failed <= few);
}

// "commit_offsets was refused 3 times, timed out once"
std::string failures_text(const Journal& journal, const std::string& request,
                          const std::vector<std::size_t>& failures) {
  std::map<std::string, std::size_t> counts;
  for (const std::size_t index : failures) {
    const ClientOperation& operation = journal.operations[index];
    ++counts[timed_out(operation)                   ? "timed out"
             : operation.outcome == Outcome::failed ? "was refused"
                                                    : "got an indefinite error"];
  }
  std::vector<std::string> parts;
  parts.reserve(counts.size());
  for (const auto& [failure, count] : counts)
    parts.push_back(failure + " " + (count == 1 ? "once" : with_commas(count) + " times"));
  return request + " " + listed(parts);
}

enum class FinalState : std::uint8_t { silent, refusing, behind, complete };

// For each node, the best state that one of its clients reached.
std::map<FinalState, std::vector<std::string>> nodes_by_final_state(const Journal& journal) {
  std::map<std::size_t, const ClientOperation*> last;  // by client
  for (const ClientOperation& operation : journal.operations) {
    if (operation.invocation.final && !operation.request.empty())
      last[operation.client] = &operation;
  }
  std::map<std::size_t, FinalState> best;
  for (const auto& [client, operation] : last) {
    FinalState state = timed_out(*operation) ? FinalState::silent : FinalState::refusing;
    if (operation->outcome == Outcome::ok)
      state = journal.clients_behind.contains(client) ? FinalState::behind : FinalState::complete;
    best[operation->node] = std::max(best[operation->node], state);
  }
  std::map<FinalState, std::vector<std::string>> nodes;
  for (const auto& [node, state] : best) nodes[state].push_back(journal.endpoints[node].name);
  return nodes;
}

}  // namespace

// Without its final read, nothing shows that a node has converged.
std::set<std::string> check_final_reads(Results& results, const Journal& journal) {
  auto nodes = nodes_by_final_state(journal);
  const std::vector<std::string>& silent = nodes[FinalState::silent];
  const std::vector<std::string>& refusing = nodes[FinalState::refusing];
  const std::vector<std::string>& behind = nodes[FinalState::behind];
  if (!behind.empty()) {
    results.why_unknown =
        "the final polls of " + listed(behind) + " never returned some acknowledged values";
  }
  if (silent.empty() && refusing.empty()) return {};
  const std::string read = results.by_function.contains("poll") ? "polls" : "read";
  results.why_unknown =
      !silent.empty() ? listed(silent) + " did not respond to the final " + read
                      : listed(refusing) + " responded to the final " + read + " with an error";
  // One final read can prove a loss or a wrong sum, but any node might still return a message.
  if (!nodes[FinalState::complete].empty()) return {"unseen"};
  return {"unseen", "lost", "wrong-sum"};
}

void check_every_request_succeeds(Results& results, const Journal& journal) {
  std::map<std::string, std::vector<std::size_t>> failures_by_request;
  for (std::size_t i = 0; i < journal.operations.size(); ++i) {
    const std::string& request = journal.operations[i].request;
    if (!request.empty() && !journal.accepted_requests.contains(request))
      failures_by_request[request].push_back(i);
  }
  for (const auto& [request, failures] : failures_by_request) {
    if (may_fail_by_chance(journal, failures)) {
      results.why_unknown =
          "no " + request + " succeeded, which can happen by chance; raise --time-limit or --rate";
      continue;
    }
    Anomaly& anomaly =
        add_anomaly(results, Anomaly::Check::stats, "never-succeeds",
                    failures_text(journal, request, failures) + ", and never succeeded.");
    anomaly.operations.push_back(failures.front());
    anomaly.details.push_back(operation_text(journal, failures.front()));
  }
}

// Faults excuse failures, and recovery takes a while, so only a long silence counts.
void warn_of_standstill(Results& results, const Journal& journal) {
  constexpr Time silence_us = seconds(5);
  constexpr std::size_t failures_min = 10;
  std::optional<Time> last_success_us;
  std::size_t failures = 0;
  for (const ClientOperation& operation : journal.operations) {
    if (operation.invocation.final) break;  // check_final_reads() reports on these
    if (operation.outcome == Outcome::ok && !operation.request.empty()) {
      last_success_us = operation.completed_us;
      failures = 0;
    }
    const Time at_us = operation.invoked_us - journal.origin_us;
    const auto excuses = [&](const PlannedFault& fault) {
      return at_us >= fault.from_us && at_us < fault.until_us + silence_us;
    };
    if (last_success_us && operation.invoked_us > *last_success_us + silence_us &&
        std::none_of(journal.plan.faults.begin(), journal.plan.faults.end(), excuses))
      ++failures;
  }
  if (!last_success_us || failures < failures_min) return;
  results.warn("No operation succeeded after " + format_time_for_people(*last_success_us) +
               ", not even while no fault was active. The nodes may be deadlocked.");
}

void check_availability(Results& results, const Journal& journal, const TestOptions& options) {
  std::optional<std::int64_t> required_ppm = options.availability_ppm;
  // Maelstrom requires a response to every echo, and has no fault that could prevent one.
  const bool stops_nodes =
      std::any_of(options.nemesis.begin(), options.nemesis.end(),
                  [](auto kind) { return kind == FaultKind::kill || kind == FaultKind::pause; });
  if (!required_ppm && options.workload == "echo" && !stops_nodes) required_ppm = 1'000'000;
  // The crash of a kafka client is no request, so it cannot succeed.
  const auto crashes = results.by_function.find("crash");
  const std::int64_t count =
      results.operations.count - (crashes != results.by_function.end() ? crashes->second.count : 0);
  if (!required_ppm || results.operations.ok * 1'000'000 >= *required_ppm * count) return;
  Anomaly& anomaly = add_anomaly(
      results, Anomaly::Check::availability, "unavailable",
      with_commas(static_cast<std::uint64_t>(results.operations.ok)) + " of " +
          counted(static_cast<std::uint64_t>(count), "operation", "operations") +
          " succeeded, but " + ratio_text(*required_ppm, 10'000, 4) + "% must succeed.");
  for (std::size_t i = 0; i < journal.operations.size() && anomaly.operations.empty(); ++i) {
    if (journal.operations[i].error.empty()) continue;
    anomaly.operations.push_back(i);
    anomaly.details.push_back(operation_text(journal, i));
  }
}

}  // namespace netsplit::maelstrom
