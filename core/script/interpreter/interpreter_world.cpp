// What properties and meters look at: `world`, over the view of core/sim/run_view.h.
#include <algorithm>
#include <tuple>

#include "core/base/names.h"
#include "core/script/interpreter/interpreter_machine.h"

namespace netsplit::script {
namespace {

constexpr std::int32_t seen_max = 2'000;  // of so many nodes the last looks are kept
constexpr std::int32_t few_nodes = 16;    // and of so many earlier ones too
constexpr std::size_t bytes_seen_max = 256 << 10;

using WorldMember = JSValue (*)(Machine&, Surroundings& view, JSValueConst* given);

// Makes a function for QuickJS that throws unless a property, a meter or a view is being evaluated.
template <WorldMember member>
JSValue in_view(JSContext* context, JSValueConst, int, JSValueConst* given, int) {
  Machine& machine = Machine::of(context);
  if (machine.view != nullptr) return member(machine, *machine.view, given);
  return throw_text(
      context,
      "a handler cannot use world: a node sees only its own state and the messages it receives");
}

JSValue all_in_world(Machine& machine, Surroundings& view, JSValueConst* given) {
  const std::int32_t role = machine.role_index(given[0]);
  if (role < 0) return JS_EXCEPTION;
  const JSValue list = JS_NewArray(machine.context());
  for (const NodeId id : view.nodes_of(role)) {
    const JSValue node = seen_node(machine, view, id);
    if (JS_IsException(node) == 0 && quickjs_append(machine.context(), list, node) >= 0) continue;
    JS_FreeValue(machine.context(), list);
    return JS_EXCEPTION;
  }
  return list;
}

JSValue first_in_world(Machine& machine, Surroundings& view, JSValueConst* given) {
  const std::int32_t role = machine.role_index(given[0]);
  if (role < 0) return JS_EXCEPTION;
  const NodeId id = view.first_of(role);
  return id == nobody ? JS_NULL : seen_node(machine, view, id);
}

// world.node(n): of a node that a field names, or of a number.
JSValue node(Machine& machine, Surroundings& view, JSValueConst* given) {
  if (JS_IsNull(given[0])) return JS_NULL;
  const auto number = number_of(machine, given[0], "the node");
  if (!number) return JS_EXCEPTION;
  if (*number < 0 || *number >= view.node_count()) return JS_NULL;
  return seen_node(machine, view, NodeId{static_cast<std::int32_t>(*number)});
}

void set(Machine& machine, JSValueConst object, const char* name, JSValue value) {
  JS_DefinePropertyValueStr(machine.context(), object, name, value, JS_PROP_ENUMERABLE);
}
JSValue moment(JSContext* context, Time time) {
  return time == never_us ? JS_NULL : JS_NewInt64(context, time);
}
JSValue answer(JSContext* context, std::int64_t value) {
  return value == nothing ? JS_NULL : JS_NewInt64(context, value);
}

JSValue ranked_moment(JSContext* context, Time time) {
  return time == never_us ? JS_NULL : quickjs_new_rank(context, time);
}

JSValue operation_without_effects(Machine& machine, const OperationRecord& record,
                                  JSValue (*time)(JSContext*, Time)) {
  JSContext* context = machine.context();
  const std::int64_t value = record.operation.argument;
  return machine.values().record({
      {"number", JS_NewInt64(context, record.number)},
      {"client", machine.node(record.client)},
      {"name", machine.text_value(record.operation.name)},
      {"key", JS_NewInt64(context, record.operation.key)},
      {"value", machine.declaration.value_is_node
                    ? machine.node(NodeId{static_cast<std::int32_t>(value)})
                    : answer(context, value)},
      {"expected", answer(context, record.operation.expected)},
      {"outcome", machine.text_value(enumerator_name_of(record.outcome))},
      {"result", answer(context, record.result)},
      {"begun", time(context, record.invoked_us)},
      {"ended", time(context, record.completed_us)},
  });
}

JSValue untracked_effects(JSContext* context, JSValueConst, int, JSValueConst*) {
  Machine::of(context).read_untracked = true;
  return JS_NewInt32(context, 0);
}

// A model checker knows only the order of operations, so this one records a read of anything more.
JSValue ranked_operation(Machine& machine, const OperationRecord& record) {
  JSContext* context = machine.context();
  const JSValue seen = operation_without_effects(machine, record, ranked_moment);
  if (JS_IsException(seen) != 0) return seen;
  const JSAtom name = JS_NewAtom(context, "effects");
  JS_DefinePropertyGetSet(context, seen, name,
                          JS_NewCFunction(context, untracked_effects, "effects", 0), JS_UNDEFINED,
                          JS_PROP_ENUMERABLE);
  JS_FreeAtom(context, name);
  return seen;
}

JSValue history(Machine& machine, Surroundings& view, JSValueConst*) {
  machine.accesses.note(Precondition::only_states_read);
  JSContext* context = machine.context();
  const JSValue list = JS_NewArray(context);
  const bool ranks = machine.may_rank_times && view.is_model_state();
  for (const OperationRecord& record : view.history()) {
    const JSValue one = ranks ? ranked_operation(machine, record) : seen_operation(machine, record);
    if (JS_IsException(one)) break;
    quickjs_append(context, list, one);
  }
  return list;
}

JSValue unknown_author(JSContext* context, JSValueConst, int, JSValueConst*, int) {
  Machine::of(context).read_untracked = true;
  return JS_NULL;
}

JSValue seen_fact(Machine& machine, const EstablishedFact& fact) {
  JSContext* context = machine.context();
  if (!machine.mentions_author) {
    return machine.values().record({
        {"key", JS_NewInt64(context, fact.key)},
        {"value", JS_NewInt64(context, fact.value)},
        {"node", machine.node(fact.node)},
        {"by", machine.node(fact.by)},
    });
  }
  const JSValue seen = machine.values().record({
      {"key", JS_NewInt64(context, fact.key)},
      {"value", JS_NewInt64(context, fact.value)},
      {"node", machine.node(fact.node)},
  });
  if (JS_IsException(seen) != 0) return seen;
  if (fact.by == nobody) {
    machine.add_getter(seen, "by", unknown_author);
    machine.add_getter(seen, "establishedAt", unknown_author);
  } else {
    set(machine, seen, "by", machine.node(fact.by));
    JS_DefinePropertyValueStr(context, seen, "establishedAt", JS_NewInt64(context, fact.at_us), 0);
  }
  return seen;
}

JSValue facts(Machine& machine, Surroundings& view, JSValueConst* given) {
  machine.accesses.note(Precondition::only_states_read);
  const JSValue list = JS_NewArray(machine.context());
  for (const EstablishedFact& fact : view.facts(machine.text(given[0]))) {
    const JSValue one = seen_fact(machine, fact);
    if (JS_IsException(one)) break;
    quickjs_append(machine.context(), list, one);
  }
  return list;
}

// world.neverTwo("led", (first, second) => "…"): a witness that names the facts, or nothing.
JSValue never_two(Machine& machine, Surroundings& view, JSValueConst* given) {
  if (JS_IsFunction(machine.context(), given[1]) == 0)
    return throw_text(
        machine.context(),
        "expected a function that describes the violation: neverTwo(name, (first, second) => `…`)");
  machine.accesses.note(Precondition::only_states_read);
  const std::vector<EstablishedFact> two = view.contradiction(machine.text(given[0]));
  if (two.empty()) return JS_UNDEFINED;
  const Owned one = machine.own(seen_fact(machine, two[0]));
  const Owned other = machine.own(seen_fact(machine, two[1]));
  Owned witness = machine.own(JS_NewObject(machine.context()));
  if (one.failed() || other.failed() || witness.failed()) return JS_EXCEPTION;
  JSValueConst both[] = {one.get(), other.get()};
  const JSValue why = JS_Call(machine.context(), given[1], JS_UNDEFINED, 2, both);
  if (JS_IsException(why)) return why;
  set(machine, witness.get(), "why", why);
  set(machine, witness.get(), "contradiction", JS_DupValue(machine.context(), given[0]));
  return witness.release();
}

// Takes the value.
void set_envelope_field(Machine& machine, JSValueConst object, const std::string& message,
                        const char* field, JSValue value) {
  const JSAtom atom = JS_NewAtom(machine.context(), field);
  const JSValueConst own = quickjs_own(object, atom);
  JS_FreeAtom(machine.context(), atom);
  const bool is_same =
      JS_IsObject(own) && JS_IsObject(value) && JS_VALUE_GET_PTR(own) == JS_VALUE_GET_PTR(value);
  if (JS_IsUndefined(own) == 0 && !is_same) machine.mistakes.note_hidden_field(message, field);
  set(machine, object, field, value);
}

// Those on their way: their fields, and `from` and `to`.
JSValue messages(Machine& machine, Surroundings& view, JSValueConst* given) {
  const auto& names = machine.declaration.messages;
  const bool any = JS_IsUndefined(given[0]);
  const auto kind = std::find(names.begin(), names.end(), any ? "" : machine.text(given[0]));
  if (!any && kind == names.end())
    return throw_text(machine.context(), "there is no message " + machine.text(given[0]));
  // A checker and a run keep them in orders of their own.
  machine.accesses.note(Precondition::only_states_read);
  std::vector<MessageInFlight> sent = view.messages();
  if (!any)
    std::erase_if(sent, [&](const auto& one) { return one.content.kind != kind - names.begin(); });
  std::sort(sent.begin(), sent.end(), [](const MessageInFlight& a, const MessageInFlight& b) {
    return std::tie(a.from.value, a.to.value, a.content.kind, a.content.content.bytes) <
           std::tie(b.from.value, b.to.value, b.content.kind, b.content.content.bytes);
  });
  const JSValue list = JS_NewArray(machine.context());
  for (const MessageInFlight& one : sent) {
    const JSValue object = machine.values().read_message(one.content.content.bytes);
    if (JS_IsException(object)) break;
    const std::string& name = names[one.content.kind];
    set_envelope_field(machine, object, name, "from", machine.node(one.from));
    set_envelope_field(machine, object, name, "to", machine.node(one.to));
    set_envelope_field(machine, object, name, "message", machine.text_value(name));
    quickjs_append(machine.context(), list, object);
  }
  return list;
}

JSValue world_now(Machine& machine, Surroundings& view, JSValueConst*) {
  return JS_NewInt64(machine.context(), view.now_us());
}

JSValue world_parameters(Machine& machine, Surroundings& view, JSValueConst*) {
  return machine.parameters(view.params());
}

JSValue world_node_count(Machine& machine, Surroundings& view, JSValueConst*) {
  return JS_NewInt32(machine.context(), view.node_count());
}

Owned seen_anew(Machine& machine, const Node& node, NodeId id, CollectionCache* cache = nullptr) {
  JSContext* context = machine.context();
  const Role& role = machine.roles.at(node.kind);
  machine.values().fixed = true;
  Owned object = machine.object_of(role, node.content.bytes, role.view.get(), cache);
  machine.values().fixed = false;
  if (object.failed()) return object;
  JS_DefinePropertyValueStr(context, object.get(), "node", machine.node(id), 0);
  JS_PreventExtensions(context, object.get());
  return object;
}

JSValue recent_steps(Machine& machine, Surroundings& view, JSValueConst*) {
  const std::optional<std::vector<RecentStep>> steps = view.recent_steps();
  if (!steps) return throw_text(machine.context(), "only views can call world.recentSteps()");
  Owned list = machine.own(JS_NewArray(machine.context()));
  if (list.failed()) return JS_EXCEPTION;
  for (const RecentStep& step : *steps) {
    Owned state = seen_anew(machine, step.state, step.node);
    if (state.failed()) return JS_EXCEPTION;
    const JSValue one = machine.values().record(
        {{"event", JS_NewInt64(machine.context(), step.event)}, {"state", state.release()}});
    if (JS_IsException(one) != 0 || quickjs_append(machine.context(), list.get(), one) < 0)
      return JS_EXCEPTION;
  }
  return list.release();
}

JSValue condition_of(Machine& machine, Surroundings& view, JSValueConst* given) {
  const PackedValues::Number* number = PackedValues::number_of(given[0]);
  if (number == nullptr) return JS_EXCEPTION;
  const NodeId id{static_cast<std::int32_t>(number->number)};
  machine.accesses.note(Precondition::only_states_read);
  return machine.text_value(enumerator_name_of(view.condition(id)));
}

Owned seen_again(Machine& machine, const Node& node, NodeId id) {
  if (machine.bytes_seen_earlier > bytes_seen_max) {
    machine.seen_earlier.clear();
    machine.bytes_seen_earlier = 0;
  }
  ByteWriter key;
  key.integer(node.kind);
  key.integer(static_cast<std::uint64_t>(id.value));
  key.bytes += node.content.bytes;
  const auto [at, is_new] = machine.seen_earlier.try_emplace(std::move(key.bytes));
  if (is_new) machine.bytes_seen_earlier += at->first.size();
  if (is_new || at->second.failed()) at->second = seen_anew(machine, node, id);
  return machine.own(JS_DupValue(machine.context(), at->second.get()));
}

}  // namespace

JSValue seen_node(Machine& machine, Surroundings& view, NodeId id) {
  JSContext* context = machine.context();
  const Node& node = view.state(id);
  const auto index = static_cast<std::size_t>(id.value);
  const bool keeps = id.value < seen_max;
  if (keeps && machine.seen.size() <= index) machine.seen.resize(index + 1);
  Machine::Seen* seen = keeps ? &machine.seen[index] : nullptr;
  if (seen != nullptr && seen->object.exists() && seen->kind == node.kind &&
      seen->state == node.content.bytes)
    return JS_DupValue(context, seen->object.get());
  CollectionCache* cache = nullptr;
  if (seen != nullptr && node.content.bytes.size() >= CollectionCache::state_bytes_min) {
    seen->object = Owned();  // its collections are about to change
    cache = &machine.collections_of(id, true);
  }
  Owned object = id.value < few_nodes && cache == nullptr ? seen_again(machine, node, id)
                                                          : seen_anew(machine, node, id, cache);
  if (seen == nullptr || object.failed()) return object.release();
  seen->state = node.content.bytes;
  seen->kind = node.kind;
  seen->object = std::move(object);
  return JS_DupValue(context, seen->object.get());
}

JSValue seen_operation(Machine& machine, const OperationRecord& record) {
  const JSValue seen = operation_without_effects(machine, record, moment);
  if (JS_IsException(seen) == 0)
    set(machine, seen, "effects", JS_NewInt64(machine.context(), record.effects));
  return seen;
}

void add_world(Machine& machine, JSValueConst native, JSValueConst behind) {
  machine.add_function(native, "condition", 1, in_view<condition_of>);
  machine.world_object = machine.own(JS_NewObjectProto(machine.context(), behind));
  const JSValueConst world = machine.world_object.get();
  machine.add_function(world, "all", 1, in_view<all_in_world>);
  machine.add_function(world, "first", 1, in_view<first_in_world>);
  machine.add_function(world, "node", 1, in_view<node>);
  machine.add_function(world, "facts", 1, in_view<facts>);
  machine.add_function(world, "neverTwo", 2, in_view<never_two>);
  machine.add_function(world, "messages", 1, in_view<messages>);
  machine.add_function(world, "recentSteps", 0, in_view<recent_steps>);
  machine.add_getter(world, "history", in_view<history>);
  machine.add_getter(world, "now", in_view<world_now>);
  machine.add_getter(world, "parameters", in_view<world_parameters>);
  machine.add_getter(world, "nodeCount", in_view<world_node_count>);
}

}  // namespace netsplit::script
