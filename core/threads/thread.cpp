#include "core/threads/thread.h"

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

}  // namespace netsplit
