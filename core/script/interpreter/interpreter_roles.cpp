// Reads the roles of a script: what each begins with, and which of its methods answer what.
#include <algorithm>
#include <array>

#include "core/base/encode.h"
#include "core/base/names.h"
#include "core/script/interpreter/async_handlers.h"
#include "core/script/interpreter/interpreter_declaration.h"
#include "core/script/interpreter/source_patterns.h"

namespace netsplit::script {
namespace {

// What a property finds in a node beside its fields.
constexpr std::array<std::string_view, 4> taken_names = {"name", "id", "node", "condition"};

Fault at_member(const Machine& machine, const Role& role, std::string_view member,
                std::string text) {
  return machine.source().fault_at_member(role.name, member, std::move(text));
}

// A refusal of a value has no line of its own: it names the field, "Lock.queue[1] is …".
Fault at_field(Machine& machine, const Role& role) {
  Fault fault = machine.fault();
  if (fault.line != 0) return fault;
  const std::string_view text = fault.text;
  const std::size_t begin = std::min(text.find('.'), text.size() - 1) + 1;
  const std::string field(text.substr(begin, text.find_first_of(".[ ", begin) - begin));
  return at_member(machine, role, field, fault.text);
}

std::optional<Fault> read_shape(Machine& machine, const Role& role, Shape& shape) {
  const Owned given = machine.field(role.constructor.get(), "shape");
  const bool asks = machine.field(role.constructor.get(), "requests").exists();
  shape = asks ? Shape::client : Shape::server;
  if (!given.exists()) return std::nullopt;
  const auto shapes = enumerator_names<Shape>();
  const std::string text = machine.text(given.get());
  const auto found = std::find(shapes.begin(), shapes.end(), text);
  if (found == shapes.end()) {
    return at_member(machine, role, "shape",
                     "there is no shape \"" + text +
                         "\": a role is drawn as client, server, coordinator, storage or attacker");
  }
  shape = static_cast<Shape>(found - shapes.begin());
  return std::nullopt;
}

std::optional<Fault> read_state(Machine& machine, Role& role) {
  JSContext* context = machine.context();
  const Owned made = machine.own(JS_CallConstructor(context, role.constructor.get(), 0, nullptr));
  if (made.failed()) return machine.fault(role.constructor.get());
  PackedValues::StateNotes notes;
  const auto write = [&](JSValueConst value, bool is_whole, std::string& bytes) {
    const Place place{nullptr, role.name, -1};
    const PackedValues::KeepScope scope(machine.values(), role.kept());
    // After a crash, the initial state is joined with a disk that a handler has written.
    machine.values().forget_labels(std::int64_t{PackedValues::bytes_max});
    if (role.is_own) return machine.values().write_state(value, is_whole, place, bytes, notes);
    return is_whole ? machine.values().write_group(value, place, bytes)
                    : machine.values().write(value, place, bytes);
  };
  if (!write(made.get(), true, role.state)) return at_field(machine, role);
  machine.mistakes.note_saved_state(role, notes);
  const auto visit = [](void* to, JSAtom name, JSValueConst) {
    static_cast<Role*>(to)->fields.push_back({name, {}, false});
    return 0;
  };
  quickjs_each_field(context, made.get(), visit, &role);
  for (Role::Field& field : role.fields) {
    const FieldName& name = machine.names().of(field.name);
    if (std::count(taken_names.begin(), taken_names.end(), name.text) != 0) {
      return at_member(
          machine, role, name.text,
          "properties use this name for the node's own " + name.text + ": rename the field");
    }
    if (name.text.starts_with(call_fields::prefix))
      return at_member(machine, role, name.text, "names that begin with _# are reserved");
    field.name = name.atom;
    field.is_disk = name.text == "disk";
    if (!write(quickjs_own(made.get(), field.name), false, field.bytes))
      return at_field(machine, role);
  }
  return std::nullopt;
}

// Names of the methods, also of those that the class has from another, in order.
std::vector<std::string> methods_of(Machine& machine, const Role& role) {
  JSContext* context = machine.context();
  std::vector<std::string> names;
  Owned at = machine.own(JS_DupValue(context, role.prototype.get()));
  const void* const end = machine.values().prototype(PackedValues::plain);
  while (quickjs_kind(at.get()) == QUICKJS_OBJECT && JS_VALUE_GET_PTR(at.get()) != end) {
    for (const std::string& name : names_in(machine, at.get(), 0)) {
      const JSAtom atom = JS_NewAtom(context, name.c_str());
      const JSValueConst method = quickjs_own(at.get(), atom);  // without calling a getter
      JS_FreeAtom(context, atom);
      if (JS_IsFunction(context, method) != 0 && name != "constructor" &&
          std::count(names.begin(), names.end(), name) == 0)
        names.push_back(name);
    }
    at = machine.own(JS_GetPrototype(context, at.get()));
  }
  return names;
}

// Where `name` stands among the declared; it is added when it is new.
template <class T>
std::size_t place_of(std::vector<T>& all, const T& one) {
  const auto name_of = [](const auto& each) -> const std::string& {
    if constexpr (std::is_same_v<T, std::string>) {
      return each;
    } else {
      return each.name;
    }
  };
  const auto found = std::find_if(all.begin(), all.end(),
                                  [&](const T& each) { return name_of(each) == name_of(one); });
  if (found != all.end()) return static_cast<std::size_t>(found - all.begin());
  all.push_back(one);
  return all.size() - 1;
}

void put(std::vector<Owned>& handlers, std::size_t place, Owned function) {
  if (handlers.size() <= place) handlers.resize(place + 1);
  handlers[place] = std::move(function);
}

void add_to(Machine& machine, Machine::Index& index, const std::string& name, std::size_t place) {
  const JSAtom atom = JS_NewAtom(machine.context(), name.c_str());
  index[machine.names().of(atom).atom] = static_cast<std::uint16_t>(place);
  JS_FreeAtom(machine.context(), atom);
}

// What a request's argument is when none is given; "1s" makes it a time, in microseconds.
std::optional<Fault> read_arguments(Machine& machine, const Role& role, std::string_view request,
                                    JSValueConst given, Packed& arguments) {
  ByteWriter writer;
  std::uint64_t count = 0;
  for (const auto& [name, value] : entries_of(machine, given)) {
    std::string packed = packed_name(name);
    JSValueConst usual = value.get();
    if (JS_IsString(usual)) {
      const std::string text = machine.text(usual);
      const Result<Time> time = parse_duration(text);
      if (time && text[0] >= '0' && text[0] <= '9') {
        usual = JS_NewInt64(machine.context(), time.value());
        if (!packed.ends_with("_us")) machine.names().add_alias(packed += "_us", name);
      }
    }
    writer.text(packed);
    if (!machine.values().write(usual, Place{nullptr, name, -1}, writer.bytes))
      return at_member(machine, role, request, machine.fault().text);
    ++count;
  }
  ByteWriter group;
  group.integer(static_cast<std::uint64_t>(PackedKind::group));
  group.integer(count);
  arguments.bytes = group.bytes + writer.bytes;
  return std::nullopt;
}

std::optional<Fault> read_requests(Machine& machine, Role& role, std::uint16_t index) {
  const Owned all = machine.field(role.constructor.get(), "requests");
  for (const auto& [name, given] : entries_of(machine, all.get())) {
    Owned handler = machine.field(role.prototype.get(), name.c_str());
    if (JS_IsFunction(machine.context(), handler.get()) == 0) {
      return at_member(machine, role, "requests",
                       role.name + " declares the request " + name + ", but has no method " + name +
                           "(ctx, {…}) for it");
    }
    Declaration::Request request{packed_name(name), {}, {}};
    if (auto fault = read_arguments(machine, role, name, given.get(), request.arguments))
      return fault;
    auto& requests = machine.declaration.requests;
    const std::size_t place = place_of(requests, request);
    requests[place].roles.push_back(index);
    put(role.requests, place, std::move(handler));
  }
  return std::nullopt;
}

std::optional<Fault> read_timers(Machine& machine, Role& role) {
  const Owned all = machine.field(role.constructor.get(), "timers");
  for (const auto& [name, given] : entries_of(machine, all.get())) {
    Owned handler = machine.field(role.prototype.get(), name.c_str());
    if (JS_IsFunction(machine.context(), handler.get()) == 0) {
      return at_member(machine, role, "timers",
                       role.name + " declares the timer " + name + ", but has no method " + name +
                           "(ctx) for it");
    }
    auto& timers = machine.declaration.timers;
    const std::size_t place = place_of(timers, Declaration::Timer{packed_name(name), false});
    const Owned lease = JS_IsObject(given.get()) ? machine.field(given.get(), "lease") : Owned();
    timers[place].lease = timers[place].lease || JS_ToBool(machine.context(), lease.get()) == 1;
    add_to(machine, machine.timer_index, name, place);
    put(role.timers, place, std::move(handler));
  }
  return std::nullopt;
}

// A capital letter begins a message; what is spoken of in a text is a timer.
void read_methods(Machine& machine, Role& role) {
  Declaration& declaration = machine.declaration;
  const Owned requests = machine.field(role.constructor.get(), "requests");
  const auto is_request = [&](const std::string& name) {
    return JS_IsObject(requests.get()) && machine.field(requests.get(), name.c_str()).exists();
  };
  for (const std::string& name : methods_of(machine, role)) {
    Owned handler = machine.field(role.prototype.get(), name.c_str());
    if (JS_IsFunction(machine.context(), handler.get()) == 0) continue;  // a getter hides it
    if (name == "start") {
      role.start = std::move(handler);
    } else if (name == "restart") {
      role.restart = std::move(handler);
    } else if (name == "caption") {
      role.caption = std::move(handler);
    } else if (name[0] >= 'A' && name[0] <= 'Z') {
      const std::size_t place = place_of(declaration.messages, name);
      add_to(machine, machine.message_index, name, place);
      put(role.messages, place, std::move(handler));
    } else if (machine.source().has_text(name) && !is_request(name) &&
               machine.is_own_function(handler.get())) {
      const std::size_t known = declaration.timers.size();
      const std::size_t place =
          place_of(declaration.timers, Declaration::Timer{packed_name(name), false});
      // A helper method keeps its place, so that released scripts keep the numbers of their timers,
      // but coverage leaves it out.
      if (place == known && !may_set_timer(machine.source(), name))
        declaration.built_in_events.push_back(declaration.timers[place].name);
      add_to(machine, machine.timer_index, name, place);
      put(role.timers, place, std::move(handler));
    }
  }
}

std::optional<Fault> declare_role(Machine& machine, std::string name, Owned constructor) {
  JSContext* context = machine.context();
  Role role;
  role.name = std::move(name);
  role.constructor = std::move(constructor);
  role.prototype = machine.field(role.constructor.get(), "prototype");
  role.is_own = machine.is_own_function(role.constructor.get());
  Declaration::Role declared{role.name, {}, {}};
  if (auto fault = read_shape(machine, role, declared.shape)) return fault;
  if (auto fault = read_state(machine, role)) return fault;
  declared.state.bytes = role.state;
  const auto index = static_cast<std::uint16_t>(machine.roles.size());
  if (auto fault = read_requests(machine, role, index)) return fault;
  if (auto fault = read_timers(machine, role)) return fault;
  read_methods(machine, role);
  JSValueConst given[] = {role.constructor.get()};
  const Owned guarded =
      machine.own(JS_Call(context, machine.guard_role.get(), JS_UNDEFINED, 1, given));
  role.view = machine.own(JS_Call(context, machine.view_of.get(), JS_UNDEFINED, 1, given));
  if (guarded.failed() || role.view.failed()) return machine.fault();
  machine.declaration.roles.push_back(std::move(declared));
  machine.roles.push_back(std::move(role));
  return std::nullopt;
}

// The parts, and the classes of imported files.
std::optional<Fault> declare_imported_roles(Machine& machine, JSValueConst classes) {
  for (std::uint32_t i = 0; i < quickjs_length(classes); ++i) {
    const JSValueConst one = quickjs_element(classes, i);
    std::string name = machine.text(machine.field(one, "name").get());
    const auto namesake = std::find_if(machine.roles.begin(), machine.roles.end(),
                                       [&](const Role& role) { return role.name == name; });
    if (namesake == machine.roles.end()) {
      Owned constructor = machine.own(JS_DupValue(machine.context(), one));
      if (auto fault = declare_role(machine, std::move(name), std::move(constructor))) return fault;
    } else if (JS_VALUE_GET_PTR(namesake->constructor.get()) != JS_VALUE_GET_PTR(one)) {
      return at_member(machine, *namesake, {}, "two roles are named " + name + ": rename one");
    }
  }
  return std::nullopt;
}

// Adds the events of async_runtime.js, and marks those that no code of the script handles.
void declare_built_in_events(Machine& machine) {
  Declaration& all = machine.declaration;
  for (const std::string name : {"Reply", "Failure"})
    add_to(machine, machine.message_index, name, place_of(all.messages, name));
  for (const std::string name : {"timeout", "sleep"})
    add_to(machine, machine.timer_index, name,
           place_of(all.timers, Declaration::Timer{name, false}));
  const auto is_built_in = [&](std::vector<Owned> Role::*handlers, std::size_t kind) {
    return std::none_of(machine.roles.begin(), machine.roles.end(), [&](const Role& role) {
      const std::vector<Owned>& own = role.*handlers;
      return kind < own.size() && own[kind].exists() && machine.is_own_function(own[kind].get());
    });
  };
  for (std::size_t i = 0; i < all.messages.size(); ++i)
    if (is_built_in(&Role::messages, i)) all.built_in_events.push_back(all.messages[i]);
  for (std::size_t i = 0; i < all.timers.size(); ++i)
    if (is_built_in(&Role::timers, i)) all.built_in_events.push_back(all.timers[i].name);
}

}  // namespace

std::optional<Fault> declare_roles(Machine& machine, JSValueConst exports) {
  for (const std::string_view name : machine.source().classes()) {
    Owned constructor = machine.field(exports, ("role$" + std::string(name)).c_str());
    const bool is_exported = machine.field(exports, std::string(name).c_str()).exists();
    if (!is_exported && !machine.field(constructor.get(), "shape").exists()) continue;
    if (auto fault = declare_role(machine, std::string(name), std::move(constructor))) return fault;
  }
  if (machine.async_handlers) {
    if (auto fault = declare_imported_roles(machine, machine.async_handlers->roles())) return fault;
    declare_built_in_events(machine);
  }
  if (machine.roles.empty()) {
    return Fault{
        1, 1,
        "a protocol needs at least one role: export class Server { static shape = \"server\"; … }"};
  }
  return std::nullopt;
}

}  // namespace netsplit::script
