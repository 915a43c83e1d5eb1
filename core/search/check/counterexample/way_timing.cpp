#include "core/search/check/counterexample/way_timing.h"

#include <algorithm>
#include <cstdlib>
#include <iterator>
#include <set>
#include <utility>

#include "core/base/time.h"
#include "core/run/faults/fault_entries.h"

namespace netsplit::check {
namespace {

bool changes_links(const Input& input) {
  return cuts_links(input.action) || input.action == Action::link || input.action == Action::delay;
}

template <class Map, class Wanted>
void take_out(Map& map, Wanted is_wanted) {
  for (auto at = map.begin(); at != map.end();) at = is_wanted(*at) ? map.erase(at) : std::next(at);
}

// A circle of bounds that no moments can keep: all together they ask a step to come before itself.
// Bellman and Ford; empty when there is none.
template <class Bound>
std::vector<Bound> impossible_circle(const std::vector<Bound>& bounds, std::size_t steps) {
  std::vector<Time> at_us(steps, 0);
  std::vector<const Bound*> because(steps, nullptr);
  std::size_t moved = steps;
  for (std::size_t round = 0; round <= steps; ++round) {
    moved = steps;
    for (const Bound& bound : bounds) {
      if (at_us[bound.from] + bound.most_us >= at_us[bound.to]) continue;
      at_us[bound.to] = at_us[bound.from] + bound.most_us;
      because[bound.to] = &bound;
      moved = bound.to;
    }
    if (moved == steps) return {};
  }
  for (std::size_t i = 0; i < steps; ++i) moved = because[moved]->from;
  std::vector<Bound> circle;
  for (std::size_t step = moved; circle.empty() || step != moved; step = because[step]->from)
    circle.push_back(*because[step]);
  return circle;
}

}  // namespace

WayTiming::WayTiming(const WorldModel& model, const Setup& scenario, const WorldBase& world,
                     const State& state)
    : model_(model), links_(links_of(scenario, model.topology().node_count())) {
  for (const NodeGroup& group : scenario.nodes)
    drift_ppm_ = std::max(drift_ppm_, std::abs(group.clock.drift_ppm));
  for (const Input& input : scenario.script) {
    links_change_ = links_change_ || changes_links(input);
    if (input.action == Action::clock_drift) drift_ppm_ = std::max(drift_ppm_, std::abs(input.ppm));
  }
  look_for_new(world, state);
}

void WayTiming::note(const WorldBase& world, const State& from, const Transition& act,
                     const State& to) {
  using Kind = Transition::Kind;
  ++steps_;
  places_.push_back({act.kind == Kind::links ? nobody : act.node});
  if (act.kind == Kind::line) {
    const HashedNodeState& node = model_.node(from.nodes[static_cast<std::size_t>(act.node.value)]);
    places_.back().scheduled_us = model_.line(act.node, node.lines).input.at_us;
  }
  std::set<std::uint64_t> timers;
  for (std::int32_t i = 0; i < model_.topology().node_count(); ++i) {
    world.each_timer(NodeId{i}, [&](const WorldBase::TimerRecord& record, const void*) {
      timers.insert(record.sequence);
    });
  }
  const void* fired = nullptr;
  if (act.kind == Kind::fire) {
    const HashedNodeState& node = model_.node(from.nodes[static_cast<std::size_t>(act.node.value)]);
    fired = node.content->timers[act.timer].timer.get();
  }
  // Of those that are gone one has run out; others were set anew, called off or lost in a crash.
  take_out(timers_, [&](auto& entry) {
    Pending& timer = entry.second;
    if (timers.contains(entry.first)) return false;
    const bool over = fired != nullptr && timer.node == act.node &&
                      world.types().same_timer(timer.content.get(), fired);
    spans_.push_back({std::move(timer), steps_, over});
    return true;
  });
  std::set<MessageId> messages;
  world.each_message(
      [&](const WorldBase::MessageRecord& record, const void*) { messages.insert(record.id); });
  take_out(messages_, [&](auto& entry) {
    if (messages.contains(entry.first)) return false;
    const bool arrived = act.kind != Kind::drop && act.kind != Kind::links;
    if (arrived) spans_.push_back({std::move(entry.second), steps_, true});
    return true;
  });
  look_for_new(world, to);
}

void WayTiming::look_for_new(const WorldBase& world, const State& state) {
  work_us_ = 0;
  for (std::int32_t i = 0; i < model_.topology().node_count(); ++i) {
    const NodeId id{i};
    work_us_ += world.node(id).busy_until_us;
    world.each_timer(id, [&](const WorldBase::TimerRecord& record, const void* content) {
      if (!timers_.contains(record.sequence))
        timers_[record.sequence] = timer_of(id, content, state);
    });
  }
  world.each_message([&](const WorldBase::MessageRecord& record, const void* content) {
    if (!messages_.contains(record.id)) messages_[record.id] = message_of(record, content);
  });
}

auto WayTiming::timer_of(NodeId id, const void* content, const State& state) const -> Pending {
  const HashedNodeState& node = model_.node(state.nodes[static_cast<std::size_t>(id.value)]);
  const std::vector<PendingTimer>& timers = node.content->timers;
  const WorldTypes& types = *model_.handlers().protocol().types;
  std::uint32_t place = 0;
  while (!types.same_timer(timers[place].timer.get(), content)) ++place;
  const PendingTimer& timer = timers[place];
  // Where clocks run fast or slow the window is wider.
  return {steps_,
          id,
          timer.timer,
          timer.low_us - timer.low_us / 1'000'000 * drift_ppm_,
          timer.high_us + timer.high_us / 1'000'000 * drift_ppm_,
          model_.timer_in_words(node, place)};
}

auto WayTiming::message_of(const WorldBase::MessageRecord& record, const void* content) const
    -> Pending {
  const HandlerRunner& handlers = model_.handlers();
  const WorldTypes& types = *handlers.protocol().types;
  const Envelope letter =
      handlers.letter_of(record.from, record.to, copy_value(types.message, content));
  Pending message{steps_, record.to, nullptr, 0, never_us, model_.letter_in_words(letter)};
  if (record.from == record.to || links_change_) return message;
  const LinkSpec& link = links_.link(record.from, record.to);
  message.low_us = link.latency.base_us;
  const bool is_bounded = link.bytes_per_second == 0 && link.loss_ppm == 0;
  if (!is_bounded) return message;
  if (link.latency.model == LatencyModel::fixed) message.high_us = link.latency.base_us;
  if (link.latency.model == LatencyModel::uniform)
    message.high_us = link.latency.base_us + link.latency.spread_us;
  return message;
}

auto WayTiming::bounds_of(const std::vector<Span>& spans) const -> std::vector<Bound> {
  std::vector<Bound> bounds;
  bounds.reserve(steps_);
  for (std::size_t i = 0; i < steps_; ++i) bounds.push_back({i + 1, i, 0, nullptr});
  for (const Span& span : spans) {
    const std::size_t since = span.of.since;
    if (span.of.high_us != never_us)
      bounds.push_back({since, span.until, span.of.high_us + work_us_, &span});
    // A lower bound of zero adds nothing, and sentence_of would take it for an upper bound.
    if (span.over && span.of.low_us > 0)
      bounds.push_back({span.until, since, -span.of.low_us, &span});
  }
  return bounds;
}

std::optional<Phrase> WayTiming::what_is_late() const {
  std::vector<Span> spans = spans_;
  for (const auto& [sequence, timer] : timers_) spans.push_back({timer, steps_, false});
  for (const auto& [id, message] : messages_) spans.push_back({message, steps_, false});
  const std::vector<Bound> circle = impossible_circle(bounds_of(spans), steps_ + 1);
  if (circle.empty()) return std::nullopt;
  // A message that the path never delivers need not matter at all.
  const bool blames_undelivered = std::any_of(circle.begin(), circle.end(), [](const Bound& bound) {
    return bound.span != nullptr && !bound.span->over && bound.span->of.content == nullptr;
  });
  const Phrase delivered = blames_undelivered ? latest_delivery() : Phrase();
  return delivered.empty() ? sentence_of(circle) : delivered;
}

// Gives each step the earliest time that its node, its cause and the schedule allow, and names the
// message that is then the most overdue. Empty if none is.
Phrase WayTiming::latest_delivery() const {
  std::vector<Time> at_us(steps_ + 1);
  for (std::size_t step = 1; step <= steps_; ++step) {
    at_us[step] = places_[step].scheduled_us;
    for (std::size_t before = 1; before < step; ++before) {
      if (places_[before].node == places_[step].node)
        at_us[step] = std::max(at_us[step], at_us[before]);
    }
    for (const Span& span : spans_) {
      if (span.over && span.until == step)
        at_us[step] = std::max(at_us[step], at_us[span.of.since] + span.of.low_us);
    }
  }
  std::vector<Bound> worst;
  Time worst_us = work_us_;
  for (const Span& span : spans_) {
    const Time taken_us = at_us[span.until] - at_us[span.of.since];
    if (!span.over || span.of.content != nullptr || taken_us - worst_us <= span.of.high_us)
      continue;
    worst_us = taken_us - span.of.high_us;
    worst = {{0, 0, span.of.high_us, &span}, {0, 0, -taken_us, &span}};
  }
  return worst.empty() ? Phrase() : sentence_of(worst);
}

// What has a longest time, and how long it would have to take.
Phrase WayTiming::sentence_of(const std::vector<Bound>& circle) {
  std::map<std::string, std::pair<Phrase, int>> late;  // by the English name, with a count
  Time most_us = 0;
  Time needed_us = 0;
  for (const Bound& bound : circle) {
    if (bound.span == nullptr) continue;
    if (bound.most_us < 0) {
      needed_us -= bound.most_us;
    } else {
      const Phrase& name = bound.span->of.name;
      ++late.try_emplace(name.english(), name, 0).first->second.second;
      most_us += bound.span->of.high_us;
    }
  }
  std::vector<Phrase> names;
  for (const auto& entry : late) {
    const auto& [name, times] = entry.second;
    names.push_back(times == 1 ? name : phrase("{} ({} times)", {name, times}));
  }
  const std::vector<Phrase> arguments{joined(names, ", "), format_time_for_people(needed_us),
                                      format_time_for_people(most_us)};
  if (late.size() == 1 && late.begin()->second.second == 1) {
    return phrase(
        "This counterexample needs an unusual delay, such as a pause or a slow network: {} must "
        "take at least {}, but normally takes at most {}.",
        arguments);
  }
  return phrase(
      "This counterexample needs an unusual delay, such as a pause or a slow network: {} must take "
      "at least {} in total, but normally take at most {}.",
      arguments);
}

}  // namespace netsplit::check
