// A thread whose stack is large enough to run scripts. std::thread cannot set a stack size.
#pragma once

#include <functional>
#include <memory>

namespace netsplit {

class Thread {
 public:
  explicit Thread(std::function<void()> work);
  Thread(const Thread&) = delete;
  Thread& operator=(const Thread&) = delete;
  // Waits until the work has finished.
  ~Thread() = default;

  // False if the system refused to start a thread, as WebAssembly always does.
  bool started() const { return thread_ != nullptr; }

 private:
  std::function<void()> work_;
  std::shared_ptr<void> thread_;
};

// Does the work on the main thread, or on a Thread if the main thread's stack is too small.
void run_with_script_stack(const std::function<void()>& work);

}  // namespace netsplit
