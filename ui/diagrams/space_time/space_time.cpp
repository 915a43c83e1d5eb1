#include "ui/diagrams/space_time/space_time.h"

#include <algorithm>
#include <cmath>

#include "core/run/event_text.h"
#include "core/run/input_words.h"
#include "ui/diagrams/space_time/vector_comparison.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

// A send has the vector clock of the event that its sender was handling.
EventIndex comparable_event(const Scene& scene, EventIndex event) {
  const EventIndex stamped = scene.views.stamped_event(scene.timeline->trace(), event);
  const viz::Cell* stamp = scene.views.stamp_of(stamped);
  return stamp != nullptr && !stamp->counts.empty() ? stamped : event;
}

constexpr int lock_budget_ms = 3;

// The events of one step share a dot. Of these, the one with a vector clock is meant, if there is
// one.
EventIndex with_vector(const Scene& scene, EventIndex event) {
  const Trace& trace = scene.timeline->trace();
  if (event < trace.first() || event >= trace.size()) return event;
  for (const viz::Stamp& stamp : scene.views.shown().stamps) {
    if (stamp.cell.counts.empty() || stamp.event < trace.first() || stamp.event >= trace.size())
      continue;
    if (trace[stamp.event].step == trace[event].step) return stamp.event;
  }
  return event;
}

}  // namespace

void SpaceTime::frame(RunDocument& document, const Rect& rect) {
  begin_region("space-time", rect, mix(palette().ground, palette().panel, 0.5f));
  surface_ = ImGui::GetWindowDrawList();
  surface_.line({rect.x, rect.y + px(0.5f)}, {rect.right(), rect.y + px(0.5f)}, palette().line,
                px(1));
  may_show_clients = true;
  arrange(document, rect);
  act(document);
  EventPair& compared = document.compared_events;
  if (compared.first != document.selected_event || !document.views.can_compare(compared))
    compared = {};
  held_ = dragging_ != Drag::none;
  if (dragging_ != Drag::row) dragged_row_ = nobody;
  const std::size_t above = document.controls.list.size();
  if (!shows_clients_)
    locks_.follow(*document.timeline, index_, document.generation(), lock_budget_ms);
  arrange(document, rect);  // a gesture may have changed the branch, the axis or the lines
  draw_run(document);
  const std::int64_t pressed_flag = touched_flag(document);
  draw_flags(document);
  draw_branches(document);
  const std::int64_t pressed_input = touched_input(document);
  draw_track(document);
  draw_scrubber(document);
  draw_stamps();
  draw_header(document);
  explain(document);
  over_.clear();
  for (std::size_t i = above; i < document.controls.list.size(); ++i)
    over_.push_back(document.controls.list[i].rect);
  if (pressed_flag >= 0) go_to_flag(document, static_cast<std::size_t>(pressed_flag));
  if (pressed_input >= 0) {
    document.stop_at(
        document.session().setup().script[static_cast<std::size_t>(pressed_input)].at_us);
  }
  end_region();
  vector_comparison_card(document, comparable_event(document, hot_));
}

// Which flag was pressed; -1: none.
std::int64_t SpaceTime::touched_flag(RunDocument& document) {
  std::int64_t pressed = -1;
  hot_flag_ = -1;
  const auto& properties = document.timeline->head().properties();
  for (std::size_t i = 0; i < flags_.size(); ++i) {
    const Flag& flag = flags_[i];
    std::string name;
    std::string about;
    if (flag.kind == Flag::Kind::violation) {
      const PropertyState& state = properties[flag.index];
      name = "violation." + std::string(state.name);
      about = in_plain_words(translated(state.sentence)) + "\n" + clock_text(state.first_us);
    } else {
      name = "difference";
      about = std::string(t("First event that differs from the other branch"));
    }
    const Touch touch =
        touch_area(document.controls, name, {flag.x - px(9), plot_.y - px(16), px(18), px(18)});
    if (touch.hovered) {
      hot_flag_ = static_cast<std::int64_t>(i);
      tip(about);
    }
    if (touch.pressed) pressed = static_cast<std::int64_t>(i);
  }
  return pressed;
}

void SpaceTime::go_to_flag(RunDocument& document, std::size_t index) {
  const Flag flag = flags_[index];
  document.stop();
  if (flag.kind == Flag::Kind::violation) return document.show_bad_event(flag.index);
  document.seek_event(document.comparison.result().event);
}

// Which input on the track was pressed; -1: none. Those that lie on each other are one.
std::int64_t SpaceTime::touched_input(RunDocument& document) {
  std::int64_t pressed = -1;
  hot_input_ = -1;
  if (view_->axis != Axis::real) return pressed;
  const std::vector<Input>& script = document.session().setup().script;
  float last_mark = -1e9f;
  for (std::size_t i = 0; i < script.size(); ++i) {
    const auto at = static_cast<double>(script[i].at_us);
    if (at < view_->from || at > view_->to) continue;
    const ImVec2 c{x_of(at), track_.y + track_.h / 2};
    const float apart = c.x - last_mark;
    if (apart < px(2)) continue;
    last_mark = c.x;
    if (apart < px(10)) continue;
    const Touch touch = touch_area(document.controls, "input." + std::to_string(i),
                                   {c.x - px(6), c.y - px(7), px(12), px(14)});
    if (document.controls.focus == "input." + std::to_string(i))
      document.controls.describe(document.controls.focus,
                                 translated(describe_input(script[i], document.session())));
    if (touch.hovered) {
      hot_input_ = static_cast<std::int64_t>(i);
      tip(translated(describe_input(script[i], document.session())) + "\n" +
          clock_text(script[i].at_us));
    }
    if (touch.pressed) pressed = static_cast<std::int64_t>(i);
  }
  return pressed;
}

void SpaceTime::wheel(RunDocument& document) {
  const ImGuiIO& io = ImGui::GetIO();
  if (!hovered_ || (io.MouseWheel == 0 && io.MouseWheelH == 0)) return;
  view_->turn_wheel(io.MouseWheel, io.MouseWheelH, io.KeyShift,
                    (io.MousePos.x - plot_.x) / plot_.w);
  document.touched_s = document.now_s;
}

// On the logical axis the scrubber stands after all that is within its number.
void SpaceTime::scrub_to(RunDocument& document, float x) const {
  const double at = std::clamp(at_of(x), 0.0, view_->end);
  document.stop();
  if (view_->axis == Axis::real) {
    if (static_cast<Time>(at) != document.timeline->cursor_us())
      document.seek_time(static_cast<Time>(at));
    return;
  }
  const Trace& trace = document.timeline->trace();
  const EventIndex event =
      std::max(trace.first(), index_.last_within(static_cast<std::int32_t>(std::floor(at * 2))));
  if (event >= trace.size()) return;
  if (trace[event].step != document.timeline->cursor_step() ||
      document.timeline->cursor_us() != document.session().now_us()) {
    document.seek_step(trace[event].step);
  }
}

void SpaceTime::click(RunDocument& document) {
  const EventIndex at = comparable_event(document, event_near(document, ImGui::GetIO().MousePos));
  const EventPair pair{document.selected_event, at};
  if (document.views.can_compare(pair)) {
    document.compared_events = document.compared_events.second == at ? EventPair{} : pair;
  } else if (at != no_event) {
    document.selected_event = document.selected_event == at ? no_event : at;
    const NodeId node = document.timeline->trace()[at].node;
    if (node != nobody) document.selected_node = node;
  } else if (document.selected_event != no_event) {
    document.selected_event = no_event;
  } else {
    scrub_to(document, ImGui::GetIO().MousePos.x);
  }
}

void SpaceTime::act(RunDocument& document) {
  const ImGuiIO& io = ImGui::GetIO();
  press_rows(document);
  document.controls.add("scrubber", track_);
  ImGui::SetCursorScreenPos({plot_.x - px(10), plot_.y - px(26)});
  // Flags and branches lie on it. Only there: such an item takes no press before it has been
  // hovered for a frame, and a finger, a pen or a pointer that jumped has never hovered.
  if (std::any_of(over_.begin(), over_.end(),
                  [&](const Rect& rect) { return rect.contains(io.MousePos); })) {
    ImGui::SetNextItemAllowOverlap();
  }
  ImGui::InvisibleButton("##space-time",
                         {plot_.w + px(20), track_.bottom() + px(10) - plot_.y + px(26)});
  hovered_ = ImGui::IsItemHovered();
  hot_ = hovered_ && dragging_ == Drag::none ? event_near(document, io.MousePos) : no_event;
  hot_by_stamp_ = hot_ != no_event && stamp_at(io.MousePos) == hot_;
  wheel(document);
  if (ImGui::IsItemActivated()) {
    pressed_at_ = io.MousePos;
    moved_ = false;
    const float cursor = x_of(cursor_at(document));
    const bool on_track = io.MousePos.y > plot_.bottom() + px(6) || io.MousePos.y < plot_.y - px(4);
    const bool on_line =
        hot_ == no_event && std::abs(io.MousePos.x - cursor) < px(document.touch ? 16 : 6);
    dragging_ = on_track || on_line ? Drag::scrub : Drag::press;
    if (dragging_ == Drag::scrub) document.play(false);
  }
  if (ImGui::IsItemActive() && dragging_ != Drag::none) {
    if (length(io.MousePos - pressed_at_) > px(4)) moved_ = true;
    if (dragging_ == Drag::press && moved_) dragging_ = view_->whole() ? Drag::scrub : Drag::pan;
    if (dragging_ == Drag::scrub) scrub_to(document, io.MousePos.x);
    if (dragging_ == Drag::pan)
      view_->pan(-static_cast<double>(io.MouseDelta.x / plot_.w) * view_->width());
  }
  if (ImGui::IsItemDeactivated()) {
    if (dragging_ == Drag::press) click(document);
    if (dragging_ == Drag::scrub) document.changed();
    dragging_ = Drag::none;
  }
  if (hovered_ && ImGui::IsMouseDoubleClicked(ImGuiMouseButton_Left) && hot_ == no_event)
    view_->fit();
}

// A node's name is clicked to select it and dragged to another line.
void SpaceTime::press_rows(RunDocument& document) {
  if (shows_clients_ || pitch_ < px(13) || view_->node_count > detailed_nodes_max) return;
  const std::vector<NodeId> order = view_->order;
  const float h = std::min(pitch_, px(34));
  for (const NodeId id : order) {
    const NodeShown& node = document.moment.nodes[static_cast<std::size_t>(id.value)];
    const float y = y_of(id);
    const Touch touch = touch_area(document.controls, "line." + node.name,
                                   {whole_.x + px(6), y - h / 2, plot_.x - whole_.x - px(18), h});
    if (touch.hovered && dragging_ == Drag::none) tip(t("Click to inspect, drag to reorder"));
    if (touch.held && ImGui::IsMouseDragging(ImGuiMouseButton_Left, px(6))) {
      dragging_ = Drag::row;
      dragged_row_ = id;
      const float line = (ImGui::GetIO().MousePos.y - plot_.y) / pitch_;
      view_->move(id, static_cast<std::int32_t>(std::floor(line)));
      document.touched_s = document.now_s;
    } else if (touch.pressed && dragging_ != Drag::row) {
      document.selected_node = document.selected_node == id ? nobody : id;
    }
  }
  if (dragging_ == Drag::row && !ImGui::IsMouseDown(ImGuiMouseButton_Left)) dragging_ = Drag::none;
}

EventIndex SpaceTime::stamp_at(ImVec2 mouse) const {
  for (const auto& [area, event] : stamp_areas_) {
    if (area.contains(mouse) && mouse.x <= hidden_x_ && event < index_.taken()) return event;
  }
  return no_event;
}

EventIndex SpaceTime::event_near(const Scene& scene, ImVec2 mouse) const {
  if (shows_clients_) return no_event;
  EventIndex best = stamp_at(mouse);
  float reach = px(scene.touch && !stamp_areas_.empty() ? 16 : 8);
  if (best != no_event || pitch_ < px(5)) return best;
  for (const NodeId id : view_->order) {
    const float y = y_of(id);
    if (std::abs(y - mouse.y) >= reach) continue;
    const Mark* mark = index_.nearest(id, view_->axis, at_of(mouse.x));
    if (mark == nullptr || (hides_heartbeats_ && mark->heartbeat)) continue;
    const float d = length(ImVec2{x_of(mark->at.on(view_->axis)), y} - mouse);
    if (d >= reach || x_of(mark->at.on(view_->axis)) > hidden_x_) continue;
    reach = d;
    best = mark->event;
  }
  return best != no_event && view_->axis == Axis::real ? with_vector(scene, best) : best;
}

// The event's logical time: the protocol's own, or else the engine's.
static std::string stamp_words(const Scene& scene, const Event& event) {
  const viz::Cell* stamp = scene.views.stamp_of(event.index);
  if (stamp == nullptr) {
    if (!event.stamped() || scene.views.shown().own_logical_clocks) return {};
    return " \xC2\xB7 " + t("simulator's Lamport time {}", {event.lamport});
  }
  return " \xC2\xB7 " + cell_text(*stamp, 0);
}

void SpaceTime::explain(const Scene& scene) {
  if (hot_ == no_event || dragging_ != Drag::none) return;
  const Trace& trace = scene.timeline->trace();
  if (hot_ < trace.first() || hot_ >= trace.size()) return;
  const Event& event = trace[hot_];
  std::string sentence = translated(event_phrase(scene.session(), event));
  if (const std::string_view output = trace.output(hot_); !output.empty())
    sentence.append("\n").append(output.substr(0, output.size() - 1));
  const std::string when =
      t("event {} · {}", {event.index, clock_text(event.at_us)}) + stamp_words(scene, event);
  tip_lines({{Type::caption, palette().text, sentence}, {Type::small, palette().muted, when}},
            px(320));
}

}  // namespace netsplit::ui
