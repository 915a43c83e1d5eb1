#include "core/script/interpreter/design_reader.h"

#include <set>
#include <string>
#include <string_view>
#include "core/script/interpreter/interpreter_declaration.h"

namespace netsplit::script {
namespace {

// The handles throw when a missing member is read, so this reads own members only.
JSValueConst own_member(Machine& machine, JSValueConst object, std::string_view name) {
  if (!JS_IsObject(object)) return JS_UNDEFINED;
  const JSAtom atom = JS_NewAtomLen(machine.context(), name.data(), name.size());
  const JSValueConst member = quickjs_own(object, atom);
  JS_FreeAtom(machine.context(), atom);
  return member;
}

using NameSet = std::set<std::string, std::less<>>;

NameSet methods_of_handles(Machine& machine, JSValueConst handles) {
  NameSet methods;
  for (const std::string& node : names_in(machine, handles, JS_GPN_ENUM_ONLY)) {
    const JSValueConst handle = own_member(machine, handles, node);
    for (std::string& method : names_in(machine, handle, JS_GPN_ENUM_ONLY))
      methods.insert(std::move(method));
  }
  return methods;
}

// The first token of a chain such as `ctx.parts["db"]?.get`, whose last name is at `i`.
TokenIndex root_of_chain(const SourceTokens& tokens, TokenIndex i) {
  while (tokens.is(i - 1, {"."}) && !tokens.is(i - 2, {"."})) {
    i -= tokens.is(i - 2, {"?"}) ? 3 : 2;
    while (tokens.is(i, {")", "]"})) i = tokens.partner(i) - 1;
  }
  return i;
}

// A Map has methods with the names of a part's, but only the result of a part's is a promise.
bool is_used_as_promise(const SourceTokens& tokens, TokenIndex root, TokenIndex open) {
  const TokenIndex next = tokens.partner(open) + 1;
  if (tokens.is(next, {"."})) return tokens.is(next + 1, {"then", "catch", "finally"});
  return tokens.is(root - 1, {"await", "return"}) || tokens.is_arrow(root - 2) ||
         tokens.is(tokens.parent(root) - 2, {"all", "allSettled", "race", "any"});
}

// Any variable may hold a part's handle, so this goes by the names of the methods. A run reports
// the calls that it reaches, whatever they turn out to call.
std::vector<std::int64_t> call_offsets(Machine& machine) {
  const SourceTokens& tokens = machine.source().tokens();
  const JSValueConst handles = own_member(machine, machine.context_object.get(), "parts");
  const NameSet methods = methods_of_handles(machine, handles);
  std::vector<std::int64_t> offsets;
  for (TokenIndex i = 0; i < tokens.size(); ++i) {
    if (!tokens.is_word(i) || !tokens.is(i + 1, {"("})) continue;
    const TokenIndex root = root_of_chain(tokens, i);
    const bool is_awaited = tokens.is(root - 1, {"await"});
    const bool is_plain_call = is_awaited && tokens.is(i, {"call"});
    if (!is_plain_call && !methods.contains(tokens[i].text)) continue;
    const bool names_node =
        root < i && JS_IsObject(own_member(machine, handles, tokens[i - 2].text));
    const bool is_on_runtime =
        root == i - 2 && tokens.is(root, {"this", "super", "ctx"}) && !is_plain_call;
    const bool is_function =
        root == i && (!is_awaited || machine.source().declares(tokens[i].text));
    const bool may_be_collection = tokens.is(i, {"get", "set", "delete", "has", "add", "release"});
    if (!is_on_runtime && !is_function &&
        (!may_be_collection || names_node || is_used_as_promise(tokens, root, i + 1)))
      offsets.push_back(static_cast<std::int64_t>(tokens[i + 1].begin));
  }
  return offsets;
}

// Whether the script has written or replaced a member of the object or of one of its prototypes.
bool has_own_method(Machine& machine, JSValueConst object) {
  JSContext* context = machine.context();
  for (Owned at = machine.own(JS_DupValue(context, object));
       JS_IsObject(at.get()) && quickjs_kind(at.get()) != QUICKJS_PROXY;
       at = machine.own(JS_GetPrototype(context, at.get()))) {
    for (const std::string& name : names_in(machine, at.get(), 0)) {
      const JSValueConst member = own_member(machine, at.get(), name);
      if (name != "constructor" && quickjs_is_script_function(context, member) != 0) return true;
    }
  }
  return false;
}

std::int64_t number_in(Machine& machine, JSValueConst object, std::string_view name) {
  std::int64_t number = 0;
  const JSValueConst member = own_member(machine, object, name);
  if (JS_IsNumber(member)) JS_ToInt64(machine.context(), &number, member);
  return number;
}

std::vector<std::string> texts_in(Machine& machine, JSValueConst list) {
  std::vector<std::string> texts;
  each_part(machine, list,
            [&](const std::string&, JSValueConst text) { texts.push_back(machine.text(text)); });
  return texts;
}

// The names are packed, because the model checker looks for them in saved values.
void read_reductions(Machine& machine, const Role& role, DesignInfo::Part& part) {
  const Owned declared = machine.field(role.constructor.get(), "reductions");
  const auto member = [&](std::string_view name) {
    return own_member(machine, declared.get(), name);
  };
  const auto packed = [&](JSValueConst name) {
    if (!JS_IsString(name)) return std::string();
    const JSAtom atom = JS_ValueToAtom(machine.context(), name);
    std::string text = machine.names().of(atom).packed;
    JS_FreeAtom(machine.context(), atom);
    return text;
  };
  const auto packed_list = [&](JSValueConst list) {
    std::vector<std::string> names;
    each_part(machine, list,
              [&](const std::string&, JSValueConst name) { names.push_back(packed(name)); });
    return names;
  };
  part.assigns_instances = JS_ToBool(machine.context(), member("assignsInstances")) == 1;
  part.serial_fields = packed_list(member("serialFields"));
  part.is_built_in = !has_own_method(machine, role.constructor.get()) &&
                     !has_own_method(machine, role.prototype.get());
  if (!part.is_built_in) return;
  part.reads = packed_list(member("reads"));
  part.locking_fields = packed_list(member("lockingFields"));
  part.transaction_counter = packed(member("transactionCounter"));
  part.open_transactions = packed(member("openTransactions"));
}

}  // namespace

DesignInfo read_design(Machine& machine) {
  DesignInfo design = machine.declaration.design;
  if (machine.project.empty()) design.calls = call_offsets(machine);
  design.unstated = texts_in(machine, machine.unstated.get());
  for (std::size_t i = 0; i < machine.roles.size(); ++i) {
    const JSValueConst role = machine.roles[i].constructor.get();
    const Fault place = machine.source().fault_at_member(machine.roles[i].name, {}, {});
    design.classes.push_back(
        static_cast<std::int64_t>(machine.source().offset_of(place.line, place.column)));
    if (JS_IsFunction(machine.context(), machine.field(role, "connect").get()) == 0) continue;
    const Owned options = machine.field(role, "options");
    const auto is_on = [&](std::string_view name) {
      return JS_ToBool(machine.context(), own_member(machine, options.get(), name)) == 1;
    };
    design.parts.push_back({.role = static_cast<std::int32_t>(i),
                            .is_client = is_on("call"),
                            .may_always_fail = is_on("mayAlwaysFail"),
                            .unstated = texts_in(machine, own_member(machine, role, "unstated"))});
    design.parts.back().start_range_us = number_in(machine, role, "startRange");
    design.parts.back().call_interval_us = number_in(machine, role, "callInterval");
    read_reductions(machine, machine.roles[i], design.parts.back());
  }
  return design;
}

}  // namespace netsplit::script
