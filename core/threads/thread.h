// A thread whose stack is large enough to run scripts.
//
// std::thread cannot set a stack size. The default is 512 KiB on macOS and 128 KiB with musl, but
// the interpreter lets a script use 1 MiB before it reports a stack overflow.
#pragma once

#include <pthread.h>

#include <functional>

namespace netsplit {

class Thread {
 public:
  explicit Thread(std::function<void()> work);
  Thread(const Thread&) = delete;
  Thread& operator=(const Thread&) = delete;
  // Waits until the work has finished.
  ~Thread();

  // False if the system refused to start a thread, as WebAssembly always does.
  bool started() const { return started_; }

 private:
  std::function<void()> work_;
  pthread_t handle_{};
  bool started_ = false;
};

// Does the work on the main thread, or on a Thread if the main thread's stack is too small.
void run_with_script_stack(const std::function<void()>& work);

}  // namespace netsplit
