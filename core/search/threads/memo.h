// A cache for a pure function, which any thread may call.
#pragma once

#include <map>
#include <mutex>

namespace netsplit {

// The result for a key is the same whichever thread computes it first, so no run depends on timing.
template <class Key, class Value>
class Memo {
 public:
  // The reference stays valid as long as the memo does.
  template <class Compute>
  const Value& get(const Key& key, Compute compute) {
    const std::lock_guard lock(mutex_);
    const auto known = values_.find(key);
    return (known != values_.end() ? known : values_.emplace(key, compute()).first)->second;
  }

 private:
  std::mutex mutex_;
  std::map<Key, Value> values_;
};

}  // namespace netsplit
