#include "ui/analysis/feed.h"

#include <algorithm>
#include <cstdlib>

#include "core/run/event_text.h"

namespace netsplit::ui {
namespace {

using FeedKind = FeedEntry::Kind;

// In a larger network, the changes of state would drown everything else.
constexpr std::int32_t narrated_nodes_max = 9;
// The system counts as calm this many seconds of playback after a fault.
constexpr std::int64_t calm_after_s = 30;
constexpr std::int64_t slow_factor = 3;
constexpr std::size_t feed_items_searched = 400;

std::optional<FeedKind> fault_kind_of(const Event& event) {
  const auto action = static_cast<Action>(event.label);
  switch (event.kind) {
    case EventKind::pause:
    case EventKind::crash:
    case EventKind::leave:
    case EventKind::disk:
    case EventKind::tampered:
      return FeedKind::fault;
    case EventKind::resume:
    case EventKind::restart:
    case EventKind::join:
      return FeedKind::repair;
    case EventKind::network:
      return action == Action::heal ? FeedKind::repair : FeedKind::fault;
    case EventKind::clock:
      if (action != Action::clock_ntp) return FeedKind::fault;
      return event.payload.empty() ? std::nullopt : std::optional(FeedKind::repair);
    case EventKind::lost:
      if (event.loss == LossReason::dropped || event.loss == LossReason::network)
        return FeedKind::fault;
      return std::nullopt;
    default:
      return std::nullopt;
  }
}

// Null if the step was not an input's.
const AppliedInput* input_of_step(const RunJournal& journal, std::uint64_t step) {
  const std::vector<AppliedInput>& inputs = journal.inputs();
  const auto found = std::partition_point(inputs.begin(), inputs.end(),
                                          [&](const AppliedInput& one) { return one.step < step; });
  return found != inputs.end() && found->step == step ? &*found : nullptr;
}

std::string listed_names(const Session& session, const std::vector<NodeId>& nodes) {
  std::string names;
  for (const NodeId node : nodes) names += (names.empty() ? "" : ", ") + session.node_name(node);
  return names;
}

// A shorter sentence than the trace's for the most common faults, or else an empty phrase.
Phrase short_sentence_of(const Session& session, const Input& input) {
  constexpr std::size_t names_max = 4;
  constexpr std::int64_t ppm_per_percent = 10'000;
  if (input.groups.empty() || input.one_way || input.groups[0].size() > names_max) return {};
  const std::string names = listed_names(session, input.groups[0]);
  const bool is_one_node = input.groups[0].size() == 1;
  const bool names_one_side = input.groups.size() == 1;
  if (input.action == Action::partition && names_one_side)
    return phrase("A partition separates {} from the rest", {names});
  if (input.action == Action::isolate && is_one_node)
    return phrase("{} is cut off from the other nodes", {names});
  if (input.action == Action::heal && input.groups.size() == 2 &&
      std::ssize(input.groups[0]) + std::ssize(input.groups[1]) == session.node_count())
    return phrase("The links between {} and the rest are healed", {names});
  if (input.action == Action::clock_step && is_one_node) {
    const std::string size = format_time_for_people(std::abs(input.duration_us));
    return input.duration_us < 0 ? phrase("{}'s wall clock is set back by {}", {names, size})
                                 : phrase("{}'s wall clock is set forward by {}", {names, size});
  }
  if (input.action != Action::clock_drift || !is_one_node) return {};
  if (input.ppm == 0 || input.ppm % ppm_per_percent != 0) return {};
  const std::int64_t percent = std::abs(input.ppm) / ppm_per_percent;
  return input.ppm < 0 ? phrase("{}'s clocks now run {} % slow", {names, percent})
                       : phrase("{}'s clocks now run {} % fast", {names, percent});
}

// Messages are named without their fields, which would fill several lines.
Phrase feed_sentence_of(const Session& session, const Trace& trace, const Event& event,
                        const AppliedInput* cause, const LessonDetail& detail) {
  const auto type_of = [&](const Event& one) {
    return supplied(drawn_label(detail, session.protocol().messages[one.label].name, {}).name);
  };
  if (event.kind == EventKind::lost) {
    return phrase("The message “{}” from {} to {} is lost",
                  {type_of(event), session.node_name(event.node), session.node_name(event.peer)});
  }
  const auto action = static_cast<Action>(event.label);
  if (event.kind == EventKind::tampered &&
      (action == Action::delay || action == Action::duplicate)) {
    const std::vector<Phrase> ends{session.node_name(event.node), session.node_name(event.peer)};
    return action == Action::delay ? phrase("A message from {} to {} is delayed", ends)
                                   : phrase("A message from {} to {} is duplicated", ends);
  }
  if (cause != nullptr && (event.kind == EventKind::network || event.kind == EventKind::clock)) {
    Phrase sentence = short_sentence_of(session, cause->input);
    if (!sentence.empty()) return sentence;
  }
  if (event.kind == EventKind::complete) {
    for (EventIndex at = event.index; at >= trace.first() && trace[at].step == event.step; --at) {
      if (trace[at].kind != EventKind::deliver) continue;
      return phrase(
          "{}; {} sent the response {}",
          {event_phrase(session, event), session.node_name(trace[at].peer), type_of(trace[at])});
    }
  }
  return event_phrase(session, event);
}

}  // namespace

void Feed::follow(const Timeline& timeline, std::uint64_t generation, Time second_us) {
  const Trace& trace = timeline.trace();
  if (generation != generation_ || timeline.branch() != branch_ || trace.size() < next_event_) {
    *this = {};
    generation_ = generation;
    branch_ = timeline.branch();
  }
  second_us_ = second_us;
  next_event_ = std::max(next_event_, trace.first());
  if (next_event_ == trace.size()) return;
  if (std::exchange(first_event_, trace.first()) != trace.first()) {
    const Time first_us = trace[first_event_].at_us;
    std::erase_if(items_, [&](const Item& item) { return item.entry.at_us < first_us; });
    std::erase_if(spans_, [&](const StateSpan& span) { return span.to_us < first_us; });
  }
  const std::vector<AppliedInput>& inputs = timeline.journal().inputs();
  if (std::exchange(input_count_, inputs.size()) != inputs.size()) faults_ = fault_spans(inputs);
  const std::vector<StateChange>& changes = timeline.journal().state_changes();
  const std::uint64_t first_step = trace[next_event_].step;
  auto change = std::partition_point(changes.begin(), changes.end(),
                                     [&](const StateChange& one) { return one.step < first_step; });
  for (; next_event_ < trace.size(); ++next_event_) {
    const Event& event = trace[next_event_];
    for (; change != changes.end() && change->step < event.step; ++change)
      take_change(timeline.head(), *change);
    take_event(timeline, event);
  }
  for (; change != changes.end(); ++change) take_change(timeline.head(), *change);
}

void Feed::take_event(const Timeline& timeline, const Event& event) {
  if (event.kind == EventKind::invoke) clients_[event.node].invoked_us[event.message] = event.at_us;
  if (event.kind == EventKind::complete) take_completion(timeline.head(), event);
  if (event.kind == EventKind::request && input_of_step(timeline.journal(), event.step) != nullptr)
    items_.push_back({{FeedKind::state, event.step, event.at_us, {}}, event.index});
  const std::optional<FeedKind> kind = fault_kind_of(event);
  if (!kind) return;
  if (event.kind == EventKind::crash && clients_.contains(event.node))
    clients_[event.node].invoked_us.clear();
  last_fault_us_ = event.at_us;
  items_.push_back({{*kind, event.step, event.at_us, {}}, event.index});
}

// Of a client's operations, the feed reports the first that fails, the first that succeeds again,
// and those that take much longer than the client's typical operation.
void Feed::take_completion(const Session& session, const Event& event) {
  Client& client = clients_[event.node];
  const auto invoked = client.invoked_us.extract(event.message);
  const bool failed = static_cast<Outcome>(event.label) != Outcome::ok;
  const bool was_failing = std::exchange(client.failing, failed);
  if (failed && !was_failing)
    items_.push_back({{FeedKind::failure, event.step, event.at_us, {}}, event.index});
  if (failed || !invoked) return;
  const Time took_us = event.at_us - invoked.mapped();
  const bool is_slow =
      client.successes > 0 && took_us > slow_factor * client.typical_us && took_us > second_us_;
  if (!is_slow) {
    const std::int64_t weight = std::min<std::int64_t>(++client.successes, 8);
    client.typical_us += (took_us - client.typical_us) / weight;
  }
  if (!was_failing && !is_slow) return;
  const std::string name = session.node_name(event.node);
  const Phrase sentence = was_failing ? phrase("{}'s requests succeed again", {name})
                                      : phrase("{}'s request succeeds after {}",
                                               {name, format_time_for_people(took_us)});
  items_.push_back({{FeedKind::recovery, event.step, event.at_us, sentence}});
}

void Feed::take_change(const Session& session, const StateChange& change) {
  NodeHistory& node = nodes_[change.node];
  const std::string before = std::exchange(node.state, change.state);
  if (std::exchange(node.has_open_span, false)) {
    const auto is_own = [&](const StateSpan& span) { return span.node == change.node; };
    std::find_if(spans_.rbegin(), spans_.rend(), is_own)->to_us = change.at_us;
  }
  if (node.first.empty()) node.first = change.state;
  if (change.state.empty()) return;
  const bool is_calm =
      (!last_fault_us_ || change.at_us - *last_fault_us_ > calm_after_s * second_us_) &&
      std::none_of(faults_.begin(), faults_.end(), [&](const FaultSpan& fault) {
        return fault.from_us <= change.at_us && change.at_us < fault.to_us;
      });
  if (is_calm && !before.empty() && ++node.calm_entries[change.state] >= 2)
    routine_.emplace(session.node_role(change.node), change.state);
  if (is_routine(session, change.node, change.state)) return;
  if (change.state != node.first) {
    node.has_open_span = true;
    spans_.push_back({change.node, change.state, change.at_us});
  }
  // A client is described by the outcomes of its operations instead.
  if (before.empty() || session.node_count() > narrated_nodes_max || clients_.contains(change.node))
    return;
  const Phrase sentence =
      phrase("{} goes from {} to {}",
             {session.node_name(change.node), supplied(before), supplied(change.state)});
  items_.push_back({{FeedKind::state, change.step, change.at_us, sentence},
                    no_event,
                    change.node,
                    change.state});
}

bool Feed::is_routine(const Session& session, NodeId node, const std::string& state) const {
  return routine_.contains({session.node_role(node), state});
}

std::vector<FeedEntry> Feed::latest(const Timeline& timeline, std::size_t count,
                                    const LessonDetail& detail) {
  const Trace& trace = timeline.trace();
  auto item = std::partition_point(items_.begin(), items_.end(), [&](const Item& one) {
    return one.entry.step <= timeline.cursor_step();
  });
  std::vector<FeedEntry> entries;
  for (std::size_t i = 0;
       i < feed_items_searched && item != items_.begin() && entries.size() < count; ++i) {
    --item;
    if (item->node != nobody && is_routine(timeline.head(), item->node, item->state)) continue;
    if (item->entry.sentence.empty()) {
      if (item->event < trace.first()) break;
      const AppliedInput* cause = input_of_step(timeline.journal(), item->entry.step);
      const Phrase sentence =
          feed_sentence_of(timeline.session(), trace, trace[item->event], cause, detail);
      const bool by_chaos = cause != nullptr && cause->origin == InputOrigin::chaos;
      item->entry.sentence = by_chaos ? phrase("Chaos: {}", {sentence}) : sentence;
    }
    const bool is_repeated = !entries.empty() && entries.back().at_us == item->entry.at_us &&
                             entries.back().sentence == item->entry.sentence;
    if (!is_repeated) entries.push_back(item->entry);
  }
  std::reverse(entries.begin(), entries.end());
  return entries;
}

}  // namespace netsplit::ui
