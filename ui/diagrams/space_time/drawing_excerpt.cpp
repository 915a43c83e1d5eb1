// A few seconds of a live run as a calm diagram, with only the nodes and messages that matter.
#include <algorithm>
#include <string>
#include <vector>

#include "ui/diagrams/space_time/drawing.h"

namespace netsplit::ui {

void SpaceTimeDrawing::choose_rows(const Scene& scene) {
  const std::vector<std::string>& names = scene.moment.detail().diagram.nodes;
  std::vector<NodeId> order;
  for (const std::string& name : names) {
    const NodeId node = scene.session().find_node(name);
    if (node != nobody && std::find(order.begin(), order.end(), node) == order.end())
      order.push_back(node);
  }
  if (!order.empty()) view_->order = std::move(order);
}

double SpaceTimeDrawing::clock_offset(const Scene& scene, NodeId node) const {
  const auto index = static_cast<std::size_t>(node.value);
  if (!is_by_wall_clock_ || index >= scene.moment.nodes.size()) return 0;
  return static_cast<double>(scene.moment.nodes[index].wall_error_us);
}

void SpaceTimeDrawing::show_period(const Scene& scene, double from_us, double to_us) {
  view_->fitted = false;
  view_->from = from_us;
  view_->to = to_us;
  if (view_->axis == Axis::logical) {
    const Trace& trace = scene.timeline->trace();
    const EventIndex first = trace.first_after(static_cast<Time>(from_us));
    view_->from = static_cast<double>(index_.reached(first - 1)) / 2 - 1;
    view_->to = std::max(view_->from + 6, cursor_at(scene) + 1);
    return;
  }
  // A clock that is far off must not push its events out of the picture.
  const double margin_us = (to_us - from_us) / 2;
  for (const NodeId node : view_->order) {
    view_->from = std::min(view_->from, from_us + clock_offset(scene, node) + margin_us);
    view_->to = std::max(view_->to, to_us + clock_offset(scene, node));
  }
}

void SpaceTimeDrawing::draw_excerpt(Scene& scene, Surface surface, const Rect& rect, Time from_us,
                                    Time to_us) {
  held_ = is_bare_ = is_excerpt_ = true;
  arrange(scene, rect);
  show_period(scene, static_cast<double>(from_us), static_cast<double>(to_us));
  scroll_within_period(scene, rect);
  hidden_x_ = rect.right();
  surface_ = surface;
  draw_run(scene);
}

EventIndex SpaceTimeDrawing::stamped_event_near(const Scene& scene, ImVec2 point,
                                                float reach) const {
  const Trace& trace = scene.timeline->trace();
  EventIndex nearest = no_event;
  for (const viz::Stamp& stamp : scene.views.shown().stamps) {
    if (stamp.event < trace.first() || stamp.event >= trace.size()) continue;
    const NodeId node = trace[stamp.event].node;
    if (node == nobody || !shown(node)) continue;
    const float distance =
        length(ImVec2(x_of(index_.place(trace, stamp.event)), y_of(node)) - point);
    if (distance >= reach) continue;
    reach = distance;
    nearest = stamp.event;
  }
  return nearest;
}

}  // namespace netsplit::ui
