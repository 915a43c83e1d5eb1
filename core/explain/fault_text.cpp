#include "core/explain/fault_text.h"

#include <algorithm>

#include "core/explain/call_cards.h"
#include "core/explain/call_selection.h"
#include "core/run/event_text.h"
#include "core/run/script_bundle.h"

namespace netsplit::explain {
namespace {

constexpr std::size_t named_faults_max = 4;

const Exchange* exchange_at(const CallGraph* graph, std::size_t step) {
  if (graph == nullptr || graph->exchange_of_step[step] == no_index) return nullptr;
  return &graph->exchanges[graph->exchange_of_step[step]];
}

// `brief` is for a question: it rounds times, and omits the names of messages and partitions.
enum class FaultWording : std::uint8_t { full, brief };

std::string fault_duration(Time duration_us, FaultWording wording) {
  if (wording == FaultWording::brief) return rounded_time(duration_us);
  return format_time_for_people(duration_us);
}

Phrase struck_message(const InspectedRun& run, const Exchange* call, std::size_t step,
                      FaultWording wording) {
  const Event& event = run.event_of(step);
  if (call == nullptr || !run.source.has_name(run.source.line_at(call->offset))) {
    if (call != nullptr && wording == FaultWording::brief) {
      const std::string from = run.session.node_name(call->from);
      const std::string to = run.session.node_name(call->to);
      return call->request_step == step ? phrase("the request from {} to {}", {from, to})
                                        : phrase("the response from {} to {}", {to, from});
    }
    if (call != nullptr && call->request_step != step)
      return phrase("{}'s response to {}", {run.session.node_name(call->to), supplied(call->name)});
    const bool arrives = event.kind == EventKind::deliver;
    return phrase("{} from {} to {}", {supplied(run.session.protocol().messages[event.label].name),
                                       run.session.node_name(arrives ? event.peer : event.node),
                                       run.session.node_name(arrives ? event.node : event.peer)});
  }
  const Phrase line = run.source.named_line(run.source.line_at(call->offset));
  const std::string_view command = transaction_command(run, *call);
  if (command.empty()) {
    return call->request_step == step ? phrase("the request of {}", {line})
                                      : phrase("the response to {}", {line});
  }
  const Phrase request = phrase("the {} of {}", {command, line});
  return call->request_step == step ? request : phrase("the response to {}", {request});
}

Phrase message_fault(const InspectedRun& run, const Exchange* call, std::size_t index,
                     FaultWording wording) {
  const RunStep& step = run.steps[index];
  const Phrase message = struck_message(run, call, index, wording);
  if (step.is_duplicate) return phrase("{} is duplicated", {message});
  if (step.is_altered) return phrase("{} is altered", {message});
  if (step.kind == RunStep::Kind::lost && !step.is_delayed) return phrase("{} is lost", {message});
  if (step.kind != RunStep::Kind::message || step.cause == no_step)
    return phrase("{} is delayed", {message});
  const Time travel_us = run.event_of(index).at_us - run.event_of(step.cause).at_us;
  const std::string travel = fault_duration(travel_us, wording);
  if (wording == FaultWording::brief) return phrase("{} takes {}", {message, travel});
  return phrase("{} is delayed, and takes {}", {message, travel});
}

Phrase fault_clause(const InspectedRun& run, const Exchange* call, std::size_t index,
                    FaultWording wording) {
  if (run.steps[index].is_message()) return message_fault(run, call, index, wording);
  const Event& event = run.event_of(index);
  if (wording == FaultWording::brief && event.kind == EventKind::network &&
      static_cast<Action>(event.label) == Action::partition)
    return phrase("the network is partitioned");
  Phrase text = event_phrase(run.session, event);
  for (std::size_t i = index; i < run.steps.size() && event.kind == EventKind::pause; ++i) {
    const Event& later = run.event_of(i);
    if (later.kind != EventKind::resume || later.node != event.node) continue;
    text = phrase("{} is paused for {}", {run.session.node_name(event.node),
                                          fault_duration(later.at_us - event.at_us, wording)});
    break;
  }
  std::vector<std::int64_t> lines = run.steps[index].awaited_lines;
  std::erase_if(lines, [&](std::int64_t line) { return !run.source.has_name(line); });
  if (lines.empty()) return text;
  return phrase("{} while it waits at {}", {text, run.source.named_lines(lines)});
}

Phrase fault_sentence(std::size_t count, const Phrase& list, bool are_needed) {
  if (count == 0)
    return are_needed ? phrase("No fault is needed.") : phrase("The run has no injected fault.");
  if (count == 1) {
    return are_needed ? phrase("It takes one fault: {}.", {list})
                      : phrase("The run has one fault: {}.", {list});
  }
  return are_needed ? phrase("It takes {} faults: {}.", {count, list})
                    : phrase("The run has {} faults: {}.", {count_phrase(count), list});
}

// A project's test lets a service choose such a response, so it is no injected fault.
Phrase server_error_sentence(const CallGraph& graph) {
  for (const Exchange& call : graph.exchanges) {
    for (const char* status : {"429 Too Many Requests", "500 Internal Server Error"}) {
      if (call.response.kind == NarratedMessage::Kind::failure &&
          call.response.text.contains(status))
        return phrase("A service responds with {}.", {status});
    }
  }
  return {};
}

// Where the unhandled failure of a crash comes from. A handler may also have caught a failure in an
// earlier step, and thrown it again in this one.
struct FailureOrigin {
  enum class Kind : std::uint8_t { unknown, failed_call, thrown, after_call };
  Kind kind = Kind::unknown;
  std::int64_t line = 0;
};

FailureOrigin origin_of_failure(const InspectedRun& run, const CallGraph* graph,
                                const RunStep& crash) {
  using Kind = FailureOrigin::Kind;
  // Node.js would exit at the first failure.
  const auto note = std::find_if(crash.notes.begin(), crash.notes.end(), [](const auto& one) {
    return one.kind == HandlerNote::Kind::fails;
  });
  if (note == crash.notes.end()) return {};
  if (note->offset != 0) return {Kind::thrown, run.source.line_at(note->offset)};
  const Exchange* call = crash.cause == no_step ? nullptr : exchange_at(graph, crash.cause);
  if (call == nullptr || call->from != crash.node) return {};
  return {note->number == 1 ? Kind::failed_call : Kind::after_call,
          run.source.line_at(call->offset)};
}

Phrase crash_sentence(const InspectedRun& run, const RunStep& crash, const FailureOrigin& origin) {
  using Kind = FailureOrigin::Kind;
  if (origin.line == 0 || !run.source.has_name(origin.line))
    return event_phrase(run.session, run.trace[crash.event]);
  const std::vector<Phrase> names{run.session.node_name(crash.node),
                                  run.source.named_line(origin.line)};
  if (origin.kind == Kind::failed_call)
    return phrase("{} crashes, because the call in {} fails and nothing handles the failure",
                  names);
  if (origin.kind == Kind::thrown)
    return phrase("{} crashes, because nothing handles the failure that {} throws", names);
  return phrase("{} crashes, because nothing handles a failure that is thrown after {}", names);
}

// Gives each crash by an unhandled failure its line. Returns a sentence about the first such crash.
Phrase describe_failures(const InspectedRun& run, const CallGraph* graph,
                         Explanation& explanation) {
  Phrase first;
  bool has_line = false;
  for (const RunStep& step : run.steps) {
    if (!is_crash_by_failure(run.trace[step.event])) continue;
    const FailureOrigin origin = origin_of_failure(run, graph, step);
    const Phrase sentence = crash_sentence(run, step, origin);
    const int line = run.source.main_line(origin.line);
    if (first.empty() || (!has_line && origin.line != 0)) first = sentence;
    has_line = has_line || origin.line != 0;
    explanation.fault_lines.push_back(line);
    for (ExplainedStep& shown : explanation.steps) {
      if (shown.event != step.event) continue;
      shown.sentence = shown.plain = sentence;
      shown.line = line;
    }
  }
  return first.empty() ? first : phrase("As in Node.js, {}.", {first});
}

}  // namespace

void describe_faults(const InspectedRun& run, const CallGraph* graph,
                     const Counterfactuals* counterfactuals, Explanation& explanation) {
  std::vector<Phrase> named;
  std::size_t count = 0;
  for (std::size_t i = 0; i < run.steps.size(); ++i) {
    const RunStep& step = run.steps[i];
    if (!step.is_fault) continue;
    const Exchange* call = exchange_at(graph, i);
    std::vector<std::int64_t> lines = step.awaited_lines;
    if (call != nullptr) lines.push_back(run.source.line_at(call->offset));
    for (const std::int64_t line : lines)
      explanation.fault_lines.push_back(run.source.main_line(line));
    if (++count > named_faults_max) continue;
    named.push_back(fault_clause(run, call, i, FaultWording::full));
    explanation.brief_faults.push_back(fault_clause(run, call, i, FaultWording::brief));
  }
  if (count > named.size())
    named.push_back(phrase("and {} more", {count_phrase(count - named.size())}));
  const Phrase failure = describe_failures(run, graph, explanation);
  // The faults in a recording of real programs, or before a truncated trace, are unknown.
  if (run.trace.truncated() || (count == 0 && run.session.setup().protocol == "recording")) return;
  const bool is_manual = run.session.setup().manual;
  const bool are_needed = counterfactuals != nullptr && !is_manual &&
                          (count == 0 || counterfactuals->needs_all_faults(count));
  explanation.faults = fault_sentence(count, joined(named, "; "), are_needed);
  if (graph != nullptr && has_project(run.session.setup().code)) {
    const Phrase error = server_error_sentence(*graph);
    if (!error.empty()) explanation.faults = count == 0 ? error : explanation.faults + " " + error;
  }
  if (!failure.empty()) explanation.faults += " " + failure;
  if (is_manual) explanation.faults += " " + phrase("Its messages and timers may take any time.");
}

}  // namespace netsplit::explain
