#include "core/script/interpreter/object_layouts.h"

#include <algorithm>

#include "core/script/interpreter/quickjs_inside.h"

namespace netsplit::script {
namespace {

constexpr std::size_t layouts_max = 1'000;
constexpr std::size_t longer_max = 32;  // they are searched one by one
constexpr std::size_t layout_name_max = 100;

}  // namespace

ObjectLayouts::~ObjectLayouts() {
  for (const Layout& layout : all_) {
    JS_FreeValue(context_, layout.model);
    if (!layout.names.empty()) JS_FreeAtom(context_, layout.names.back());
  }
}

ObjectLayouts::Layout& ObjectLayouts::empty(JSValueConst prototype, int flags) {
  for (Layout* one : empty_)
    if (JS_VALUE_GET_PTR(one->prototype) == JS_VALUE_GET_PTR(prototype) && one->flags == flags)
      return *one;
  all_.push_back({prototype, flags, {}, {}, {}, JS_UNDEFINED});
  return *empty_.emplace_back(&all_.back());
}

ObjectLayouts::Layout* ObjectLayouts::with(Layout& layout, std::string_view name) {
  for (Layout* one : layout.longer)
    if (one->last_name == name) return one;
  if (all_.size() >= layouts_max || layout.longer.size() == longer_max ||
      layout.names.size() == fields_max || name.size() > layout_name_max)
    return nullptr;
  const JSAtom atom = names_.atom(name);
  if (atom == JS_ATOM_NULL || std::count(layout.names.begin(), layout.names.end(), atom) != 0)
    return nullptr;
  all_.push_back(
      {layout.prototype, layout.flags, layout.names, std::string(name), {}, JS_UNDEFINED});
  all_.back().names.push_back(JS_DupAtom(context_, atom));
  return layout.longer.emplace_back(&all_.back());
}

JSValue ObjectLayouts::make(Layout& layout, const JSValue* values) {
  if (JS_IsUndefined(layout.model)) {
    const JSValue model = JS_NewObjectProto(context_, layout.prototype);
    const auto define = [&](JSAtom name) {
      const int flags = flags_of_field(names_.of(name).text, layout.flags);
      return JS_DefinePropertyValue(context_, model, name, JS_NULL, flags) >= 0;
    };
    if (JS_IsException(model) || !std::all_of(layout.names.begin(), layout.names.end(), define)) {
      JS_FreeValue(context_, model);
      for (std::size_t i = 0; i < layout.names.size(); ++i) JS_FreeValue(context_, values[i]);
      return JS_EXCEPTION;
    }
    layout.model = model;
  }
  return quickjs_new_like(context_, layout.model, values);
}

}  // namespace netsplit::script
