#include "core/script/interpreter/calls.h"

#include <string>

namespace netsplit::script {
namespace {

// native.copy(value, name); an error message refers to the value by `name`.
JSValue deep_copy(JSContext* context, JSValueConst, int, JSValueConst* given, int) {
  Machine& machine = Machine::of(context);
  const std::string name = machine.text(given[1]);
  std::string bytes;
  if (!machine.values().write(given[0], Place{nullptr, name, -1}, bytes)) return JS_EXCEPTION;
  return machine.values().read(bytes);
}

}  // namespace

HandlerCalls::HandlerCalls(Machine& machine, JSValueConst self, JSValueConst content)
    : machine_(machine), self_(self), content_(content) {
  machine.calls = this;
}

HandlerCalls::~HandlerCalls() { machine_.calls = nullptr; }

void HandlerCalls::add_natives(Machine& machine, JSValueConst native) {
  machine.response_marker = machine.names().atom("_#callee");
  machine.timeout_marker = machine.names().atom("_#slot");
  machine.wait_marker = machine.names().atom("_#wait");
  machine.call_numbers_field = machine.names().atom("_#numbers");
  machine.id_count_field = machine.names().atom("_#ids");
  machine.add_function(native, "frame", 0,
                       [](JSContext* context, JSValueConst, int, JSValueConst*, int) {
                         HandlerCalls* calls = Machine::of(context).calls;
                         if (calls == nullptr)
                           return throw_text(context, "ctx can be used only while a handler runs");
                         return JS_DupValue(context, calls->frame());
                       });
  machine.add_function(native, "copy", 2, deep_copy);
}

JSValueConst HandlerCalls::frame() {
  if (!frame_.exists()) {
    JSContext* context = machine_.context();
    frame_ = machine_.own(JS_NewObject(context));
    if (frame_.failed()) return frame_.get();
    JS_SetPropertyStr(context, frame_.get(), "self", JS_DupValue(context, self_));
    JS_SetPropertyStr(context, frame_.get(), "content", JS_DupValue(context, content_));
  }
  return frame_.get();
}

bool HandlerCalls::ends_a_call() const {
  const auto has = [&](JSAtom marker) { return !JS_IsUndefined(quickjs_own(content_, marker)); };
  return JS_IsObject(content_) && !has(machine_.wait_marker) &&
         (has(machine_.response_marker) || has(machine_.timeout_marker));
}

Owned HandlerCalls::end_call() {
  JSValueConst ctx = machine_.context_object.get();
  return machine_.call(machine_.end_pending_call.get(), JS_UNDEFINED, 1, &ctx);
}

Owned HandlerCalls::state() {
  const auto has = [&](JSAtom name) { return !JS_IsUndefined(quickjs_own(self_, name)); };
  if (!frame_.exists() && !has(machine_.call_numbers_field) && !has(machine_.id_count_field))
    return machine_.own(JS_DupValue(machine_.context(), self_));
  return machine_.call(machine_.state_with_calls.get(), JS_UNDEFINED, 0, nullptr);
}

}  // namespace netsplit::script
