// Observes what a script's own code does in one call of a handler or a property, and tells the
// engine whatever matters to a proof, to coverage, or to the comparison with Node.js.
#pragma once

#include <quickjs.h>

#include <cstdint>
#include <functional>
#include <set>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "core/script/interpreter/quickjs_watch.h"
#include "core/script/surroundings.h"

namespace netsplit::script {

class Machine;

// Visits the fields, elements or values of an object. `step` continues a path, as ".name" does.
using VisitPart = std::function<void(const std::string& step, JSValueConst part)>;
void each_part(Machine& machine, JSValueConst object, const VisitPart& visit);

class Accesses {
 public:
  explicit Accesses(Machine& machine) : machine_(machine) {}

  // Requires: the script's declaration is complete.
  void choose_names();

  // Accesses are observed while this exists.
  class Scope {
   public:
    Scope(Accesses& accesses, Surroundings& listener);
    ~Scope();
    Scope(const Scope&) = delete;
    Scope& operator=(const Scope&) = delete;

   private:
    Accesses& accesses_;
  };

  // The running handler's node. It is borrowed until the end of the scope.
  void set_self(JSValueConst self) { self_ = self; }

  // Does nothing outside a model check.
  void note(Precondition failed, NodeId node = nobody);
  // equal() and hash() depend on every part of a value.
  void note_compared(std::string_view packed);
  void note_saving_may_matter();

  // The offset in the source at which the script's own code is running or waiting, or 0.
  std::int64_t offset();

  // Calls `evaluate`, and reports each call that the script's own code makes meanwhile.
  using OnCall = std::function<void(const QuickjsAccess& call, const void* instruction)>;
  void trace_calls(const std::function<void()>& evaluate, OnCall on_call);

 private:
  void report(Observation::Kind kind, std::string text = {});
  void handle(const QuickjsAccess& access);
  void handle_call(const QuickjsAccess& call);
  void handle_read(const QuickjsAccess& read);
  bool is_database(JSValueConst value) const;
  void note_call_number_read();
  void note_node(JSValueConst value);

  Machine& machine_;
  Surroundings* listener_ = nullptr;
  JSValueConst self_ = JS_UNDEFINED;
  bool is_model_check_ = false;
  bool saving_may_matter_ = false;
  std::set<std::pair<Precondition, NodeId>> failed_;
  OnCall on_call_;

  JSAtom call_ = JS_ATOM_NULL;
  JSAtom route_ = JS_ATOM_NULL;
  JSAtom id_ = JS_ATOM_NULL;
  std::vector<JSAtom> hidden_names_;
  std::vector<JSAtom> transaction_lists_;
  std::unordered_map<const void*, std::int64_t> offsets_;  // by instruction
};

}  // namespace netsplit::script
