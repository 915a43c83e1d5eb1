#include "core/script/interpreter/predicates.h"

#include <algorithm>
#include <set>
#include <string_view>
#include <vector>

#include "core/script/interpreter/interpreter_machine.h"

namespace netsplit::script {
namespace {

bool has_boolean_field(const PackedTree& tree, std::string_view name) {
  for (std::size_t i = 0; i < tree.parts.size(); ++i) {
    const PackedKind kind = tree.parts[i].kind;
    const bool has_name = i < tree.names.size() && tree.names[i] == name;
    if (has_name && (kind == PackedKind::yes || kind == PackedKind::no)) return true;
    if (has_boolean_field(tree.parts[i], name)) return true;
  }
  return false;
}

struct ResultTest {
  Machine& machine;
  bool counts_calls = false;
  std::set<const void*> known_calls = {};  // their results are booleans, or are tested on their own

  bool may_describe(const QuickjsResult& result) const {
    const FieldName* name =
        result.name != JS_ATOM_NULL ? &machine.names().of(result.name) : nullptr;
    switch (result.kind) {
      case QuickjsResult::QUICKJS_LITERAL:
        return true;
      case QuickjsResult::QUICKJS_VARIABLE:
        return result.is_conditional != 0;
      case QuickjsResult::QUICKJS_FIELD:
        return result.is_conditional != 0 && (name == nullptr || !is_boolean_field(*name));
      case QuickjsResult::QUICKJS_CALL_RESULT:
        break;
    }
    const std::string_view method = name != nullptr ? std::string_view(name->text) : "";
    if (method == "concat") return true;  // a template string
    const bool is_test = method == "some" || method == "find" || method == "every" ||
                         method == "includes" || method == "has";
    return counts_calls && !is_test && !known_calls.contains(result.instruction);
  }

  bool is_boolean_field(const FieldName& name) const {
    return std::any_of(machine.roles.begin(), machine.roles.end(), [&](const Role& role) {
      return has_boolean_field(packed_tree(role.state).value_or(PackedTree()), name.packed);
    });
  }

  bool accepts(JSValueConst function) {
    const auto test = [](void* self, const QuickjsResult* result) {
      return static_cast<ResultTest*>(self)->may_describe(*result) ? 1 : 0;
    };
    return quickjs_has_result(function, test, this) != 0;
  }
};

}  // namespace

bool may_describe_violation(Machine& machine, JSValueConst property, JSValueConst result,
                            const std::function<void()>& evaluate) {
  JSContext* context = machine.context();
  ResultTest test{machine};
  if (quickjs_is_script_function(context, property) == 0 || test.accepts(property)) return true;

  // A built-in function such as at() returns undefined in one state, and in another state a text
  // that a callback has made.
  const bool has_fixed_type = JS_IsBool(result) || JS_IsNumber(result);
  std::set<const void*> traced;
  std::vector<Owned> helpers;
  const auto add_helper = [&](JSValueConst function) {
    const bool is_helper = quickjs_is_script_function(context, function) != 0;
    if (is_helper) helpers.push_back(machine.own(JS_DupValue(context, function)));
    return is_helper;
  };
  machine.accesses.trace_calls(evaluate, [&](const QuickjsAccess& call, const void* instruction) {
    if (!traced.insert(instruction).second) return;
    if (add_helper(call.object) || has_fixed_type) test.known_calls.insert(instruction);
    for (int i = 0; !has_fixed_type && i < call.count; ++i) add_helper(call.values[i]);
  });
  test.counts_calls = true;
  return test.accepts(property) ||
         std::any_of(helpers.begin(), helpers.end(),
                     [&](const Owned& helper) { return test.accepts(helper.get()); });
}

}  // namespace netsplit::script
