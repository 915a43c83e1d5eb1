#include "core/script/engine/endless_calls.h"

#include "core/script/script_types.h"
#include "core/search/check/call_numbers.h"

namespace netsplit::script {
namespace {

constexpr int open_recursive_calls_max = 100;
constexpr int instant_calls_max = 5'000;

}  // namespace

std::optional<Fault> EndlessCalls::before_handler(const WorldBase& world, NodeId node,
                                                  const Happening& happening) {
  running_.reset();
  if (std::exchange(instant_us_, world.now_us()) != world.now_us()) {
    frames_.clear();
    senders_.clear();
  }
  if (happening.kind != Happening::Kind::message) return std::nullopt;
  if (happening.from != node && world.links().link(happening.from, node).latency.base_us > 0)
    return std::nullopt;
  const check::CallRole role = check::call_role(world.types().message, happening.content);
  if (role == check::CallRole::none) return std::nullopt;
  const Event& message = *static_cast<const Event*>(happening.content);
  const std::size_t sender = sender_of({happening.from, node, message.content.bytes});
  if (role == check::CallRole::request) return enter(world, sender, {node, message.kind});
  CallFrame& ended = frames_[sender];
  if (std::exchange(ended.is_recursive, false)) --frames_[ended.root].open_recursive_calls;
  running_ = ended.caller;
  return std::nullopt;
}

void EndlessCalls::after_handler(const WorldBase& world, EventIndex handled) {
  if (!running_) return;
  const std::size_t sender = *running_;
  world.each_message([&](const WorldBase::MessageRecord& message, const void* content) {
    if (message.send_event > handled && message.due_us == instant_us_)
      senders_[{message.from, message.to, static_cast<const Event*>(content)->content.bytes}] =
          sender;
  });
}

// A message that no known frame has sent starts a new tree.
std::size_t EndlessCalls::sender_of(const MessageKey& message) {
  if (const auto known = senders_.extract(message)) return known.mapped();
  const std::size_t root = frames_.size();
  frames_.push_back({root, root});
  return root;
}

std::optional<Fault> EndlessCalls::enter(const WorldBase& world, std::size_t caller,
                                         Handler handler) {
  if (const auto known = endless_.find(handler); known != endless_.end()) return known->second;
  CallFrame frame{frames_[caller].root, caller, handler};
  for (std::size_t at = caller; at != frame.root && !frame.is_recursive; at = frames_[at].caller)
    frame.is_recursive = frames_[at].handler == handler;
  const auto fail = [&](const std::string& what) {
    const std::string name(world.types().message.schema->alternatives[handler.second]->name);
    return endless_[handler] =
               Fault{0, 0, "the call " + world.topology().name(handler.first) + "." + name + what};
  };
  CallFrame& root = frames_[frame.root];
  if (frame.is_recursive && ++root.open_recursive_calls > open_recursive_calls_max) {
    return fail(" keeps calling itself: more than " + std::to_string(open_recursive_calls_max) +
                " recursive calls are waiting, and no time has passed; end the recursion");
  }
  if (++root.calls > instant_calls_max) {
    return fail(" is repeated endlessly: no time has passed in " +
                std::to_string(instant_calls_max) +
                " calls; end the loop, or wait between the calls");
  }
  running_ = frames_.size();
  frames_.push_back(frame);
  return std::nullopt;
}

}  // namespace netsplit::script
