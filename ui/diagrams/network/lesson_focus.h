// Which parts of the network stay bright while a lesson step highlights something.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "core/base/ids.h"

namespace netsplit {
struct Highlight;
}

namespace netsplit::ui {

struct Scene;

// Nothing is dimmed by default, or when the step highlights nothing that is on the network.
class LessonFocus {
 public:
  LessonFocus() = default;
  explicit LessonFocus(const Scene& scene);

  // A highlighted node stays bright, and so do the ends of a highlighted link or message.
  bool dims(NodeId node) const;
  // A link stays bright if it is highlighted, carries a highlighted message, or joins two
  // highlighted nodes.
  bool dims(NodeId a, NodeId b) const;
  // A message stays bright if its type or its sender is highlighted, or its link is bright.
  // If the step names senders or receivers, all other messages are dimmed.
  bool dims(NodeId from, NodeId to, std::uint16_t kind) const;

 private:
  void add_link(NodeId a, NodeId b);
  void add_messages(const Scene& scene, const Highlight& highlight, std::uint16_t kind);

  std::vector<NodeId> nodes_;
  std::vector<std::pair<NodeId, NodeId>> links_;
  std::vector<std::uint16_t> kinds_;
  std::vector<std::pair<NodeId, NodeId>> directions_;  // sender and receiver; `nobody` is any
};

}  // namespace netsplit::ui
