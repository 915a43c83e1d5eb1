// What a handler may do: `ctx`, over the context of core/sim/context.h.
#include <algorithm>

#include "core/base/names.h"
#include "core/history/linearizability/history_from_run.h"
#include "core/script/interpreter/interpreter_machine.h"

namespace netsplit::script {
namespace {

constexpr std::int32_t asked_max = 10'000;
constexpr std::string_view no_fields("\x0d\x00", 2);  // a group of none

using ContextMember = JSValue (*)(Machine&, Surroundings& handler, int count, JSValueConst* given);

// Makes a function for QuickJS that throws unless a handler is running.
template <ContextMember member>
JSValue in_handler(JSContext* context, JSValueConst, int count, JSValueConst* given, int) {
  Machine& machine = Machine::of(context);
  if (machine.handler == nullptr)
    return throw_text(context, "ctx can be used only while a handler runs");
  return member(machine, *machine.handler, count, given);
}

bool may_ask(Machine& machine) {
  if (++machine.asked <= asked_max) return true;
  throw_text(machine.context(),
             "this handler sends and sets more than 10000 messages and timers: is there an "
             "infinite loop?");
  return false;
}

bool is_method_of_a_role(const Machine& machine, const std::string& name) {
  return std::any_of(machine.roles.begin(), machine.roles.end(), [&](const Role& role) {
    const Owned member = machine.field(role.prototype.get(), name.c_str());
    return JS_IsFunction(machine.context(), member.get()) != 0;
  });
}

// The message or timer of this name.
std::optional<std::uint16_t> kind_of(Machine& machine, JSValueConst name, bool is_message) {
  JSContext* context = machine.context();
  const Machine::Index& index = is_message ? machine.message_index : machine.timer_index;
  if (JS_IsString(name)) {
    const JSAtom atom = JS_ValueToAtom(context, name);
    const auto found = index.find(atom);
    JS_FreeAtom(context, atom);
    if (found != index.end()) return found->second;
  }
  if (!JS_IsString(name)) {
    throw_text(context, is_message ? "name the method that handles it: ctx.send(to, \"Ping\")"
                                   : "name the method to call: ctx.after(\"1s\", \"retry\")");
    return std::nullopt;
  }
  const std::string given = machine.text(name);
  if (!is_message && is_method_of_a_role(machine, given)) {
    throw_text(context,
               "the method " + given +
                   " is not a timer: list it in static timers, and do not also use it as a request",
               given);
    return std::nullopt;
  }
  std::vector<std::string> names;
  for (const auto& [atom, kind] : index) {
    const Owned text = machine.own(JS_AtomToString(context, atom));
    names.push_back(machine.text(text.get()));
  }
  std::sort(names.begin(), names.end());
  const std::string meant = nearest_name(given, names);
  throw_text(context,
             std::string("there is no ") + (is_message ? "message " : "timer ") + given +
                 (meant.empty() ? std::string(": a role handles it in a method ") + given +
                                      (is_message ? "(ctx, from, message)"
                                                  : "(ctx), which must not also be a request")
                                : ": did you mean " + meant + "?"),
             given);
  return std::nullopt;
}

// With what follows the name as its fields.
std::optional<Event> event_of(Machine& machine, int count, JSValueConst* given, bool is_message) {
  const auto kind = kind_of(machine, given[0], is_message);
  if (!kind) return std::nullopt;
  Event event{*kind, {}};
  if (count < 2 || JS_IsUndefined(given[1])) {
    event.content.bytes = no_fields;
    return event;
  }
  const Declaration& all = machine.declaration;
  const std::string_view name = is_message ? all.messages[*kind] : all.timers[*kind].name;
  if (quickjs_kind(given[1]) != QUICKJS_OBJECT) {
    throw_text(machine.context(), std::string(name) + " is given " + machine.text(given[1]) +
                                      ": name its fields, as in {value: 1}");
    return std::nullopt;
  }
  const Place place{nullptr, name, -1};
  if (!machine.values().write_group(given[1], place, event.content.bytes)) return std::nullopt;
  return event;
}

std::optional<NodeId> node_of(Machine& machine, JSValueConst value, const char* what) {
  const PackedValues::Number* number = PackedValues::number_of(value);
  const std::int32_t count = machine.handler->node_count();
  if (number != nullptr && number->kind == PackedKind::node && number->number < count)
    return NodeId{static_cast<std::int32_t>(number->number)};
  if (JS_IsNull(value)) return nobody;
  throw_text(machine.context(), std::string(what) + " is " + machine.text(value) +
                                    ": expected a node, as ctx.first(Server) or `from`");
  return std::nullopt;
}

// --- Messages and timers ------------------------------------------------------------------------

JSValue send(Machine& machine, Surroundings& handler, int count, JSValueConst* given) {
  auto event = event_of(machine, count - 1, given + 1, true);
  if (!event) return JS_EXCEPTION;
  const bool is_list = quickjs_kind(given[0]) == QUICKJS_ARRAY;
  const std::uint32_t receivers = is_list ? quickjs_length(given[0]) : 1;
  for (std::uint32_t i = 0; i < receivers; ++i) {
    const JSValueConst one = is_list ? quickjs_element(given[0], i) : given[0];
    const auto to = node_of(machine, one, "the receiver");
    if (!to || !may_ask(machine)) return JS_EXCEPTION;
    handler.send(*to, i + 1 < receivers ? *event : std::move(*event));
  }
  return JS_UNDEFINED;
}

// ctx.after("5s", "name", {…}), or ctx.after(["1s", "2s"], …): somewhere between.
JSValue after(Machine& machine, Surroundings& handler, int count, JSValueConst* given) {
  if (!may_ask(machine)) return JS_EXCEPTION;
  const bool is_window = quickjs_kind(given[0]) == QUICKJS_ARRAY;
  const auto low = duration_of(machine, is_window ? quickjs_element(given[0], 0) : given[0]);
  const auto high = is_window && low ? duration_of(machine, quickjs_element(given[0], 1)) : low;
  if (!low || !high) return JS_EXCEPTION;
  auto event = event_of(machine, count - 1, given + 1, false);
  if (!event) return JS_EXCEPTION;
  handler.set_timer(std::move(*event), *low, *high);
  return JS_UNDEFINED;
}

JSValue cancel(Machine& machine, Surroundings& handler, int count, JSValueConst* given) {
  if (!may_ask(machine)) return JS_EXCEPTION;
  auto event = event_of(machine, count, given, false);
  if (!event) return JS_EXCEPTION;
  handler.cancel_timer(std::move(*event));
  return JS_UNDEFINED;
}

// --- Choices, work, clocks ----------------------------------------------------------------------

JSValue choose(Machine& machine, Surroundings& handler, int, JSValueConst* given) {
  const auto n = number_of(machine, given[0], "the number of choices");
  if (!n) return JS_EXCEPTION;
  if (*n < 1 || *n > INT32_MAX)
    return throw_text(machine.context(),
                      "ctx.choose(" + std::to_string(*n) + "): expected at least one choice");
  return JS_NewInt64(machine.context(), handler.choose(static_cast<std::uint32_t>(*n)));
}

JSValue chance(Machine& machine, Surroundings& handler, int, JSValueConst* given) {
  const auto ppm = JS_IsString(given[0]) ? ppm_of(machine.text(given[0]))
                                         : number_of(machine, given[0], "the probability");
  if (!ppm) {
    return throw_text(machine.context(), "the probability is " + machine.text(given[0]) +
                                             ": expected \"10%\", or parts per million");
  }
  return JS_NewBool(machine.context(), handler.chance(*ppm));
}

JSValue work(Machine& machine, Surroundings& handler, int, JSValueConst* given) {
  const auto time = duration_of(machine, given[0]);
  if (!time) return JS_EXCEPTION;
  handler.work(*time);
  return JS_UNDEFINED;
}

JSValue sync_disk(Machine&, Surroundings& handler, int, JSValueConst*) {
  handler.sync();
  return JS_UNDEFINED;
}

template <Time (Surroundings::*read)()>
JSValue clock(Machine& machine, Surroundings& handler, int, JSValueConst*) {
  machine.accesses.note(Precondition::no_clock_read);
  if (machine.is_testing_condition) {
    machine.mistakes.note(
        "the passing of time does not wake ctx.until, which tests its condition only after a "
        "handler: use ctx.sleep, or Promise.race([ctx.until(…), ctx.sleep(…)])");
  }
  return JS_NewInt64(machine.context(), (handler.*read)());
}

// --- Who is there -------------------------------------------------------------------------------

JSValue first(Machine& machine, Surroundings& handler, int, JSValueConst* given) {
  const std::int32_t role = machine.role_index(given[0]);
  if (role < 0) return JS_EXCEPTION;
  return machine.node(handler.first_of(role));
}

template <bool but_itself>
JSValue all(Machine& machine, Surroundings& handler, int, JSValueConst* given) {
  const std::int32_t role = machine.role_index(given[0]);
  if (role < 0) return JS_EXCEPTION;
  const JSValue list = JS_NewArray(machine.context());
  const NodeId left_out = but_itself ? handler.self() : nobody;
  for (const NodeId id : handler.nodes_of(role))
    if (id != left_out) quickjs_append(machine.context(), list, machine.node(id));
  return list;
}

JSValue numbered(Machine& machine, Surroundings& handler, int, JSValueConst* given) {
  const auto id = number_of(machine, given[0], "the node's id");
  if (!id) return JS_EXCEPTION;
  if (*id < 0 || *id >= handler.node_count()) return JS_NULL;
  return machine.node(NodeId{static_cast<std::int32_t>(*id)});
}

JSValue own_node(Machine& machine, Surroundings& handler, int, JSValueConst*) {
  return machine.node(handler.self());
}

JSValue handler_parameters(Machine& machine, Surroundings& handler, int, JSValueConst*) {
  return machine.parameters(handler.params());
}

JSValue handler_node_count(Machine& machine, Surroundings& handler, int, JSValueConst*) {
  return JS_NewInt32(machine.context(), handler.node_count());
}

// --- What clients ask, and what was so -----------------------------------------------------------

// The field of an object that may be missing, or the object itself.
std::optional<std::int64_t> number_in(Machine& machine, JSValueConst object, const char* name) {
  if (!JS_IsObject(object)) return 0;
  // A message that is passed on whole need not have every field.
  const JSAtom atom = JS_NewAtom(machine.context(), name);
  const bool has = JS_HasProperty(machine.context(), object, atom) != 0;
  JS_FreeAtom(machine.context(), atom);
  const bool is_message =
      quickjs_prototype(object) == machine.values().prototype(PackedValues::message);
  const Owned value = has || !is_message ? machine.field(object, name) : Owned();
  return value.exists() ? number_of(machine, value.get(), name) : 0;
}

std::optional<std::string_view> lasting_name(Machine& machine, JSValueConst value) {
  const std::string name = machine.text(value);
  if (JS_IsString(value) && !name.empty() && name.size() <= 64) return lasting_text(name);
  throw_text(machine.context(), "the first argument must be a name of 1 to 64 bytes");
  return std::nullopt;
}

// ctx.invoke("write", {key, value, expected})
JSValue invoke(Machine& machine, Surroundings& handler, int, JSValueConst* given) {
  if (!may_ask(machine)) return JS_EXCEPTION;
  const auto name = lasting_name(machine, given[0]);
  const auto key = name ? number_in(machine, given[1], "key") : std::nullopt;
  const auto value = key ? number_in(machine, given[1], "value") : std::nullopt;
  const auto expected = value ? number_in(machine, given[1], "expected") : std::nullopt;
  if (!expected) return JS_EXCEPTION;
  if (machine.declaration.value_is_node && (*value < 0 || *value >= handler.node_count()))
    return throw_text(machine.context(),
                      "operations.valueIsNode is set, but this value is not a node");
  OperationRecord record;
  record.operation = {*name, *key, *value, *expected};
  if (machine.declaration.history && *name != machine.known_operation) {
    const auto judged = check::history_of_run({record}, {}, machine.declaration.history);
    if (!judged) return throw_text(machine.context(), judged.error(), *name);
    machine.known_operation = *name;
  }
  return JS_NewInt64(machine.context(), handler.invoke(record.operation));
}

// ctx.complete(number, "ok", result)
JSValue complete(Machine& machine, Surroundings& handler, int count, JSValueConst* given) {
  if (!may_ask(machine)) return JS_EXCEPTION;
  const auto number = number_of(machine, given[0], "the operation's number");
  if (!number) return JS_EXCEPTION;
  const std::string outcome = machine.text(given[1]);
  const auto outcomes = enumerator_names<Outcome>();
  const auto found = std::find(outcomes.begin() + 1, outcomes.end(), outcome);
  if (found == outcomes.end()) {
    return throw_text(
        machine.context(),
        "the outcome is " + outcome +
            ": expected \"ok\", \"failed\", or \"unknown\" if the client cannot tell");
  }
  std::int64_t result = 0;
  if (count > 2 && JS_IsNull(given[2])) {
    result = nothing;
  } else if (count > 2 && !JS_IsUndefined(given[2])) {
    const auto value = number_of(machine, given[2], "the result");
    if (!value) return JS_EXCEPTION;
    result = *value;
  }
  handler.complete(static_cast<std::uint32_t>(*number),
                   static_cast<Outcome>(found - outcomes.begin()), result);
  return JS_UNDEFINED;
}

// ctx.tookEffect(client, key)
JSValue took_effect(Machine& machine, Surroundings& handler, int count, JSValueConst* given) {
  if (!may_ask(machine)) return JS_EXCEPTION;
  const auto client = node_of(machine, given[0], "the client");
  const auto key = count > 1 && client ? number_of(machine, given[1], "the key") : 0;
  if (!client || !key) return JS_EXCEPTION;
  handler.took_effect(*client, *key);
  return JS_UNDEFINED;
}

// ctx.establish("decided", key, value, node)
JSValue establish(Machine& machine, Surroundings& handler, int count, JSValueConst* given) {
  if (!may_ask(machine)) return JS_EXCEPTION;
  const auto name = lasting_name(machine, given[0]);
  const auto key = name && count > 1 ? number_of(machine, given[1], "the key") : 0;
  const auto value = key && count > 2 ? number_of(machine, given[2], "the value") : 0;
  const auto node = count > 3 ? node_of(machine, given[3], "the node") : std::optional(nobody);
  if (!name || !key || !value || !node) return JS_EXCEPTION;
  handler.establish({*name, *key, *value, *node});
  return JS_UNDEFINED;
}

}  // namespace

std::optional<std::int64_t> ppm_of(std::string_view text) {
  if (text.empty() || text.back() != '%') return std::nullopt;
  text.remove_suffix(1);
  std::int64_t ppm = 0;
  int places = -1;
  for (const char c : text) {
    if (c == '.' && places < 0) {
      places = 0;
    } else if (c >= '0' && c <= '9' && places < 4 && ppm <= 1'000'000) {
      ppm = ppm * 10 + (c - '0');
      places += places >= 0 ? 1 : 0;
    } else {
      return std::nullopt;
    }
  }
  for (int i = std::max(places, 0); i < 4; ++i) ppm *= 10;
  return text.empty() || ppm > 1'000'000 ? std::nullopt : std::optional(ppm);
}

void add_handler_context(Machine& machine, JSValueConst behind) {
  machine.context_object = machine.own(JS_NewObjectProto(machine.context(), behind));
  const JSValueConst ctx = machine.context_object.get();
  machine.add_function(ctx, "send", 3, in_handler<send>);
  machine.add_function(ctx, "after", 3, in_handler<after>);
  machine.add_function(ctx, "cancel", 2, in_handler<cancel>);
  machine.add_function(ctx, "choose", 1, in_handler<choose>);
  machine.add_function(ctx, "chance", 1, in_handler<chance>);
  machine.add_function(ctx, "work", 1, in_handler<work>);
  machine.add_function(ctx, "sync", 0, in_handler<sync_disk>);
  machine.add_function(ctx, "clock", 0, in_handler<clock<&Surroundings::monotonic>>);
  machine.add_function(ctx, "wallClock", 0, in_handler<clock<&Surroundings::wall_clock>>);
  machine.add_function(ctx, "first", 1, in_handler<first>);
  machine.add_function(ctx, "all", 1, in_handler<all<false>>);
  machine.add_function(ctx, "others", 1, in_handler<all<true>>);
  machine.add_function(ctx, "node", 1, in_handler<numbered>);
  machine.add_function(ctx, "invoke", 2, in_handler<invoke>);
  machine.add_function(ctx, "complete", 3, in_handler<complete>);
  machine.add_function(ctx, "tookEffect", 2, in_handler<took_effect>);
  machine.add_function(ctx, "establish", 4, in_handler<establish>);
  machine.add_getter(ctx, "self", in_handler<own_node>);
  machine.add_getter(ctx, "parameters", in_handler<handler_parameters>);
  machine.add_getter(ctx, "nodeCount", in_handler<handler_node_count>);
}

}  // namespace netsplit::script
