// equal() and hash(): what FIELDS gives a compiled type. Both go by a value's packed bytes.
#include "core/base/hash.h"
#include "core/script/interpreter/interpreter_machine.h"

namespace netsplit::script {
namespace {

// Sixteen bytes count as a step, or a loop over large values would hardly meet its limit.
bool pack_compared(JSContext* context, JSValueConst value, std::string& bytes) {
  Machine& machine = Machine::of(context);
  const PackedValues::KeepScope scope(machine.values(), PackedValues::Kept::nothing);
  if (!machine.values().write(value, Place{nullptr, "value", -1}, bytes)) return false;
  machine.accesses.note_compared(bytes);
  return quickjs_count_steps(context, bytes.size() / 16) == 0;
}

JSValue equal_values(JSContext* context, JSValueConst, int, JSValueConst* given, int) {
  std::string one;
  std::string other;
  if (!pack_compared(context, given[0], one) || !pack_compared(context, given[1], other))
    return JS_EXCEPTION;
  return JS_NewBool(context, one == other);
}

JSValue hash_value(JSContext* context, JSValueConst, int, JSValueConst* given, int) {
  std::string bytes;
  if (!pack_compared(context, given[0], bytes)) return JS_EXCEPTION;
  Hasher hasher;
  hasher.text(bytes);
  return JS_NewInt64(context, static_cast<std::int64_t>(hasher.digest() >> (64 - 53)));
}

}  // namespace

void add_comparisons(Machine& machine) {
  const Owned global = machine.own(JS_GetGlobalObject(machine.context()));
  machine.add_function(global.get(), "equal", 2, equal_values);
  machine.add_function(global.get(), "hash", 1, hash_value);
}

}  // namespace netsplit::script
