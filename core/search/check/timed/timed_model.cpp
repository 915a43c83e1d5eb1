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
constexpr std::size_t cache_line_bytes = 64;

std::uint64_t hash_of_bytes(std::string_view bytes) {
  Hasher hasher;
  hasher.text(bytes);
  return hasher.digest();
}

void summarize(const TimedState& state, TimedModel::EncodedState& encoded) {
  encoded.has_started = state.started == std::ssize(state.nodes);
  encoded.has_ended = state.has_ended;
  encoded.is_quiescent = state.is_quiescent();
  encoded.history = state.history;
  Hasher hasher;
  for (const TimedNode& node : state.nodes)
    hasher.integer(node.state.key + static_cast<std::uint64_t>(node.condition));
  encoded.nodes_hash = hasher.digest();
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
  const ZoneCovers& covers = parts_[part_of(group)].covers;
  covers.fetch(group, 0);
  kept.clear();
  for (PendingEvent& event : state.pending) {
    if (event.at == no_variable) continue;
    kept.push_back(event.at);
    event.at = static_cast<Variable>(kept.size());
  }
  Zone& zone = memory.projected;
  zone.project(transition.zone, kept);
  covers.fetch(group, 1);
  Memory::NewState added{0, std::nullopt, std::move(origin)};
  if (merges && zone.anchors() <= ZoneCovers::anchors_max) {
    added.cover = memory.covers.size();
    const ZoneCover cover = ZoneCover::append(memory.covers, group, zone, absolute_bounds(state),
                                              state.faults, system_.options);
    const std::optional<std::uint64_t> covering = covers.covering(cover);
    added.key = covering.value_or(cover.state());
    if (covering || memory.stored.seen_recently(added.key)) {
      memory.covers.resize(*added.cover);
      return {added.key};
    }
  }
  StateWriter& writer = memory.writer;
  writer.clear();
  write_fields(writer, state);
  zone.write(writer);
  if (!added.cover) added.key = hash_of_bytes(writer.padded());
  if (is_endless() && is_after_end(transition.step.at) && find({added.key}) == nullptr)
    memory.caveats.passes_end = true;
  if (!added.cover && (memory.stored.seen_recently(added.key) || find({added.key}) != nullptr))
    return {added.key};
  added.state.bytes = writer.padded();
  summarize(state, added.state);
  memory.state_bytes += added.state.bytes_elsewhere() + static_cast<std::int64_t>(sizeof added);
  return {memory.states[part_of(added.key)].emplace_back(std::move(added)).key};
}

void TimedModel::fetch(const State& state, int stage) const {
  if (stage < 2) return parts_[part_of(state.key)].states.fetch(state.key, stage);
  const std::string& bytes = find(state)->bytes;
  for (std::size_t at = 0; at < bytes.size(); at += cache_line_bytes) prefetch(&bytes[at]);
}

TimedState TimedModel::decoded(State state) const {
  StateReader reader(find(state)->bytes);
  TimedState read;
  read_fields(reader, read);
  return read;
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
  const EncodedState& encoded = *find(state);
  if (!logs && encoded.covered_by != 0) {
    if (keeps_edges) memory.graph.add_cover(state.key, encoded.covered_by);
    return;
  }
  const SpareTransitions::Copy source = memory.spare.copy({});
  TimedTransition& from = *source;
  StateReader reader(encoded.bytes);
  read_fields(reader, from.state);
  from.zone.read(reader);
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
  const auto emit = [&](TimedTransition& transition) {
    continues = true;
    if (transition.state.faults.total() == system_.options.faults_in_total)
      caveats.uses_all_faults = true;
    if (transition.exceeds_bounds) return true;
    caveats.has_parked = caveats.has_parked || transition.has_parked;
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
                                  {state.key, actions++}, memory);
    if (keeps_edges && transition.state.faults.total() == from.state.faults.total())
      memory.graph.add_step(state.key, from.state, successor.key, transition, kept);
    visit(transition, kept, successor);
    return !must_stop();
  };
  for_each_timed_transition(system_, from, memory.tables, memory.spare, std::cref(emit));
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

bool TimedModel::evaluate(std::size_t property, State judged, Memory& memory) const {
  const EncodedState& encoded = *find(judged);
  Hasher hasher;
  hasher.integer(property);
  hasher.integer(encoded.history);
  if (!protocol_.properties[property].of_history) hasher.integer(encoded.nodes_hash);
  const std::uint64_t key = hasher.digest();
  if (const bool* known = shared_.verdicts.find(key)) return *known;
  if (const bool* known = memory.verdicts.find(key)) return *known;

  const TimedState state = decoded(judged);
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
  const EncodedState& judged = *find(state);
  const PropertyKind kind = protocol_.properties[property].kind;
  if (!judged.has_started) return kind != PropertyKind::sometimes;
  if (kind != PropertyKind::finally) return evaluate(property, state, memory);
  if (!judged.has_ended || evaluate(property, state, memory)) return true;
  // A run that is still active might yet satisfy the property.
  if (judged.is_quiescent) return false;
  memory.caveats.cut_off |= std::uint64_t{1} << property;
  return true;
}

std::vector<std::uint32_t> TimedModel::path_to_livelock(std::size_t property) const {
  Memory memory;
  if (!recurrent_) recurrent_ = shared_.graph.recurrent_states();
  const auto bad = std::find_if(recurrent_->begin(), recurrent_->end(), [&](std::uint64_t key) {
    return !evaluate(property, {key}, memory);
  });
  absorb(memory);
  std::vector<std::uint32_t> actions;
  for (std::uint64_t key = bad == recurrent_->end() ? 0 : *bad; key != 0;) {
    const EncodedState& state = *find({key});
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

void TimedModel::absorb_part(Memory& memory, std::int32_t part) const {
  auto& [states, covers] = parts_[static_cast<std::size_t>(part)];
  const auto on_covered = [&known = states](std::uint64_t state, std::uint64_t by) {
    known.find(state)->covered_by = by;
  };
  std::vector<Memory::NewState>& found = memory.states[static_cast<std::size_t>(part)];
  for (const Memory::NewState& one : found) {
    states.fetch(one.key, 0);
    if (one.cover) covers.fetch(ZoneCover(&memory.covers[*one.cover]).group(), 0);
  }
  for (Memory::NewState& one : found) {
    if (states.find(one.key) != nullptr) continue;
    states.add(one.key, std::move(one.state));
    if (one.cover) covers.add(ZoneCover(&memory.covers[*one.cover]), on_covered);
  }
  found.clear();
}

void TimedModel::absorb(Memory& memory) const {
  handlers_.absorb(memory.tables);
  for (std::int32_t part = 0; part < memory_parts; ++part) absorb_part(memory, part);
  memory.state_bytes = 0;
  memory.covers.clear();
  shared_.verdicts.absorb(memory.verdicts);
  shared_.graph.absorb(memory.graph);
  shared_.caveats.passes_end = shared_.caveats.passes_end || memory.caveats.passes_end;
  shared_.caveats.uses_all_faults =
      shared_.caveats.uses_all_faults || memory.caveats.uses_all_faults;
  shared_.caveats.has_parked = shared_.caveats.has_parked || memory.caveats.has_parked;
  shared_.caveats.needs_more |= memory.caveats.needs_more;
  shared_.caveats.undecided |= memory.caveats.undecided;
  shared_.caveats.cut_off |= memory.caveats.cut_off;
  shared_.caveats.uses_grid = shared_.caveats.uses_grid || memory.caveats.uses_grid;
  shared_.caveats.time_stops = shared_.caveats.time_stops || memory.caveats.time_stops;
}

std::int64_t TimedModel::bytes_held() const {
  const HandlerCache::Tables& tables = handlers_.shared();
  std::int64_t state_bytes = 0;
  for (const Part& part : parts_)
    state_bytes += part.states.bytes_held() + part.covers.bytes_held();
  return state_bytes + shared_.verdicts.bytes_held() + tables.values.bytes_held() +
         tables.results.bytes_held() + tables.histories.bytes_held() +
         tables.histories_after.bytes_held() + tables.crashed.bytes_held() +
         shared_.graph.bytes_held();
}

std::uint64_t TimedModel::part_pairs_q20() const {
  const HandlerCache::Tables& tables = handlers_.shared();
  std::size_t states = 0;
  for (const Part& part : parts_) states += part.states.size();
  return pairs_q20(states) + pairs_q20(shared_.verdicts.size()) + pairs_q20(tables.values.size()) +
         pairs_q20(tables.results.size()) + pairs_q20(tables.histories.size()) +
         pairs_q20(tables.histories_after.size()) + pairs_q20(tables.crashed.size());
}

}  // namespace netsplit::check
