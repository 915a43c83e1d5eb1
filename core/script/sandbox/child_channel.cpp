#include "core/script/sandbox/child_channel.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <set>
#include <utility>

#include "core/script/sandbox/call_cache.h"
#include "core/script/wire/interpreter_service.h"
#include "core/script/wire/wire.h"

namespace netsplit::script {
namespace {

using FrameKind = FrameSocket::Kind;
using wire::S;

constexpr std::size_t recorded_bytes_max = 64 << 10;  // a larger call is not cached
constexpr std::size_t setup_reads_max = 32;
constexpr std::size_t setup_read_bytes_max = 256;

template <auto... methods>
bool is_one_of(std::string_view callback) {
  ByteReader in(callback);
  const auto number = wire::take<std::size_t>(in);
  return in.ok() && ((number == wire::Callbacks::number<methods>()) || ...);
}

// The engine does not track these reads, so the parent may make them speculatively.
bool is_setup_read(std::string_view callback) {
  return is_one_of<&S::name, &S::node_count, &S::first_of, &S::nodes_of, &S::params, &S::self,
                   &S::is_model_state>(callback);
}

// The result of a read is constant during a call, whatever effects the call has.
bool is_read(std::string_view callback) {
  return is_setup_read(callback) || is_one_of<&S::state, &S::condition, &S::now_us, &S::history,
                                              &S::facts, &S::contradiction, &S::messages>(callback);
}

bool is_effect(std::string_view callback) {
  return is_one_of<&S::send, &S::set_timer, &S::cancel_timer, &S::work, &S::sync, &S::complete,
                   &S::took_effect, &S::establish, &S::print, &S::warn, &S::refute_warning,
                   &S::observe>(callback);
}

// What the child did during one call.
struct Transcript {
  std::vector<EngineRead> reads;
  CallOutcome outcome;
  std::size_t bytes = 0;
  bool is_repeatable = true;

  void add(std::string callback, std::string result) {
    bytes += sizeof(EngineRead) + callback.size() + result.size();
    if (bytes > recorded_bytes_max) return;
    if (is_read(callback)) {
      reads.push_back({std::move(callback), std::move(result)});
    } else if (is_effect(callback)) {
      outcome.effects.push_back(std::move(callback));
    } else {
      is_repeatable = false;  // a random choice, a clock or a new operation
    }
  }
};

class ChildChannel {
 public:
  explicit ChildChannel(std::unique_ptr<FrameSocket> child) : child_(std::move(child)) {}

  std::string answer(std::string_view call) {
    using wire::Call;
    ByteReader in(call);
    const auto kind = wire::take<Call>(in);
    const bool is_frequent = kind == Call::handle || kind == Call::judge ||
                             kind == Call::read_meter || kind == Call::stopwatch_runs;
    if (!is_frequent) return call_child(call, {}).outcome.answer;

    std::vector<EngineRead> prefetched;
    if (const CallOutcome* cached = cache_.find(call, answer_interpreter, prefetched)) {
      for (const std::string& effect : cached->effects) answer_interpreter(effect);
      return cached->answer;
    }
    // The kind of call and the number of nodes decide whether a read is valid.
    const std::string node_count =
        answer_interpreter(wire::bytes(wire::Callbacks::number<&S::node_count>()));
    std::set<std::string>& likely = setup_reads_[{kind, node_count}];
    for (const std::string& read : likely) prefetched.push_back({read, answer_interpreter(read)});

    Transcript transcript = call_child(call, prefetched);
    for (const auto& [read, result] : transcript.reads) {
      const bool is_small = read.size() + result.size() <= setup_read_bytes_max;
      if (is_small && likely.size() < setup_reads_max && is_setup_read(read)) likely.insert(read);
    }
    std::string answer = transcript.outcome.answer;
    const bool has_run = answer.starts_with(wire::bytes(true));
    const bool fits = call.size() + transcript.bytes + answer.size() <= recorded_bytes_max;
    if (has_run && fits && transcript.is_repeatable)
      cache_.add(call, transcript.reads, std::move(transcript.outcome));
    return answer;
  }

 private:
  // The answer is empty if the child is gone.
  Transcript call_child(std::string_view call, const std::vector<EngineRead>& prefetched) {
    if (child_ == nullptr) {
      Result<std::unique_ptr<FrameSocket>> started = start_confined_child();
      if (!started) return {};
      child_ = std::move(started).value();
    }
    Transcript transcript;
    bool connected = child_->send(FrameKind::call, wire::bytes(prefetched, call));
    while (connected) {
      std::optional<FrameSocket::Frame> frame = child_->receive();
      if (!frame) break;
      if (frame->kind == FrameKind::answer) {
        transcript.outcome.answer = std::move(frame->bytes);
        return transcript;
      }
      std::string result = answer_interpreter(frame->bytes);
      if (frame->kind != FrameKind::notice) connected = child_->send(FrameKind::answer, result);
      transcript.add(std::move(frame->bytes), std::move(result));
    }
    child_.reset();
    return {};
  }

  std::unique_ptr<FrameSocket> child_;
  CallCache cache_;
  std::map<std::pair<wire::Call, std::string>, std::set<std::string>> setup_reads_;
};

std::string call_parent(FrameSocket& parent, const std::vector<EngineRead>& prefetched,
                        std::string_view callback) {
  const auto known = std::find_if(prefetched.begin(), prefetched.end(),
                                  [&](const auto& read) { return read.callback == callback; });
  const bool is_known = known != prefetched.end();
  // The child also reports a prefetched read, because the parent's cache needs every read.
  const bool waits = !is_known && !is_effect(callback);
  if (!parent.send(waits ? FrameKind::callback : FrameKind::notice, callback)) std::_Exit(0);
  if (!waits) return is_known ? known->result : std::string();
  std::optional<FrameSocket::Frame> result = parent.receive();
  if (!result) std::_Exit(0);
  return std::move(result->bytes);
}

}  // namespace

Channel channel_to(std::unique_ptr<FrameSocket> child) {
  return [channel = std::make_shared<ChildChannel>(std::move(child))](std::string_view call) {
    return channel->answer(call);
  };
}

void serve_parent(FrameSocket& parent) {
  std::vector<EngineRead> prefetched;
  InterpreterService service(
      [&](std::string_view callback) { return call_parent(parent, prefetched, callback); });
  while (const std::optional<FrameSocket::Frame> frame = parent.receive()) {
    ByteReader in(frame->bytes);
    wire::get(in, prefetched);
    if (!parent.send(FrameKind::answer, service.answer(in.text()))) return;
  }
}

}  // namespace netsplit::script
