#include "core/check/timed/handler_cache.h"

#include <algorithm>
#include <utility>

#include "core/base/inspect.h"
#include "core/check/model/choice_enumeration.h"

namespace netsplit::check {
namespace {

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

std::uint64_t HandlerCache::store(const ValueType& type, Content content, Tables& own) const {
  const std::uint64_t content_hash = hash_of(*type.schema, content.get());
  const WorldTypes& types = *protocol_.types;
  const std::uint64_t salt = &type == &types.node ? 1 : &type == &types.message ? 2 : 3;
  const std::uint64_t key = mix64(content_hash + salt);
  if (find(&Tables::values, key, own) != nullptr) return key;
  const std::int64_t bytes = type.size + bytes_elsewhere(*type.schema, content.get());
  BlankedValue blanked = without_call_numbers(type, content.get(), true);
  const std::uint64_t blanked_key =
      blanked.content == nullptr ? key : mix64(hash_of(*type.schema, blanked.content.get()) + salt);
  if (blanked.call_tables > (&type == &types.node ? 1 : 0)) own.has_copied_calls = true;
  const bool is_response = &type == &types.message && !blanked.references.empty() &&
                           call_role(type, content.get()) == CallRole::response;
  own.values.add(key, {std::move(content), content_hash, bytes, blanked_key,
                       std::move(blanked.references), is_response});
  return key;
}

std::uint64_t HandlerCache::store(ClientHistory history, Tables& own) const {
  const std::uint64_t key = history.hash();
  if (find(&Tables::histories, key, own) != nullptr) return key;
  history.build_records();
  own.histories.add(key, std::move(history));
  return key;
}

std::uint64_t HandlerCache::initial_state(NodeId node, Tables& own) const {
  const ValueType& type = protocol_.types->node;
  const auto state = make_value(type);
  hold_alternative(*type.schema, state.get(), static_cast<std::uint64_t>(topology_.role(node)));
  return store(type, state, own);
}

std::uint64_t HandlerCache::state_after_crash(std::uint64_t state, Tables& own) const {
  const WorldTypes& types = *protocol_.types;
  const auto copy = copy_value(types.node, value(state, own).content.get());
  types.forget_memory(types, copy.get());
  return store(types.node, copy, own);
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

HandlerOutcome HandlerCache::outcome_of(Content state, std::uint32_t operations,
                                        ErasedEffects effects, Tables& own) const {
  const WorldTypes& types = *protocol_.types;
  HandlerOutcome outcome;
  outcome.state = store(types.node, std::move(state), own);
  outcome.operations = operations;
  outcome.work_us = effects.work_us;
  ByteWriter writer;
  writer.integer(outcome.state);
  encode(writer, outcome.work_us);
  writer.integer(effects.sends.size());
  for (ErasedEffects::Send& send : effects.sends) {
    const std::uint64_t content = store(types.message, std::move(send.message), own);
    outcome.sends.push_back({send.to, content, send.work_before_us});
    writer.integer(content);
    encode(writer, send.to);
    encode(writer, send.work_before_us);
  }
  writer.integer(effects.timers.size());
  for (ErasedEffects::Timer& timer : effects.timers) {
    const std::uint64_t content = store(types.timer, std::move(timer.timer), own);
    outcome.timers.push_back({content, timer.is_set, timer.low_us, timer.high_us});
    writer.integer(content);
    encode(writer, timer.is_set);
    encode(writer, timer.low_us);
    encode(writer, timer.high_us);
  }
  for (const HistoryEffect& effect : effects.history) write_effect(writer, effect);
  outcome.history = std::move(effects.history);
  Hasher hasher;
  hasher.text(writer.bytes);
  outcome.hash = hasher.digest();
  return outcome;
}

HandlerResult HandlerCache::compute(const HandlerCall& call, const TimedNode& node,
                                    const void* before, Time monotonic_us, Time wall_us,
                                    Tables& own) const {
  const WorldTypes& types = *protocol_.types;
  HandlerResult result;
  result.node = call.node;
  result.kind = call.kind;
  if (call.content != nullptr) {
    result.label = label_of(call.kind == Happening::Kind::message ? types.message
                            : call.kind == Happening::Kind::timer ? types.timer
                                                                  : types.request,
                            call.content);
  }
  Hasher hash;
  Hasher shape;
  const auto run = [&](Choices& choices) {
    const auto state = copy_value(types.node, before);
    std::uint32_t operations = node.operations;
    ErasedEffects effects;
    protocol_.call(
        {call.node, state.get(), operations, topology_, params_.get(), monotonic_us, wall_us},
        {call.kind, no_event, call.from, call.content}, choices, effects);
    result.reads_clock = result.reads_clock || effects.read_a_clock;
    for (const ErasedEffects::Timer& timer : effects.timers)
      result.sets_timer = result.sets_timer || timer.is_set;
    if (effects.read_a_clock) add_shape(shape, types, state.get(), effects);
    HandlerOutcome outcome = outcome_of(state, operations, std::move(effects), own);
    hash.integer(outcome.hash);
    encode(shape, outcome.state == node.state);
    return outcome;
  };
  result.is_cut_short = !enumerate_outcomes(
      result.outcomes, run, [](const HandlerOutcome& outcome) { return outcome.hash; },
      own.control);
  result.hash = hash.digest();
  result.shape = shape.digest();
  return result;
}

std::uint64_t HandlerCache::blanked_hash(const HandlerResult& result, const Tables& own) const {
  ByteWriter writer;
  for (const HandlerOutcome& outcome : result.outcomes) {
    writer.integer(value(outcome.state, own).blanked_key);
    encode(writer, outcome.work_us);
    for (const HandlerOutcome::Send& send : outcome.sends) {
      encode(writer, send.to);
      writer.integer(value(send.content, own).blanked_key);
    }
    for (const HandlerOutcome::TimerChange& timer : outcome.timers) {
      encode(writer, timer.is_set ? timer.high_us : -1);
      writer.integer(value(timer.content, own).blanked_key);
    }
    for (const HistoryEffect& effect : outcome.history) write_effect(writer, effect);
  }
  Hasher hasher;
  hasher.text(writer.bytes);
  return hasher.digest();
}

// A handler that does not read a clock at one time does not read it at any other time either, so
// its result is stored without the time.
const HandlerResult& HandlerCache::call(const HandlerCall& call, const TimedNode& node,
                                        Time monotonic_us, Time wall_us, Tables& own) const {
  Hasher hasher;
  encode(hasher, call.node);
  encode(hasher, call.kind);
  encode(hasher, call.from);
  hasher.integer(call.content_key);
  hasher.integer(node.state);
  hasher.integer(node.operations);
  const std::uint64_t timeless_key = hasher.digest();
  if (const HandlerResult* known = find(&Tables::results, timeless_key, own)) return *known;
  encode(hasher, monotonic_us);
  encode(hasher, wall_us);
  if (const HandlerResult* known = find(&Tables::results, hasher.digest(), own)) return *known;
  const WorldTypes& types = *protocol_.types;
  const void* before = value(node.state, own).content.get();
  HandlerResult result = compute(call, node, before, monotonic_us, wall_us, own);
  const Content other_state = with_other_call_numbers(types.node, before);
  const Content other_message = call.kind == Happening::Kind::message
                                    ? with_other_call_numbers(types.message, call.content)
                                    : nullptr;
  if (other_state != nullptr || other_message != nullptr) {
    HandlerCall other = call;
    if (other_message != nullptr) other.content = other_message.get();
    if (other_state != nullptr) before = other_state.get();
    result.reads_call_number =
        blanked_hash(compute(other, node, before, monotonic_us, wall_us, own), own) !=
        blanked_hash(result, own);
  }
  const std::uint64_t key = result.reads_clock ? hasher.digest() : timeless_key;
  return own.results.add(key, std::move(result));
}

void HandlerCache::absorb(Tables& own) {
  shared_.values.absorb(own.values);
  shared_.has_copied_calls = shared_.has_copied_calls || own.has_copied_calls;
  own.results.for_each([&](std::uint64_t, const HandlerResult& result) {
    has_read_clock_ = has_read_clock_ || result.reads_clock;
    has_read_call_number_ = has_read_call_number_ || result.reads_call_number;
  });
  shared_.results.absorb(own.results);
  shared_.histories.absorb(own.histories);
  shared_.histories_after.absorb(own.histories_after);
}

}  // namespace netsplit::check
