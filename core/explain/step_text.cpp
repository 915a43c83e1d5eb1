#include "core/explain/step_text.h"

#include <algorithm>
#include <map>

#include "core/run/event_text.h"
#include "core/run/faults/latency_bound.h"

namespace netsplit::explain {
namespace {

constexpr std::size_t marked_gap_steps_min = 3;

// The trace does not say what the new settings are, but the schedule does.
Phrase new_link_settings(const Setup& setup, const Event& event) {
  const Input* entry = link_entry_of(setup, event);
  if (entry == nullptr) return {};
  const auto percent = [](std::int64_t ppm) { return (ppm + 9'999) / 10'000; };
  return phrase(" to a latency of up to {}, {} % loss and {} % duplicates",
                {format_time_for_people(check::latency_bound(entry->link.latency)),
                 percent(entry->link.loss_ppm), percent(entry->link.duplicate_ppm)});
}

class MessageWriter {
 public:
  MessageWriter(const InspectedRun& run, std::span<const std::size_t> selected)
      : run_(run), steps_(run.steps), selected_(selected) {}

  ExplainedStep describe(std::size_t place) {
    ExplainedStep made = describe_step(run_, selected_[place]);
    made.skipped = skipped(place == 0 ? 0 : selected_[place - 1] + 1, selected_[place]);
    if (made.is_message()) add_fate(place, made);
    return made;
  }

  Phrase left_out() const {
    const std::size_t all = count_steps(0, steps_.size(), false);
    const std::size_t causes = count_steps(0, steps_.size(), true);
    const std::size_t folded = causes - std::min(causes, selected_.size());
    std::vector<Phrase> parts;
    if (all > causes)
      parts.push_back(plural(all - causes, "{} unrelated step", "{} unrelated steps"));
    if (folded > 0) {
      parts.push_back(
          plural(folded, "{} routine or repeated step", "{} routine, repeated or early steps"));
    }
    if (run_.trace.truncated()) parts.push_back(phrase("the beginning, which was not recorded"));
    return parts.empty() ? Phrase() : phrase("Left out: {}.", {joined(parts, "; ")});
  }

 private:
  std::size_t count_steps(std::size_t from, std::size_t to, bool only_causes) const {
    const std::span<const RunStep> range = std::span(steps_).subspan(from, to - from);
    return static_cast<std::size_t>(
        std::count_if(range.begin(), range.end(), [&](const RunStep& step) {
          return step.kind != RunStep::Kind::silent && (step.is_cause || !only_causes);
        }));
  }

  // Names the most frequent kind of message among the steps.
  Phrase skipped(std::size_t from, std::size_t to) const {
    const std::size_t count = count_steps(from, to, true);
    if (count < marked_gap_steps_min) return {};
    std::map<std::uint16_t, std::size_t> messages;
    for (std::size_t i = from; i < to; ++i) {
      if (steps_[i].is_cause && steps_[i].is_message()) ++messages[run_.event_of(i).label];
    }
    const auto most =
        std::max_element(messages.begin(), messages.end(),
                         [](const auto& a, const auto& b) { return a.second < b.second; });
    if (most == messages.end()) return phrase("{} more steps", {count_phrase(count)});
    return phrase(
        "{} more steps, such as {}",
        {count_phrase(count), supplied(run_.session.protocol().messages[most->first].name)});
  }

  // Relates the message to the step that sent it.
  Phrase sending_remark(std::size_t place, ExplainedStep& made) {
    const RunStep& step = steps_[selected_[place]];
    const NodeId sender{static_cast<std::int32_t>(made.sender)};
    const Event& cause = run_.event_of(step.cause);
    made.is_response = cause.kind == EventKind::deliver &&
                       static_cast<std::size_t>(cause.peer.value) == made.node &&
                       made.sender != made.node && !is_response_[step.cause];
    is_response_[selected_[place]] = made.is_response;
    const auto own = selected_.begin() + static_cast<std::ptrdiff_t>(place);
    const auto after = std::upper_bound(selected_.begin(), own, step.cause);
    const auto is_senders = [&](std::size_t other) { return steps_[other].node == sender; };
    if (after < own && (step.is_late || std::any_of(after, own, is_senders)))
      made.sent_after = static_cast<std::size_t>(after - selected_.begin());
    const bool outlives_sender = std::any_of(after, own, [&](std::size_t other) {
      return is_senders(other) && steps_[other].kind == RunStep::Kind::fault;
    });
    const Phrase sending =
        phrase("{} sent it {} earlier",
               {run_.session.node_name(sender), format_time_for_people(made.at_us - cause.at_us)});
    if (made.is_late) return phrase("late: {}", {sending});
    return outlives_sender ? sending : Phrase();
  }

  void add_fate(std::size_t place, ExplainedStep& made) {
    const RunStep& step = steps_[selected_[place]];
    std::vector<Phrase> remarks;
    if (step.is_duplicate) remarks.push_back(phrase("duplicate"));
    if (step.is_altered) remarks.push_back(phrase("altered"));
    if (step.cause != no_step) remarks.push_back(sending_remark(place, made));
    const bool arrives = step.kind == RunStep::Kind::message;
    if (arrives && step.is_ignored && made.is_response && !step.is_evidence)
      remarks.push_back(phrase("changes no field"));
    remarks.push_back(made.fate);
    made.fate = joined(remarks, ", ");
    if (arrives && !made.fate.empty()) made.sentence += " (" + made.fate + ")";
  }

  const InspectedRun& run_;
  const std::vector<RunStep>& steps_;
  std::span<const std::size_t> selected_;
  std::vector<bool> is_response_ = std::vector<bool>(steps_.size());
};

void describe_message(const InspectedRun& run, std::size_t index, ExplainedStep& made) {
  const RunStep& step = run.steps[index];
  const Event& event = run.event_of(index);
  const bool arrives = step.kind == RunStep::Kind::message;
  made.sender = static_cast<std::size_t>((arrives ? event.peer : event.node).value);
  made.node = static_cast<std::size_t>((arrives ? event.node : event.peer).value);
  made.message = message_of(run, index);
  // The timed check also writes jitter as delays. Only a script's are reduced to the needed ones.
  const bool is_script = run.session.setup().code.text != nullptr;
  made.is_late = arrives && (step.is_late || (step.is_delayed && is_script));
  if (arrives) return;
  const std::string receiver = run.session.node_name(event.peer);
  if (step.kind == RunStep::Kind::lost) {
    made.fate = phrase("lost on the way to {}: {}", {receiver, loss_reason(event.loss, receiver)});
    return;
  }
  made.fate = phrase("held up: it has not arrived by the end");
  made.sentence = phrase("{} from {} to {} is held up, and has not arrived by the end",
                         {made.message, run.session.node_name(event.node), receiver});
}

}  // namespace

std::vector<Phrase> changes_of(const InspectedRun& run, std::size_t index) {
  std::vector<Phrase> changes;
  for (const FieldChange& change : run.steps[index].changes) changes.push_back(change.text);
  for (const EventIndex operation : run.steps[index].operations)
    changes.push_back(event_phrase(run.session, run.trace[operation]));
  return changes;
}

std::vector<std::string> output_of(const InspectedRun& run, std::size_t index) {
  std::vector<std::string> lines;
  if (run.steps[index].node == nobody) return lines;
  for (std::string_view rest = run.trace.output(run.steps[index].event); !rest.empty();) {
    const std::size_t end = std::min(rest.find('\n'), rest.size());
    lines.push_back(printable(rest.substr(0, end)));
    rest.remove_prefix(std::min(end + 1, rest.size()));
  }
  return lines;
}

Phrase message_of(const InspectedRun& run, std::size_t index) {
  const Event& event = run.event_of(index);
  return with_fields(run.session.protocol().messages[event.label].name,
                     run.session.describe_payload(event));
}

ExplainedStep describe_step(const InspectedRun& run, std::size_t index) {
  const RunStep& step = run.steps[index];
  const Event& event = run.event_of(index);
  ExplainedStep made;
  made.kind = step.kind == RunStep::Kind::silent ? RunStep::Kind::recovery : step.kind;
  made.event = event.index;
  made.run_step = event.step;
  made.at_us = event.at_us;
  made.sentence = event_phrase(run.session, event);
  made.changes = changes_of(run, index);
  made.output = output_of(run, index);
  made.is_evidence = step.is_evidence;
  made.is_fault = step.is_fault;
  made.stops_node = event.kind == EventKind::pause || event.kind == EventKind::crash ||
                    event.kind == EventKind::leave;
  if (made.stops_node && !step.awaited_lines.empty()) {
    made.sentence += phrase(", waiting at {}", {run.source.named_lines(step.awaited_lines)});
    made.line = run.source.main_line(step.awaited_lines.front());
  }
  const auto action = static_cast<Action>(event.label);
  made.heals = event.kind == EventKind::network && action == Action::heal;
  if (step.is_message()) {
    describe_message(run, index, made);
  } else if (step.kind != RunStep::Kind::network) {
    made.node = static_cast<std::size_t>(event.node.value);
  } else if (action == Action::link) {
    made.sentence += new_link_settings(run.session.setup(), event);
  }
  return made;
}

void describe_messages(const InspectedRun& run, std::span<const std::size_t> selected,
                       Explanation& explanation) {
  MessageWriter writer(run, selected);
  for (std::size_t i = 0; i < selected.size(); ++i) explanation.steps.push_back(writer.describe(i));
  explanation.left_out = writer.left_out();
}

}  // namespace netsplit::explain
