// A value of the script that is freed with its owner.
#pragma once

#include <quickjs.h>

#include <utility>

namespace netsplit::script {

class Owned {
 public:
  Owned() = default;
  Owned(JSContext* context, JSValue value) : context_(context), value_(value) {}
  Owned(Owned&& other) noexcept : context_(other.context_), value_(other.release()) {}
  Owned& operator=(Owned&& other) noexcept {
    std::swap(context_, other.context_);
    std::swap(value_, other.value_);
    return *this;
  }
  ~Owned() {
    if (context_ != nullptr) JS_FreeValue(context_, value_);
  }
  JSValueConst get() const { return value_; }
  JSValue release() { return std::exchange(value_, JS_UNDEFINED); }
  bool failed() const { return JS_IsException(value_); }
  bool exists() const { return !JS_IsUndefined(value_) && !JS_IsNull(value_); }

 private:
  JSContext* context_ = nullptr;
  JSValue value_ = JS_UNDEFINED;
};

}  // namespace netsplit::script
