// Runs the handlers of a script that uses async or import. The handlers that are suspended at an
// await are a hidden field of their node's state (quickjs_snapshot.h), so they are copied, compared
// and lost in a crash like any other field.
#pragma once

#include <quickjs.h>

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "core/base/call_fields.h"
#include "core/script/interpreter/interpreter_machine.h"
#include "core/script/interpreter/quickjs_snapshot.h"

namespace netsplit::script {

class AsyncHandlers {
 public:
  explicit AsyncHandlers(Machine& machine) : machine_(machine) {}
  ~AsyncHandlers();
  AsyncHandlers(const AsyncHandlers&) = delete;
  AsyncHandlers& operator=(const AsyncHandlers&) = delete;

  // The steps of loading, in order. Each returns false with an exception.
  bool load_runtime(JSValueConst native, JSValueConst prelude);
  bool connect_nodes(JSValueConst exports);
  bool number_heap();

  // The classes that the scenario lists or the script exports, wherever they are declared.
  JSValueConst roles() const { return roles_.get(); }
  // The functions of narration.js.
  JSValueConst narration() const { return narration_.get(); }

  // Whether the event may be the response, timeout or timer that a handler awaits.
  static bool may_end_wait(const Happening& happening);

  // Restores the suspended handlers, and removes their field from `self`. Requires: `calls` is that
  // of `self`.
  bool resume(JSValueConst self, HandlerCalls& calls);
  // Calls the handler, which may be undefined, and everything that then stops waiting.
  bool run(JSValueConst handler, std::span<const JSValueConst> given);
  // Adds the suspended handlers to the hidden fields of `self`. They are valid until finish().
  bool suspend(JSValueConst self, PackedValues::HiddenFields& fields);
  // Ends the step, whether or not it has failed.
  void finish();

  // A line at which the script waits, for an error that has no better one; 0 if there is none.
  std::int32_t blamed_line() const { return blamed_line_; }

 private:
  struct Rejection {
    Owned promise;  // undefined for a mistake, which counts even if it is caught
    Owned reason;
  };
  static void track_rejection(JSContext* context, JSValueConst promise, JSValueConst reason,
                              JS_BOOL is_handled, void* handlers);
  bool run_jobs();
  void blame_first_of(JSValueConst lines);

  Machine& machine_;
  JSAtom snapshot_field_ = machine_.names().atom(call_fields::suspended);
  JSAtom lines_field_ = machine_.names().atom(call_fields::lines);
  Owned prelude_;
  Owned runtime_;
  Owned dispatch_;
  Owned wake_;
  Owned report_unhandled_;
  Owned failure_class_;
  Owned connect_;
  Owned roles_;
  Owned narration_;
  QuickjsHeap* heap_ = nullptr;

  Owned waits_;
  Owned snapshot_;
  Owned lines_;
  std::vector<Rejection> rejections_;
  std::int32_t blamed_line_ = 0;
};

}  // namespace netsplit::script
