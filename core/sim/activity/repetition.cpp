#include "core/sim/activity/repetition.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/assert.h"
#include "core/base/call_fields.h"
#include "core/base/encode.h"
#include "core/base/hash.h"
#include "core/base/packed.h"
#include "core/run/design_info.h"
#include "core/run/generator_switch.h"
#include "core/sim/clock_reads.h"

namespace netsplit::check {
namespace {

constexpr std::uint64_t repeated_steps_min = 8;
constexpr std::uint64_t loop_states_max = 24;      // a loop with more states is taken to count
constexpr std::uint64_t steps_in_flight_max = 64;  // overlapping loops may never be between calls

// Only the order of the numbers in such a field matters. `part` is null for a service.
bool is_serial_field(const std::string& name, const DesignInfo::Part* part) {
  return name == call_fields::numbers || name == call_fields::call || name == call_fields::ids ||
         (part != nullptr &&
          std::count(part->serial_fields.begin(), part->serial_fields.end(), name) > 0);
}

void hash_without_serials(Hasher& hasher, const PackedTree& tree, const DesignInfo::Part* part) {
  encode(hasher, tree.kind);
  encode(hasher, tree.number);
  hasher.text(tree.text);
  hasher.integer(tree.parts.size());
  for (std::size_t i = 0; i < tree.parts.size(); ++i) {
    if (i < tree.names.size()) {
      if (is_serial_field(tree.names[i], part)) continue;
      hasher.text(tree.names[i]);
    }
    hash_without_serials(hasher, tree.parts[i], part);
  }
}

std::uint64_t timeless_state_hash(const Session& run) {
  const WorldBase& world = run.current_world();
  Hasher hasher;
  for (NodeId node{0}; node.value < run.node_count(); ++node.value) {
    const auto state = held_by(*world.types().node.schema, world.state(node));
    if (state.schema->kind != Schema::Kind::packed) {
      encode(hasher, *state.schema, state.value);
    } else if (const auto tree = packed_tree(static_cast<const Packed*>(state.value)->bytes)) {
      const DesignInfo* design = run.protocol().design;
      hash_without_serials(hasher, *tree,
                           design != nullptr ? design->part_of(run.node_role(node)) : nullptr);
    }
    hasher.integer(world.node(node).choices.state());
    std::uint64_t timers = 0;  // a sum does not depend on their order
    world.each_timer(node, [&](const WorldBase::TimerRecord&, const void* content) {
      Hasher timer;
      encode(timer, *world.types().timer.schema, content);
      timers += timer.digest();
    });
    hasher.integer(timers);
  }
  world.each_message(
      [&](const WorldBase::MessageRecord& message, const void*) { encode(hasher, message.id); });
  for (const auto& [node, restart_us] : world.failed_nodes()) encode(hasher, node);
  encode(hasher, world.history().size());
  hasher.integer(world.counters().lost);
  hasher.integer(clock_reads_of(run).value_or(run.steps()));
  return hasher.digest();
}

// Identifies the handler of the last step, and how many timers it left pending.
std::uint64_t last_step_hash(const WorldBase& world) {
  Hasher hasher;
  for (const NodeId node : world.changes().nodes) {
    encode(hasher, node);
    encode(hasher, world.last_handled().kind);
    hasher.integer(world.last_handled().label);
    world.each_timer(node, [&](const WorldBase::TimerRecord&, const void*) { hasher.integer(1); });
  }
  return hasher.digest();
}

bool has_message_since(const WorldBase& world, EventIndex event) {
  bool found = false;
  world.each_message([&](const WorldBase::MessageRecord& message, const void*) {
    found = found || message.send_event >= event;
  });
  return found;
}

// An event that waits at a paused or busy node has no due time that a skip could move, and
// no entry moves the restart of a node that has failed.
bool has_waiting_events(const Session& run) {
  for (const auto& [node, restart_us] : run.current_world().failed_nodes()) {
    if (restart_us != never_us) return true;
  }
  for (NodeId node{0}; node.value < run.node_count(); ++node.value) {
    if (run.current_world().waiting(node) > 0) return true;
  }
  return false;
}

}  // namespace

void Repetition::note_new_step(const Session& run) {
  first_loop_event_ = run.events();
  repeated_steps_ = 0;
}

bool Repetition::observe(const Session& run) {
  const WorldBase& world = run.current_world();
  repeats_ = false;
  const bool is_entry = entries_applied_ != run.script_applied();
  if (is_entry) {
    entries_applied_ = run.script_applied();
    const std::vector<Input>& schedule = run.setup().script;
    has_generators_ = std::any_of(schedule.begin(), schedule.end(), is_switch);
  }
  if (has_generators_) return false;
  if (known_steps_.insert(last_step_hash(world)).second || is_entry) {
    note_new_step(run);
    first_routine_event_ = run.events();
    new_states_ = steps_in_flight_ = 0;
    return false;
  }
  if (world.changes().nodes.empty()) return false;  // no handler has run
  ++repeated_steps_;
  is_exact_ = false;
  if (has_message_since(world, first_routine_event_)) {
    if (++steps_in_flight_ < steps_in_flight_max) return false;
  } else {
    steps_in_flight_ = 0;
    is_exact_ = new_states_ < loop_states_max;
    if (is_exact_ && known_states_.insert(timeless_state_hash(run)).second) {
      ++new_states_;
      note_new_step(run);
    }
  }
  repeats_ = repeated_steps_ >= repeated_steps_min && run.next_due_us() > run.now_us() &&
             !has_waiting_events(run);
  return repeats_;
}

Time Repetition::next_change_us(const Session& run) const {
  const WorldBase& world = run.current_world();
  const std::vector<Input>& schedule = run.setup().script;
  const auto applied = static_cast<std::size_t>(run.script_applied());
  Time next_us = applied < schedule.size() ? schedule[applied].at_us : never_us;
  for (NodeId node{0}; node.value < run.node_count(); ++node.value) {
    world.each_timer(node, [&](const WorldBase::TimerRecord& timer, const void*) {
      if (timer.set_event < first_loop_event_) next_us = std::min(next_us, timer.due_us);
    });
  }
  world.each_message([&](const WorldBase::MessageRecord& message, const void*) {
    if (message.status == MessageStatus::in_flight && message.send_event < first_loop_event_)
      next_us = std::min(next_us, message.due_us);
  });
  return next_us;
}

void Repetition::skip_to(Session& run, Time to_us) {
  const WorldBase& world = run.current_world();
  const Time now_us = run.now_us();
  const Time change_us = next_change_us(run);
  NETSPLIT_ASSERT(repeats_ && now_us <= to_us && to_us <= change_us);
  // An entry picks the oldest timer of a kind and makes it the newest, so one entry for each timer,
  // from the oldest on, reaches every timer and keeps their order.
  std::map<std::uint64_t, Input> by_age;
  for (NodeId node{0}; node.value < run.node_count(); ++node.value) {
    world.each_timer(node, [&](const WorldBase::TimerRecord& timer, const void*) {
      Input& entry = by_age[timer.sequence] = on_nodes(Action::fire, now_us, {node});
      entry.name = run.protocol().timers[timer.label].name;
      entry.duration_us = timer.due_us - now_us;
      if (timer.set_event >= first_loop_event_) entry.duration_us += to_us - now_us;
    });
  }
  world.each_message([&](const WorldBase::MessageRecord& message, const void*) {
    if (message.status != MessageStatus::in_flight || message.send_event < first_loop_event_ ||
        message.doom != LossReason::none)
      return;
    Input& entry = by_age[message.sequence] = on_message(Action::delay, now_us, message.id);
    entry.duration_us = to_us - now_us;
  });
  std::vector<Input> entries;
  entries.reserve(by_age.size());
  for (auto& [sequence, entry] : by_age) entries.push_back(std::move(entry));
  std::vector<Input> schedule = run.setup().script;
  run.set_script(std::move(entries), 0);
  for (std::size_t i = 0; i < by_age.size(); ++i) run.step_unrecorded();
  run.set_script(std::move(schedule), entries_applied_);
  // If only time has passed, every loop must see the new time before it is skipped again.
  if (to_us < change_us) note_new_step(run);
  repeated_steps_ = steps_in_flight_ = 0;
  repeats_ = false;
}

bool has_read_clock(const Session& run) { return clock_reads_of(run).value_or(0) > 0; }

}  // namespace netsplit::check
