#include "core/explain/explanation.h"

#include <algorithm>
#include <array>
#include <map>
#include <span>
#include <utility>

#include "core/explain/step_selection.h"
#include "core/faults/latency_bound.h"
#include "core/run/data_view.h"
#include "core/run/event_text.h"
#include "core/run/faulty_property.h"

namespace netsplit {
namespace {

using explain::no_step;
using explain::RunStep;

// Inspecting a node's state is slow, so only the latest steps get their changes.
constexpr std::size_t inspected_rows_max = 120'000;
constexpr std::size_t inspected_steps_min = 60;
constexpr std::size_t inspected_steps_max = 2'000;
constexpr std::size_t marked_gap_steps_min = 3;
constexpr std::size_t routine_time_changes_min = 8;

std::size_t row_count(const Row& row) {
  std::size_t count = 1;
  for (const Row& child : row.children) count += row_count(child);
  return count;
}

std::size_t first_inspected_step(const std::vector<RunStep>& steps, const Session& run) {
  std::size_t rows = 1;
  for (std::size_t i = steps.size(); i-- > 0 && steps.size() - i <= explain::listed_nodes_max;) {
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

// Replays the steps, and compares each one's node before and after it.
void add_changes(std::span<RunStep> steps, const Trace& trace, Session& replay) {
  const viz::Views views =
      replay.node_count() <= viz::nodes_max ? replay.views(nullptr, {}) : viz::Views{};
  while (!steps.empty()) {
    const std::uint64_t number = trace[steps.front().event].step;
    while (replay.steps() + 1 < number && replay.step(nullptr)) {
    }
    struct Before {
      RunStep* step;
      Row state;
      Session::Suspended suspended;
    };
    std::map<NodeId, Before> before;  // one step can affect several nodes
    for (; !steps.empty() && trace[steps.front().event].step == number; steps = steps.subspan(1)) {
      RunStep& step = steps.front();
      if (step.is_cause && step.node != nobody && step.kind != RunStep::Kind::silent)
        before.try_emplace(step.node, Before{&step, state_as_saved(replay, step.node, views),
                                             replay.suspended(step.node)});
    }
    if (replay.steps() < number) replay.step(nullptr);
    for (const auto& [node, earlier] : before) {
      RunStep& step = *earlier.step;
      step.changes = field_changes(earlier.state, state_as_saved(replay, node, views));
      step.advances_handler = earlier.suspended.hash != replay.suspended(node).hash;
      if (step.kind == RunStep::Kind::fault) step.awaited_lines = earlier.suspended.lines;
      step.is_ignored = step.changes.empty() && !step.sends && !step.advances_handler &&
                        step.operations.empty() &&
                        replay.setup().protocol != "recording";  // whose fields are unknown
    }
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

// The trace does not say what the new settings are, but the schedule does.
Phrase new_link_settings(const Setup& setup, const Event& event) {
  const auto entry = std::find_if(
      setup.script.rbegin(), setup.script.rend(),
      [&](const Input& one) { return one.action == Action::link && one.at_us == event.at_us; });
  if (entry == setup.script.rend()) return {};
  const auto percent = [](std::int64_t ppm) { return (ppm + 9'999) / 10'000; };
  return phrase(" to a latency of up to {}, {} % loss and {} % duplicates",
                {format_time_for_people(check::latency_bound(entry->link.latency)),
                 percent(entry->link.loss_ppm), percent(entry->link.duplicate_ppm)});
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

class ExplanationWriter {
 public:
  ExplanationWriter(const Session& run, const Trace& trace, const std::vector<RunStep>& steps,
                    std::vector<std::size_t> selected)
      : run_(run), trace_(trace), steps_(steps), selected_(std::move(selected)) {}

  Explanation write() {
    Explanation explanation;
    order_nodes();
    for (const NodeId node : nodes_) explanation.nodes.push_back(run_.node_name(node));
    for (std::size_t i = 0; i < selected_.size(); ++i) explanation.steps.push_back(describe(i));
    explanation.run_steps = count_steps(0, steps_.size(), false);
    explanation.left_out = left_out(explanation.run_steps);
    return explanation;
  }

 private:
  void order_nodes() {
    for (const std::size_t index : selected_) {
      const Event& event = trace_[steps_[index].event];
      if (steps_[index].kind == RunStep::Kind::network) continue;
      const bool is_delivery = event.kind == EventKind::deliver;
      for (const NodeId node : {is_delivery ? event.peer : event.node, event.node, event.peer}) {
        if (node != nobody && place_of(node) == nodes_.size()) nodes_.push_back(node);
      }
    }
    // Roles keep the order in which they first act, and the nodes of a role their own order.
    std::map<std::int32_t, std::size_t> first_of_role;
    for (std::size_t i = 0; i < nodes_.size(); ++i)
      first_of_role.try_emplace(run_.node_role(nodes_[i]), i);
    const auto key = [&](NodeId node) {
      const std::int32_t role = run_.node_role(node);
      const Shape shape = run_.protocol().roles[static_cast<std::size_t>(role)].shape;
      const int side = shape == Shape::client ? 0 : shape == Shape::storage ? 2 : 1;
      return std::tuple(side, first_of_role[role], node);
    };
    std::sort(nodes_.begin(), nodes_.end(), [&](NodeId a, NodeId b) { return key(a) < key(b); });
  }

  std::size_t place_of(NodeId node) const {
    return static_cast<std::size_t>(std::find(nodes_.begin(), nodes_.end(), node) - nodes_.begin());
  }

  std::size_t count_steps(std::size_t from, std::size_t to, bool only_causes) const {
    const std::span<const RunStep> range = std::span(steps_).subspan(from, to - from);
    return static_cast<std::size_t>(
        std::count_if(range.begin(), range.end(), [&](const RunStep& step) {
          return step.kind != RunStep::Kind::silent && (step.is_cause || !only_causes);
        }));
  }

  Phrase left_out(std::size_t all) const {
    const std::size_t causes = count_steps(0, steps_.size(), true);
    const std::size_t folded = causes - std::min(causes, selected_.size());
    std::vector<Phrase> parts;
    if (all > causes)
      parts.push_back(plural(all - causes, "{} unrelated step", "{} unrelated steps"));
    if (folded > 0) {
      parts.push_back(
          plural(folded, "{} routine or repeated step", "{} routine, repeated or early steps"));
    }
    if (trace_.truncated()) parts.push_back(phrase("the beginning, which was not recorded"));
    return parts.empty() ? Phrase() : phrase("Left out: {}.", {joined(parts, "; ")});
  }

  // Names the most frequent kind of message among the steps.
  Phrase skipped(std::size_t from, std::size_t to) const {
    const std::size_t count = count_steps(from, to, true);
    if (count < marked_gap_steps_min) return {};
    std::map<std::uint16_t, std::size_t> messages;
    for (std::size_t i = from; i < to; ++i) {
      if (steps_[i].is_cause && steps_[i].is_message()) ++messages[trace_[steps_[i].event].label];
    }
    const auto most =
        std::max_element(messages.begin(), messages.end(),
                         [](const auto& a, const auto& b) { return a.second < b.second; });
    if (most == messages.end()) return phrase("{} more steps", {count_phrase(count)});
    return phrase("{} more steps, such as {}",
                  {count_phrase(count), supplied(run_.protocol().messages[most->first].name)});
  }

  void describe_message(std::size_t place, ExplainedStep& made) const {
    const RunStep& step = steps_[selected_[place]];
    const Event& event = trace_[step.event];
    const bool arrives = step.kind == RunStep::Kind::message;
    const NodeId sender = arrives ? event.peer : event.node;
    const NodeId receiver = arrives ? event.node : event.peer;
    made.sender = place_of(sender);
    made.node = place_of(receiver);
    made.message =
        with_fields(run_.protocol().messages[event.label].name, run_.describe_payload(event));
    made.is_late = step.is_late;
    std::vector<Phrase> remarks;
    if (step.is_duplicate) remarks.push_back(phrase("duplicate"));
    if (step.is_altered) remarks.push_back(phrase("altered"));
    if (step.cause != no_step) {
      const Event& cause = trace_[steps_[step.cause].event];
      made.is_response = cause.kind == EventKind::deliver && cause.peer == receiver &&
                         sender != receiver && !is_response_[step.cause];
      const auto after = std::upper_bound(selected_.begin(), selected_.end(), step.cause);
      const auto own = selected_.begin() + static_cast<std::ptrdiff_t>(place);
      if (after < own && (step.is_late || std::any_of(after, own, [&](std::size_t other) {
                            return steps_[other].node == sender;
                          })))
        made.sent_after = static_cast<std::size_t>(after - selected_.begin());
      const bool outlives_sender =
          after < own && std::any_of(after, own, [&](std::size_t other) {
            return steps_[other].node == sender && steps_[other].kind == RunStep::Kind::fault;
          });
      const Phrase sending =
          phrase("{} sent it {} earlier",
                 {run_.node_name(sender), format_time_for_people(event.at_us - cause.at_us)});
      if (step.is_late || outlives_sender)
        remarks.push_back(step.is_late ? phrase("late: {}", {sending}) : sending);
    }
    if (arrives && step.is_ignored && made.is_response && !step.is_evidence)
      remarks.push_back(phrase("changes no field"));
    if (arrives && !remarks.empty()) made.sentence += " (" + joined(remarks, ", ") + ")";
    if (step.kind == RunStep::Kind::lost) {
      remarks.push_back(
          phrase("lost on the way to {}: {}",
                 {run_.node_name(receiver), loss_reason(event.loss, run_.node_name(receiver))}));
    } else if (step.kind == RunStep::Kind::in_flight) {
      remarks.push_back(phrase("held up: it has not arrived by the end"));
      made.sentence = phrase("{} from {} to {} is held up, and has not arrived by the end",
                             {made.message, run_.node_name(sender), run_.node_name(receiver)});
    }
    made.fate = joined(remarks, ", ");
  }

  ExplainedStep describe(std::size_t place) {
    const RunStep& step = steps_[selected_[place]];
    const Event& event = trace_[step.event];
    ExplainedStep made;
    made.kind = step.kind;
    made.event = event.index;
    made.run_step = event.step;
    made.at_us = event.at_us;
    made.sentence = event_phrase(run_, event);
    made.is_evidence = step.is_evidence;
    made.stops_node = event.kind == EventKind::pause || event.kind == EventKind::crash ||
                      event.kind == EventKind::leave;
    if (made.stops_node && !step.awaited_lines.empty()) {
      std::vector<Phrase> lines;
      for (const std::int64_t line : step.awaited_lines) lines.push_back(phrase("line {}", {line}));
      made.sentence += phrase(", waiting at {}", {joined(lines, ", ")});
    }
    made.heals =
        event.kind == EventKind::network && static_cast<Action>(event.label) == Action::heal;
    made.skipped = skipped(place == 0 ? 0 : selected_[place - 1] + 1, selected_[place]);
    if (step.is_message()) {
      describe_message(place, made);
      is_response_[selected_[place]] = made.is_response;
    } else if (step.kind != RunStep::Kind::network) {
      made.node = place_of(event.node);
    } else if (static_cast<Action>(event.label) == Action::link) {
      made.sentence += new_link_settings(run_.setup(), event);
    }
    for (const FieldChange& change : step.changes) made.changes.push_back(change.text);
    for (const EventIndex operation : step.operations)
      made.changes.push_back(event_phrase(run_, trace_[operation]));
    return made;
  }

  const Session& run_;
  const Trace& trace_;
  const std::vector<RunStep>& steps_;
  std::vector<std::size_t> selected_;
  std::vector<NodeId> nodes_;
  std::vector<bool> is_response_ = std::vector<bool>(steps_.size());
};

Phrase ending_of(const Session& run) {
  if (run.ending() == Ending::quiet && !run.setup().manual)
    return phrase("Nothing more happens, because no message or timer is pending.");
  return phrase("The run ends at {}.",
                {exact_time(run.setup().manual ? run.now_us() : run.setup().until_us)});
}

}  // namespace

Explanation explain_run(const Session& run, const Trace& trace, const PropertyState* violated,
                        std::uint64_t last_step, const SessionBefore& session_before,
                        const ExplainOptions&) {
  const bool has_moment = violated != nullptr && violated->kind == PropertyKind::always;
  if (violated != nullptr) last_step = has_moment ? violated->first_step : run.steps();
  std::vector<RunStep> steps =
      explain::steps_of(trace, trace.first_after_step(last_step), run.setup().manual);
  explain::mark_causes(steps, trace, violated);
  const std::size_t first = first_inspected_step(steps, run);
  if (const std::span<RunStep> inspected = std::span(steps).subspan(first); !inspected.empty()) {
    add_changes(inspected, trace, *session_before(trace[inspected.front().event].at_us));
    drop_routine_timestamps(inspected);
  }
  if (const PropertyState* error = handler_error(run.properties());
      error != nullptr && error != violated)
    add_handler_error(steps, trace, *error);
  Explanation explanation =
      ExplanationWriter(run, trace, steps, explain::select_steps(steps, trace, first)).write();
  explanation.headline = phrase("No violation in this run");
  if (violated == nullptr) return explanation;
  explanation.property = violated->name;
  explanation.why =
      violated->witness.why.empty() ? supplied(violated->sentence) : violated->witness.why_phrase();
  explanation.headline = explanation.why;
  if (has_moment) explanation.decided_us = violated->first_us;
  if (!has_moment) explanation.ending = ending_of(run);
  return explanation;
}

Explanation explain_run(const Session& initial, std::string_view property,
                        const ExplainOptions& options) {
  const std::unique_ptr<Session> run = initial.clone();
  Trace trace(run->node_count());
  const std::vector<PropertyState>& states = run->properties();
  const auto state = std::find_if(states.begin(), states.end(),
                                  [&](const PropertyState& one) { return one.name == property; });
  const auto has_status = [&](PropertyStatus status) {
    return state != states.end() && state->standing == status;
  };
  const bool is_goal = state != states.end() && state->kind == PropertyKind::sometimes;
  while (!has_status(is_goal ? PropertyStatus::holds : PropertyStatus::violated) &&
         run->step(&trace)) {
  }
  Explanation explanation = explain_run(
      *run, trace, has_status(PropertyStatus::violated) ? &*state : nullptr, run->steps(),
      [&](Time) { return initial.clone(); }, options);
  if (is_goal && has_status(PropertyStatus::holds)) explanation.decided_us = state->first_us;
  return explanation;
}

std::vector<Phrase> timed_sentences(const Explanation& explanation) {
  std::vector<Phrase> sentences;
  sentences.reserve(explanation.steps.size());
  for (const ExplainedStep& step : explanation.steps)
    sentences.push_back(exact_time(step.at_us) + ": " + step.sentence);
  return sentences;
}

std::vector<Phrase> joined_changes(const Explanation& explanation) {
  std::vector<Phrase> changes;
  changes.reserve(explanation.steps.size());
  for (const ExplainedStep& step : explanation.steps) changes.push_back(joined(step.changes, "; "));
  return changes;
}

std::string exact_time(Time at_us) {
  const std::string fraction = std::to_string(seconds(1) + at_us % seconds(1));
  return std::to_string(at_us / seconds(1)) + "." +
         fraction.substr(1, at_us % milliseconds(1) == 0 ? 3 : 6) + " s";
}

}  // namespace netsplit
