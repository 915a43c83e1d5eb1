#include "core/script/sandbox/child_process.h"

#include <cstddef>
#include <cstdint>
#include <cstring>

namespace netsplit::script {
namespace {

constexpr std::size_t frame_head_bytes = 5;  // the kind and the length
constexpr std::uint32_t frame_bytes_max = 1U << 30;
constexpr std::size_t unsent_bytes_max = 16 << 10;

}  // namespace

bool FrameSocket::send(Kind kind, std::string_view bytes) {
  std::string head(frame_head_bytes, static_cast<char>(kind));
  const auto length = static_cast<std::uint32_t>(bytes.size());
  std::memcpy(head.data() + 1, &length, sizeof length);
  unsent_.append(head).append(bytes);
  if (kind == Kind::notice && unsent_.size() < unsent_bytes_max) return true;
  const bool is_sent = connection_->send(unsent_);
  unsent_.clear();
  return is_sent;
}

bool FrameSocket::fill(std::size_t bytes) {
  while (received_.size() < bytes) {
    if (!connection_->receive_more(received_)) return false;
  }
  return true;
}

std::optional<FrameSocket::Frame> FrameSocket::receive() {
  if (!fill(frame_head_bytes)) return std::nullopt;
  std::uint32_t length = 0;
  std::memcpy(&length, received_.data() + 1, sizeof length);
  if (length > frame_bytes_max || !fill(frame_head_bytes + length)) return std::nullopt;
  Frame frame{static_cast<Kind>(received_[0]), received_.substr(frame_head_bytes, length)};
  received_.erase(0, frame_head_bytes + length);
  return frame;
}

Result<std::unique_ptr<FrameSocket>> start_confined_child() {
  auto connection = platform::start_sandbox_child(sandbox_argument);
  if (!connection) return connection.failure();
  auto child = std::make_unique<FrameSocket>(std::move(connection).value());
  const auto greeting = child->receive();  // empty once the rights are dropped
  if (!greeting) return Error{"the child process ended at once"};
  if (!greeting->bytes.empty()) return Error{greeting->bytes};
  return child;
}

}  // namespace netsplit::script
