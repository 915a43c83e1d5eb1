// Selects the events that an occurrence describes.
#pragma once

#include <algorithm>
#include <string>

#include "core/run/session.h"
#include "core/scenario/lessons/lesson_step.h"

namespace netsplit {

// Names turned into numbers once, so that a walk through many events compares no text.
struct EventFilter {
  EventKind kind;
  NodeId node = nobody, peer = nobody;
  std::string label;
  std::string unless_set;

  EventFilter(const Occurrence& occurrence, const Session& session)
      : kind(occurrence.event), label(occurrence.label), unless_set(occurrence.unless_set) {
    if (!occurrence.node.empty()) node = session.find_node(occurrence.node);
    if (!occurrence.peer.empty()) peer = session.find_node(occurrence.peer);
  }
  bool fits(const Session& session, const Event& event) const {
    return event.kind == kind && (node == nobody || event.node == node) &&
           (peer == nobody || event.peer == peer) &&
           (label.empty() || event_label(session, event) == label) &&
           (unless_set.empty() || !is_set(session.describe_payload(event)));
  }
  bool is_set(const Row& payload) const {
    return std::any_of(payload.children.begin(), payload.children.end(), [&](const Row& field) {
      return field.name == unless_set && field.number != 0;
    });
  }
};

}  // namespace netsplit
