#include "core/sim/traffic_generator.h"

#include <algorithm>

#include "core/base/assert.h"
#include "core/run/random_requests.h"
#include "core/sim/world_base.h"

namespace netsplit {
namespace {

constexpr std::uint32_t traffic_rng_stream = 11;

}  // namespace

void TrafficGenerator::apply_switch(const Input& input, const Setup& setup,
                                    const ProtocolInfo& protocol) {
  if (spec_ == nullptr) rng_ = Rng(setup.seed, traffic_rng_stream, 0);
  if (input.generated != nullptr) spec_ = input.generated;
  if (spec_ == nullptr) spec_ = share_spec({default_traffic(setup, protocol), {}});
  streams_.clear();
  const Rate rate = rate_of(input);
  if (!rate.is_on()) return;
  const std::vector<TrafficRequest>& requests = spec_->requests;
  std::int64_t total_weight = 0;
  for (const TrafficRequest& request : requests) total_weight += request.weight;
  const std::int64_t kinds = std::ssize(requests);
  for (std::size_t kind = 0; kind < requests.size(); ++kind) {
    const std::vector<NodeId> nodes = receivers_of(requests[kind], setup, protocol);
    const std::int64_t count = std::ssize(nodes);
    const Time interval_us = rate.interval_us() * total_weight * count / requests[kind].weight;
    // The first requests are spread evenly over one interval.
    std::int64_t place = static_cast<std::int64_t>(kind) + 1;
    for (const NodeId node : nodes) {
      const Time delay_us = interval_us / (count * kinds + 1) * place;
      streams_.push_back({kind, node, interval_us, input.at_us + delay_us});
      place += kinds;
    }
  }
}

std::size_t TrafficGenerator::next_stream(const WorldBase& world) const {
  std::size_t first = streams_.size();
  for (std::size_t i = 0; i < streams_.size(); ++i) {
    const Stream& stream = streams_[i];
    if (first < streams_.size() && streams_[first].due_us <= stream.due_us) continue;
    const bool is_up = world.node(stream.node).condition == Condition::up;
    if (is_up && !world.has_pending_operation(stream.node)) first = i;
  }
  return first;
}

Time TrafficGenerator::next_due_us(const WorldBase& world) const {
  const std::size_t next = next_stream(world);
  return next < streams_.size() ? std::max(streams_[next].due_us, world.now_us()) : never_us;
}

Input TrafficGenerator::take_next(const WorldBase& world, Time now_us) {
  const std::size_t next = next_stream(world);
  NETSPLIT_ASSERT(next < streams_.size());
  Stream& stream = streams_[next];
  stream.due_us = now_us + rng_.between(stream.interval_us * 3 / 4, stream.interval_us * 5 / 4);
  const TrafficRequest& request = spec_->requests[stream.request];
  const std::int64_t issued = issued_[request.request]++;
  Input input = on_nodes(Action::request, now_us, {stream.node});
  input.name = request.request;
  for (const RandomArgument& argument : request.arguments)
    input.arguments.emplace_back(argument.name, draw_argument(argument, issued, rng_));
  return input;
}

}  // namespace netsplit
