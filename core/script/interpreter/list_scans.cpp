#include "core/script/interpreter/list_scans.h"

#include <bit>
#include <cstdint>
#include <list>
#include <optional>
#include <string_view>
#include <utility>

#include "core/base/hash.h"
#include "core/script/interpreter/interpreter_machine.h"

namespace netsplit::script {
namespace {

// Returns nothing, with an exception, unless the value is an array within the limit on steps.
std::optional<std::uint32_t> scanned_length(JSContext* context, JSValueConst list) {
  if (quickjs_kind(list) != QUICKJS_ARRAY) {
    throw_text(context, "expected an array");
    return std::nullopt;
  }
  const std::uint32_t length = quickjs_length(list);
  if (quickjs_count_steps(context, length / 8) != 0) return std::nullopt;
  return length;
}

// Returns the longest scan that this list continues, or else a new one.
ListScan& scan_of(Machine& machine, JSValueConst list, JSValueConst action, ListScan& unsaved) {
  constexpr std::size_t scans_max = 8;
  constexpr std::uint32_t length_max = 1 << 17;  // the saved values count as the script's memory
  const std::uint32_t length = quickjs_length(list);
  if (length < CollectionCache::entries_min || length > length_max || !machine.caches_collections())
    return unsaved;
  std::list<ListScan>& scans = machine.list_scans;  // the most recently used scan comes last
  auto best = scans.end();
  for (auto scan = scans.begin(); scan != scans.end(); ++scan) {
    if ((best == scans.end() || scan->length() > best->length()) &&
        JS_StrictEq(machine.context(), scan->action.get(), action) != 0 &&
        quickjs_starts_with(list, scan->scanned.get()) != 0)
      best = scan;
  }
  if (best != scans.end()) {
    scans.splice(scans.end(), scans, best);
    return *best;
  }
  Owned scanned = machine.own(JS_NewArray(machine.context()));
  if (scanned.failed()) return unsaved;
  if (scans.size() == scans_max) scans.pop_front();
  ListScan& scan = scans.emplace_back();
  scan.scanned = std::move(scanned);
  scan.action = machine.own(JS_DupValue(machine.context(), action));
  return scan;
}

// Returns false with an exception.
bool append(JSContext* context, const Owned& array, JSValueConst value) {
  return !array.exists() || quickjs_append(context, array.get(), JS_DupValue(context, value)) >= 0;
}

JSValue ids_of_action(JSContext* context, JSValueConst, int, JSValueConst* given, int) {
  Machine& machine = Machine::of(context);
  const JSValueConst effects = given[0];
  const JSValueConst action = given[1];
  const std::optional<std::uint32_t> length = scanned_length(context, effects);
  if (!length) return JS_EXCEPTION;
  // The effects that a property sees are frozen, so the same object always has the same fields.
  const bool can_save =
      machine.view != nullptr && JS_IsExtensible(context, effects) == 0 && JS_IsString(action) != 0;
  ListScan unsaved;
  ListScan& scan = can_save ? scan_of(machine, effects, action, unsaved) : unsaved;
  if (!scan.ids.exists()) scan.ids = machine.own(JS_NewArray(context));
  const JSAtom action_field = JS_NewAtom(context, "action");
  const JSAtom id_field = JS_NewAtom(context, "id");
  bool ok = !scan.ids.failed();
  for (std::uint32_t i = scan.length(); ok && i < *length; ++i) {
    const JSValueConst effect = quickjs_element(effects, i);
    ok = append(context, scan.scanned, effect);
    if (JS_IsObject(effect) == 0 ||
        JS_StrictEq(context, quickjs_own(effect, action_field), action) == 0)
      continue;
    const JSValueConst id = quickjs_own(effect, id_field);
    if (JS_IsObject(id) != 0) *quickjs_untouched(effects) = 0;
    ok = ok && append(context, scan.ids, id);
  }
  JS_FreeAtom(context, action_field);
  JS_FreeAtom(context, id_field);
  if (ok)
    return &scan == &unsaved ? scan.ids.release() : quickjs_copy_array(context, scan.ids.get());
  machine.list_scans.clear();
  return JS_EXCEPTION;
}

// Returns nothing unless the value is a number or a string.
std::optional<std::uint64_t> hash_of_primitive(JSContext* context, JSValueConst value) {
  if (double number = 0; JS_IsNumber(value) != 0 && JS_ToFloat64(context, &number, value) == 0) {
    number += 0.0;  // turns -0 into 0
    return mix64(std::bit_cast<std::uint64_t>(number));
  }
  std::size_t size = 0;
  const char* text = JS_IsString(value) != 0 ? JS_ToCStringLen(context, &size, value) : nullptr;
  if (text == nullptr) return std::nullopt;
  Hasher hasher;
  hasher.text({text, size});
  JS_FreeCString(context, text);
  return hasher.digest();
}

JSValue first_not_once(JSContext* context, JSValueConst, int, JSValueConst* given, int) {
  for (const JSValueConst list : {given[0], given[1]})
    if (quickjs_kind(list) == QUICKJS_PROXY) return JS_UNDEFINED;
  const std::optional<std::uint32_t> wanted = scanned_length(context, given[0]);
  const std::optional<std::uint32_t> length = wanted ? scanned_length(context, given[1]) : wanted;
  if (!length) return JS_EXCEPTION;
  ListScan unsaved;
  ListScan& scan = scan_of(Machine::of(context), given[1], JS_UNDEFINED, unsaved);
  for (std::uint32_t i = scan.length(); i < *length; ++i) {
    const JSValueConst value = quickjs_element(given[1], i);
    const auto hash = hash_of_primitive(context, value);
    if (!hash) return JS_UNDEFINED;
    if (!append(context, scan.scanned, value)) return JS_EXCEPTION;
    ++scan.counts[*hash];
  }
  const bool is_one_list = JS_VALUE_GET_PTR(given[0]) == JS_VALUE_GET_PTR(given[1]);
  if (is_one_list && scan.counts.size() == *length) return JS_NewInt32(context, -1);
  for (std::uint32_t i = 0; i < *wanted; ++i) {
    const auto hash = hash_of_primitive(context, quickjs_element(given[0], i));
    if (!hash) return JS_UNDEFINED;
    const auto count = scan.counts.find(*hash);
    if (count == scan.counts.end() || count->second != 1) return JS_NewInt64(context, i);
  }
  return JS_NewInt32(context, -1);
}

}  // namespace

std::uint32_t ListScan::length() const {
  return scanned.exists() ? quickjs_length(scanned.get()) : 0;
}

void add_list_scans(Machine& machine, JSValueConst host) {
  machine.add_function(host, "idsOfAction", 2, ids_of_action);
  machine.add_function(host, "firstNotOnce", 2, first_not_once);
}

}  // namespace netsplit::script
