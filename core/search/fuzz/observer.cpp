#include "core/search/fuzz/observer.h"

#include "core/base/hash.h"
#include "core/sim/world_base.h"

namespace netsplit::fuzz {
namespace {

// In larger systems, nodes are not compared in pairs.
constexpr std::size_t paired_nodes_max = 16;
constexpr std::int64_t skew_min_ppm = 250'000;

}  // namespace

std::size_t handler_count(const ProtocolInfo& protocol) {
  return protocol.messages.size() + protocol.timers.size() + protocol.requests.size();
}

Observer::Observer(const Session& session)
    : session_(session),
      world_(session.current_world()),
      nodes_(static_cast<std::size_t>(session.node_count())),
      messages_sent_(world_.counters().sent),
      handlers_run_(handler_count(session.protocol())) {
  for (NodeSummary& summary : nodes_) {
    const NodeId node{static_cast<std::int32_t>(conditions_.size())};
    summarize(world_, node, summary);
    conditions_.push_back(world_.node(node).condition);
  }
}

std::optional<Trigger> Observer::observe() {
  const WorldBase::Changes& changes = world_.changes();
  const std::size_t known_states = states_.size();
  Trigger trigger;
  trigger.messages_sent = world_.counters().sent - messages_sent_;
  messages_sent_ = world_.counters().sent;
  for (const NodeId node : changes.nodes) {
    const NodeSummary& before = update(node);
    const NodeSummary& after = nodes_[static_cast<std::size_t>(node.value)];
    trigger.node = node;
    trigger.changed_mode = before.mode != after.mode;
    trigger.wrote_disk = before.disk != after.disk;
  }
  if (changes.everything) {
    for (NodeId node{0}; node.value < session_.node_count(); ++node.value) {
      if (conditions_[static_cast<std::size_t>(node.value)] != world_.node(node).condition)
        update(node);
    }
  }
  if (trigger.node == nobody) return std::nullopt;
  note_handler();
  const WorldBase::Handled handled = world_.last_handled();
  // A restart always changes the mode; rules for it would mostly keep nodes down.
  if (handled.kind == Happening::Kind::restart) trigger.changed_mode = false;
  Hasher hasher;
  hasher.integer(nodes_[static_cast<std::size_t>(trigger.node.value)].mode);
  hasher.integer(std::uint64_t{handled.label} << 8 | static_cast<std::uint64_t>(handled.kind) << 3 |
                 (trigger.changed_mode ? 4u : 0u) | (trigger.wrote_disk ? 2u : 0u) |
                 (trigger.messages_sent > 0 ? 1u : 0u));
  trigger.trigger_class = hasher.digest();
  reach(Scope::node, trigger.trigger_class);
  trigger.is_novel = states_.size() > known_states;
  return trigger;
}

const NodeSummary& Observer::update(NodeId node) {
  NodeSummary& summary = nodes_[static_cast<std::size_t>(node.value)];
  std::swap(summary, previous_);
  summarize(world_, node, summary);
  conditions_[static_cast<std::size_t>(node.value)] = world_.node(node).condition;
  if (summary == previous_) return previous_;
  // A skewed clock shows no effect for a long time, so the skew itself counts as progress.
  const std::int64_t drift_ppm = world_.clock_spec(node).drift_ppm;
  const std::uint64_t skew = drift_ppm > skew_min_ppm ? 1 : drift_ppm < -skew_min_ppm ? 2 : 0;
  reach(Scope::node, mix64(summary.shape + skew) + pair_state(summary, previous_));
  if (nodes_.size() > paired_nodes_max) return previous_;
  std::uint64_t cluster = 0;  // a sum, so that the order of the nodes does not matter
  for (const NodeSummary& other : nodes_) {
    if (&other == &summary) continue;
    const std::uint64_t pair = pair_state(summary, other);
    reach(Scope::pair, pair);
    cluster += mix64(other.role == summary.role ? pair + other.shape : other.mode);
  }
  reach(Scope::cluster, cluster);
  return previous_;
}

void Observer::reach(Scope scope, std::uint64_t hash) {
  if (seen_.find(hash) != nullptr) return;
  seen_.add(hash, true);
  states_.push_back({hash, scope});
}

void Observer::note_handler() {
  const ProtocolInfo& protocol = session_.protocol();
  const WorldBase::Handled handled = world_.last_handled();
  std::size_t number = handled.label;
  switch (handled.kind) {
    case Happening::Kind::start:
    case Happening::Kind::restart:
      return;
    case Happening::Kind::request:
      number += protocol.timers.size();
      [[fallthrough]];
    case Happening::Kind::timer:
      number += protocol.messages.size();
      [[fallthrough]];
    case Happening::Kind::message:
      handlers_run_[number] = true;
  }
}

}  // namespace netsplit::fuzz
