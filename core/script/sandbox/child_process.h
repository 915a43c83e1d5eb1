// The operating system's part of the sandbox: starting the child, framing calls, dropping rights.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/result.h"

namespace netsplit::script {

inline constexpr std::string_view sandbox_argument = "--script-sandbox";

// One end of the socket between parent and child.
class FrameSocket {
 public:
  // A callback asks the engine something during a call; an answer ends the call.
  enum class Kind : char { call = 'c', callback = 'b', answer = 'a' };
  struct Frame {
    Kind kind{};
    std::string bytes;
  };

  explicit FrameSocket(int descriptor) : descriptor_(descriptor) {}
  bool send(Kind kind, std::string_view bytes) const;
  // Nothing when the other end is gone, or announces an absurd length.
  std::optional<Frame> receive();

 protected:
  int descriptor_;

 private:
  bool fill(std::size_t bytes);
  std::string received_;
};

// The parent's end. Destroying it ends the child.
class ChildProcess : public FrameSocket {
 public:
  // Errors: the child could not be started, or could not drop its rights.
  static Result<std::unique_ptr<ChildProcess>> start();
  ~ChildProcess();
  ChildProcess(const ChildProcess&) = delete;
  ChildProcess& operator=(const ChildProcess&) = delete;

 private:
  ChildProcess(int descriptor, int process) : FrameSocket(descriptor), process_(process) {}
  int process_;
};

// The child's end, which is its standard input.
inline constexpr int child_descriptor = 0;

// Closes every other descriptor and forbids, for good, all system calls but those for memory and
// for that socket. Errors: why this system cannot do so.
Status drop_rights();

}  // namespace netsplit::script
