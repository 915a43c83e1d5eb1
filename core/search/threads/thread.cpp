#include "core/search/threads/thread.h"

#include <utility>

#include "core/base/platform/platform.h"

namespace netsplit {

Thread::Thread(std::function<void()> work)
    : work_(std::move(work)), thread_(platform::start_thread(work_)) {}

void run_with_script_stack(const std::function<void()>& work) {
  if (!platform::has_small_main_stack() || !Thread(work).started()) work();
}

}  // namespace netsplit
