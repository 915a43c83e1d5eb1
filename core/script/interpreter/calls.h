// Connects ctx.call() and ctx.reply(), which prelude.js implements, to the handler that is running.
#pragma once

#include <quickjs.h>

#include "core/script/interpreter/interpreter_machine.h"

namespace netsplit::script {

// Exists while one handler runs. A handler that uses no calls never enters the prelude.
class HandlerCalls {
 public:
  // `content` is the handler's message, timer or request, or undefined. Both values are borrowed.
  HandlerCalls(Machine& machine, JSValueConst self, JSValueConst content);
  ~HandlerCalls();
  HandlerCalls(const HandlerCalls&) = delete;

  // Gives the prelude the functions that it needs. Call this once for each machine.
  static void add_natives(Machine& machine, JSValueConst native);
  static void add_frame_model(Machine& machine);

  // Whether the content is the response to a call, or the timeout of a call.
  bool ends_a_call() const;
  // Removes that call from the pending calls and returns it; undefined if it has already ended.
  Owned end_call();
  // Adds the hidden fields that the node's state has beside the fields of `self`.
  void add_tables_to(PackedValues::HiddenFields& fields) const;
  // The prelude's `Frame`; an exception if it cannot be created.
  JSValueConst frame(JSValueConst waits = JS_UNDEFINED);

 private:
  Machine& machine_;
  JSValueConst self_;
  JSValueConst content_;
  Owned frame_;  // created on first use
};

}  // namespace netsplit::script
