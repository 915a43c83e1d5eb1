#include "core/search/fuzz/script_coverage.h"

#include <algorithm>
#include <bit>

#include "core/sim/world_base.h"

namespace netsplit::fuzz {
namespace {

using Observed = Observation::Kind;

template <class Value>
void raise_to(Value& value, Value at_least) {
  value = std::max(value, at_least);
}

template <class Item>
void insert_all(std::set<Item>& all, const std::set<Item>& more) {
  all.insert(more.begin(), more.end());
}

bool is_call_of_user(NodeId node, const Observation& observation) {
  return observation.kind == Observed::call_sent && observation.value > 0 && node != nobody &&
         observation.peer != nobody;
}

}  // namespace

std::int64_t timer_size_class(Time length_us) {
  const int shift =
      std::max(static_cast<int>(std::bit_width(static_cast<std::uint64_t>(length_us))) - 3, 0);
  return length_us >> shift << shift;
}

void ScriptCoverage::add(NodeId node, const Observation& observation) {
  if (is_call_of_user(node, observation))
    calls[{observation.value, observation.text}].routes.insert({node, observation.peer});
  switch (observation.kind) {
    case Observed::helper_created:
    case Observed::selected_nothing:
    case Observed::selected_something:
      raise_to(selectors[{observation.number, observation.text}], observation.kind);
      break;
    case Observed::simplification_used:
      simplifications.emplace(observation.text, node);
      break;
    case Observed::remark:
      remarks.emplace(static_cast<Remark>(observation.number), observation.text);
      break;
    case Observed::call_site_reached:
      other_calls.insert(observation.value);
      break;
    case Observed::saving_may_matter:
      saving_may_matter = true;
      break;
    case Observed::constant_saved:
      constant_saved = true;
      break;
    case Observed::constant_compared:
      constant_compared = true;
      break;
    case Observed::constant_changed:
    case Observed::differs_from_node:
      node_differences.emplace(observation.value, observation.text);
      break;
    case Observed::handler_ran:
      handlers.insert(observation.number);
      break;
    case Observed::timer_set:
      raise_to(longest_timers_us[{node, timer_size_class(observation.value)}], observation.value);
      break;
    case Observed::wall_clock_read:
      wall_clock_readers.insert(node);
      break;
    case Observed::operation_succeeded:
      successful_clients.insert(node);
      break;
    default:
      break;
  }
}

void ScriptCoverage::merge(const ScriptCoverage& other) {
  for (const auto& [site, call] : other.calls) {
    Call& own = calls[site];
    insert_all(own.outcomes, call.outcomes);
    insert_all(own.routes, call.routes);
    own.timeout_us = std::min(own.timeout_us, call.timeout_us);
    raise_to(own.default_timeout_us, call.default_timeout_us);
  }
  for (const auto& [selector, use] : other.selectors) raise_to(selectors[selector], use);
  for (const auto& [timer, length_us] : other.longest_timers_us)
    raise_to(longest_timers_us[timer], length_us);
  for (const auto& [property, timer] : other.awaited_timers)
    raise_to(awaited_timers[property], timer);
  insert_all(handlers, other.handlers);
  insert_all(other_calls, other.other_calls);
  insert_all(node_differences, other.node_differences);
  raise_to(saving_may_matter, other.saving_may_matter);
  raise_to(constant_saved, other.constant_saved);
  raise_to(constant_compared, other.constant_compared);
  insert_all(wall_clock_readers, other.wall_clock_readers);
  insert_all(successful_clients, other.successful_clients);
  insert_all(simplifications, other.simplifications);
  insert_all(remarks, other.remarks);
}

void CheckProbe::observe(NodeId node, const Observation& observation) {
  coverage_.add(node, observation);
}

check::Executor CheckProbe::watching(check::Executor execute) {
  return [this, execute = std::move(execute)](std::int32_t count, const auto& task) {
    std::vector<CheckProbe> probes(static_cast<std::size_t>(count));
    execute(count, [&](std::int32_t i) {
      const ProbeScope scope(&probes[static_cast<std::size_t>(i)]);
      task(i);
    });
    for (const CheckProbe& probe : probes) coverage_.merge(probe.coverage_);
  };
}

void RunProbe::observe(NodeId node, const Observation& observation) {
  coverage_.add(node, observation);
  const Observed kind = observation.kind;
  ScriptCoverage::Call* just_sent = std::exchange(awaits_timer_, nullptr);
  if (is_call_of_user(node, observation)) {
    awaits_timer_ = latest_[node] = &coverage_.calls.at({observation.value, observation.text});
    open_[{node, observation.peer, observation.number}] = {awaits_timer_};
  } else if (kind == Observed::timeout_set && just_sent != nullptr) {
    latest_timeout_us_ = observation.value;
    just_sent->timeout_us = std::min(just_sent->timeout_us, observation.value);
  } else if (kind == Observed::request_handled || kind == Observed::response_sent) {
    follow({observation.peer, node, observation.number}, kind);
  } else if (kind == Observed::default_timeout_used || kind == Observed::late_response ||
             kind == Observed::call_succeeded || kind == Observed::call_refused ||
             kind == Observed::call_timed_out) {
    follow({node, observation.peer, observation.number}, kind);
  }
}

void RunProbe::follow(const CallId& id, Observed stage) {
  const auto found = open_.find(id);
  if (found == open_.end()) return;
  OpenCall& call = found->second;
  std::set<CallOutcome>& outcomes = call.site->outcomes;
  if (stage == Observed::default_timeout_used) {
    call.site->default_timeout_us = latest_timeout_us_;
  } else if (stage == Observed::request_handled) {
    call.was_handled = true;
    if (call.timed_out) outcomes.insert(CallOutcome::took_effect_late);
  } else if (stage == Observed::response_sent) {
    call.was_answered = true;
  } else if (stage == Observed::call_timed_out) {
    call.timed_out = true;
  } else {
    if (stage == Observed::call_succeeded) outcomes.insert(CallOutcome::succeeded);
    if (stage == Observed::call_refused) outcomes.insert(CallOutcome::refused);
    open_.erase(found);
  }
}

void RunProbe::note_crashes() {
  if (latest_.empty() || !session_.current_world().changes().everything) return;
  const auto is_down = [&](NodeId node) {
    return session_.node_condition(node) == Condition::down;
  };
  for (const auto& [id, call] : open_) {
    if (!call.timed_out && is_down(std::get<0>(id)))
      call.site->outcomes.insert(CallOutcome::crash_after);
  }
  for (const auto& [node, site] : latest_) {
    if (is_down(node)) site->outcomes.insert(CallOutcome::crash_after);
  }
}

// A message counts as lost if it has not arrived, and nothing is in flight on its link.
void RunProbe::finish() {
  if (open_.empty()) return;
  std::set<std::pair<NodeId, NodeId>> busy_links;
  session_.current_world().each_message([&](const WorldBase::MessageRecord& message, const void*) {
    busy_links.emplace(message.from, message.to);
  });
  for (const auto& [id, call] : open_) {
    const auto& [caller, callee, number] = id;
    if (!call.timed_out) continue;
    if (!call.was_handled && !busy_links.contains({caller, callee}))
      call.site->outcomes.insert(CallOutcome::request_lost);
    if (call.was_answered && !busy_links.contains({callee, caller}))
      call.site->outcomes.insert(CallOutcome::response_lost);
  }
  open_.clear();
}

}  // namespace netsplit::fuzz
