#include "core/script/interpreter/calls.h"

#include <array>
#include <string>

#include "core/base/call_fields.h"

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
  machine.response_marker = machine.names().atom(call_fields::callee);
  machine.timeout_marker = machine.names().atom(call_fields::slot);
  machine.wait_marker = machine.names().atom(call_fields::wait);
  FieldNames& names = machine.names();
  machine.table_fields = {names.atom(call_fields::ids), names.atom(call_fields::memories),
                          names.atom(call_fields::numbers), names.atom(call_fields::pending)};
  machine.add_function(native, "frame", 0,
                       [](JSContext* context, JSValueConst, int, JSValueConst*, int) {
                         HandlerCalls* calls = Machine::of(context).calls;
                         if (calls == nullptr)
                           return throw_text(context, "ctx can be used only while a handler runs");
                         return JS_DupValue(context, calls->frame());
                       });
  machine.add_function(native, "copy", 2, deep_copy);
}

// The model is created after the heap is frozen, or the fields of its copies would be read-only.
void HandlerCalls::add_frame_model(Machine& machine) {
  machine.frame_model = machine.own(JS_NewObject(machine.context()));
  for (const char* name : {"self", "content", "waits"})
    JS_SetPropertyStr(machine.context(), machine.frame_model.get(), name, JS_UNDEFINED);
  for (const JSAtom name : machine.table_fields)
    JS_SetProperty(machine.context(), machine.frame_model.get(), name, JS_UNDEFINED);
}

JSValueConst HandlerCalls::frame(JSValueConst waits) {
  if (frame_.exists()) return frame_.get();
  const auto table = [&](std::size_t i) { return quickjs_own(self_, machine_.table_fields[i]); };
  const std::array values{self_, content_, waits, table(0), table(1), table(2), table(3)};
  for (const JSValueConst value : values) JS_DupValue(machine_.context(), value);
  frame_ =
      machine_.own(quickjs_new_like(machine_.context(), machine_.frame_model.get(), values.data()));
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

void HandlerCalls::add_tables_to(PackedValues::HiddenFields& fields) const {
  const JSValueConst holder = JS_IsObject(frame_.get()) ? frame_.get() : self_;
  for (const JSAtom name : machine_.table_fields) {
    const JSValueConst table = quickjs_own(holder, name);
    if (!JS_IsUndefined(table)) fields.emplace_back(name, table);
  }
}

}  // namespace netsplit::script
