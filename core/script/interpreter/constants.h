// The data that exists when a script's top-level code has run, such as `State.OPEN`.
//
// A plain object of this kind that a node stores is saved with its number, in a hidden field. It is
// restored as a copy that is identical to the constant (quickjs_set_identity). The constant itself
// would not do, because it is frozen, and a script may change a field that began as a constant.
#pragma once

#include <quickjs.h>

#include <cstdint>
#include <optional>
#include <string_view>
#include <unordered_map>

#include "core/script/interpreter/quickjs_inside.h"
#include "core/script/interpreter/quickjs_snapshot.h"

namespace netsplit::script {

inline constexpr std::string_view constant_field = "_#constant";

class Constants {
 public:
  explicit Constants(JSContext* context) : context_(context) {}
  ~Constants() { JS_FreeValue(context_, all_); }
  Constants(const Constants&) = delete;
  Constants& operator=(const Constants&) = delete;

  // Returns false with an exception.
  bool collect() {
    all_ = quickjs_global_data(context_);
    if (JS_IsException(all_)) return false;
    for (std::uint32_t i = 0; i < quickjs_length(all_); ++i)
      numbers_.emplace(JS_VALUE_GET_PTR(quickjs_element(all_, i)), i);
    return true;
  }

  JSValueConst all() const { return all_; }

  // The number of the constant that the object is, or is identical to.
  std::optional<std::uint32_t> number_of(JSValueConst object) const {
    const auto found = numbers_.find(JS_VALUE_GET_PTR(quickjs_identity(object)));
    if (found == numbers_.end()) return std::nullopt;
    return found->second;
  }

  // Undefined if there is no such constant.
  JSValueConst at(std::int64_t number) const {
    if (number < 0 || number >= static_cast<std::int64_t>(numbers_.size())) return JS_UNDEFINED;
    return quickjs_element(all_, static_cast<std::uint32_t>(number));
  }

 private:
  JSContext* context_;
  JSValue all_ = JS_UNDEFINED;
  std::unordered_map<const void*, std::uint32_t> numbers_;
};

}  // namespace netsplit::script
