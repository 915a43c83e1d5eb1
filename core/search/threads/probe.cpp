#include "core/search/threads/probe.h"

#include <utility>

namespace netsplit {
namespace {

thread_local Probe* current_probe = nullptr;

}  // namespace

ProbeScope::ProbeScope(Probe* probe) : outer_(std::exchange(current_probe, probe)) {}
ProbeScope::~ProbeScope() { current_probe = outer_; }

void ProbeScope::forward(NodeId node, const Observation& observation) const {
  if (outer_ != nullptr) outer_->observe(node, observation);
}

void notify_probe(NodeId node, const Observation& observation) {
  if (current_probe != nullptr) current_probe->observe(node, observation);
}

}  // namespace netsplit
