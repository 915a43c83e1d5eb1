// The sandbox's child process, and the frames that it exchanges with its parent.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "core/base/platform/platform.h"
#include "core/base/result.h"

namespace netsplit::script {

inline constexpr std::string_view sandbox_argument = "--script-sandbox";

// One end of the socket between parent and child.
class FrameSocket {
 public:
  // A callback asks the engine something during a call; an answer ends the call. A notice is a
  // callback that gets no answer, and may stay in a buffer until another kind of frame is sent.
  enum class Kind : char { call = 'c', callback = 'b', notice = 'n', answer = 'a' };
  struct Frame {
    Kind kind{};
    std::string bytes;
  };

  explicit FrameSocket(std::unique_ptr<platform::Connection> connection)
      : connection_(std::move(connection)) {}
  bool send(Kind kind, std::string_view bytes);
  // Nothing when the other end is gone, or announces an absurd length.
  std::optional<Frame> receive();

 private:
  bool fill(std::size_t bytes);
  std::unique_ptr<platform::Connection> connection_;
  std::string unsent_;
  std::string received_;
};

// Returns the parent's end. Destroying it ends the child.
// Errors: the child could not be started, or could not drop its rights.
Result<std::unique_ptr<FrameSocket>> start_confined_child();

}  // namespace netsplit::script
