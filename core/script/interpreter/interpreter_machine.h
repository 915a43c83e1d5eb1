// What the parts of the interpreter share: QuickJS with one script in it, its roles and their
// handlers, and what is looked at while a part of the script runs.
#pragma once

#include <quickjs.h>

#include <array>
#include <cstdint>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "core/script/declaration.h"
#include "core/script/interpreter/accesses.h"
#include "core/script/interpreter/collection_cache.h"
#include "core/script/interpreter/interpreter_names.h"
#include "core/script/interpreter/list_scans.h"
#include "core/script/interpreter/mistakes.h"
#include "core/script/interpreter/owned.h"
#include "core/script/interpreter/packed_values.h"
#include "core/script/interpreter/quickjs_inside.h"
#include "core/script/interpreter/small_blocks.h"
#include "core/script/interpreter/source_text.h"
#include "core/script/script_types.h"
#include "core/script/surroundings.h"

namespace netsplit::script {

class AsyncHandlers;
class HandlerCalls;
class Process;
class ProjectAnswers;

// The name that the script has in stack traces.
inline constexpr const char* script_file_name = "protocol.js";
// An error with this field means that Netsplit cannot test the code.
inline constexpr const char* refusal_field = "isRefusal";

struct Role {
  std::string name;
  Owned constructor;
  Owned prototype;
  bool is_own = false;  // it is declared by the script, and is no part
  Owned view;           // the prototype of what properties see
  std::string state;    // what it begins with, packed
  struct Field {
    JSAtom name;
    std::string bytes;
    bool is_disk;
  };
  std::vector<Field> fields;  // the same, apart
  Owned start;
  Owned restart;
  Owned caption;
  std::vector<Owned> messages;  // the handler of each; undefined where there is none
  std::vector<Owned> timers;
  std::vector<Owned> requests;

  // A part models a real system, so it does not depend on the order of its own Maps.
  PackedValues::Kept kept() const {
    return is_own ? PackedValues::Kept::everything : PackedValues::Kept::order_of_keys;
  }
};

// QuickJS itself. What it holds is freed before it.
struct Engine {
  Engine();
  ~Engine();
  Engine(const Engine&) = delete;
  SmallBlocks blocks;
  JSRuntime* runtime;
  JSContext* context;
};

class Machine {
  Engine engine_;
  JSContext* context_ = engine_.context;
  SourceText source_;
  FieldNames names_{context_};
  PackedValues values_{context_, names_};

 public:
  explicit Machine(std::string_view source);
  ~Machine();
  Machine(const Machine&) = delete;

  JSContext* context() const { return context_; }
  static Machine& of(JSContext* context) {
    return *static_cast<Machine*>(JS_GetContextOpaque(context));
  }

  // Runs the prelude and the script, and reads what it declares.
  std::optional<Fault> load();
  bool is_loaded() const { return variables_ != nullptr; }

  // Calls a function of the script, with steps and memory of its own.
  Owned call(JSValueConst function, JSValueConst self, int count, JSValueConst* arguments);
  // The two ends of call(), for several functions that share its limits. end_call() returns false
  // with an exception unless the functions have succeeded and changed no global variable.
  void begin_call();
  bool end_call(bool succeeded);
  bool is_interrupted() const;
  // What was thrown; `blamed` is the function whose line is told when nothing better is known.
  Fault fault(JSValueConst blamed = JS_UNDEFINED);

  // False for the functions of netsplit/parts, whose lines mean nothing in the script.
  bool is_own_function(JSValueConst function) const;

  // At the first place in the script that a trace of calls names, and there at `word`.
  Fault located(std::string_view stack, std::string_view word, std::string text) const;

  // An object of the role with this state.
  Owned object_of(const Role& role, std::string_view state, JSValueConst prototype,
                  CollectionCache* cache = nullptr);
  // Handlers and properties have separate caches. The result is valid until the next call.
  CollectionCache& collections_of(NodeId id, bool is_for_properties);
  bool caches_collections() const { return !collections_.empty(); }

  // --- Reading and making values, for the parts --------------------------------------------------
  Owned own(JSValue value) const { return {context_, value}; }
  Owned field(JSValueConst object, const char* name) const {
    return own(JS_GetPropertyStr(context_, object, name));
  }
  std::string text(JSValueConst value) const;
  JSValue text_value(std::string_view text) const {
    return JS_NewStringLen(context_, text.data(), text.size());
  }
  using Function = JSValue (*)(JSContext*, JSValueConst, int, JSValueConst*, int);
  void add_function(JSValueConst object, const char* name, int length, Function function,
                    int magic = 0);
  void add_getter(JSValueConst object, const char* name, Function function);
  JSValue node(NodeId id) {
    return id.value < 0 ? JS_NULL : values_.number(PackedKind::node, id.value);
  }
  std::string name_of_node(NodeId id) const;
  // By the class; -1 with an exception when it is none.
  std::int32_t role_index(JSValueConst constructor);
  // An object of the parameters' values, made anew when they differ.
  JSValue parameters(const Parameters& parameters);

  const SourceText& source() const { return source_; }
  FieldNames& names() { return names_; }
  PackedValues& values() { return values_; }

  // The prelude's.
  Owned guard;
  Owned guard_role;
  Owned view_of;
  Owned scenario;
  Owned end_pending_call;
  Owned frame_model;                      // has the fields of a `Frame`
  JSAtom response_marker = JS_ATOM_NULL;  // the hidden fields of the events that end a call
  JSAtom timeout_marker = JS_ATOM_NULL;
  JSAtom wait_marker = JS_ATOM_NULL;     // of the events that end an await instead
  std::array<JSAtom, 4> table_fields{};  // the hidden fields that a `Frame` takes from its node

  Owned context_object;  // `ctx`
  Owned world_object;    // `world`
  Owned parameters_guard;
  std::unique_ptr<AsyncHandlers> async_handlers;  // null unless the script uses async or import

  Declaration declaration;
  std::vector<Role> roles;                   // as they are declared, and the rest likewise
  std::vector<std::string> parameter_names;  // as the script has them
  std::vector<Owned> properties;             // functions
  std::vector<std::size_t> predicates;       // the properties written as { holds }
  std::vector<Owned> limits;                 // of budgets: a number or a function
  std::vector<Owned> meters;
  Owned part_properties;  // the liveness properties that parts bring
  Owned views;
  Owned describe;
  Owned describe_answer;

  // Where names stand in the declaration.
  using Index = std::unordered_map<JSAtom, std::uint16_t>;
  Index message_index;
  Index timer_index;

  // Of the call that is under way; the same again where it is a handler's, or a look's.
  Surroundings* around = nullptr;
  Surroundings* handler = nullptr;
  Surroundings* view = nullptr;
  HandlerCalls* calls = nullptr;
  const Role* running_role = nullptr;
  bool is_testing_condition = false;  // of ctx.until
  std::int32_t asked = 0;             // sends and timers of this call
  std::string_view known_operation;   // the last name found to be one of the shared object's

  // The property that is being evaluated, and its use of helpers such as atMostOnce.
  struct Judged {
    std::int64_t property = -1;
    std::int32_t helpers_created = 0;
    std::int32_t helpers_applied = 0;
  };
  Judged judged;

  Mistakes mistakes{*this};
  Accesses accesses{*this};
  Owned unstated;                // see DesignInfo
  std::string changed_defaults;  // see core/run/changed_defaults.h
  std::string project;           // JSON; see core/run/script_bundle.h
  std::shared_ptr<ProjectAnswers> answers;
  std::shared_ptr<Process> process;  // only in a finding that 0.6.0 has saved
  std::unordered_map<std::string, std::string> remembered;  // by netsplitHost.remembered
  std::int64_t start_date_ms = 0;
  bool has_node_semantics = false;  // see core/base/node_semantics.h
  bool mentions_author = false;     // the source may read who established a fact, or when
  bool read_untracked = false;      // this call has read a value that a model checker does not have
  bool may_rank_times = false;      // in a model checker, the times of operations are ranks

  // What properties have seen of a node, while its bytes are the same.
  struct Seen {
    std::string state;
    std::uint16_t kind = 0;
    Owned object;
  };
  std::vector<Seen> seen;
  // And what they saw earlier, by state, role and node: a check comes back to it again and again.
  std::unordered_map<std::string, Owned> seen_earlier;
  std::size_t bytes_seen_earlier = 0;
  std::list<ListScan> list_scans;

 private:
  std::optional<Fault> run_prelude_text();
  std::optional<Fault> run_script();
  std::string improved(std::string message, std::size_t offset) const;
  static int interrupt(JSRuntime* runtime, void* machine);

  QuickjsVariables* variables_ = nullptr;
  std::int32_t interrupts_ = 0;
  std::vector<std::int64_t> parameter_values_;
  Owned parameter_object_;
  std::map<std::pair<NodeId, bool>, CollectionCache> collections_;
};

// The parts. What they make stands before `behind`, which speaks when something is misspelt.
void add_numbers(Machine& machine);      // token(), epoch(), logIndex(), and nodes
void add_comparisons(Machine& machine);  // equal(), hash()
void add_handler_context(Machine& machine, JSValueConst behind);             // `ctx`
void add_world(Machine& machine, JSValueConst native, JSValueConst behind);  // `world`
// A node as a property sees it: its role's fields, which cannot change, and `node`.
JSValue seen_node(Machine& machine, Surroundings& view, NodeId id);
JSValue seen_operation(Machine& machine, const OperationRecord& record);
// Reads roles, messages and all else from what the module exports.
std::optional<Fault> declare(Machine& machine, JSValueConst exports);

// "5s", or a count of microseconds. Nothing with an exception when it is neither.
std::optional<Time> duration_of(Machine& machine, JSValueConst value);
// Of "10%" or "0.5%" the parts in a million.
std::optional<std::int64_t> ppm_of(std::string_view text);
// A whole number, or the one in a token, an epoch, a log index or a node.
std::optional<std::int64_t> number_of(Machine& machine, JSValueConst value, const char* what);

}  // namespace netsplit::script
