// Detects calls that cause further calls forever while no simulated time passes. That can happen
// because a call to the caller's own node, or over a link without latency, takes no time. No
// timeout ends such a chain, and a recursive chain also makes every step slower than the last.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "core/script/declaration.h"
#include "core/sim/world_base.h"

namespace netsplit::script {

class EndlessCalls {
 public:
  // Requires: the node's handler is about to run. Returns an error if it must not.
  std::optional<Fault> before_handler(const WorldBase& world, NodeId node,
                                      const Happening& happening);
  // Records the calls and responses that this handler has sent.
  void after_handler(const WorldBase& world, EventIndex handled);

 private:
  using Handler = std::pair<NodeId, std::uint16_t>;  // a node and a kind of message
  using MessageKey = std::tuple<NodeId, NodeId, std::string>;
  // The calls of one instant form trees. A root stands for the code that made the first call.
  struct CallFrame {
    std::size_t root = 0;
    std::size_t caller = 0;  // a root is its own caller
    Handler handler{nobody, 0};
    bool is_recursive = false;  // a frame above it has the same handler
    // These two are counted in the root.
    int calls = 0;
    int open_recursive_calls = 0;
  };

  std::size_t sender_of(const MessageKey& message);
  std::optional<Fault> enter(const WorldBase& world, std::size_t caller, Handler handler);

  Time instant_us_ = 0;
  std::vector<CallFrame> frames_;
  std::map<MessageKey, std::size_t> senders_;  // of the messages in flight
  std::optional<std::size_t> running_;
  // These fail at once from now on, or every retry would build another chain.
  std::map<Handler, Fault> endless_;
};

}  // namespace netsplit::script
