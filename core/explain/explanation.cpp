#include "core/explain/explanation.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "core/base/lists.h"
#include "core/explain/call_text.h"
#include "core/explain/fault_text.h"
#include "core/explain/step_inspection.h"
#include "core/explain/step_selection.h"

namespace netsplit {
namespace {

using explain::InspectedRun;
using explain::RunStep;
using ExplainedDetail = ExplainOptions::Detail;

constexpr std::size_t every_message_steps_max = 1'000;

InspectedRun inspect_run(const Session& run, const Trace& trace, const PropertyState* violated,
                         std::uint64_t last_step, const SessionBefore& session_before,
                         const ExplainOptions& options) {
  if (violated != nullptr)
    last_step = violated->kind == PropertyKind::always ? violated->first_step : run.steps();
  InspectedRun inspected{run,
                         trace,
                         {run.setup(), options},
                         explain::steps_of(trace, trace.first_after_step(last_step), run.setup())};
  explain::mark_causes(inspected.steps, trace, violated);
  if (options.detail == ExplainedDetail::every_message || explain::has_awaited_calls(run, trace)) {
    for (RunStep& step : inspected.steps) step.is_cause = true;
  }
  inspected.first_inspected =
      explain::inspect_steps(inspected.steps, run, trace, violated, session_before);
  return inspected;
}

// The latest steps among as many nodes as a diagram can show.
std::vector<std::size_t> every_step(const InspectedRun& run) {
  constexpr std::size_t nodes_shown_max = 40;
  std::vector<std::size_t> selected;
  std::set<NodeId> nodes;
  for (std::size_t i = run.steps.size(); i-- > run.first_inspected;) {
    nodes.insert({run.event_of(i).node, run.event_of(i).peer});
    if (selected.size() == every_message_steps_max || nodes.size() > nodes_shown_max) break;
    if (run.steps[i].kind != RunStep::Kind::silent || !explain::output_of(run, i).empty())
      selected.push_back(i);
  }
  std::reverse(selected.begin(), selected.end());
  return selected;
}

// Runs until the property is decided, or to the end.
const PropertyState* run_for(Session& run, Trace& trace, std::string_view property) {
  const PropertyState* state = find_named(run.properties(), property);
  const bool is_goal = state != nullptr && state->kind == PropertyKind::sometimes;
  const PropertyStatus decided = is_goal ? PropertyStatus::holds : PropertyStatus::violated;
  while ((state == nullptr || state->standing != decided) && run.step(&trace)) {
  }
  return state;
}

// The keys of the calls that remain without the client requests that the violation does not need.
// Empty if every request is needed, or if the calls of the shorter run are not among this run's.
std::set<std::string> needed_calls(const explain::Counterfactuals& counterfactuals,
                                   const explain::CallGraph& graph, std::string_view property) {
  const std::unique_ptr<Session> initial = counterfactuals.with_fewer_requests();
  if (initial == nullptr) return {};
  const std::unique_ptr<Session> run = initial->clone();
  Trace trace(run->node_count());
  const PropertyState* state = run_for(*run, trace, property);
  if (state->standing != PropertyStatus::violated) return {};
  const InspectedRun shorter =
      inspect_run(*run, trace, state, run->steps(), [&](Time) { return initial->clone(); }, {});
  const std::vector<std::string> keys = explain::exchange_keys(explain::call_graph_of(shorter));
  const std::vector<std::string> own_keys = explain::exchange_keys(graph);
  const std::set<std::string> own(own_keys.begin(), own_keys.end());
  std::set<std::string> needed(keys.begin(), keys.end());
  if (shorter.first_inspected > 0 ||
      !std::includes(own.begin(), own.end(), needed.begin(), needed.end()))
    return {};
  return needed;
}

void add_lines_to_messages(const InspectedRun& run, const explain::CallGraph& graph,
                           const std::vector<std::size_t>& selected, Explanation& explanation) {
  for (std::size_t i = 0; i < selected.size(); ++i) {
    const std::size_t exchange = graph.exchange_of_step[selected[i]];
    if (exchange == explain::no_index) continue;
    const std::int64_t line = run.source.line_at(graph.exchanges[exchange].offset);
    explanation.steps[i].line = run.source.main_line(line);
    explanation.steps[i].place = run.source.place(line);
  }
}

// Replaces the node ids with columns. Clients come first and stores last. Otherwise roles keep the
// order in which they first act, and the nodes of a role their own order.
void assign_columns(const Session& run, Explanation& explanation) {
  std::vector<std::size_t*> uses;
  for (ExplainedStep& step : explanation.steps) {
    if (step.is_message()) uses.push_back(&step.sender);
    if (!step.is_message()) step.sender = 0;
    if (step.kind != ExplainedStep::Kind::network) uses.push_back(&step.node);
  }
  for (ExplainedHandler& handler : explanation.handlers) uses.push_back(&handler.node);
  std::map<std::int32_t, std::size_t> role_order;
  const auto key = [&](std::size_t id) {
    const NodeId node{static_cast<std::int32_t>(id)};
    const std::int32_t role = run.node_role(node);
    const Shape shape = run.protocol().roles[static_cast<std::size_t>(role)].shape;
    int side = shape == Shape::storage || explain::is_part(run, node) ? 2 : 1;
    if (shape == Shape::client) side = 0;
    return std::tuple(side, role_order.try_emplace(role, role_order.size()).first->second, node);
  };
  std::set<decltype(key(0))> columns;
  for (const std::size_t* id : uses) columns.insert(key(*id));
  for (const auto& column : columns)
    explanation.nodes.push_back(run.node_name(std::get<2>(column)));
  for (std::size_t* id : uses)
    *id = static_cast<std::size_t>(std::distance(columns.begin(), columns.find(key(*id))));
}

// The lines of the calls that clients make, and that no service makes too.
std::set<int> client_lines(const InspectedRun& run, const explain::CallGraph& graph) {
  std::set<int> lines;
  for (const bool is_client : {true, false}) {
    for (const explain::Exchange& call : graph.exchanges) {
      const int line = run.source.main_line(run.source.line_at(call.offset));
      if (explain::is_client_part(run.session, call.from) != is_client) continue;
      if (is_client) lines.insert(line);
      if (!is_client) lines.erase(line);
    }
  }
  return lines;
}

// A fault may well strike the client's call, but the fix belongs in a service.
void add_violating_lines(const InspectedRun& run, const explain::CallGraph* graph,
                         const PropertyState* violated, Explanation& explanation) {
  std::vector<int>& lines = explanation.fault_lines;
  const std::set<int> of_clients = graph != nullptr ? client_lines(run, *graph) : std::set<int>();
  std::vector<int> marked_clients;
  const auto set_clients_aside = [&] {
    for (const int line : lines) {
      if (of_clients.contains(line)) marked_clients.push_back(line);
    }
    std::erase_if(lines, [&](int line) { return line == 0 || of_clients.contains(line); });
  };
  set_clients_aside();
  const int error = violated != nullptr ? run.source.main_line(violated->witness.error.line) : 0;
  if (lines.empty() && violated != nullptr && graph != nullptr && error == 0)
    lines = explain::racing_read_lines(run, *graph);
  for (const ExplainedStep& step : explanation.steps) {
    if (step.is_evidence && error == 0) lines.push_back(step.line);
  }
  set_clients_aside();
  if (error != 0) lines.push_back(error);
  // No single step violates a liveness property, so the last change stands for the outcome.
  const auto last_change = std::find_if(
      explanation.steps.rbegin(), explanation.steps.rend(), [&](const ExplainedStep& step) {
        return step.line > 0 && !step.changes.empty() &&
               (marked_clients.empty() || !of_clients.contains(step.line));
      });
  if (lines.empty() && violated != nullptr && last_change != explanation.steps.rend())
    lines.push_back(last_change->line);
  if (lines.empty()) lines = marked_clients;
  std::sort(lines.begin(), lines.end());
  lines.erase(std::unique(lines.begin(), lines.end()), lines.end());
}

Phrase ending_of(const Session& run, const explain::Counterfactuals& counterfactuals,
                 bool has_calls) {
  if (run.ending() == Ending::quiet && !run.setup().manual)
    return phrase("Nothing more happens, because no message or timer is pending.");
  const std::string end = exact_time(run.setup().manual ? run.now_us() : run.setup().until_us);
  if (!has_calls || !counterfactuals.persists()) return phrase("The run ends at {}.", {end});
  return phrase("Waiting does not help: the property is still violated at {}.",
                {exact_time(counterfactuals.later_end_us())});
}

}  // namespace

Explanation explain_run(const Session& run, const Trace& trace, const PropertyState* violated,
                        std::uint64_t last_step, const SessionBefore& session_before,
                        const ExplainOptions& options) {
  const InspectedRun inspected =
      inspect_run(run, trace, violated, last_step, session_before, options);
  std::optional<explain::CallGraph> graph;
  if (explain::has_awaited_calls(run, trace)) graph = explain::call_graph_of(inspected);
  std::optional<explain::Counterfactuals> counterfactuals;
  if (violated != nullptr) counterfactuals.emplace(run, *violated, session_before);
  const bool has_moment = violated != nullptr && violated->kind == PropertyKind::always;

  Explanation explanation;
  if (violated != nullptr) explanation.property = violated->name;
  explanation.misses_goal = violated != nullptr && violated->kind == PropertyKind::sometimes;
  if (graph && options.detail == ExplainedDetail::calls) {
    const bool is_liveness = violated != nullptr && violated->kind == PropertyKind::finally;
    std::set<std::string> needed;
    if (counterfactuals) needed = needed_calls(*counterfactuals, *graph, violated->name);
    explain::describe_calls(inspected, *graph,
                            explain::select_calls(inspected, *graph, is_liveness, needed),
                            is_liveness, explanation);
  } else {
    const std::vector<std::size_t> selected =
        options.detail == ExplainedDetail::every_message
            ? every_step(inspected)
            : explain::select_steps(inspected.steps, trace, inspected.first_inspected);
    explain::describe_messages(inspected, selected, explanation);
    if (graph) add_lines_to_messages(inspected, *graph, selected, explanation);
  }
  assign_columns(run, explanation);
  explain::describe_faults(inspected, graph ? &*graph : nullptr,
                           counterfactuals ? &*counterfactuals : nullptr, explanation);
  add_violating_lines(inspected, graph ? &*graph : nullptr, violated, explanation);
  explanation.run_steps = static_cast<std::size_t>(
      std::count_if(inspected.steps.begin(), inspected.steps.end(),
                    [](const RunStep& step) { return step.kind != RunStep::Kind::silent; }));
  explanation.headline = phrase("No violation in this run");
  if (violated == nullptr) return explanation;
  explanation.why =
      violated->witness.why.empty() ? supplied(violated->sentence) : violated->witness.why_phrase();
  explanation.advice = violated->witness.advice;
  explanation.headline = explanation.why;
  if (explanation.why.empty())
    explanation.headline = phrase("{} is violated", {supplied(violated->name)});
  if (has_moment) explanation.decided_us = violated->first_us;
  if (!has_moment) explanation.ending = ending_of(run, *counterfactuals, graph.has_value());
  return explanation;
}

Explanation explain_run(const Session& initial, std::string_view property,
                        const ExplainOptions& options) {
  const std::unique_ptr<Session> run = initial.clone();
  Trace trace(run->node_count());
  const PropertyState* state = run_for(*run, trace, property);
  const PropertyStatus status = state != nullptr ? state->standing : PropertyStatus::open;
  Explanation explanation = explain_run(
      *run, trace, status == PropertyStatus::violated ? state : nullptr, run->steps(),
      [&](Time) { return initial.clone(); }, options);
  if (status == PropertyStatus::holds && state->kind == PropertyKind::sometimes)
    explanation.decided_us = state->first_us;
  return explanation;
}

std::vector<Phrase> timed_sentences(const Explanation& explanation) {
  std::vector<Phrase> sentences;
  sentences.reserve(explanation.steps.size());
  for (const ExplainedStep& step : explanation.steps)
    sentences.push_back(exact_time(step.at_us) + ": " + step.sentence);
  return sentences;
}

std::vector<Phrase> step_details(const Explanation& explanation, const ExplainedStep& step) {
  std::vector<Phrase> details;
  details.reserve(step.statements.size());
  for (const ExplainedStatement& statement : step.statements)
    details.push_back(joined(std::array{statement.place, statement.call}, ": "));
  // A call to a part names the part, but a service's field could be the caller's or the callee's.
  const bool is_ambiguous = step.is_code && (step.handler || step.is_response);
  for (const Phrase& change : step.changes)
    details.push_back(is_ambiguous ? explanation.nodes[step.node] + ": " + change : change);
  for (const Phrase& change : step.sender_changes)
    details.push_back(explanation.nodes[step.sender] + ": " + change);
  for (const std::string& line : step.output) details.emplace_back("console.log: " + line);
  return details;
}

std::vector<Phrase> joined_changes(const Explanation& explanation) {
  std::vector<Phrase> changes;
  changes.reserve(explanation.steps.size());
  for (const ExplainedStep& step : explanation.steps)
    changes.push_back(joined(step_details(explanation, step), "; "));
  return changes;
}

std::string exact_time(Time at_us) {
  const std::string fraction = std::to_string(seconds(1) + at_us % seconds(1));
  return std::to_string(at_us / seconds(1)) + "." +
         fraction.substr(1, at_us % milliseconds(1) == 0 ? 3 : 6) + " s";
}

}  // namespace netsplit
