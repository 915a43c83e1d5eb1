#include "core/script/interpreter/process.h"

#include <algorithm>
#include <utility>

#include "core/base/assert.h"
#include "core/script/interpreter/owned.h"
#include "core/script/interpreter/quickjs_inside.h"

namespace netsplit::script {
namespace {

constexpr std::int32_t process_interrupts_max = 1'000;  // for one event: 10 million steps
constexpr std::size_t process_stack_max = std::size_t{1} << (sizeof(void*) == 4 ? 18 : 20);
constexpr std::size_t cached_bytes_max = std::size_t{64} << 20;
// A collection would visit the whole initial heap again after each restore.
constexpr std::size_t garbage_bytes_max = std::size_t{16} << 20;

std::string string_of(JSContext* context, JSValueConst value) {
  std::size_t size = 0;
  const char* characters = JS_ToCStringLen(context, &size, value);
  std::string copy = characters != nullptr ? std::string(characters, size) : std::string();
  JS_FreeCString(context, characters);
  return copy;
}

// The parser's garbage would enlarge every snapshot, so another runtime compiles the code.
Result<std::string> bytecode_of(const std::string& quoted_code) {
  const std::unique_ptr<JSRuntime, void (*)(JSRuntime*)> runtime(JS_NewRuntime(), JS_FreeRuntime);
  JS_SetMaxStackSize(runtime.get(), process_stack_max);
  JS_SetStripInfo(runtime.get(), JS_STRIP_SOURCE);  // every enclosing function would keep a copy
  const std::unique_ptr<JSContext, void (*)(JSContext*)> owner(JS_NewContext(runtime.get()),
                                                               JS_FreeContext);
  JSContext* context = owner.get();
  const Owned parsed(context, JS_ParseJSON(context, quoted_code.c_str(), quoted_code.size(), ""));
  const std::string code = parsed.failed() ? "" : string_of(context, parsed.get());
  const Owned compiled(context, JS_Eval(context, code.c_str(), code.size(), "process.js",
                                        JS_EVAL_TYPE_GLOBAL | JS_EVAL_FLAG_COMPILE_ONLY));
  std::size_t size = 0;
  std::uint8_t* bytes = compiled.failed()
                            ? nullptr
                            : JS_WriteObject(context, &size, compiled.get(), JS_WRITE_OBJ_BYTECODE);
  if (bytes == nullptr) {
    const Owned error(context, JS_GetException(context));
    return Error{"the project cannot be compiled: " + string_of(context, error.get())};
  }
  std::string bytecode(reinterpret_cast<const char*>(bytes), size);
  js_free(context, bytes);
  return bytecode;
}

// The engine reports its own errors here, without a promise, even if the code catches them. They go
// into a global list, because no JavaScript may run during a throw.
void keep_engine_error(JSContext* context, JSValueConst promise, JSValueConst error, JS_BOOL,
                       void*) {
  constexpr std::uint32_t errors_max = 1'000;
  if (!JS_IsUndefined(promise)) return;
  const Owned global(context, JS_GetGlobalObject(context));
  const Owned errors(context, JS_GetPropertyStr(context, global.get(), "netsplitErrors"));
  if (JS_IsArray(context, errors.get()) != 1) return;
  const std::uint32_t index = std::min(quickjs_length(errors.get()), errors_max);
  JS_DefinePropertyValueUint32(context, errors.get(), index, JS_DupValue(context, error),
                               JS_PROP_C_W_E);
}

}  // namespace

std::shared_ptr<Process> Process::of(std::string_view code) {
  static std::mutex latest_guard;
  static std::shared_ptr<Process> latest;
  const std::lock_guard lock(latest_guard);
  if (latest == nullptr || latest->code_ != code) latest = std::make_shared<Process>(code);
  return latest;
}

Result<std::string> Process::respond(std::span<const std::string> events) {
  NETSPLIT_ASSERT(!events.empty());
  const std::lock_guard lock(guard_);
  if (cached_bytes_ > cached_bytes_max) {
    steps_.clear();
    digests_.clear();
    cached_bytes_ = 0;
    is_heap_valid_ = false;  // a replay fills the cache again
  }
  const auto key_of = [](const Step* previous, const std::string& event) {
    return std::to_string(previous != nullptr ? previous->id : 0) + " " + event;
  };
  const Step* step = nullptr;
  for (const std::string& event : events) {
    const auto known = steps_.find(key_of(step, event));
    step = known != steps_.end() ? &known->second : nullptr;
    if (step == nullptr) break;
  }
  if (step != nullptr) return step->commands;

  if (const Status loaded = initial_heap_.empty() ? load() : Done{}; !loaded)
    return loaded.failure();
  if (!is_heap_valid_ || events_.size() >= events.size() ||
      !std::equal(events_.begin(), events_.end(), events.begin())) {
    arena_.restore(initial_heap_);
    events_.clear();
  }
  is_heap_valid_ = false;
  for (std::size_t i = 0; i < events.size(); ++i) {
    const std::string key = key_of(step, events[i]);
    if (i < events_.size()) {
      step = &steps_.at(key);
      continue;
    }
    Result<std::string> commands = deliver(events[i]);
    if (!commands) return commands;
    events_.push_back(events[i]);
    const auto [entry, is_new] = steps_.try_emplace(key, Step{steps_.size() + 1, commands.value()});
    // Every verdict rests on this: a replay does exactly what the first execution did.
    NETSPLIT_ASSERT(entry->second.commands == commands.value());
    if (is_new) cached_bytes_ += key.size() + commands.value().size();
    step = &entry->second;
  }
  is_heap_valid_ = true;
  return step->commands;
}

// The project's modules are part of the snapshot, unless their top-level code depends on the
// request.
Status Process::load() {
  const Result<std::string> bytecode = bytecode_of(code_);
  if (!bytecode) return bytecode.failure();
  JSRuntime* runtime = arena_.new_runtime();
  context_ = runtime != nullptr ? JS_NewContext(runtime) : nullptr;
  if (context_ == nullptr) return Error{"there is not enough memory to run the project"};
  JS_SetRuntimeOpaque(runtime, this);
  JS_SetRuntimeInfo(runtime, "process");  // see quickjs.patch, change 10
  JS_SetMaxStackSize(runtime, process_stack_max);
  JS_SetInterruptHandler(runtime, interrupt, this);
  JS_SetHostPromiseRejectionTracker(runtime, keep_engine_error, nullptr);
  {
    const Owned global(context_, JS_GetGlobalObject(context_));
    JS_SetPropertyStr(context_, global.get(), "netsplitDigest",
                      JS_NewCFunction(context_, cached_digest, "netsplitDigest", 2));
  }
  begin_turn();
  const JSValue bundle =
      JS_ReadObject(context_, reinterpret_cast<const std::uint8_t*>(bytecode.value().data()),
                    bytecode.value().size(), JS_READ_OBJ_BYTECODE);
  entry_points_ = JS_IsException(bundle) != 0 ? bundle : JS_EvalFunction(context_, bundle);
  if (JS_IsException(entry_points_) != 0) return failure();
  const auto snapshot = [&] {
    JS_RunGC(runtime);
    JS_SetGCThreshold(runtime, arena_.bytes_used() + garbage_bytes_max);
    return arena_.snapshot();
  };
  std::string heap = snapshot();
  begin_turn();
  const bool has_begun = call("preload", {}).ok();
  run_promise_jobs();
  const Result<std::string> state = call("loading_state", {});
  const bool is_reusable = has_begun && state && state.value() == "reusable" &&
                           interrupts_ <= process_interrupts_max &&
                           quickjs_take_unsupported_power() == 0;
  initial_heap_ = is_reusable ? snapshot() : std::move(heap);
  return Done{};
}

void Process::begin_turn() {
  JS_UpdateStackTop(JS_GetRuntime(context_));
  quickjs_count_steps_anew(context_);
  quickjs_take_unsupported_power();
  interrupts_ = 0;
}

void Process::run_promise_jobs() {
  JSContext* job_context = nullptr;
  while (interrupts_ <= process_interrupts_max &&
         JS_ExecutePendingJob(JS_GetRuntime(context_), &job_context) != 0) {
  }
}

// `finish` returns nothing while it has callbacks to run after the promise jobs.
Result<std::string> Process::deliver(const std::string& event) {
  begin_turn();
  Result<std::string> commands = call("receive", event);
  while (!arena_.is_exhausted()) {
    run_promise_jobs();
    const bool is_endless = interrupts_ > process_interrupts_max;
    const char* limit = is_endless ? "steps" : quickjs_take_unsupported_power() != 0 ? "power" : "";
    if (is_endless) begin_turn();
    commands = call("finish", limit);
    if (commands ? !commands.value().empty() : interrupts_ <= process_interrupts_max) break;
  }
  return arena_.is_exhausted() ? failure() : commands;
}

Result<std::string> Process::call(const char* function, const std::string& argument) {
  const Owned callee(context_, JS_GetPropertyStr(context_, entry_points_, function));
  const Owned text(context_, JS_NewStringLen(context_, argument.data(), argument.size()));
  JSValueConst given = text.get();
  const Owned result(context_, callee.failed() || text.failed()
                                   ? JS_EXCEPTION
                                   : JS_Call(context_, callee.get(), JS_UNDEFINED, 1, &given));
  if (result.failed()) return failure();
  return string_of(context_, result.get());
}

Error Process::failure() {
  const Owned error(context_, JS_GetException(context_));
  if (arena_.is_exhausted()) {
    return Error{"the project needs more than " + std::to_string(Arena::bytes_max >> 20) +
                 " MiB of memory: look for an endless loop, or replace a large module"};
  }
  return Error{"the project cannot be run: " + string_of(context_, error.get())};
}

// Takes a key and a function that returns a string. A signature costs more than all else in a
// request, and each replay would compute it again.
JSValue Process::cached_digest(JSContext* context, JSValueConst, int, JSValueConst* given) {
  Process& self = *static_cast<Process*>(JS_GetRuntimeOpaque(JS_GetRuntime(context)));
  std::string key = string_of(context, given[0]);
  if (const auto known = self.digests_.find(key); known != self.digests_.end())
    return JS_NewStringLen(context, known->second.data(), known->second.size());
  const JSValue digest = JS_Call(context, given[1], JS_UNDEFINED, 0, nullptr);
  if (JS_IsException(digest) != 0) return digest;
  self.cached_bytes_ += key.size();
  self.digests_.emplace(std::move(key), string_of(context, digest));
  return digest;
}

int Process::interrupt(JSRuntime*, void* process) {
  return ++static_cast<Process*>(process)->interrupts_ > process_interrupts_max ? 1 : 0;
}

}  // namespace netsplit::script
