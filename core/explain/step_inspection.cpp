#include "core/explain/step_inspection.h"

#include <algorithm>
#include <map>
#include <span>
#include <utility>

#include "core/explain/design_source.h"
#include "core/explain/step_selection.h"
#include "core/run/data_view.h"
#include "core/run/faulty_property.h"
#include "core/sim/narrated_session.h"

namespace netsplit::explain {
namespace {

constexpr std::size_t inspected_rows_max = 120'000;
constexpr std::size_t inspected_steps_min = 60;
constexpr std::size_t inspected_steps_max = 4'000;
constexpr std::size_t routine_time_changes_min = 8;

std::size_t row_count(const Row& row) {
  std::size_t count = 1;
  for (const Row& child : row.children) count += row_count(child);
  return count;
}

std::size_t first_inspected_step(const std::vector<RunStep>& steps, const Session& run) {
  std::size_t rows = 1;
  for (std::size_t i = steps.size(); i-- > 0 && steps.size() - i <= listed_nodes_max;) {
    if (steps[i].node != nobody) rows = std::max(rows, row_count(run.node(steps[i].node).state));
  }
  std::size_t left =
      std::clamp(inspected_rows_max / rows, inspected_steps_min, inspected_steps_max);
  std::size_t first = steps.size();
  while (first > 0 && left > 0) left -= steps[--first].is_cause ? 1 : 0;
  return first;
}

// Some parameters stop a node from saving a field of `disk`. This moves such fields out of `disk`,
// so that a change does not claim that they survive a crash.
Row state_as_saved(const Session& session, NodeId node, const viz::Views& views) {
  Row state = session.node(node).state;
  const auto role = static_cast<std::size_t>(session.node_role(node));
  std::vector<Row>& fields = state.children;
  const auto disk =
      std::find_if(fields.begin(), fields.end(), [](const Row& row) { return row.name == "disk"; });
  if (disk == fields.end()) return state;
  std::vector<Row> in_memory;
  std::erase_if(disk->children, [&](const Row& field) {
    const bool is_lost =
        is_unsaved(views, session.protocol().roles[role].name, "disk." + field.name);
    if (is_lost) in_memory.push_back(field);
    return is_lost;
  });
  fields.insert(fields.end(), in_memory.begin(), in_memory.end());
  return state;
}

struct NodeBefore {
  RunStep* step;
  Row state;
  std::string script_state;
  Session::Suspended suspended;
};

void compare_node(const NodeBefore& before, Session& replay, const viz::Views& views) {
  RunStep& step = *before.step;
  step.changes = field_changes(before.state, state_as_saved(replay, step.node, views));
  step.advances_handler = before.suspended.hash != replay.suspended(step.node).hash;
  if (step.kind == RunStep::Kind::fault) step.awaited_lines = before.suspended.lines;
  step.is_ignored = step.changes.empty() && step.sent.empty() && !step.advances_handler &&
                    step.operations.empty() &&
                    replay.setup().protocol != "recording";  // whose fields are unknown
  const NarratedSession* script = narrated(replay);
  if (script == nullptr || step.changes.empty()) return;
  const auto public_changes = script->narrate_changes(step.node, before.script_state);
  if (!public_changes) return;
  step.changes.clear();
  for (const std::string& change : *public_changes)
    step.changes.push_back({change.substr(0, change.find(':')), false, false, printable(change)});
}

// Replays the steps, and compares each one's node before and after it.
void add_changes(std::span<RunStep> steps, const Trace& trace, Session& replay) {
  const viz::Views views =
      replay.node_count() <= viz::nodes_max ? replay.views(nullptr, {}) : viz::Views{};
  NarratedSession* const script = narrated(replay);
  while (!steps.empty()) {
    const std::uint64_t number = trace[steps.front().event].step;
    while (replay.steps() + 1 < number && replay.step(nullptr)) {
    }
    std::map<NodeId, NodeBefore> before;  // one step can affect several nodes
    std::map<NodeId, RunStep*> last_step;
    std::map<NodeId, RunStep*> crashes;  // by an unhandled failure, after the handler's own step
    for (; !steps.empty() && trace[steps.front().event].step == number; steps = steps.subspan(1)) {
      RunStep& step = steps.front();
      if (!step.is_cause || step.node == nobody) continue;
      if (is_crash_by_failure(trace[step.event])) {
        crashes[step.node] = &step;
        continue;
      }
      last_step[step.node] = &step;
      if (step.kind == RunStep::Kind::silent || before.contains(step.node)) continue;
      before.emplace(step.node, NodeBefore{&step, state_as_saved(replay, step.node, views),
                                           script != nullptr ? script->state_bytes(step.node) : "",
                                           replay.suspended(step.node)});
    }
    std::vector<HandlerNote> notes;
    if (replay.steps() < number)
      script != nullptr ? script->step_with_notes(notes) : replay.step(nullptr);
    for (const HandlerNote& note : notes) {
      const auto& owners = note.kind == HandlerNote::Kind::fails ? crashes : last_step;
      if (owners.contains(note.node)) owners.at(note.node)->notes.push_back(note);
    }
    for (const auto& [node, earlier] : before) compare_node(earlier, replay, views);
  }
}

void add_handler_error(std::vector<RunStep>& steps, const Trace& trace,
                       const PropertyState& error) {
  const auto step = std::find_if(steps.begin(), steps.end(), [&](const RunStep& one) {
    return trace[one.event].step == error.first_step && one.node != nobody;
  });
  if (step == steps.end()) return;
  step->is_evidence = true;
  step->is_ignored = false;
  step->changes.push_back(
      {{}, false, false, phrase("the handler fails: {}", {error.witness.why_phrase()})});
}

// A timestamp that changes again and again, such as that of the last heartbeat, explains nothing.
void drop_routine_timestamps(std::span<RunStep> steps) {
  std::map<std::string, std::size_t> counts;
  for (const RunStep& step : steps) {
    for (const FieldChange& change : step.changes) counts[change.field] += change.is_time ? 1 : 0;
  }
  for (RunStep& step : steps) {
    if (step.is_evidence) continue;
    std::erase_if(step.changes, [&](const FieldChange& change) {
      return counts[change.field] >= routine_time_changes_min;
    });
  }
}

}  // namespace

std::size_t inspect_steps(std::vector<RunStep>& steps, const Session& run, const Trace& trace,
                          const PropertyState* violated, const SessionBefore& session_before) {
  const std::size_t first = first_inspected_step(steps, run);
  if (const std::span<RunStep> inspected = std::span(steps).subspan(first); !inspected.empty()) {
    add_changes(inspected, trace, *session_before(trace[inspected.front().event].at_us));
    drop_routine_timestamps(inspected);
  }
  if (const PropertyState* error = handler_error(run.properties());
      error != nullptr && error != violated)
    add_handler_error(steps, trace, *error);
  return first;
}

}  // namespace netsplit::explain
