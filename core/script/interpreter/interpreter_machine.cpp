#include "core/script/interpreter/interpreter_machine.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "core/base/inspect.h"
#include "core/base/names.h"
#include "core/base/node_semantics.h"
#include "core/run/changed_defaults.h"
#include "core/script/embedded_texts.h"
#include "core/script/interpreter/async_handlers.h"
#include "core/script/interpreter/calls.h"
#include "core/script/interpreter/design_reader.h"
#include "core/script/interpreter/foreign_code.h"
#include "core/script/interpreter/hidden_numbers.h"
#include "core/script/interpreter/modules.h"
#include "core/script/interpreter/process.h"
#include "core/script/interpreter/project_answers.h"

namespace netsplit::script {
namespace {

constexpr std::size_t memory_max = std::size_t{64} << 20;
constexpr std::size_t collections_bytes_max = std::size_t{160} << 20;
// Calls end sooner, at a count (quickjs_inside.h); this ends what else is nested. In wasm the stack
// that can be measured is the smaller part of what the browser needs.
constexpr std::size_t stack_max = std::size_t{1} << (sizeof(void*) == 4 ? 18 : 20);
constexpr std::int32_t interrupts_max = 500;
constexpr std::string_view file_name = script_file_name;
// The fields of the parts' messages are shown, and hashed, in this order.
constexpr const char* part_fields = "table action name key id where set row value body";

constexpr std::size_t sentence_max = 500;

// What a script says may be anything; a fault is one line of readable length.
std::string one_line(std::string text) {
  for (char& c : text)
    if (static_cast<unsigned char>(c) < 0x20 || c == 0x7f) c = ' ';
  if (text.empty()) return "an exception without a message";
  if (text.size() <= sentence_max) return text;
  std::size_t end = sentence_max;
  while ((static_cast<unsigned char>(text[end]) & 0xc0) == 0x80) --end;  // a letter stays whole
  return text.substr(0, end) + "…";
}

// The first place in the script itself that a trace of calls names: "at grant (protocol.js:9:5)".
void find_place(std::string_view trace, Fault& fault) {
  const std::size_t found = trace.find(std::string(file_name) + ":");
  if (found == std::string_view::npos) return;
  const char* const end = trace.data() + trace.size();
  const char* at = trace.data() + found + file_name.size() + 1;
  at = std::from_chars(at, end, fault.line).ptr;
  if (at != end && *at == ':') std::from_chars(at + 1, end, fault.column);
}

}  // namespace

Engine::Engine() : runtime(blocks.new_runtime()) {
  PackedValues::add_class(runtime);
  context = JS_NewContext(runtime);
}
Engine::~Engine() {
  JS_FreeContext(context);
  JS_FreeRuntime(runtime);
}

Machine::Machine(std::string_view source)
    : source_(std::string(design_code(SourceWithDefaults(source).code))) {
  JS_SetContextOpaque(context_, this);
  JS_SetMemoryLimit(engine_.runtime, memory_max);
  JS_SetMaxStackSize(engine_.runtime, stack_max);
  JS_SetInterruptHandler(engine_.runtime, interrupt, this);
  quickjs_watch(context_)->script_file = script_file_name;
  const SourceWithDefaults given(source);
  changed_defaults = given.defaults;
  const Result<std::int64_t> date_ms = parse_integer(given.start_date, 0, start_date_max_ms);
  start_date_ms = date_ms ? date_ms.value() : usual_start_date_ms;
  has_node_semantics = netsplit::has_node_semantics(given.defaults);
  project = project_line(source, "project");
  if (!project.empty()) {
    answers = ProjectAnswers::of(project_line(source, "answers"));
    if (const std::string_view code = project_line(source, "process"); !code.empty())
      process = Process::of(code);
    names_.keep_spelling();
  }
  if (has_node_semantics) values_.keep_everything();
  if (source_.has_import()) names_.add_all(SourceText(part_fields));
  names_.add_all(source_);
  mentions_author =
      source_.tokens().find("by") != nullptr || source_.tokens().find("establishedAt") != nullptr;
}
Machine::~Machine() { quickjs_free_variables(context_, variables_); }

int Machine::interrupt(JSRuntime*, void* machine) {
  return ++static_cast<Machine*>(machine)->interrupts_ > interrupts_max ? 1 : 0;
}

std::optional<Fault> Machine::load() {
  JS_UpdateStackTop(engine_.runtime);
  quickjs_take_unsupported_power();  // that of an earlier script
  if (auto fault = run_prelude_text()) return fault;
  std::optional<Fault> fault = run_script();
  if (fault) fault = with_likely_cause(source_, *std::move(fault));
  return fault;
}

std::optional<Fault> Machine::run_prelude_text() {
  const std::string text(prelude_text());
  add_numbers(*this);
  add_comparisons(*this);
  const Owned make =
      own(JS_Eval(context_, text.c_str(), text.size(), "prelude.js", JS_EVAL_TYPE_GLOBAL));
  const Owned native = own(JS_NewObject(context_));
  add_function(native.get(), "nearest", 2,
               [](JSContext* context, JSValueConst, int, JSValueConst* given, int) {
                 Machine& machine = Machine::of(context);
                 std::vector<std::string> names;
                 const std::uint32_t count = JS_IsObject(given[1]) ? quickjs_length(given[1]) : 0;
                 names.reserve(count);
                 for (std::uint32_t i = 0; i < count; ++i)
                   names.push_back(machine.text(quickjs_element(given[1], i)));
                 return machine.text_value(nearest_name(machine.text(given[0]), names));
               });
  add_function(native.get(), "snake", 1,
               [](JSContext* context, JSValueConst, int, JSValueConst* given, int) {
                 Machine& machine = Machine::of(context);
                 return machine.text_value(snake_case(machine.text(given[0])));
               });
  add_function(native.get(), "isProxy", 1,
               [](JSContext* context, JSValueConst, int, JSValueConst* given, int) {
                 return JS_NewBool(context, quickjs_kind(given[0]) == QUICKJS_PROXY);
               });
  add_function(native.get(), "isCounted", 1,
               [](JSContext* context, JSValueConst, int, JSValueConst* given, int) {
                 return JS_NewBool(context, PackedValues::number_of(given[0]) != nullptr);
               });
  add_function(native.get(), "isRecord", 1,
               [](JSContext* context, JSValueConst, int, JSValueConst* given, int) {
                 return JS_NewBool(context, Machine::of(context).values().is_record(given[0]));
               });
  add_function(native.get(), "isInHandler", 0,
               [](JSContext* context, JSValueConst, int, JSValueConst*, int) {
                 return JS_NewBool(context, Machine::of(context).handler != nullptr);
               });
  add_function(native.get(), "startDate", 0,
               [](JSContext* context, JSValueConst, int, JSValueConst*, int) {
                 return JS_NewInt64(context, Machine::of(context).start_date_ms);
               });
  add_function(native.get(), "print", 2,
               [](JSContext* context, JSValueConst, int, JSValueConst* given, int) {
                 Machine& machine = Machine::of(context);
                 const std::string line = machine.text(given[0]);
                 if (machine.handler != nullptr) {
                   machine.handler->print(line.empty() ? line : one_line(line));
                 } else {
                   machine.mistakes.note_print_outside_handler(machine.text(given[1]));
                 }
                 return JS_UNDEFINED;
               });
  add_hidden_numbers(*this, native.get());
  mistakes.add_natives(native.get());
  HandlerCalls::add_natives(*this, native.get());
  JSValueConst given = native.get();
  const Owned made =
      own(make.failed() ? JS_EXCEPTION : JS_Call(context_, make.get(), JS_UNDEFINED, 1, &given));
  if (made.failed()) return fault();
  guard = field(made.get(), "guard");
  guard_role = field(made.get(), "guard_role");
  view_of = field(made.get(), "view_of");
  scenario = field(made.get(), "scenario");
  end_pending_call = field(made.get(), "end_call");
  values_.set_prototype(PackedValues::lock, field(made.get(), "lock").release());
  values_.set_prototype(PackedValues::log, field(made.get(), "log").release());
  values_.set_prototype(PackedValues::row, field(made.get(), "row").release());
  values_.set_prototype(PackedValues::declared_row, field(made.get(), "declared_row").release());
  const Owned watcher = field(made.get(), "watcher");
  values_.set_prototype(PackedValues::message, JS_DupValue(context_, watcher.get()));
  JS_SetPrototype(context_, values_.number_prototype(PackedKind::node), watcher.get());
  const Owned plain = own(JS_NewObject(context_));
  values_.set_prototype(PackedValues::plain, JS_GetPrototype(context_, plain.get()));
  const auto guard_of = [&](const char* what) {
    const Owned name = own(text_value(what));
    JSValueConst named = name.get();
    return own(JS_Call(context_, guard.get(), JS_UNDEFINED, 1, &named));
  };
  values_.set_prototype(PackedValues::disk, guard_of("disk").release());
  parameters_guard = guard_of("ctx.parameters");
  add_handler_context(*this, guard_of("ctx").get());
  add_world(*this, native.get(), guard_of("world").get());
  JSValueConst ctx = context_object.get();
  const Owned add_calls = field(made.get(), "add_calls");
  if (own(JS_Call(context_, add_calls.get(), JS_UNDEFINED, 1, &ctx)).failed()) return fault();
  if (!source_.has_async() && !source_.has_import()) return std::nullopt;
  add_module_loader(*this);
  async_handlers = std::make_unique<AsyncHandlers>(*this);
  if (!async_handlers->load_runtime(native.get(), made.get())) return fault();
  return std::nullopt;
}

// Classes are roles whether they are exported or not: they are exported once more.
std::optional<Fault> Machine::run_script() {
  const auto compile = [&](const std::string& text) {
    return JS_Eval(context_, text.c_str(), text.size(), std::string(file_name).c_str(),
                   JS_EVAL_TYPE_MODULE | JS_EVAL_FLAG_COMPILE_ONLY);
  };
  const std::string own_code(source_.own_code());
  std::string text = own_code + "\nexport {";
  for (const std::string_view name : source_.classes())
    text.append(name).append(" as role$").append(name).append(",");
  JSValue module = compile(text + "};");
  if (JS_IsException(module)) {
    if (!source_.has_import()) own(compile(own_code));  // without the added exports
    return at_import(*this, fault());
  }
  if (auto refusal = source_.refusal()) return refusal;
  auto* definition = static_cast<JSModuleDef*>(JS_VALUE_GET_PTR(module));
  interrupts_ = 0;
  const Owned done = own(JS_EvalFunction(context_, module));
  if (!done.failed() && JS_PromiseState(context_, done.get()) == JS_PROMISE_REJECTED)
    JS_Throw(context_, JS_PromiseResult(context_, done.get()));
  if (JS_HasException(context_)) return at_import(*this, fault());
  if (JS_PromiseState(context_, done.get()) == JS_PROMISE_PENDING) return source_.top_level_await();
  const Owned exports = own(JS_GetModuleNamespace(context_, definition));
  if (!end_call(true) || !values_.constants().collect()) return fault();
  if (async_handlers && !async_handlers->connect_nodes(exports.get())) return fault();
  if (auto refused = declare(*this, exports.get())) return refused;
  mistakes.find_in_declaration();
  if (async_handlers) declaration.design = read_design(*this);
  if (quickjs_fix_heap(context_) < 0) return fault();
  variables_ = quickjs_remember_variables(context_);
  if (async_handlers && !async_handlers->number_heap()) return fault();
  HandlerCalls::add_frame_model(*this);
  if (frame_model.failed()) return fault();
  accesses.choose_names();
  names_.keep();
  return std::nullopt;
}

void Machine::begin_call() {
  JS_UpdateStackTop(engine_.runtime);
  quickjs_count_steps_anew(context_);
  interrupts_ = 0;
}

bool Machine::end_call(bool succeeded) {
  const QuickjsChange change =
      is_loaded() ? quickjs_restore_variables(context_, variables_) : QUICKJS_UNCHANGED;
  if (quickjs_take_unsupported_power() != 0 && succeeded) {
    mistakes.note_difference(
        "a power is NaN here unless its exponent is 0.5 or an integer up to 4096, because other "
        "powers differ between machines: use an integer exponent");
  }
  if (!succeeded || change == QUICKJS_UNCHANGED) return succeeded;
  throw_text(context_,
             change == QUICKJS_REGEXP_CHANGED
                 ? "a global regular expression would keep its lastIndex for the next handler: "
                   "remove its flag g, or create it in the handler"
                 : "this changes a global variable, which is not saved between handlers: "
                   "keep state in a role's fields");
  return false;
}

bool Machine::is_interrupted() const { return interrupts_ > interrupts_max; }

Owned Machine::call(JSValueConst function, JSValueConst self, int count, JSValueConst* arguments) {
  begin_call();
  Owned result = own(JS_Call(context_, function, self, count, arguments));
  return end_call(!result.failed()) ? std::move(result) : own(JS_EXCEPTION);
}

std::string Machine::text(JSValueConst value) const {
  std::size_t size = 0;
  const char* text = JS_ToCStringLen(context_, &size, value);
  if (text == nullptr) {
    JS_FreeValue(context_, JS_GetException(context_));
    return {};
  }
  std::string copy(text, size);
  JS_FreeCString(context_, text);
  return copy;
}

Fault Machine::fault(JSValueConst blamed) {
  const Owned thrown = own(JS_GetException(context_));
  Fault fault;
  std::string word;
  if (JS_IsError(context_, thrown.get()) != 0) {
    fault.text = text(field(thrown.get(), "message").get());
    if (field(thrown.get(), refusal_field).exists())
      return {.text = one_line(std::move(fault.text)), .is_refusal = true};
    // Where memory runs out depends on the build.
    if (fault.text != "out of memory") find_place(text(field(thrown.get(), "stack").get()), fault);
    const Owned said = field(thrown.get(), "word");
    if (said.exists()) word = text(said.get());
    // The runtime's own errors have a word, and those of the language have other names.
    if (async_handlers && running_role != nullptr && !said.exists() &&
        !is_built_in_error_name(text(field(thrown.get(), "name").get())))
      fault.text += " (nothing catches this error; to refuse a request, throw new Failure(code))";
  } else {
    // QuickJS throws null where it has no memory for an error.
    fault.text = JS_IsNull(thrown.get()) ? "out of memory" : text(thrown.get());
  }
  if (is_interrupted())
    fault.text = "this takes more than 5 million steps: is there an infinite loop?";
  quickjs_count_steps_anew(context_);
  interrupts_ = 0;
  fault.text = one_line(std::move(fault.text));
  if (fault.line != 0) {
    const std::size_t offset = source_.offset_of(fault.line, fault.column);
    fault.text = improved(std::move(fault.text), offset);
    fault = source_.fault_at(source_.word_at(offset, word), std::move(fault.text));
  } else {
    fault.text = improved(std::move(fault.text), source_.text().size());
    if (JS_IsFunction(context_, blamed) != 0 && is_own_function(blamed)) {
      JS_ToInt32(context_, &fault.line, field(blamed, "lineNumber").get());
      JS_ToInt32(context_, &fault.column, field(blamed, "columnNumber").get());
      fault.in_file = source_.place_in_file(fault.line);
    }
  }
  return fault;
}

bool Machine::is_own_function(JSValueConst function) const {
  const Owned file = field(function, "fileName");
  return !file.exists() || text(file.get()).ends_with(file_name);
}

Fault Machine::located(std::string_view stack, std::string_view word, std::string text) const {
  Fault place;
  find_place(stack, place);
  if (place.line == 0) return {0, 0, one_line(std::move(text))};  // only a part's code is running
  const std::size_t offset = source_.offset_of(place.line, place.column);
  return source_.fault_at(source_.word_at(offset, word), one_line(std::move(text)));
}

// QuickJS's own words leave out what was written.
std::string Machine::improved(std::string message, std::size_t offset) const {
  const std::string_view text = message;
  if (text == "out of memory") return "this needs more than 64 MiB of memory";
  if (text == "stack overflow")
    return "calls are nested too deeply, more than " + std::to_string(QUICKJS_CALLS_MAX) +
           ": does a function call itself?";
  if (text.ends_with("''")) return "the source ends too early: a } or a ) is missing";
  const std::size_t quote = text.rfind('\'');
  const std::string name(text.starts_with("'") && quote != 0 ? text.substr(1, quote - 1) : "");
  if (text.ends_with("' is not defined")) {
    std::vector<std::string> names = {"token", "epoch", "logIndex", "lock",  "log",
                                      "Math",  "Map",   "Set",      "equal", "hash"};
    if (source_.has_import() && is_part_name(name))
      return "there is no " + name + ": import it from \"netsplit/parts\"";
    if (const std::string_view advice = replacement_for_global(name); !advice.empty())
      return "there is no " + name + ": " + std::string(advice);
    for (const std::string_view one : source_.declared()) names.emplace_back(one);
    const std::string meant = nearest_name(name, names);
    return "there is no " + name + (meant.empty() ? "" : ": did you mean " + meant + "?");
  }
  if (text.ends_with("' is read-only"))
    return name + " is read-only: keep state in a role's fields, and change it only in a handler";
  if (text == "object is not extensible")
    return "this object is read-only: keep state in a role's fields, and change it only in a "
           "handler";
  if (text == "not a function") {
    const std::string written(source_.expression_before(offset));
    if (!written.empty() && written.size() <= 100) return written + " is not a function";
  }
  return message;
}

CollectionCache& Machine::collections_of(NodeId id, bool is_for_properties) {
  if (quickjs_heap_bytes(context_) > collections_bytes_max) {
    collections_.clear();
    list_scans.clear();
  }
  // The cached collections take nothing from the memory that a handler may use.
  JS_SetMemoryLimit(engine_.runtime, memory_max + quickjs_heap_bytes(context_));
  return collections_[{id, is_for_properties}];
}

Owned Machine::object_of(const Role& role, std::string_view state, JSValueConst prototype,
                         CollectionCache* cache) {
  const CollectionCache::Use use(values_, cache);
  if (has_node_semantics) values_.forget_labels();
  Owned object = own(values_.read_group(state, prototype));
  if (object.failed()) return object;
  for (const Role::Field& field : role.fields) {
    if (!JS_IsUndefined(quickjs_own(object.get(), field.name))) continue;
    const JSValue value = values_.read(field.bytes, field.is_disk);
    if (JS_IsException(value)) return own(value);
    JS_DefinePropertyValue(context_, object.get(), field.name, value, values_.field_flags());
  }
  return object;
}

void Machine::add_function(JSValueConst object, const char* name, int length, Function function,
                           int magic) {
  JS_DefinePropertyValueStr(
      context_, object, name,
      JS_NewCFunctionMagic(context_, function, name, length, JS_CFUNC_generic_magic, magic),
      JS_PROP_WRITABLE | JS_PROP_CONFIGURABLE);
}

void Machine::add_getter(JSValueConst object, const char* name, Function function) {
  const JSAtom atom = JS_NewAtom(context_, name);
  JS_DefinePropertyGetSet(
      context_, object, atom,
      JS_NewCFunctionMagic(context_, function, name, 0, JS_CFUNC_generic_magic, 0), JS_UNDEFINED,
      JS_PROP_CONFIGURABLE);
  JS_FreeAtom(context_, atom);
}

std::string Machine::name_of_node(NodeId id) const {
  return around != nullptr ? around->name(id) : name_of(id, {});
}

std::int32_t Machine::role_index(JSValueConst constructor) {
  for (std::size_t i = 0; i < roles.size(); ++i) {
    if (JS_IsObject(constructor) &&
        JS_VALUE_GET_PTR(constructor) == JS_VALUE_GET_PTR(roles[i].constructor.get()))
      return static_cast<std::int32_t>(i);
  }
  // A part that was configured with Part.with() is a subclass of the imported class.
  for (std::size_t i = 0;
       async_handlers && JS_IsConstructor(context_, constructor) != 0 && i < roles.size(); ++i) {
    if (JS_IsInstanceOf(context_, roles[i].prototype.get(), constructor) == 1)
      return static_cast<std::int32_t>(i);
  }
  throw_text(context_, "expected a role's class, as in first(Server)");
  return -1;
}

JSValue Machine::parameters(const Parameters& parameters) {
  if (!parameter_object_.exists() || parameters.values != parameter_values_) {
    parameter_values_ = parameters.values;
    Owned object = own(JS_NewObjectProto(context_, parameters_guard.get()));
    for (std::size_t i = 0; i < declaration.parameters.size(); ++i) {
      const Declaration::Parameter& parameter = declaration.parameters[i];
      const std::int64_t value =
          i < parameter_values_.size() ? parameter_values_[i] : parameter.usual;
      JSValue made = JS_NewInt64(context_, value);
      if (parameter.unit == Unit::flag) made = JS_NewBool(context_, value != 0);
      if (parameter.unit == Unit::choice)
        made = text_value(parameter.choices.at(static_cast<std::size_t>(value)));
      JS_DefinePropertyValueStr(context_, object.get(), parameter_names[i].c_str(), made,
                                JS_PROP_ENUMERABLE);
    }
    JS_PreventExtensions(context_, object.get());
    parameter_object_ = std::move(object);
  }
  return JS_DupValue(context_, parameter_object_.get());
}

}  // namespace netsplit::script
