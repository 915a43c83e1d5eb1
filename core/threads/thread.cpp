#include "core/threads/thread.h"

#include <sys/resource.h>
#include <cstddef>
#include <utility>

namespace netsplit {
namespace {

// The main thread has this size by default on Linux and macOS.
constexpr std::size_t thread_stack_bytes = std::size_t{8} << 20;

void* run_thread(void* work) {
  (*static_cast<std::function<void()>*>(work))();
  return nullptr;
}

}  // namespace

Thread::Thread(std::function<void()> work) : work_(std::move(work)) {
  pthread_attr_t attributes;
  if (pthread_attr_init(&attributes) != 0) return;
  started_ = pthread_attr_setstacksize(&attributes, thread_stack_bytes) == 0 &&
             pthread_create(&handle_, &attributes, run_thread, &work_) == 0;
  pthread_attr_destroy(&attributes);
}

Thread::~Thread() {
  if (started_) pthread_join(handle_, nullptr);
}

void run_with_script_stack(const std::function<void()>& work) {
  rlimit limit{};
  const bool is_small =
      getrlimit(RLIMIT_STACK, &limit) == 0 && limit.rlim_cur < thread_stack_bytes / 2;
  if (!is_small || !Thread(work).started()) work();
}

}  // namespace netsplit
