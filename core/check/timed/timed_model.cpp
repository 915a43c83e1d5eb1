#include "core/check/timed/timed_model.h"

#include <algorithm>
#include <tuple>

#include "core/check/timed/state_bytes.h"

namespace netsplit::check {
namespace {

using PendingKind = PendingEvent::Kind;

constexpr std::uint32_t instant_causes_max = 100;

std::uint64_t hash_of_bytes(const std::string& bytes) {
  Hasher hasher;
  hasher.text(bytes);
  return hasher.digest();
}

// Whether the message responds to a call that has ended. A number is never used again.
bool is_late_response(const StoredValue& message, const StoredValue& caller) {
  if (!message.is_response) return false;
  const CallReference& answered = message.calls.front();
  return std::none_of(caller.calls.begin(), caller.calls.end(), [&](const CallReference& call) {
    return !call.is_slot && call.caller == nobody && call.callee == answered.callee &&
           call.number == answered.number;
  });
}

// Whether nothing can happen any more, apart from an injected crash.
bool is_quiescent(const TimedState& state) {
  return std::all_of(state.pending.begin(), state.pending.end(),
                     [](const PendingEvent& event) { return event.kind == PendingKind::crash; });
}

}  // namespace

bool TimedModel::has_liveness(const CheckedProtocol& protocol, const CheckOptions& options) {
  return std::any_of(
      protocol.properties.begin(), protocol.properties.end(), [&](const PropertyEntry& property) {
        return property.kind == PropertyKind::finally && !is_skipped(options, property.name);
      });
}

// Merging closes the loops of a busy run, so no such run would be followed to its end.
TimedReductions TimedModel::initial_reductions(const CheckedProtocol& protocol,
                                               const CheckOptions& options) {
  TimedReductions reductions = options.timed->reductions;
  const bool is_script = protocol.types->node.schema->alternatives[0]->kind == Schema::Kind::packed;
  if (!is_script) reductions.renames_calls = reductions.drops_late_responses = false;
  if (options.timed->proves_liveness && has_liveness(protocol, options))
    reductions.ignores_shifts = false;
  return reductions;
}

TimedReductions TimedModel::sound_reductions() const {
  TimedReductions reductions = reductions_;
  if (handlers_.has_read_clock()) reductions.ignores_shifts = false;
  if (handlers_.has_read_call_number()) reductions.renames_calls = false;
  // A node that restores such a copy reopens calls that had ended, and reuses their numbers.
  if (handlers_.shared().has_copied_calls)
    reductions.renames_calls = reductions.drops_late_responses = false;
  if (shared_.caveats.reads_messages) reductions.drops_late_responses = false;
  return reductions;
}

// With a drift, the rounding of a timer depends on the absolute time.
bool TimedModel::ignores_shift(const TimedState& state) const {
  return reductions_.ignores_shifts && state.position == timetable().entries().size() &&
         !timetable().has_clock_entries() &&
         std::all_of(state.nodes.begin(), state.nodes.end(),
                     [](const TimedNode& node) { return node.drift_ppm == 0; });
}

// Gives the events a canonical order, so that equal states have equal bytes. Messages keep the
// order of their sending only on FIFO links.
void TimedModel::sort_events(TimedState& state, Memory& memory) const {
  const LinkTable& links = timetable().links(state.position);
  memory.renaming.clear();
  for (NodeId id{0}; reductions_.renames_calls && id.value < std::ssize(state.nodes); ++id.value) {
    for (const CallReference& call : handlers_.value(state.node(id).state, memory.tables).calls)
      memory.renaming.rename(call, id);
  }
  std::vector<EventPlace>& places = memory.places;
  places.clear();
  for (PendingEvent event : state.pending) {
    const bool is_message = event.kind == PendingKind::message;
    const bool keeps_order =
        is_message && (event.from == event.node || links.link(event.from, event.node).fifo);
    event.is_delayed = event.is_delayed && keeps_order;
    event.is_unordered = event.is_unordered && keeps_order;
    std::uint64_t content = 0;
    std::uint32_t call = 0;
    if (!keeps_order && (is_message || event.kind == PendingKind::timer)) {
      const StoredValue& value = handlers_.value(event.content, memory.tables);
      content = reductions_.renames_calls ? value.blanked_key : event.content;
      if (reductions_.drops_late_responses && is_message && event.send_order == 0 &&
          is_late_response(value, handlers_.value(state.node(event.node).state, memory.tables)))
        continue;
      if (!value.calls.empty()) call = memory.renaming.peek(value.calls.front(), event.node);
    }
    places.push_back({{event.kind, event.node, event.from, content, call, places.size()}, event});
  }
  std::sort(places.begin(), places.end(),
            [](const EventPlace& a, const EventPlace& b) { return a.key < b.key; });
  state.pending.resize(places.size());
  for (std::size_t i = 0; i < places.size(); ++i) state.pending[i] = places[i].event;
  if (state.inbox.size() < 2) return;
  std::stable_sort(state.inbox.begin(), state.inbox.end(),
                   [](const auto& a, const auto& b) { return a.node < b.node; });
}

// The hash of the state without its faults and its zone, and with its calls renamed.
std::uint64_t TimedModel::group_of(const TimedState& state, Memory& memory) const {
  TimedState& outline = memory.outline;
  outline = state;
  outline.faults = {};
  Hasher hasher;
  memory.renaming.clear();
  const auto blank = [&](std::uint64_t& key, NodeId holder) {
    const StoredValue& value = handlers_.value(key, memory.tables);
    key = value.blanked_key;
    for (const CallReference& call : value.calls)
      hasher.integer(memory.renaming.rename(call, holder));
  };
  if (reductions_.renames_calls) {
    for (NodeId id{0}; id.value < std::ssize(outline.nodes); ++id.value)
      blank(outline.node(id).state, id);
    for (std::vector<PendingEvent>* events : {&outline.pending, &outline.inbox}) {
      for (PendingEvent& event : *events) {
        if (event.kind == PendingKind::message || event.kind == PendingKind::timer)
          blank(event.content, event.node);
      }
    }
  }
  write_fields(hasher, outline);
  return hasher.digest();
}

auto TimedModel::store(TimedTransition& transition, std::vector<Variable>& kept, bool merges,
                       Memory& memory) const -> State {
  TimedState& state = transition.state;
  sort_events(state, memory);
  kept.clear();
  for (PendingEvent& event : state.pending) {
    if (event.at == no_variable) continue;
    // The end of a node's work also decides which of its messages a crash loses.
    const bool is_needed = event.kind == PendingKind::wake && !state.has_ended;
    if (!is_needed && transition.zone.earliest(event.at) > timetable().until_us()) {
      event.at = no_variable;
      memory.caveats.passes_end = memory.caveats.passes_end || !state.has_ended;
      continue;
    }
    kept.push_back(event.at);
    event.at = static_cast<Variable>(kept.size());
  }
  ZoneCover& cover = memory.candidate;
  merges = merges && kept.size() <= ZoneCovers::variables_max;
  if (merges) {
    cover.group = group_of(state, memory);
    cover.faults = state.faults;
    cover.set_bounds(transition.zone, kept, ignores_shift(state));
    if (const std::optional<std::uint64_t> known = covers_.covering(cover)) return {*known};
  }
  ByteWriter& writer = memory.writer;
  writer.bytes.clear();
  write_fields(writer, state);
  transition.zone.write(writer, kept);
  cover.state = hash_of_bytes(writer.bytes);
  if (shared_.states.find(cover.state) == nullptr && memory.states.find(cover.state) == nullptr) {
    memory.states.add(cover.state, {writer.bytes});  // a copy has no spare capacity
    if (merges) memory.covers.push_back(cover);
  }
  return {cover.state};
}

const std::string& TimedModel::bytes_of(State state, const Memory& memory) const {
  const EncodedState* known = shared_.states.find(state.key);
  return (known != nullptr ? known : memory.states.find(state.key))->bytes;
}

TimedTransition TimedModel::decoded(State state, const Memory& memory) const {
  ByteReader reader(bytes_of(state, memory));
  TimedTransition transition;
  read_fields(reader, transition.state);
  transition.zone = Zone::read(reader);
  return transition;
}

auto TimedModel::initial_state() const -> State {
  Memory memory;
  TimedTransition start;
  for (NodeId id{0}; id.value < topology_.node_count(); ++id.value)
    start.state.nodes.push_back({handlers_.initial_state(id, memory.tables)});
  start.state.history = handlers_.empty_history(memory.tables);
  std::vector<Variable> kept;
  const State state = store(start, kept, false, memory);
  absorb(memory);
  return state;
}

void TimedModel::for_each_transition(State state, bool logs, Memory& memory,
                                     const Visit& visit) const {
  if (!logs && covers_.is_covered(state.key)) return;
  TimedTransition from = decoded(state, memory);
  if (logs) from.zone.start_log();
  std::vector<Variable> kept;
  Caveats& caveats = memory.caveats;
  bool continues = from.state.has_ended;
  // One state can have millions of successors. If this stops them, the explorer discards the batch.
  std::uint64_t successors = 0;
  const auto must_stop = [&] {
    const SearchControl* control = memory.tables.control;
    return control != nullptr && (control->should_stop_at(++successors) ||
                                  memory.new_bytes() > slice_bytes_max(system_.options.limits));
  };
  const TimedBounds& bounds = *system_.options.timed;
  caveats.uses_all_faults =
      caveats.uses_all_faults || from.state.faults.total() == system_.options.faults_in_total;
  for_each_timed_transition(system_, from, memory.tables, [&](TimedTransition& transition) {
    continues = true;
    caveats.uses_grid = caveats.uses_grid || transition.step.is_on_grid;
    if (transition.step.event.instant_causes > instant_causes_max) {
      caveats.time_stops = true;
      return true;
    }
    // Only a liveness property tells the end of a run from the state before it.
    if (transition.state.has_ended &&
        !(has_liveness_ && (bounds.proves_liveness || is_quiescent(transition.state))))
      return true;
    const State successor = store(transition, kept, reductions_.covers_zones && !logs, memory);
    visit(transition, kept, successor);
    return !must_stop();
  });
  caveats.time_stops = caveats.time_stops || !continues;
}

bool TimedModel::evaluate(std::size_t property, const TimedState& state, Memory& memory) const {
  Hasher hasher;
  hasher.integer(property);
  hasher.integer(state.history);
  if (!protocol_.properties[property].of_history) {
    for (const TimedNode& node : state.nodes) {
      hasher.integer(node.state);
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
  const Verdict verdict = protocol_.judge(property, moment);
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
  memory.caveats.reads_messages = memory.caveats.reads_messages || moment.asked_for_messages;
  if (!moment.asked_for_messages) memory.verdicts.add(key, holds);
  return holds;
}

bool TimedModel::holds(std::size_t property, State state, Memory& memory) const {
  if (memory.judged_key != state.key) {
    ByteReader reader(bytes_of(state, memory));
    read_fields(reader, memory.judged);
    memory.judged_key = state.key;
  }
  const TimedState& judged = memory.judged;
  const PropertyKind kind = protocol_.properties[property].kind;
  if (judged.started < topology_.node_count()) return kind != PropertyKind::sometimes;
  if (kind != PropertyKind::finally) return evaluate(property, judged, memory);
  if (!judged.has_ended || evaluate(property, judged, memory)) return true;
  // A run that is still active might yet satisfy the property.
  if (is_quiescent(judged)) return false;
  memory.caveats.cut_off |= std::uint64_t{1} << property;
  return true;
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
  for (ZoneCover& cover : memory.covers) covers_.add(std::move(cover));
  memory.covers.clear();
  shared_.verdicts.absorb(memory.verdicts);
  shared_.caveats.reads_messages = shared_.caveats.reads_messages || memory.caveats.reads_messages;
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
         tables.histories_after.bytes_held();
}

std::uint64_t TimedModel::part_pairs_q20() const {
  const HandlerCache::Tables& tables = handlers_.shared();
  return pairs_q20(shared_.states.size()) + pairs_q20(shared_.verdicts.size()) +
         pairs_q20(tables.values.size()) + pairs_q20(tables.results.size()) +
         pairs_q20(tables.histories.size()) + pairs_q20(tables.histories_after.size());
}

}  // namespace netsplit::check
