// Lets several threads use one table of a pure function's results. A thread that misses a result
// computes the same result itself, so no search depends on timing.
#pragma once

#include <mutex>

namespace netsplit {

template <class Table>
class SharedCache {
 public:
  // Calls access(table) while no other thread does.
  template <class Access>
  auto use(Access access) {
    const std::lock_guard lock(mutex_);
    return access(table_);
  }

 private:
  std::mutex mutex_;
  Table table_;
};

}  // namespace netsplit
