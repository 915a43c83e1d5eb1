#include "ui/screens/playground/diagram_editor.h"

#include <algorithm>
#include <cmath>
#include <utility>
#include <vector>

#include "ui/diagrams/playground_picture.h"
#include "ui/screens/playground/event_pair.h"
#include "ui/text/translation.h"
#include "ui/toolkit/cells.h"
#include "ui/workspace/live.h"

namespace netsplit::ui {
namespace {

constexpr float line_reach_css = 22;

float dot_reach(const Scene& scene) { return px(scene.touch ? 16 : 12); }

}  // namespace

bool accepts_strokes(const Scene& scene) {
  return is_drawing_board(scene.scenario) ||
         (scene.session().setup().protocol == "clocks" && pictures_diagram(scene) &&
          !scene.is_figure && !scene.has_storyline() && !scene.live.is_replaying);
}

std::string drawn_event_text(const Scene& scene, const DrawnEvent& drawn) {
  const std::string from = scene.session().node_name(drawn.stroke.from);
  if (drawn.stroke.to == nobody) return t("Local event at {}", {from});
  const std::string to = scene.session().node_name(drawn.stroke.to);
  if (drawn.part == StrokePart::end) return t("{} receives from {}", {to, from});
  return t("{} sends to {}", {from, to});
}

NodeId DiagramEditor::node_at(float y) const {
  const auto last = static_cast<float>(view_->order.size() - 1);
  return view_->order[static_cast<std::size_t>(std::clamp((y - plot_.y) / pitch_, 0.f, last))];
}

// How far a wall-clock axis shifts the node's last event up to this time, which is on `scale`.
double DiagramEditor::shift_at(NodeId node, Time Place::*scale, double at_us) const {
  const std::vector<Mark>& marks = index_.marks[static_cast<std::size_t>(node.value)];
  const auto last = std::find_if(marks.rbegin(), marks.rend(), [&](const Mark& mark) {
    return mark.at.us <= now_us_ && static_cast<double>(mark.at.*scale) <= at_us;
  });
  return last == marks.rend() ? 0 : along_axis(last->at) - static_cast<double>(last->at.us);
}

// A process's name, left of its line, stands for the time after everything that has happened.
Time DiagramEditor::time_at(const Scene& scene, NodeId node, float x) const {
  const Trace& trace = scene.timeline->trace();
  double at_us = at_of(std::min(x, plot_.right()));
  if (x < plot_.x - px(8) && is_drawing_board(scene.scenario)) {
    at_us = static_cast<double>(last_request_end_us(scene.session().setup()) + 2 * stroke_grid_us);
  } else if (x < plot_.x - px(8)) {
    return std::max(stroke_grid_us, now_us_ - now_us_ % stroke_grid_us);
  } else if (view_->axis == Axis::logical) {
    const EventIndex before = index_.last_within(static_cast<std::int32_t>(at_us * 2));
    at_us = static_cast<double>(trace[std::max(trace.first(), before)].at_us + stroke_grid_us);
  } else {
    at_us -= shift_at(node, &Place::wall_us, at_us);
  }
  return std::max<Time>(1, std::llround(at_us / stroke_grid_us)) * stroke_grid_us;
}

ImVec2 DiagramEditor::point_of(const Scene& scene, NodeId node, Time at_us) const {
  auto at = static_cast<double>(at_us);
  at += shift_at(node, &Place::us, at);
  if (view_->axis == Axis::logical)
    at = index_.reached(scene.timeline->trace().first_after(at_us - stroke_grid_us) - 1) / 2.0;
  return {x_of(at), y_of(node)};
}

ImVec2 DiagramEditor::point_of(const Scene& scene, EventIndex event) const {
  const Trace& trace = scene.timeline->trace();
  return {x_of(index_.place(trace, event)), y_of(trace[event].node)};
}

DiagramEditor::Press DiagramEditor::press_at(const Scene& scene, ImVec2 point) const {
  Press press{point, node_at(point.y), {}};
  press.is_on_line = std::abs(point.y - y_of(press.node)) < px(line_reach_css);
  float reach = dot_reach(scene);
  // On a wide screen, a click can be out of a dot's reach, and yet round to that dot's time.
  const ImVec2 rounded{point_of(scene, press.node, time_at(scene, press.node, point.x)).x, point.y};
  for (DrawnEvent drawn : drawn_events(scene)) {
    const ImVec2 dot = point_of(scene, drawn.event);
    if (dot.x < plot_.x || !shown(drawn.stroke.from)) continue;
    float distance = std::min(length(point - dot), length(rounded - dot));
    if (!press.is_on_line && drawn.part == StrokePart::end) {
      const ImVec2 start = point_of(scene, drawn.stroke.from, drawn.stroke.sent_us);
      distance = distance_to_segment(point, start, dot);
      drawn.part = StrokePart::whole;
    }
    if (distance >= reach) continue;
    reach = distance;
    press.grabbed = drawn;
  }
  return press;
}

std::optional<Stroke> DiagramEditor::dragged_stroke(const Scene& scene, const Press& press,
                                                    ImVec2 to) const {
  const NodeId target = node_at(to.y);
  const std::optional<DrawnEvent>& grabbed = press.grabbed;
  const Time pressed_us = time_at(scene, press.node, press.at.x);
  if (grabbed && (grabbed->part == StrokePart::whole || target == press.node)) {
    const Time by_us = time_at(scene, press.node, std::max(to.x, plot_.x)) - pressed_us;
    return moved(scene, grabbed->stroke, grabbed->part, by_us);
  }
  if (target == press.node) return std::nullopt;
  const Time sent_us = grabbed ? scene.timeline->trace()[grabbed->event].at_us : pressed_us;
  return placed(scene, {press.node, sent_us, target, time_at(scene, target, to.x)});
}

void DiagramEditor::click_at(RunDocument& document, const Press& press) const {
  EventIndex event = press.grabbed ? press.grabbed->event : no_event;
  for (const auto& [area, stamped] : stamp_areas_) {
    if (event == no_event && area.contains(press.at)) event = stamped;
  }
  if (event == no_event && press.is_on_line && !is_by_wall_clock_)
    event = stamped_event_near(document, {press.at.x, y_of(press.node)}, dot_reach(document));
  if (event != no_event) return select_event_of_pair(document, event);
  if (!press.is_on_line) return clear_event_pair(document);
  put_stroke(document, placed(document, {press.node, time_at(document, press.node, press.at.x)}));
}

void DiagramEditor::draw_preview(const Scene& scene, const Stroke& stroke) const {
  const ImU32 ink = palette().sky;
  const ImVec2 start = point_of(scene, stroke.from, stroke.sent_us);
  surface_.ring(start, px(6), ink, px(2));
  if (stroke.received_us == 0) return;
  const ImVec2 end = point_of(scene, stroke.to, stroke.received_us);
  draw::dashed(surface_, start, end, ink, px(2), px(6), px(4));
  draw_arrowhead(start, end, ink);
  surface_.ring(end, px(6), ink, px(2));
}

// A live run waits during a press, so that its diagram does not scroll away under the pointer.
void DiagramEditor::follow_pointer(RunDocument& document, const Rect& area) {
  document.controls.add("picture", area);
  ImGui::SetCursorScreenPos(area.min());
  ImGui::InvisibleButton("##strokes", {area.w, area.h});
  const ImVec2 pointer = ImGui::GetIO().MousePos;
  if (ImGui::IsItemActivated()) press_ = press_at(document, pointer);
  if (!press_) {
    if (!ImGui::IsItemHovered() || document.touch) return;
    const Press press = press_at(document, pointer);
    if (press.grabbed) return ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
    if (press.is_on_line)
      draw_preview(document, {press.node, time_at(document, press.node, pointer.x)});
    return;
  }
  if (length(pointer - press_->at) > px(8)) press_->is_drag = true;
  std::optional<Stroke> stroke;
  if (press_->is_drag && area.grown(px(line_reach_css)).contains(pointer))
    stroke = dragged_stroke(document, *press_, pointer);
  if (stroke) draw_preview(document, *stroke);
  document.is_held = ImGui::IsItemActive();
  if (document.is_held) return;
  const Press press = *std::exchange(press_, std::nullopt);
  if (!press.is_drag) return click_at(document, press);
  if (stroke && !(press.grabbed && press.grabbed->stroke == *stroke)) put_stroke(document, *stroke);
}

// The keyboard and the text view reach each process's name, and then its events from left to right.
void DiagramEditor::add_handles(RunDocument& document) {
  Controls& controls = document.controls;
  const std::vector<DrawnEvent> events = drawn_events(document);
  for (const NodeId node : view_->order) {
    const std::string name = document.session().node_name(node);
    const std::string line = "diagram.line." + name;
    const float side = px(2 * line_reach_css);
    if (controls.stop(line, {whole_.x, y_of(node) - side / 2, plot_.x - whole_.x - px(8), side})) {
      put_stroke(document, placed(document, {node, time_at(document, node, whole_.x)}),
                 StrokePart::start);
    }
    controls.describe(line, t("Add an event to {}", {name}));
    if (controls.default_focus.empty()) controls.default_focus = line;
    for (const DrawnEvent& drawn : events) {
      if (document.timeline->trace()[drawn.event].node != node) continue;
      const ImVec2 dot = point_of(document, drawn.event);
      const double at = along_axis(index_.place(document.timeline->trace(), drawn.event));
      if (at < stamp_fit_.extent.from || at > stamp_fit_.extent.to) continue;
      const std::string control = "diagram.event." + std::to_string(drawn.event);
      if (control == controls.focus && control != revealed_focus_) scroll_to(at);
      const ImVec2 handle = plot_.nearest(dot);
      if (controls.stop(control, Rect{handle.x, handle.y, 0, 0}.grown(px(12))))
        select_event_of_pair(document, drawn.event);
      const viz::Cell* stamp = document.views.stamp_of(drawn.event);
      // The events that can be dragged are larger than the diagram's own dots.
      const Tense tense = cone_->tense(drawn.event);
      const ImU32 ink =
          tense == Tense::concurrent ? palette().muted : tint(palette().sky, tense, false);
      if (handle.x == dot.x)
        surface_.disc(dot, px(5.5f), stamp != nullptr ? cells::ink(stamp->status, ink) : ink);
      const std::string text = drawn_event_text(document, drawn);
      controls.describe(
          control, stamp != nullptr ? text + ": " + cell_text(*stamp, 0) : text, {},
          drawn.event == document.selected_event || drawn.event == document.compared_events.second);
    }
  }
  revealed_focus_ = controls.focus;
}

// A stroke names its entry by position, so a drag does not survive another change of the run.
void DiagramEditor::edit(RunDocument& document, const Rect& area) {
  if (std::exchange(edited_run_, document.run_key()) != document.run_key() && press_) {
    press_.reset();
    document.is_held = false;
  }
  follow_pointer(document, area);
  add_handles(document);
  if (document.selected_event == no_event) clear_event_pair(document);
  const bool deletes =
      ImGui::IsKeyPressed(ImGuiKey_Delete, false) || ImGui::IsKeyPressed(ImGuiKey_Backspace, false);
  if (!deletes || document.overlay != Overlay::none) return;
  if (const auto drawn = selected_drawn_event(document)) erase_stroke(document, drawn->stroke);
}

}  // namespace netsplit::ui
