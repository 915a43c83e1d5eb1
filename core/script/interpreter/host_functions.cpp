#include "core/script/interpreter/host_functions.h"

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "core/base/names.h"
#include "core/script/interpreter/interpreter_machine.h"
#include "core/script/interpreter/list_scans.h"
#include "core/script/interpreter/process.h"
#include "core/script/interpreter/project_answers.h"

namespace netsplit::script {
namespace {

JSValue throw_refusal(Machine& machine, const std::string& text) {
  JSContext* context = machine.context();
  throw_text(context, text);
  const JSValue error = JS_GetException(context);
  JS_DefinePropertyValueStr(context, error, refusal_field, JS_TRUE, 0);
  return JS_Throw(context, error);
}

JSValue refuse_to_test(JSContext* context, JSValueConst, int, JSValueConst* given, int) {
  Machine& machine = Machine::of(context);
  return throw_refusal(machine, machine.text(given[0]));
}

JSValue run_process(JSContext* context, JSValueConst, int, JSValueConst* given, int) {
  Machine& machine = Machine::of(context);
  if (machine.process == nullptr || quickjs_kind(given[0]) != QUICKJS_ARRAY ||
      quickjs_length(given[0]) == 0)
    return throw_text(context, "runProcess needs a project, and an array of events");
  std::vector<std::string> events;
  for (std::uint32_t i = 0; JS_IsString(quickjs_element(given[0], i)); ++i)
    events.push_back(machine.text(quickjs_element(given[0], i)));
  if (events.empty()) return throw_text(context, "each event of a process must be a string");
  const Result<std::string> commands = machine.process->respond(events);
  return commands ? machine.text_value(commands.value()) : throw_refusal(machine, commands.error());
}

JSValue ask_project(JSContext* context, JSValueConst, int, JSValueConst* given, int) {
  Machine& machine = Machine::of(context);
  if (machine.answers == nullptr) return throw_text(context, "only a project can be asked");
  const Result<std::string> answer = machine.answers->answer(machine.text(given[0]));
  return answer ? machine.text_value(answer.value()) : throw_refusal(machine, answer.error());
}

// The engine notices that the run is missing, makes it, and evaluates the property again.
JSValue reference_outcome(JSContext* context, JSValueConst, int, JSValueConst* given, int) {
  Machine& machine = Machine::of(context);
  const std::optional<std::string> outcome =
      machine.view != nullptr ? machine.view->reference_outcome(machine.text(given[0]))
                              : std::nullopt;
  if (outcome) return machine.text_value(*outcome);
  return throw_text(context, "only asIfOnce() as a property can compare with reference runs");
}

JSValue remembered(JSContext* context, JSValueConst, int, JSValueConst* given, int) {
  constexpr std::size_t results_max = 4'096;
  Machine& machine = Machine::of(context);
  if (machine.view == nullptr) return throw_text(context, "only a property can remember a result");
  std::string key = machine.text(given[0]);
  for (const std::int64_t value : machine.view->params().values) key += " " + std::to_string(value);
  if (const auto known = machine.remembered.find(key); known != machine.remembered.end())
    return machine.text_value(known->second);
  Owned result = machine.own(JS_Call(context, given[1], JS_UNDEFINED, 0, nullptr));
  if (machine.remembered.size() == results_max) machine.remembered.clear();
  if (!result.failed()) machine.remembered.emplace(std::move(key), machine.text(result.get()));
  return result.release();
}

JSValue note_remark(JSContext* context, JSValueConst, int, JSValueConst* given, int) {
  Machine& machine = Machine::of(context);
  const auto kinds = enumerator_names<Remark>();
  const auto kind = std::find(kinds.begin(), kinds.end(), machine.text(given[0]));
  if (kind == kinds.end()) return throw_text(context, "there is no such kind of remark");
  machine.mistakes.observe(
      {Observation::Kind::remark, nobody, kind - kinds.begin(), 0, machine.text(given[1])});
  return JS_UNDEFINED;
}

}  // namespace

void add_host_functions(Machine& machine) {
  JSContext* context = machine.context();
  const JSValue host = JS_NewObject(context);
  JS_SetPropertyStr(context, host, "project", machine.text_value(machine.project));
  JS_SetPropertyStr(context, host, "referenceRun", JS_NULL);
  machine.add_function(host, "runProcess", 1, run_process);
  machine.add_function(host, "ask", 1, ask_project);
  machine.add_function(host, "refuse", 1, refuse_to_test);
  machine.add_function(host, "referenceOutcome", 1, reference_outcome);
  machine.add_function(host, "remembered", 2, remembered);
  machine.add_function(host, "remark", 2, note_remark);
  add_list_scans(machine, host);
  const Owned global = machine.own(JS_GetGlobalObject(context));
  JS_DefinePropertyValueStr(context, global.get(), "netsplitHost", host, 0);
}

}  // namespace netsplit::script
