#include "core/script/interpreter/saving_differences.h"

#include <algorithm>
#include <vector>

#include "core/base/inspect.h"
#include "core/script/interpreter/interpreter_machine.h"

namespace netsplit::script {
namespace {

// The first two paths that lead from the node's fields to the object.
std::vector<std::string> paths_to(Machine& machine, JSValueConst self, JSValueConst object) {
  std::vector<std::string> paths;
  int objects_left = 5'000;
  const auto search = [&](const auto& again, JSValueConst at, const std::string& path,
                          int depth) -> void {
    each_part(machine, at, [&](const std::string& step, JSValueConst part) {
      if (!JS_IsObject(part) || paths.size() == 2 || --objects_left < 0) return;
      if (JS_VALUE_GET_PTR(part) == JS_VALUE_GET_PTR(object)) return paths.push_back(path + step);
      if (depth < packed_depth_max) again(again, part, path + step, depth + 1);
    });
  };
  search(search, self, machine.running_role->name, 0);
  return paths;
}

bool is_array_index(const std::string& key) {
  if (key.empty() || key[0] > '9') return false;
  const Result<std::int64_t> index = parse_integer(key, 0, std::int64_t{UINT32_MAX} - 1);
  return index && std::to_string(index.value()) == key;
}

// JavaScript itself sorts the keys that are array indexes.
std::vector<const FieldName*> ordered_names(Machine& machine, JSValueConst object) {
  struct Names {
    FieldNames& known;
    std::vector<const FieldName*> found;
  } names{machine.names(), {}};
  const auto visit = [](void* to, JSAtom atom, JSValueConst) {
    Names& in = *static_cast<Names*>(to);
    const FieldName* name = atom != JS_ATOM_NULL ? &in.known.of(atom) : nullptr;
    if (name != nullptr && !is_array_index(name->text)) in.found.push_back(name);
    return 0;
  };
  quickjs_each_field(machine.context(), object, visit, &names);
  return std::move(names.found);
}

// A collection with a key that cannot be saved has never been saved, and counts as sorted.
bool has_sorted_keys(Machine& machine, JSValueConst collection) {
  struct Keys {
    Machine& machine;
    std::vector<std::string> packed;
  } keys{machine, {}};
  const auto visit = [](void* to, JSValueConst key, JSValueConst) {
    Keys& in = *static_cast<Keys*>(to);
    if (JS_IsObject(key) && PackedValues::number_of(key) == nullptr) return 1;
    if (in.machine.values().write(key, {}, in.packed.emplace_back())) return 0;
    JS_FreeValue(in.machine.context(), JS_GetException(in.machine.context()));
    return 1;
  };
  return quickjs_each_entry(collection, visit, &keys) != 0 ||
         std::is_sorted(keys.packed.begin(), keys.packed.end(), key_before);
}

// "A and B", if the node holds the object twice, or did so when the handler began.
std::string places_of_shared(Machine& machine, JSValueConst self, JSValueConst object) {
  if (!machine.values().has_read_shared_object()) return {};
  const std::vector<std::string> paths = paths_to(machine, self, object);
  if (paths.size() == 2) return paths[0] + " and " + paths[1];
  const bool was_shared = paths.size() == 1 && machine.values().was_read_twice(object);
  return was_shared ? paths[0] + " and a value in another field" : std::string();
}

bool is_in_saved_order(Machine& machine, JSValueConst collection) {
  if (quickjs_kind(collection) != QUICKJS_OBJECT) return has_sorted_keys(machine, collection);
  const std::vector<const FieldName*> names = ordered_names(machine, collection);
  return std::is_sorted(names.begin(), names.end(), is_saved_before);
}

}  // namespace

// For a handler, a frozen collection is a constant, which is never saved.
bool has_insertion_order(Machine& machine, JSValueConst collection) {
  const QuickjsKind kind = quickjs_kind(collection);
  if (kind != QUICKJS_OBJECT && kind != QUICKJS_MAP && kind != QUICKJS_SET) return false;
  if (machine.handler != nullptr && JS_IsExtensible(machine.context(), collection) != 1)
    return false;
  return (kind == QUICKJS_OBJECT ? ordered_names(machine, collection).size()
                                 : quickjs_entries(collection)) > 1;
}

std::string order_warning(Machine& machine, JSValueConst self, JSValueConst iterated) {
  if (is_in_saved_order(machine, iterated)) return {};
  std::vector<std::string> paths;
  if (machine.handler != nullptr) paths = paths_to(machine, self, iterated);
  return "this depends on the order of " + (paths.empty() ? "these keys" : paths.front()) +
         ". Node.js and verify keep the order of insertion, but this run sorts the keys in states "
         "and messages: keep the keys in an array, or sort them here";
}

std::string sharing_warning(Machine& machine, JSValueConst self, JSValueConst written) {
  const std::string places = places_of_shared(machine, self, written);
  if (places.empty()) return {};
  return places +
         " are one object in Node.js, but became two copies when they were saved, and this changes "
         "only one: store it once and keep its index or key, or copy it with { ...value }";
}

std::string identity_warning(Machine& machine, JSValueConst self, JSValueConst compared) {
  if (PackedValues::number_of(compared) != nullptr ||
      machine.values().constants().number_of(compared))
    return {};
  const std::string places = places_of_shared(machine, self, compared);
  if (places.empty()) return {};
  return "this compares objects by identity, but " + places +
         " became two copies when they were saved: compare their ids, or use equal(a, b)";
}

std::string constant_warning(Machine& machine, JSValueConst self, JSValueConst written) {
  if (!machine.values().is_copy_of_constant(written)) return {};
  const std::vector<std::string> paths = paths_to(machine, self, written);
  return paths.empty() ? std::string() : paths.front() + changed_constant_words;
}

}  // namespace netsplit::script
