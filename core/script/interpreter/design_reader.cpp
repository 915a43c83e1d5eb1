#include "core/script/interpreter/design_reader.h"

#include <map>
#include <string_view>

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

std::vector<std::int64_t> call_offsets(Machine& machine) {
  const SourceTokens& tokens = machine.source().tokens();
  const JSValueConst handles = own_member(machine, machine.context_object.get(), "parts");
  std::map<std::string_view, std::string_view> databases;  // by the name of a transaction
  std::vector<std::int64_t> offsets;
  for (TokenIndex i = 0; i < tokens.size(); ++i) {
    if (!tokens.is_word(i) || !tokens.is(i + 1, {"."}) || !tokens.is(i + 3, {"("})) continue;
    if (tokens.is(i - 1, {"."}) && !tokens.is(i - 2, {"parts"})) continue;
    const auto database = databases.find(tokens[i].text);
    const std::string_view node = database != databases.end() ? database->second : tokens[i].text;
    const std::string_view method = tokens[i + 2].text;
    const bool is_plain_call = node == "ctx" && method == "call" && tokens.is(i - 1, {"await"});
    const JSValueConst function = own_member(machine, own_member(machine, handles, node), method);
    if (!is_plain_call && JS_IsFunction(machine.context(), function) == 0) continue;
    // If the user wrote the handle, the call is observed inside it.
    if (!is_plain_call && machine.text(machine.field(function, "fileName").get())
                              .ends_with(script_file_name))
      continue;
    offsets.push_back(static_cast<std::int64_t>(tokens[i + 3].begin));
    if (method != "transaction") continue;
    TokenIndex parameter = i + 4;
    while (tokens.is(parameter, {"async", "function", "("})) ++parameter;
    if (tokens.is_word(parameter)) databases[tokens[parameter].text] = node;
  }
  return offsets;
}

}  // namespace

DesignInfo read_design(Machine& machine) {
  DesignInfo design;
  design.calls = call_offsets(machine);
  for (std::size_t i = 0; i < machine.roles.size(); ++i) {
    const JSValueConst role = machine.roles[i].constructor.get();
    if (JS_IsFunction(machine.context(), machine.field(role, "connect").get()) == 0) continue;
    const Owned options = machine.field(role, "options");
    const auto is_on = [&](std::string_view name) {
      return JS_ToBool(machine.context(), own_member(machine, options.get(), name)) == 1;
    };
    const bool can_fail = JS_IsBool(own_member(machine, options.get(), "errors")) != 0;
    design.parts.push_back({.role = static_cast<std::int32_t>(i),
                            .is_client = is_on("call"),
                            .may_always_fail = is_on("mayAlwaysFail"),
                            .submits_twice = is_on("doubleSubmit"),
                            .never_fails = can_fail && !is_on("errors")});
  }
  return design;
}

}  // namespace netsplit::script
