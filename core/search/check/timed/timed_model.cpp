#include "core/search/check/timed/timed_model.h"

#include <algorithm>
#include <bit>

#include "core/base/assert.h"
#include "core/search/check/reached_data.h"
#include "core/search/check/timed/state_bytes.h"

namespace netsplit::check {
namespace {

using PendingKind = PendingEvent::Kind;

constexpr std::uint32_t instant_causes_max = 100;

std::uint64_t hash_of_bytes(std::string_view bytes) {
  Hasher hasher;
  hasher.text(bytes);
  return hasher.digest();
}

}  // namespace

TimedReductions TimedModel::sound_reductions() const {
  TimedReductions reductions = without(plan_.reductions, handlers_.shared().refuted);
  reductions.nodes.add(handlers_.shared().nodes);
  return reductions;
}

bool TimedModel::is_sound() const {
  const TimedReductions sound = sound_reductions();
  return sound.kinds == plan_.reductions.kinds && !is_refuted_by(plan_, sound.nodes);
}

bool TimedModel::needs_end() const {
  if (ignores_time() && !sound_reductions().has(Reduction::atomic_calls)) return true;
  return is_endless() &&
         (shared_.caveats.passes_end || !sound_reductions().has(Reduction::time_shifts));
}

// With a drift, the rounding of a timer depends on the absolute time.
AbsoluteTimes TimedModel::absolute_bounds(const TimedState& state) const {
  if (!plan_.has(Reduction::time_shifts) || state.position < timetable().entries().size() ||
      std::any_of(state.nodes.begin(), state.nodes.end(),
                  [](const TimedNode& node) { return node.drift_ppm != 0; }))
    return AbsoluteTimes::both;
  return is_endless() ? AbsoluteTimes::none : AbsoluteTimes::earliest;
}

void TimedModel::assert_invariants(const TimedTransition& transition) const {
  const TimedState& state = transition.state;
  NETSPLIT_ASSERT(state.faults.total() <= system_.options.faults_in_total);
  for (const PendingEvent& event : state.pending) {
    if (event.at == no_variable) continue;
    NETSPLIT_ASSERT(event.at > time_zero && event.at < transition.zone.size());
    NETSPLIT_ASSERT(transition.zone.earliest(event.at) <= transition.zone.latest(event.at));
  }
  // Only a stateless node has separate tasks, and a crash ends them.
  for (const Task& task : state.tasks) {
    NETSPLIT_ASSERT(has_bit(plan_.stateless, task.node));
    NETSPLIT_ASSERT(state.node(task.node).condition == Condition::up ||
                    state.node(task.node).condition == Condition::paused);
  }
}

auto TimedModel::store(TimedTransition& transition, std::vector<Variable>& kept, bool merges,
                       EncodedState origin, Memory& memory) const -> State {
  TimedState& state = transition.state;
  assert_invariants(transition);
  const auto is_after_end = [&](Variable at) {
    return at != no_variable && transition.zone.earliest(at) > timetable().until_us();
  };
  for (PendingEvent& event : state.pending) {
    // The end of a node's work also decides which of its messages a crash loses.
    const bool is_needed = event.kind == PendingKind::wake && !state.has_ended;
    if (is_needed || is_endless() || !is_after_end(event.at)) continue;
    event.at = no_variable;
    memory.caveats.passes_end = memory.caveats.passes_end || !state.has_ended;
  }
  const std::uint64_t group =
      CanonicalForm(system_, state, memory.tables, memory.scratch).sort_and_hash();
  kept.clear();
  for (PendingEvent& event : state.pending) {
    if (event.at == no_variable) continue;
    kept.push_back(event.at);
    event.at = static_cast<Variable>(kept.size());
  }
  Zone& zone = memory.projected;
  zone.project(transition.zone, kept);
  const auto is_known = [&](std::uint64_t key) {
    return memory.states.find(key) != nullptr || shared_.states.find(key) != nullptr;
  };
  std::optional<std::uint64_t> key;
  if (merges && zone.anchors() <= ZoneCovers::anchors_max) {
    const ZoneCover cover = ZoneCover::append(memory.covers, group, zone, absolute_bounds(state),
                                              state.faults, system_.options);
    const std::optional<std::uint64_t> covering = covers_.covering(cover);
    key = covering.value_or(cover.state());
    if (covering || is_known(*key)) {
      memory.covers.resize(memory.covers.size() - cover.words().size());
      return {*key};
    }
  }
  if (is_endless() && is_after_end(transition.step.at)) memory.caveats.passes_end = true;
  StateWriter& writer = memory.writer;
  writer.clear();
  write_fields(writer, state);
  zone.write(writer);
  origin.bytes = std::string(writer.padded());
  if (!key) key = hash_of_bytes(origin.bytes);
  if (!is_known(*key)) memory.states.add(*key, std::move(origin));
  return {*key};
}

const std::string& TimedModel::bytes_of(State state, const Memory& memory) const {
  const EncodedState* known = shared_.states.find(state.key);
  return (known != nullptr ? known : memory.states.find(state.key))->bytes;
}

TimedTransition TimedModel::decoded(State state, const Memory& memory) const {
  StateReader reader(bytes_of(state, memory));
  TimedTransition transition;
  read_fields(reader, transition.state);
  transition.zone.read(reader);
  return transition;
}

auto TimedModel::initial_state() const -> State {
  Memory memory;
  TimedTransition start;
  for (NodeId id{0}; id.value < topology_.node_count(); ++id.value)
    start.state.nodes.push_back({handlers_.initial_state(id, memory.tables)});
  start.state.history = handlers_.empty_history(memory.tables);
  std::vector<Variable> kept;
  const State state = store(start, kept, false, {}, memory);
  absorb(memory);
  return state;
}

void TimedModel::for_each_transition(State state, bool logs, Memory& memory,
                                     const Visit& visit) const {
  const bool keeps_edges = !logs && has_liveness_ && is_endless();
  if (const std::uint64_t* other = logs ? nullptr : covers_.covered_by(state.key)) {
    if (keeps_edges) memory.graph.add_cover(state.key, *other);
    return;
  }
  TimedTransition from = decoded(state, memory);
  if (ignores_time()) from.zone.stop_time();
  if (logs) from.zone.start_log();
  std::vector<Variable> kept;
  Caveats& caveats = memory.caveats;
  bool continues = from.state.has_ended;
  // One state can have millions of successors. If this stops them, the explorer discards the batch.
  std::uint64_t successors = 0;
  std::uint32_t actions = 0;
  const auto must_stop = [&] {
    const SearchControl* control = memory.tables.control;
    return control != nullptr && (control->should_stop_at(++successors) ||
                                  memory.new_bytes() > slice_bytes_max(system_.options.limits));
  };
  const TimedBounds& bounds = *system_.options.timed;
  for_each_timed_transition(system_, from, memory.tables, [&](TimedTransition& transition) {
    continues = true;
    if (transition.state.faults.total() == system_.options.faults_in_total)
      caveats.uses_all_faults = true;
    caveats.uses_grid = caveats.uses_grid || transition.step.is_on_grid;
    if (transition.step.event.instant_causes > instant_causes_max) {
      caveats.time_stops = true;
      return true;
    }
    // Only a liveness property tells the end of a run from the state before it.
    if (transition.state.has_ended &&
        !(has_liveness_ && (bounds.proves_liveness || transition.state.is_quiescent())))
      return true;
    const State successor = store(transition, kept, plan_.has(Reduction::zone_inclusion) && !logs,
                                  {{}, state.key, actions++}, memory);
    if (keeps_edges && transition.state.faults.total() == from.state.faults.total())
      memory.graph.add_step(state.key, from.state, successor.key, transition, kept);
    visit(transition, kept, successor);
    return !must_stop();
  });
  caveats.time_stops = caveats.time_stops || !continues;
}

void TimedModel::note_reads(std::size_t property, const Moment& moment, Memory& memory) const {
  memory.tables.refuted |= refuted_by_reads(moment);
  memory.tables.nodes.read |= moment.reads.nodes;
  // A run is judged for liveness only between two instants.
  if (protocol_.properties[property].kind != PropertyKind::finally &&
      std::popcount(moment.reads.nodes) > 1)
    memory.tables.nodes.coupled |= moment.reads.nodes;
}

bool TimedModel::evaluate(std::size_t property, const TimedState& state, Memory& memory) const {
  Hasher hasher;
  hasher.integer(property);
  hasher.integer(state.history);
  if (!protocol_.properties[property].of_history) {
    for (const TimedNode& node : state.nodes) {
      hasher.integer(node.state.key);
      encode(hasher, node.condition);
    }
  }
  const std::uint64_t key = hasher.digest();
  if (const bool* known = shared_.verdicts.find(key)) return *known;
  if (const bool* known = memory.verdicts.find(key)) return *known;

  Moment moment;
  moment.topology = &topology_;
  moment.params = handlers_.params();
  for (const TimedNode& node : state.nodes) {
    const StoredValue& value = handlers_.value(node.state, memory.tables);
    moment.nodes.push_back(value.content.get());
    moment.node_hashes.push_back(value.content_hash);
    moment.conditions.push_back(node.condition);
  }
  for (const auto* events : {&state.pending, &state.inbox}) {
    for (const PendingEvent& event : *events) {
      if (event.kind != PendingKind::message) continue;
      moment.messages.push_back(
          {event.from, event.node, handlers_.value(event.content, memory.tables).content.get()});
    }
  }
  const ClientHistory& history = handlers_.history(state.history, memory.tables);
  moment.history = &history.records;
  moment.facts = &history.facts;
  const PreconditionWatch watch(plan_, memory.tables);
  const Verdict verdict = protocol_.judge(property, moment);
  if (protocol_.reached != nullptr) protocol_.reached->add(property, moment);
  const std::uint64_t bit = std::uint64_t{1} << property;
  if (!verdict.decided) memory.caveats.undecided |= bit;
  if (!protocol_.properties[property].of_history &&
      reads_operation_details(protocol_, property, moment, verdict))
    moment.asked_for_more = true;
  if (moment.asked_for_more) memory.caveats.needs_more |= bit;
  // Such a verdict rests on made-up values, so it must not become a finding.
  const bool holds = moment.asked_for_more
                         ? protocol_.properties[property].kind != PropertyKind::sometimes
                         : verdict.holds;
  note_reads(property, moment, memory);
  if (!moment.asked_for_messages) memory.verdicts.add(key, holds);
  return holds;
}

bool TimedModel::holds(std::size_t property, State state, Memory& memory) const {
  if (memory.judged_key != state.key) {
    StateReader reader(bytes_of(state, memory));
    read_fields(reader, memory.judged);
    memory.judged_key = state.key;
  }
  const TimedState& judged = memory.judged;
  const PropertyKind kind = protocol_.properties[property].kind;
  if (judged.started < topology_.node_count()) return kind != PropertyKind::sometimes;
  if (kind != PropertyKind::finally) return evaluate(property, judged, memory);
  if (!judged.has_ended || evaluate(property, judged, memory)) return true;
  // A run that is still active might yet satisfy the property.
  if (judged.is_quiescent()) return false;
  memory.caveats.cut_off |= std::uint64_t{1} << property;
  return true;
}

std::vector<std::uint32_t> TimedModel::path_to_livelock(std::size_t property) const {
  Memory memory;
  if (!recurrent_) recurrent_ = shared_.graph.recurrent_states();
  const auto bad = std::find_if(recurrent_->begin(), recurrent_->end(), [&](std::uint64_t key) {
    return !evaluate(property, decoded({key}, memory).state, memory);
  });
  absorb(memory);
  std::vector<std::uint32_t> actions;
  for (std::uint64_t key = bad == recurrent_->end() ? 0 : *bad; key != 0;) {
    const EncodedState& state = *shared_.states.find(key);
    actions.push_back(state.action);
    key = state.parent;
  }
  std::reverse(actions.begin(), actions.end());
  return actions;
}

std::vector<Invariant<TimedModel>> TimedModel::invariants() const {
  const std::vector<std::string>& expected = system_.options.expected_violations;
  std::vector<Invariant<TimedModel>> invariants;
  for (std::size_t i = 0; i < protocol_.properties.size(); ++i) {
    const PropertyEntry& property = protocol_.properties[i];
    if (property.kind == PropertyKind::budget || is_skipped(system_.options, property.name))
      continue;
    invariants.push_back(
        {property.name,
         property.kind == PropertyKind::finally ? PropertyKind::always : property.kind,
         [i](const TimedModel& model, const State& state, Memory& memory) {
           return model.holds(i, state, memory);
         },
         std::find(expected.begin(), expected.end(), property.name) == expected.end()});
  }
  return invariants;
}

void TimedModel::absorb(Memory& memory) const {
  handlers_.absorb(memory.tables);
  shared_.states.absorb(memory.states);
  covers_.add(memory.covers);
  memory.covers.clear();
  shared_.verdicts.absorb(memory.verdicts);
  shared_.graph.absorb(memory.graph);
  shared_.caveats.passes_end = shared_.caveats.passes_end || memory.caveats.passes_end;
  shared_.caveats.uses_all_faults =
      shared_.caveats.uses_all_faults || memory.caveats.uses_all_faults;
  shared_.caveats.needs_more |= memory.caveats.needs_more;
  shared_.caveats.undecided |= memory.caveats.undecided;
  shared_.caveats.cut_off |= memory.caveats.cut_off;
  shared_.caveats.uses_grid = shared_.caveats.uses_grid || memory.caveats.uses_grid;
  shared_.caveats.time_stops = shared_.caveats.time_stops || memory.caveats.time_stops;
}

std::int64_t TimedModel::bytes_held() const {
  const HandlerCache::Tables& tables = handlers_.shared();
  return covers_.bytes_held() + shared_.states.bytes_held() + shared_.verdicts.bytes_held() +
         tables.values.bytes_held() + tables.results.bytes_held() + tables.histories.bytes_held() +
         tables.histories_after.bytes_held() + tables.crashed.bytes_held() +
         shared_.graph.bytes_held();
}

std::uint64_t TimedModel::part_pairs_q20() const {
  const HandlerCache::Tables& tables = handlers_.shared();
  return pairs_q20(shared_.states.size()) + pairs_q20(shared_.verdicts.size()) +
         pairs_q20(tables.values.size()) + pairs_q20(tables.results.size()) +
         pairs_q20(tables.histories.size()) + pairs_q20(tables.histories_after.size()) +
         pairs_q20(tables.crashed.size());
}

}  // namespace netsplit::check
