#include "core/programs/maelstrom/journal.h"

#include "core/base/hash.h"

namespace netsplit::maelstrom {
namespace {

struct HistoryLine {
  std::string process, type, function, value, error;
  bool final = false;
};

HistoryLine operation_line(const ClientOperation& operation, bool is_invocation) {
  HistoryLine line;
  line.process = std::to_string(operation.process);
  line.function = operation.invocation.function;
  line.final = operation.invocation.final;
  const bool succeeded = operation.outcome == Outcome::ok;
  line.value =
      succeeded && !is_invocation ? operation.result : check::written(operation.invocation.value);
  line.type = is_invocation                          ? "invoke"
              : succeeded                            ? "ok"
              : operation.outcome == Outcome::failed ? "fail"
                                                     : "info";
  if (!is_invocation) line.error = operation.error;
  return line;
}

HistoryLine fault_line(const PlannedFault& fault, const TestOptions& options, bool begins) {
  HistoryLine line;
  line.process = ":nemesis";
  line.type = "info";
  line.function =
      (begins ? "start-" : "stop-") + fault_names()[static_cast<std::size_t>(fault.kind)];
  line.value = check::written(text(fault_text(fault, options.nodes)));
  return line;
}

}  // namespace

HistoryText history_of(const Journal& journal, const TestOptions& options, HistoryFormat format) {
  using Kind = Entry::Kind;
  HistoryText history;
  for (const Entry& entry : journal.entries) {
    const bool of_operation = entry.kind == Kind::invoke || entry.kind == Kind::complete;
    if (!of_operation && entry.kind != Kind::begin_fault && entry.kind != Kind::end_fault) continue;
    const HistoryLine line =
        of_operation ? operation_line(journal.operations[entry.index], entry.kind == Kind::invoke)
                     : fault_line(journal.plan.faults[entry.index], options,
                                  entry.kind == Kind::begin_fault);
    if (format == HistoryFormat::text) {
      history.text += line.process + "\t:" + line.type + "\t:" + line.function + "\t" + line.value +
                      (line.error.empty() ? "" : "\t" + line.error) + "\n";
    } else {
      history.text += "{:index " + std::to_string(history.operation_of_line.size()) + ", :time " +
                      std::to_string(entry.at_us * 1000) + ", :type :" + line.type + ", :process " +
                      line.process + ", :f :" + line.function + ", :value " + line.value +
                      (line.error.empty() ? "" : ", :error " + line.error) +
                      (line.final ? ", :final? true" : "") + "}\n";
    }
    history.operation_of_line.push_back(of_operation ? entry.index : SIZE_MAX);
  }
  return history;
}

std::uint64_t digest_of(const Journal& journal) {
  Hasher hasher;
  for (const Entry& entry : journal.entries) {
    if (entry.kind == Entry::Kind::log || entry.kind == Entry::Kind::wake) continue;
    hasher.integer(static_cast<std::uint64_t>(entry.at_us));
    hasher.integer(static_cast<std::uint64_t>(entry.kind));
    hasher.integer(entry.index);
  }
  for (const Message& message : journal.messages) {
    hasher.integer(message.to);
    hasher.text(message.body);
  }
  hasher.text(journal.error.kind);
  return hasher.digest();
}

std::string log_of(const Journal& journal, std::size_t node) {
  std::string all;
  for (const NodeLog& log : journal.logs) {
    if (log.node == node) all += log.text;
  }
  return all;
}

std::string invocation_text(const Invocation& invocation) {
  if (invocation.value.kind == Value::Kind::nil) return invocation.function;
  return invocation.function + " " + abbreviated(check::written(invocation.value), 80);
}

}  // namespace netsplit::maelstrom
