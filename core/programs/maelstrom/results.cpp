#include "core/programs/maelstrom/results.h"

#include <algorithm>
#include <set>

#include "core/base/lists.h"
#include "core/base/names.h"
#include "core/programs/maelstrom/checks.h"
#include "core/programs/maelstrom/explanation.h"
#include "core/programs/maelstrom/workload.h"

namespace netsplit::maelstrom {
namespace {

void count_all(Results& results, const Journal& journal) {
  for (const ClientOperation& operation : journal.operations) {
    for (OperationCounts* counts :
         {&results.operations, &results.by_function[operation.invocation.function]}) {
      ++counts->count;
      ++(operation.outcome == Outcome::ok       ? counts->ok
         : operation.outcome == Outcome::failed ? counts->fail
                                                : counts->info);
    }
  }
  for (const Entry& entry : journal.entries) {
    if (entry.kind != Entry::Kind::send && entry.kind != Entry::Kind::deliver) continue;
    const Message& message = journal.messages[entry.index];
    const bool of_client =
        journal.endpoints[std::max(message.source, message.to)].role >= Role::setup_client;
    MessageCounts& counts = of_client ? results.client_messages : results.server_messages;
    ++(entry.kind == Entry::Kind::send ? counts.sent : counts.received);
  }
}

// Options with which a valid result says less than it seems to.
void warn_of_weak_options(Results& results, const TestOptions& options) {
  const auto clients = static_cast<std::size_t>(options.concurrency);
  if (clients < options.nodes.size() && !make_workload(options)->final_operation({}, 0)) {
    results.warn("No client sent a request to " +
                 listed(std::span(options.nodes).subspan(clients)) +
                 "; raise --concurrency to test every node.");
  }
  for (const FaultKind kind : options.nemesis) {
    const bool affects_links = kind == FaultKind::partition || kind == FaultKind::one_way ||
                               kind == FaultKind::loss || kind == FaultKind::duplicate;
    if (options.nodes.size() > 1 || !affects_links) continue;
    results.warn("--nemesis " + fault_names()[static_cast<std::size_t>(kind)] +
                 " affects only the links between nodes, and the test has one node.");
  }
}

void check_operations(Results& results, const Journal& journal, const TestOptions& options) {
  const std::set<std::string> unproven = check_final_reads(results, journal);
  if (options.workload == "broadcast" || options.workload == "g-set") {
    results.set = set_statistics(journal);
    if (unproven.contains("lost")) results.set->lost.clear();
    if (!results.set->lost.empty())
      results.anomalies.push_back(explain_lost(journal, results.set->lost));
  }
  check_history(results, journal, options);
  std::erase_if(results.anomalies,
                [&](const Anomaly& anomaly) { return unproven.contains(anomaly.name); });
  if (options.workload == "kafka") check_offsets(results, journal);
  for (Anomaly& anomaly : results.anomalies) explain_stale_response(anomaly, journal);
  check_availability(results, journal, options);
  check_every_request_succeeds(results, journal);
  warn_of_standstill(results, journal);
  const bool has_data = options.workload != "echo" && options.workload != "unique-ids";
  if (has_data && options.nodes.size() > 1 && results.server_messages.sent == 0 &&
      results.anomalies.empty())
    results.warn(std::string(silent_nodes_warning));
}

}  // namespace

Anomaly& add_anomaly(Results& results, Anomaly::Check check, std::string name,
                     std::string sentence) {
  return results.anomalies.emplace_back(
      Anomaly{check, std::move(name), std::move(sentence), {}, {}, {}});
}

void Results::warn(const std::string& warning) {
  if (!std::ranges::contains(warnings, warning)) warnings.push_back(warning);
}

const Anomaly* Results::find(const std::string& name) const { return find_named(anomalies, name); }

Results results_of(const Journal& journal, const TestOptions& options) {
  Results results;
  count_all(results, journal);
  if (!journal.error.kind.empty()) {
    results.anomalies.push_back(explain_program_error(journal));
  } else if (journal.storm_size > 0) {
    results.anomalies.push_back(explain_storm(journal));
  } else if (!journal.limit.reason.empty()) {
    results.why_unknown = journal.limit.reason;
  } else if (journal.operations.empty()) {
    results.why_unknown = "no operation was invoked";
  } else {
    check_operations(results, journal, options);
    warn_of_weak_options(results, options);
  }
  for (const auto& [kind, warning] : journal.warnings) results.warn(warning);
  results.validity = !results.anomalies.empty()     ? Validity::invalid
                     : !results.why_unknown.empty() ? Validity::unknown
                                                    : Validity::valid;
  return results;
}

std::string ratio_text(std::int64_t dividend, std::int64_t divisor, std::int32_t decimals) {
  if (divisor == 0) return "0";
  std::int64_t scale = 1;
  for (std::int32_t i = 0; i < decimals; ++i) scale *= 10;
  const std::int64_t scaled = (dividend * scale + divisor / 2) / divisor;
  std::string fraction = std::to_string(scale + scaled % scale).substr(1);
  fraction.erase(fraction.find_last_not_of('0') + 1);
  return std::to_string(scaled / scale) + (fraction.empty() ? "" : "." + fraction);
}

}  // namespace netsplit::maelstrom
