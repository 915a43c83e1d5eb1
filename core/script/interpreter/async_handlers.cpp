#include "core/script/interpreter/async_handlers.h"

#include <algorithm>
#include <array>
#include <string>

#include "core/base/names.h"
#include "core/script/embedded_texts.h"
#include "core/script/interpreter/calls.h"
#include "core/script/interpreter/host_functions.h"

namespace netsplit::script {
namespace {

constexpr std::size_t rejections_max = 1'000;

JSValue in_microseconds(JSContext* context, JSValueConst, int, JSValueConst* given, int) {
  const std::optional<Time> time = duration_of(Machine::of(context), given[0]);
  return time ? JS_NewInt64(context, *time) : JS_EXCEPTION;
}

JSValue is_async(JSContext* context, JSValueConst, int, JSValueConst* given, int) {
  return JS_NewBool(context, quickjs_is_async_function(given[0]));
}

JSValue is_class(JSContext* context, JSValueConst, int, JSValueConst* given, int) {
  const bool is_constructor = JS_IsConstructor(context, given[0]) != 0;
  return JS_NewBool(context,
                    is_constructor && Machine::of(context).text(given[0]).starts_with("class"));
}

// The runtime passes numbers, because it observes each stage of every call.
JSValue observation_kinds(JSContext* context) {
  const JSValue kinds = JS_NewObject(context);
  for (std::int32_t number = 0; const std::string_view name : enumerator_names<Observation::Kind>())
    JS_SetPropertyStr(context, kinds, std::string(name).c_str(), JS_NewInt32(context, number++));
  return kinds;
}

Observation::Kind observed_kind(JSValueConst value) {
  return static_cast<Observation::Kind>(JS_VALUE_GET_INT(value));
}

// Takes the kind, the other node, the call's number, the request's name, and the offset of the call
// if a project's code has made it.
JSValue observe_call(JSContext* context, JSValueConst, int, JSValueConst* given, int) {
  Machine& machine = Machine::of(context);
  const PackedValues::Number* peer = PackedValues::number_of(given[1]);
  if (machine.handler == nullptr || peer == nullptr || peer->kind != PackedKind::node ||
      !JS_IsNumber(given[2]))
    return JS_UNDEFINED;
  Observation observed{observed_kind(given[0]), NodeId{static_cast<std::int32_t>(peer->number)}};
  JS_ToInt64(context, &observed.number, given[2]);
  if (observed.kind == Observation::Kind::call_sent) {
    observed.value = JS_VALUE_GET_TAG(given[4]) == JS_TAG_INT ? JS_VALUE_GET_INT(given[4])
                                                              : machine.accesses.offset();
    observed.text = machine.text(given[3]);
  }
  machine.handler->observe(observed);
  if (observed.kind == Observation::Kind::condition_awaited)
    machine.accesses.note(Precondition::no_wait_for_condition, observed.peer);
  return JS_UNDEFINED;
}

// Takes the kind and the selector's name.
JSValue observe_helper(JSContext* context, JSValueConst, int, JSValueConst* given, int) {
  constexpr std::int32_t observations_max = 100;  // in one evaluation
  Machine& machine = Machine::of(context);
  Machine::Judged& judged = machine.judged;
  if (judged.property < 0) return JS_UNDEFINED;
  const Observation::Kind kind = observed_kind(given[0]);
  std::int32_t& count =
      kind == Observation::Kind::helper_created ? judged.helpers_created : judged.helpers_applied;
  if (++count <= observations_max)
    machine.view->observe({kind, nobody, judged.property, 0, machine.text(given[1])});
  return JS_UNDEFINED;
}

// Each file of the runtime is one function expression.
Owned run_runtime_file(Machine& machine, std::string_view source, const char* name,
                       std::span<JSValueConst> given) {
  JSContext* context = machine.context();
  const std::string text(source);
  Owned function =
      machine.own(JS_Eval(context, text.c_str(), text.size(), name, JS_EVAL_TYPE_GLOBAL));
  if (function.failed()) return function;
  return machine.own(
      JS_Call(context, function.get(), JS_UNDEFINED, static_cast<int>(given.size()), given.data()));
}

// Removes a hidden field, which the script must not be able to replace.
Owned take_field(Machine& machine, JSValueConst object, JSAtom atom) {
  Owned value = machine.own(JS_DupValue(machine.context(), quickjs_own(object, atom)));
  if (value.exists()) JS_DeleteProperty(machine.context(), object, atom, 0);
  return value;
}

}  // namespace

AsyncHandlers::~AsyncHandlers() {
  finish();
  quickjs_free_heap(machine_.context(), heap_);
}

bool AsyncHandlers::load_runtime(JSValueConst native, JSValueConst prelude) {
  machine_.add_function(native, "microseconds", 1, in_microseconds);
  machine_.add_function(native, "isAsync", 1, is_async);
  machine_.add_function(native, "isClass", 1, is_class);
  machine_.add_function(native, "observeCall", 5, observe_call);
  machine_.add_function(native, "observeHelper", 2, observe_helper);
  JS_SetPropertyStr(machine_.context(), native, "observed", observation_kinds(machine_.context()));
  add_host_functions(machine_);
  prelude_ = machine_.own(JS_DupValue(machine_.context(), prelude));
  std::array given{native, prelude, machine_.context_object.get(), machine_.world_object.get()};
  runtime_ = run_runtime_file(machine_, async_runtime_text(), "async_runtime.js", given);
  if (runtime_.failed()) return false;
  dispatch_ = machine_.field(runtime_.get(), "dispatch");
  wake_ = machine_.field(runtime_.get(), "wake");
  report_unhandled_ = machine_.field(runtime_.get(), "report_unhandled");
  failure_class_ = machine_.field(runtime_.get(), "Failure");
  std::array with_runtime{given[0], given[1], given[2], given[3], runtime_.get()};
  connect_ = run_runtime_file(machine_, named_nodes_text(), "named_nodes.js", with_runtime);
  if (connect_.failed()) return false;
  narration_ = run_runtime_file(machine_, narration_text(), "narration.js", {});
  return !narration_.failed();
}

bool AsyncHandlers::connect_nodes(JSValueConst exports) {
  const Owned defaults = machine_.own(machine_.text_value(machine_.changed_defaults));
  std::array given{exports, defaults.get()};
  const Owned found = machine_.call(connect_.get(), JS_UNDEFINED, given.size(), given.data());
  if (found.failed()) return false;
  machine_.unstated = machine_.field(found.get(), "unstated");
  roles_ = machine_.field(found.get(), "roles");
  machine_.views = machine_.field(found.get(), "views");
  machine_.part_properties = machine_.field(found.get(), "eventually");
  return true;
}

bool AsyncHandlers::number_heap() {
  std::vector<JSValue> roots{prelude_.get(), runtime_.get(), machine_.context_object.get(),
                             machine_.world_object.get(), machine_.parameters_guard.get()};
  for (const Role& role : machine_.roles) roots.push_back(role.constructor.get());
  machine_.values().add_prototypes_to(roots);
  roots.push_back(machine_.values().constants().all());
  heap_ = quickjs_number_heap(machine_.context(), roots.data(), static_cast<int>(roots.size()),
                              script_file_name);
  return heap_ != nullptr;
}

bool AsyncHandlers::may_end_wait(const Happening& happening) {
  const auto* event = static_cast<const Event*>(happening.content);
  return event != nullptr && event->content.bytes.contains(call_fields::wait);
}

void AsyncHandlers::blame_first_of(JSValueConst lines) {
  if (JS_IsArray(machine_.context(), lines) == 1 && quickjs_length(lines) > 0)
    JS_ToInt32(machine_.context(), &blamed_line_, quickjs_element(lines, 0));
}

bool AsyncHandlers::resume(JSValueConst self, HandlerCalls& calls) {
  JSContext* context = machine_.context();
  quickjs_discard_jobs(context);  // those of properties and views
  JS_SetHostPromiseRejectionTracker(JS_GetRuntime(context), track_rejection, this);
  blamed_line_ = 0;
  blame_first_of(take_field(machine_, self, lines_field_).get());
  const Owned snapshot = take_field(machine_, self, snapshot_field_);
  waits_ = machine_.own(snapshot.exists() ? quickjs_restore(context, heap_, snapshot.get(), self)
                                          : JS_NewArray(context));
  return !waits_.failed() && JS_IsException(calls.frame(waits_.get())) == 0;
}

void AsyncHandlers::track_rejection(JSContext* context, JSValueConst promise, JSValueConst reason,
                                    JS_BOOL is_handled, void* handlers) {
  auto& self = *static_cast<AsyncHandlers*>(handlers);
  if (is_handled != 0) {
    std::erase_if(self.rejections_, [&](const Rejection& one) {
      return one.promise.exists() &&
             JS_VALUE_GET_PTR(one.promise.get()) == JS_VALUE_GET_PTR(promise);
    });
  } else if (self.rejections_.size() < rejections_max) {
    self.rejections_.push_back({Owned(context, JS_DupValue(context, promise)),
                                Owned(context, JS_DupValue(context, reason))});
  }
}

// The whole step shares one limit, so a loop that awaits nothing real comes to an end.
bool AsyncHandlers::run_jobs() {
  JSContext* context = machine_.context();
  for (;;) {
    JSContext* job_context = nullptr;
    const int ran = JS_ExecutePendingJob(JS_GetRuntime(context), &job_context);
    if (ran < 0) return false;
    if (machine_.is_interrupted()) {
      if (!rejections_.empty()) JS_Throw(context, rejections_.back().reason.release());
      return false;
    }
    if (ran > 0) continue;
    machine_.is_testing_condition = true;
    const Owned woke = machine_.own(JS_Call(context, wake_.get(), JS_UNDEFINED, 0, nullptr));
    machine_.is_testing_condition = false;
    if (woke.failed()) return false;
    if (JS_ToBool(context, woke.get()) == 0) return true;
  }
}

bool AsyncHandlers::run(JSValueConst handler, std::span<const JSValueConst> given) {
  JSContext* context = machine_.context();
  std::vector<JSValueConst> arguments{handler};
  arguments.insert(arguments.end(), given.begin(), given.end());
  machine_.begin_call();
  const Owned result = machine_.own(JS_Call(context, dispatch_.get(), JS_UNDEFINED,
                                            static_cast<int>(arguments.size()), arguments.data()));
  if (!machine_.end_call(!result.failed() && run_jobs())) return false;
  // As in Node.js, a rejection counts as unhandled only when all jobs have run.
  for (std::size_t i = 0; i < rejections_.size(); ++i) {
    Owned reason = std::move(rejections_[i].reason);
    if (JS_IsInstanceOf(context, reason.get(), failure_class_.get()) != 1) {
      JS_Throw(context, reason.release());
      return false;
    }
    JSValueConst failure = reason.get();
    if (machine_.call(report_unhandled_.get(), JS_UNDEFINED, 1, &failure).failed()) return false;
  }
  return true;
}

bool AsyncHandlers::suspend(JSValueConst self, PackedValues::HiddenFields& fields) {
  if (quickjs_length(waits_.get()) == 0) return true;
  JSContext* context = machine_.context();
  lines_ = machine_.own(JS_NewArray(context));
  if (lines_.failed()) return false;
  snapshot_ = machine_.own(quickjs_save(context, heap_, waits_.get(), self, lines_.get()));
  blame_first_of(lines_.get());
  fields.emplace_back(lines_field_, lines_.get());
  fields.emplace_back(snapshot_field_, snapshot_.get());
  return !snapshot_.failed();
}

void AsyncHandlers::finish() {
  JS_SetHostPromiseRejectionTracker(JS_GetRuntime(machine_.context()), nullptr, nullptr);
  quickjs_discard_jobs(machine_.context());
  rejections_.clear();
  waits_ = Owned();
  snapshot_ = Owned();
  lines_ = Owned();
}

}  // namespace netsplit::script
