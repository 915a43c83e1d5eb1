#include "core/search/check/timed/handler_cache.h"

#include <algorithm>
#include <bitset>
#include <utility>

#include "core/base/inspect.h"
#include "core/search/check/hidden_dates.h"
#include "core/search/check/model/choice_enumeration.h"
#include "core/search/check/timed/state_bytes.h"

namespace netsplit::check {

struct HandlerResults {
  // The members of a plan on which the templates, the results and their refutations depend.
  using Basis = std::array<std::uint64_t, 6>;
  Basis basis{};
  HandlerCache::Tables tables;
  bool has_read_clock = false;
  bool has_hidden_date = false;
};

namespace {

std::shared_ptr<HandlerResults> results_for(const CheckedProtocol& protocol,
                                            const ReductionPlan& plan) {
  const HandlerResults::Basis basis{
      plan.reductions.kinds, plan.reductions.forced, plan.reductions.nodes.read,
      plan.stateless,        plan.instances,         plan.hides_dates};
  std::shared_ptr<HandlerResults>* reused = protocol.handler_results;
  if (reused != nullptr && *reused != nullptr && (*reused)->basis == basis) return *reused;
  auto results = std::make_shared<HandlerResults>();
  results->basis = basis;
  if (reused != nullptr) *reused = results;
  return results;
}

std::size_t label_of(const ValueType& type, const void* value) {
  return type.schema->holder->size(value);
}

// Adds the flags, enumerators and sizes. A number or a text may be derived from a timestamp.
void add_without_numbers(Hasher& shape, const Row& row) {
  const bool has_digits = row.text.find_first_of("0123456789") != std::string::npos;
  if (row.children.empty() && !has_digits) shape.text(row.text);
  shape.integer(row.children.size());
  for (const Row& child : row.children) add_without_numbers(shape, child);
}

void add_shape(Hasher& shape, const WorldTypes& types, const void* state,
               const ErasedEffects& effects) {
  add_without_numbers(shape, inspect({}, *types.node.schema, state, {}));
  for (const ErasedEffects::Send& send : effects.sends) {
    encode(shape, send.to);
    shape.integer(label_of(types.message, send.message.get()));
    add_without_numbers(shape, inspect({}, *types.message.schema, send.message.get(), {}));
  }
  shape.integer(effects.sends.size());
  if (effects.downtime_us) encode(shape, *effects.downtime_us);
  for (const ErasedEffects::Timer& timer : effects.timers) {
    encode(shape, timer.is_set);
    shape.integer(label_of(types.timer, timer.timer.get()));
  }
  for (const HistoryEffect& effect : effects.history) {
    encode(shape, effect.kind);
    encode(shape, effect.outcome);
  }
}

}  // namespace

std::int64_t HandlerResult::bytes_elsewhere() const {
  std::size_t bytes = outcomes.size() * sizeof(HandlerOutcome);
  for (const HandlerOutcome& outcome : outcomes) {
    bytes += outcome.sends.size() * sizeof(HandlerOutcome::Send) +
             outcome.timers.size() * sizeof(HandlerOutcome::TimerChange) +
             outcome.history.size() * sizeof(HistoryEffect);
  }
  return static_cast<std::int64_t>(bytes);
}

LocalNames::LocalNames(const Names& state, const Names& event) {
  state.for_each([&](Name name) { names_[size_++] = name; });
  event.for_each([&](Name name) {
    std::size_t index = state.index_of(name);
    if (index == state.size()) names_[index = size_++] = name;
    of_event_.push_back(static_cast<Name>(index + 1));
  });
}

bool LocalNames::extend(std::size_t count, const TimedState& state) {
  if (count <= size_) return true;
  std::bitset<UINT8_MAX + 1> used;
  const auto use = [&](Name name) { used[name] = true; };
  std::for_each_n(names_.begin(), size_, use);
  for (const TimedNode& node : state.nodes) node.state.names.for_each(use);
  for (const Task& task : state.tasks) task.state.names.for_each(use);
  for (const PendingEvent& event : state.pending) event.content.names.for_each(use);
  for (const PendingEvent& event : state.inbox) event.content.names.for_each(use);
  for (std::size_t name = 1; name < used.size() && size_ < std::min(count, capacity); ++name) {
    if (!used[name]) names_[size_++] = static_cast<Name>(name);
  }
  return size_ == count;
}

NamedValue LocalNames::global(const NamedValue& local) const {
  NamedValue value{local.key};
  local.names.for_each([&](Name name) {
    NETSPLIT_ASSERT(name <= size_);
    value.names.push_back(names_[name - 1U]);
  });
  return value;
}

HandlerCache::HandlerCache(const CheckedProtocol& protocol, const Topology& topology,
                           Content params, const ReductionPlan& plan)
    : protocol_(protocol),
      topology_(topology),
      params_(std::move(params)),
      plan_(plan),
      results_(results_for(protocol, plan)),
      shared_(results_->tables) {}

bool HandlerCache::has_read_clock() const { return results_->has_read_clock; }
bool HandlerCache::has_hidden_date() const { return results_->has_hidden_date; }

NamedValue HandlerCache::store(const ValueType& type, Content content, NodeId holder,
                               Numbering& numbering, Tables& own) const {
  const WorldTypes& types = *protocol_.types;
  TemplateMaker maker(type, std::move(content), holder, plan_, numbering);
  if (!maker.is_faithful()) own.refuted |= Reduction::renamed_calls;
  const std::uint64_t salt = &type == &types.node ? 1 : &type == &types.message ? 2 : 3;
  const NamedValue named{mix64(maker.content_hash() + salt), maker.names()};
  if (find(&Tables::values, named.key, own) == nullptr)
    own.values.add(named.key, maker.describe(&type == &types.node));
  return named;
}

std::uint64_t HandlerCache::store(ClientHistory history, Tables& own) const {
  const std::uint64_t key = history.hash();
  if (find(&Tables::histories, key, own) != nullptr) return key;
  history.build_records();
  own.histories.add(key, std::move(history));
  return key;
}

const HandlerOutcome* HandlerCache::pure_read(const HandlerCall& read, const TimedNode& node,
                                              Tables& own) const {
  const HandlerResult& result = call(read, node, 0, 0, own);
  if (!result.is_determined()) return nullptr;
  const HandlerOutcome& outcome = result.outcomes.front();
  const LocalNames names(node.state.names, read.content.names);
  const bool is_pure = outcome.name_count <= names.size() &&
                       names.global(outcome.state).is(node.state) && outcome.timers.empty() &&
                       outcome.history.empty() && outcome.operations == node.operations &&
                       !outcome.downtime_us;
  return is_pure ? &outcome : nullptr;
}

NamedValue HandlerCache::initial_state(NodeId node, Tables& own) const {
  const ValueType& type = protocol_.types->node;
  const auto state = make_value(type);
  hold_alternative(*type.schema, state.get(), static_cast<std::uint64_t>(topology_.role(node)));
  Numbering numbering(0);
  const NamedValue named = store(type, state, node, numbering, own);
  if (value(named, own).has_objects) note_stateful(node, own);
  return named;
}

NamedValue HandlerCache::state_after_crash(NodeId node, const NamedValue& state,
                                           Tables& own) const {
  const LocalNames names(state.names, {});
  if (const NamedValue* known = find(&Tables::crashed, state.key, own)) return names.global(*known);
  const WorldTypes& types = *protocol_.types;
  const auto copy = copy_value(types.node, value(state, own).content.get());
  types.forget_memory(types, copy.get());
  Numbering numbering(names.size());
  return names.global(own.crashed.add(state.key, store(types.node, copy, node, numbering, own)));
}

std::uint64_t HandlerCache::history_after(std::uint64_t history, NodeId client,
                                          std::uint64_t effects_key,
                                          std::span<const HistoryEffect> effects,
                                          Tables& own) const {
  if (effects.empty()) return history;
  Hasher hasher;
  hasher.integer(history);
  hasher.integer(effects_key);
  encode(hasher, client);
  const std::uint64_t key = hasher.digest();
  if (const std::uint64_t* known = find(&Tables::histories_after, key, own)) return *known;
  return own.histories_after.add(key,
                                 store(this->history(history, own).after(client, effects), own));
}

HandlerOutcome HandlerCache::outcome_of(NodeId node, Content state, ErasedEffects effects,
                                        Numbering numbering, Tables& own) const {
  const WorldTypes& types = *protocol_.types;
  HandlerOutcome outcome;
  outcome.state = store(types.node, std::move(state), node, numbering, own);
  outcome.is_suspended = value(outcome.state, own).is_suspended;
  outcome.work_us = effects.work_us;
  outcome.downtime_us = effects.downtime_us;
  ByteWriter writer;
  write_fields(writer, outcome.state);
  encode(writer, outcome.work_us);
  writer.integer(effects.sends.size());
  for (ErasedEffects::Send& send : effects.sends) {
    const NamedValue content =
        store(types.message, std::move(send.message), send.to, numbering, own);
    outcome.sends.push_back({send.to, content, send.work_before_us});
    write_fields(writer, content);
    encode(writer, send.to);
    encode(writer, send.work_before_us);
  }
  writer.integer(effects.timers.size());
  for (ErasedEffects::Timer& timer : effects.timers) {
    const NamedValue content = store(types.timer, std::move(timer.timer), node, numbering, own);
    outcome.timers.push_back({content, timer.is_set, timer.low_us, timer.high_us});
    write_fields(writer, content);
    encode(writer, timer.is_set);
    encode(writer, timer.low_us);
    encode(writer, timer.high_us);
  }
  if (plan_.has(Reduction::unread_history)) {
    std::erase_if(effects.history, [](const HistoryEffect& effect) {
      return effect.kind != HistoryEffect::Kind::establish;
    });
  }
  for (const HistoryEffect& effect : effects.history) write_effect(writer, effect);
  if (outcome.downtime_us) encode(writer, *outcome.downtime_us);
  outcome.name_count = numbering.size();
  outcome.history = std::move(effects.history);
  Hasher hasher;
  hasher.text(writer.bytes);
  outcome.hash = hasher.digest();
  return outcome;
}

HandlerResult HandlerCache::compute(const HandlerCall& call, const TimedNode& node,
                                    bool reverses_numbers, Time monotonic_us, Time wall_us,
                                    Tables& own) const {
  const WorldTypes& types = *protocol_.types;
  HandlerResult result;
  result.node = call.node;
  result.kind = call.kind;
  const LocalNames names(node.state.names, call.content.names);
  const Numbering numbering(names.size(), reverses_numbers);
  const Content before = instantiate(types.node, value(node.state, own),
                                     LocalNames({}, node.state.names).of_event(), numbering);
  Content event;
  if (call.has_value()) {
    const ValueType& type = call.kind == Happening::Kind::message ? types.message : types.timer;
    event = instantiate(type, value(call.content, own), names.of_event(), numbering);
    result.label = label_of(type, event.get());
  }
  if (call.request != nullptr) result.label = label_of(types.request, call.request);
  const void* content = event != nullptr ? event.get() : call.request;
  Hasher hash;
  Hasher shape;
  const PreconditionWatch watch(plan_, own);
  if (plan_.hides_dates) wall_us = hidden_wall_us;
  const auto run = [&](Choices& choices) {
    const auto state = copy_value(types.node, before.get());
    std::uint32_t operations = node.operations;
    ErasedEffects effects;
    protocol_.call(
        {call.node, state.get(), operations, topology_, params_.get(), monotonic_us, wall_us},
        {call.kind, no_event, call.from, content}, choices, effects);
    result.reads_clock = result.reads_clock || effects.read_a_clock;
    for (const ErasedEffects::Timer& timer : effects.timers)
      result.sets_timer = result.sets_timer || timer.is_set;
    if (effects.read_a_clock) add_shape(shape, types, state.get(), effects);
    HandlerOutcome outcome = outcome_of(call.node, state, std::move(effects), numbering, own);
    outcome.operations = operations;
    hash.integer(outcome.hash);
    encode(shape, outcome.state.key == node.state.key);
    return outcome;
  };
  result.is_cut_short = !enumerate_outcomes(
      result.outcomes, run, [](const HandlerOutcome& outcome) { return outcome.hash; },
      own.control);
  // The script reports any other use of a clock as a failed precondition.
  if (plan_.hides_dates && (own.refuted & Reduction::time_shifts) == 0)
    result.reads_hidden_date = std::exchange(result.reads_clock, false);
  result.hash = hash.digest();
  result.shape = shape.digest();
  return result;
}

void HandlerCache::note_stateful(NodeId node, Tables& own) const {
  own.nodes.stateful |= bit_of(node);
  if (plan_.parts == 0 || !has_bit(plan_.stateless, node)) return;
  const auto role = static_cast<std::size_t>(topology_.role(node));
  own.failed.insert({Precondition::stateless_service, node, protocol_.info->design->classes[role]});
}

void HandlerCache::check_preconditions(const HandlerResult& result, const TimedNode& node,
                                       Tables& own) const {
  if (result.reads_clock) own.refuted |= refuted_by_clock;
  const auto is_shared = [&](const HandlerOutcome::TimerChange& timer) {
    return !value(timer.content, own).ends_wait;
  };
  for (const HandlerOutcome& outcome : result.outcomes) {
    const StoredValue& state = value(outcome.state, own);
    if (state.fields_hash != value(node.state, own).fields_hash || outcome.work_us > 0 ||
        outcome.operations != node.operations ||
        std::any_of(outcome.timers.begin(), outcome.timers.end(), is_shared))
      note_stateful(result.node, own);
    if (outcome.work_us > 0) own.refuted |= Reduction::needless_timeouts;
    // A crash ends the node's other handlers too, so no step of the node is independent of them.
    if (outcome.downtime_us) {
      own.nodes.stateful |= bit_of(result.node);
      own.refuted |= Reduction::atomic_calls;
    }
    if (state.fields_name_instance && has_bit(plan_.reductions.nodes.read, result.node))
      own.refuted |= Reduction::symmetry;
    for (const HandlerOutcome::Send& send : outcome.sends) {
      // A message to the sender's own instance takes no time.
      if (send.to == result.node && has_bit(plan_.instances, send.to))
        own.refuted |= Reduction::symmetry;
      // A part may compare the instance that a message names with another one.
      if (value(send.content, own).fields_name_instance) {
        own.refuted |= Reduction::symmetry;
        own.failed.insert({Precondition::no_node_identified, result.node});
      }
      if (value(send.content, own).role != CallRole::response)
        own.nodes.addressed |= bit_of(send.to);
    }
  }
}

// Returns null if `from` lacks the result.
const HandlerResult* HandlerCache::copy_result(std::uint64_t key, const Tables& from,
                                               Tables& to) const {
  const HandlerResult* result = from.results.find(key);
  if (result == nullptr || to.results.find(key) != nullptr) return to.results.find(key);
  const auto copy = [&](const NamedValue& named) {
    if (find(&Tables::values, named.key, to) == nullptr)
      to.values.add(named.key, value(named, from));
  };
  for (const HandlerOutcome& outcome : result->outcomes) {
    copy(outcome.state);
    for (const HandlerOutcome::Send& send : outcome.sends) copy(send.content);
    for (const HandlerOutcome::TimerChange& timer : outcome.timers) copy(timer.content);
  }
  return &to.results.add(key, *result);
}

// A handler that does not read a clock at one time does not read it at any other time either, so
// its result is stored without the time.
const HandlerResult& HandlerCache::call(const HandlerCall& call, const TimedNode& node,
                                        Time monotonic_us, Time wall_us, Tables& own) const {
  Hasher hasher;
  encode(hasher, call.node);
  encode(hasher, call.kind);
  encode(hasher, call.from);
  hasher.integer(call.content.key);
  write_fields(hasher, LocalNames(node.state.names, call.content.names).of_event());
  hasher.integer(node.state.key);
  hasher.integer(node.operations);
  const std::uint64_t timeless_key = hasher.digest();
  if (const HandlerResult* known = find(&Tables::results, timeless_key, own)) return *known;
  encode(hasher, monotonic_us);
  encode(hasher, wall_us);
  if (const HandlerResult* known = find(&Tables::results, hasher.digest(), own)) return *known;
  // Copying the result of a compiled handler would cost as much as computing it.
  const bool is_costly = protocol_.info->design != nullptr;
  if (is_costly) {
    for (const std::uint64_t key : {timeless_key, hasher.digest()}) {
      const auto copy = [&](const Tables& recent) { return copy_result(key, recent, own); };
      if (const HandlerResult* copied = recent_.use(copy)) return *copied;
    }
  }
  HandlerResult result = compute(call, node, false, monotonic_us, wall_us, own);
  check_preconditions(result, node, own);
  // A handler that behaves differently with other numbers has read them.
  const bool shows_numbers = value(node.state, own).shows_numbers ||
                             (call.has_value() && value(call.content, own).shows_numbers);
  if (shows_numbers && compute(call, node, true, monotonic_us, wall_us, own).hash != result.hash)
    own.refuted |= Reduction::renamed_calls;
  const std::uint64_t key = result.reads_clock ? hasher.digest() : timeless_key;
  const HandlerResult& added = own.results.add(key, std::move(result));
  if (is_costly) recent_.use([&](Tables& recent) { copy_result(key, own, recent); });
  return added;
}

void HandlerCache::absorb(Tables& own) {
  recent_.use([](Tables& recent) {
    recent.values.clear();
    recent.results.clear();
  });
  shared_.values.absorb(own.values);
  shared_.crashed.absorb(own.crashed);
  shared_.nodes.add(own.nodes);
  shared_.refuted |= own.refuted;
  shared_.failed.merge(own.failed);
  own.results.for_each([&](std::uint64_t, const HandlerResult& result) {
    if (result.reads_clock) results_->has_read_clock = true;
    if (result.reads_hidden_date) results_->has_hidden_date = true;
    // Comparisons with hidden dates may have caused the outcomes that were left out.
    if (result.is_cut_short && has_hidden_date()) shared_.refuted |= refuted_by_clock;
  });
  shared_.results.absorb(own.results);
  shared_.histories.absorb(own.histories);
  shared_.histories_after.absorb(own.histories_after);
}

}  // namespace netsplit::check
