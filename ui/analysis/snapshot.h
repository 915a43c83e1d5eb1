// The world at the cursor, made ready for drawing. Taken anew only when the step, the branch or the
// run changes, so that a frame costs no inspection of nodes.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "core/run/data_view.h"
#include "core/run/timeline.h"
#include "core/scenario/lessons/lesson_step.h"
#include "ui/analysis/islands.h"
#include "ui/analysis/message_label.h"
#include "ui/analysis/talking_roles.h"

namespace netsplit::ui {

// Above this many nodes, names and captions are asked for one node at a time, on hovering.
inline constexpr std::int32_t detailed_nodes_max = 60;
// Above this many, links are drawn only while they are cut or carry a message.
inline constexpr std::int32_t drawn_links_nodes_max = 200;
// Above this many, nodes are marks coloured by one chosen value.
inline constexpr std::int32_t shaped_nodes_max = 500;
// Above this many messages only their shapes are drawn.
inline constexpr std::size_t labelled_messages_max = 40;

// Of a longer list, log or map in a node, the network looks at the last items only.
inline constexpr std::size_t drawn_items_max = 32;

struct NodeShown {
  Condition condition{};
  Shape shape{};
  Time since_us = 0;
  std::int32_t waiting = 0;
  std::string name;
  std::string caption;     // what the node believes, in words
  Time wall_us = 0;        // at the last step, like the rest
  Time wall_error_us = 0;  // its wall clock minus true time
  std::int64_t drift_ppm = 0;
  bool ntp = false;
  viz::Card card;  // from its fields

  bool is_gone() const { return condition == Condition::down || condition == Condition::absent; }
  // NTP leaves an error of a few milliseconds, which is not worth a mark.
  bool has_wrong_clock() const {
    return std::max(wall_error_us, -wall_error_us) >= milliseconds(5);
  }
};

struct WorldSnapshot {
  std::vector<NodeShown> nodes;
  std::vector<LinkShown> links;
  bool observes_links = false;  // set by the caller, for a script that is not in the library
  TalkingRoles talking;         // if not empty, only these roles have links
  std::vector<Island> islands;
  std::vector<MessageView> messages;
  std::vector<MessageLabel> labels;  // of messages; empty where there are too many
  std::vector<TimerView> timers;

  // The selected node, and how its state was one step before.
  NodeId inspected = nobody;
  NodeView view;
  Row before;

  bool detailed() const { return static_cast<std::int32_t>(nodes.size()) <= detailed_nodes_max; }
  // The island whose border cuts this link and others in both directions, or null. That border is
  // drawn, named and healed as one partition.
  const Island* wall_across(const LinkShown& link) const;

  // While `playing`, the state before is what was last seen, because going back would cost too
  // much.
  void refresh(Timeline& timeline, std::uint64_t generation, NodeId selected, bool playing);
  // Takes effect with the next refresh().
  void set_detail(const LessonDetail& detail);
  const LessonDetail& detail() const { return detail_; }
  // The label of messages[index], or only its type if there are too many messages for labels.
  std::string message_text(const Session& session, std::size_t index) const;
  // Name and caption of one node, also where refresh() leaves them out.
  void describe(const Timeline& timeline, NodeId id);

 private:
  void take_nodes(const Session& session, bool fresh);
  void take_links(const Session& session);
  void take_messages(const Session& session);

  LessonDetail detail_;
  std::uint64_t generation_ = 0;
  std::uint64_t step_ = 0;
  BranchId branch_ = -1;
  std::int64_t applied_ = -1;
  NodeId selected_ = nobody;
  bool compared_ = false;
};

// Calls visit(path, row, on_disk) for every leaf of a node's state.
template <class Visit>
void for_each_leaf(const Row& row, const std::string& path, bool on_disk, Visit visit) {
  for (const Row& child : row.children) {
    const bool disk = on_disk || child.name == "disk";
    const std::string name = child.name == "disk" ? path
                             : path.empty()       ? child.name
                                                  : path + "." + child.name;
    if (child.hint == Hint::group && !child.children.empty()) {
      for_each_leaf(child, name, disk, visit);
    } else {
      visit(name, child, disk);
    }
  }
}

}  // namespace netsplit::ui
