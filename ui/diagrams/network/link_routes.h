// The course of each link: straight, or bent just enough to pass the nodes that are in its way.
#pragma once

#include <span>
#include <vector>

#include "ui/analysis/islands.h"
#include "ui/toolkit/draw.h"

namespace netsplit::ui {

// A cubic curve from the edge of one node to the edge of another. A `part` runs from 0 to 1.
class Route {
 public:
  // How far the two control points lie to the right of the straight line, in pixels.
  struct Bend {
    float first = 0, second = 0;
  };

  // `from` and `to` are the centres of the nodes. `lane` shifts the whole route to its right.
  Route(ImVec2 from, ImVec2 to, float node_radius, Bend bend, float lane);

  // Makes the route run between the edges of these rectangles, in place of the nodes' circles.
  void end_at(const Rect& first, const Rect& last);

  bool is_straight() const { return bend_.first == 0 && bend_.second == 0; }
  ImVec2 at(float part) const;
  ImVec2 direction(float part) const;
  // The part that covers so many pixels.
  float part_of(float pixels) const;
  // A polyline, which has two points if the route is straight.
  std::vector<ImVec2> points(float from = 0, float to = 1) const;
  float distance_to(ImVec2 point) const;
  bool crosses(ImVec2 a, ImVec2 b) const;
  bool crosses(const Rect& rect) const;

 private:
  template <class Visit>
  bool any_segment(Visit visit) const;

  ImVec2 from_, to_, right_;
  Bend bend_;
  float lane_;
  float begin_ = 0, end_ = 1;  // the curve's parameter at the edges of the nodes
};

class LinkRoutes {
 public:
  // Does nothing unless the nodes have moved. In a network of more than `ring_nodes_max` nodes
  // all links are straight.
  void update(const std::vector<ImVec2>& nodes, float node_radius,
              std::span<const LinkShown> links);
  Route::Bend bend(NodeId from, NodeId to) const;

 private:
  std::vector<ImVec2> nodes_;
  float node_radius_ = 0;
  std::size_t link_count_ = 0;
  std::vector<Route::Bend> bends_;  // by sender, then receiver
};

}  // namespace netsplit::ui
