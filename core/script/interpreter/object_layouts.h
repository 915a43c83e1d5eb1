// Objects with the same prototype and fields, made in one go. Field by field QuickJS would look up
// each name, and grow and find the object's layout anew, whenever a state is built.
#pragma once

#include <quickjs.h>

#include <algorithm>
#include <deque>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/call_fields.h"
#include "core/script/interpreter/interpreter_names.h"

namespace netsplit::script {

// The fields that the runtime adds to a node's state are not enumerable.
inline int flags_of_field(std::string_view name, int flags) {
  const bool is_hidden =
      std::count(call_fields::of_node.begin(), call_fields::of_node.end(), name) != 0;
  return is_hidden ? flags & ~JS_PROP_ENUMERABLE : flags;
}

class ObjectLayouts {
 public:
  static constexpr std::size_t fields_max = 24;

  // A prototype and the first so many fields.
  struct Layout {
    JSValueConst prototype = JS_UNDEFINED;
    int flags = 0;  // of each field
    std::vector<JSAtom> names;
    std::string last_name;  // as it is packed
    std::vector<Layout*> longer;
    JSValue model = JS_UNDEFINED;  // once one was made
  };

  ObjectLayouts(JSContext* context, FieldNames& names) : context_(context), names_(names) {}
  ~ObjectLayouts();
  ObjectLayouts(const ObjectLayouts&) = delete;

  // Without fields. Requires: the prototype lives as long as objects are made of it.
  Layout& empty(JSValueConst prototype, int flags);
  // With one more. Null where layouts grow too many, as of an object that is used as a map.
  Layout* with(Layout& layout, std::string_view name);
  // Takes the values, one for each field.
  JSValue make(Layout& layout, const JSValue* values);

 private:
  JSContext* context_;
  FieldNames& names_;
  std::deque<Layout> all_;
  std::vector<Layout*> empty_;
};

}  // namespace netsplit::script
