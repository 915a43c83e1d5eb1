// A recent violation, on the network: a cross on each node involved, and the reason beside them.
#include <algorithm>
#include <string>

#include "ui/analysis/shown_violation.h"
#include "ui/diagrams/network/drawing.h"
#include "ui/text/translation.h"
#include "ui/toolkit/cells.h"
#include "ui/toolkit/symbols.h"

namespace netsplit::ui {
namespace {

const PropertyState* recent_violation(const Scene& scene) {
  if (!scene.moment.detailed()) return nullptr;
  if (scene.stage.marked_properties) {
    const std::vector<std::string>& judged = *scene.stage.marked_properties;
    const bool has_ended = scene.timeline->cursor_us() >= scene.session().setup().until_us;
    for (const auto& [index, state] : scene.violations()) {
      if ((!judged_at_end(state) || has_ended) &&
          std::find(judged.begin(), judged.end(), state.name) != judged.end())
        return &state;
    }
    return nullptr;
  }
  if (scene.stage.follows_lesson()) {  // a lesson's step shows only the violation that it is about
    for (const auto& [index, state] : scene.violations()) {
      const bool of_this_step =
          judged_at_end(state) || state.first_us >= scene.stage.transition.from_us;
      if (of_this_step && points_at(scene, Highlight::Kind::property, state.name)) return &state;
    }
    return nullptr;
  }
  return shown_violation(scene.scenario, *scene.timeline, scene.withheld, ViolationAge::recent);
}

}  // namespace

bool NetworkDrawing::has_violation_mark(const Scene& scene, std::size_t index) {
  const PropertyState* violated = recent_violation(scene);
  if (violated == nullptr) return false;
  const std::vector<NodeId>& nodes = violated->witness.nodes;
  return std::find(nodes.begin(), nodes.end(), NodeId{static_cast<std::int32_t>(index)}) !=
         nodes.end();
}

void NetworkDrawing::draw_violation_marks(const Scene& scene) {
  const PropertyState* violated = recent_violation(scene);
  if (violated == nullptr) return;
  for (const NodeId node : violated->witness.nodes) {
    const auto index = static_cast<std::size_t>(node.value);
    if (index >= scene.network.nodes.size()) continue;
    const NodeShown& shown = scene.moment.nodes[index];
    symbols::violation(surface_, shown.shape, shown.condition, scene.network.nodes[index],
                       scene.network.node_radius);
    const ImVec2 badge = scene.network.nodes[index] - ImVec2(0, scene.network.node_radius);
    taken_.push_back(Rect{badge.x, badge.y, 0, 0}.grown(px(10)));
  }
}

// The latest good or bad mark, for a few seconds, beside its node. Returns false if there is none.
bool NetworkDrawing::draw_latest_mark(const Scene& scene) {
  constexpr Time shown_s = 5;  // of playback
  if (!scene.moment.detailed() || scene.stage.follows_lesson() || scene.stage.marked_properties ||
      !scene.scenario.playground)
    return false;
  const Trace& trace = scene.timeline->trace();
  const viz::Mark* latest = nullptr;
  for (const viz::Mark& mark : scene.views.shown().marks) {
    if (is_verdict(mark) && mark.event >= trace.first() && mark.event < trace.size() &&
        (latest == nullptr || mark.event > latest->event))
      latest = &mark;
  }
  if (latest == nullptr || trace[latest->event].node == nobody ||
      trace[latest->event].at_us < scene.timeline->cursor_us() - shown_s * scene.scenario.speed_ppm)
    return false;
  const ImVec2 node =
      scene.network.nodes[static_cast<std::size_t>(trace[latest->event].node.value)];
  const float width = draw::text_width(Type::strong, latest->label) + px(30);
  const float height = px(22);
  const float out = scene.network.node_radius + px(8);
  const ImU32 ink = cells::ink(latest->status, 0);
  for (const ImVec2 offset :
       {ImVec2(out, -height / 2), ImVec2(-out - width, -height / 2), ImVec2(out, out - height),
        ImVec2(-out - width, out - height), ImVec2(-width / 2, -out - height), ImVec2(out, -out),
        ImVec2(-out - width, -out)}) {
    const Rect rect{node.x + offset.x, node.y + offset.y, width, height};
    if (!room_for(rect)) continue;
    draw::card(surface_, rect, ink, mix(palette().ground, ink, 0.1f), px(6));
    draw_icon(surface_, cells::sign(latest->status), {rect.x + px(12), rect.center().y}, px(11),
              ink);
    draw::text_in(surface_, {rect.x + px(22), rect.y, rect.w - px(22), rect.h}, Type::strong, ink,
                  latest->label);
    taken_.push_back(rect);
    break;
  }
  return true;
}

// In the free place nearest to the first node involved. Without one, the list of properties is
// left to give the reason. A picture has the sentence below its title instead.
void NetworkDrawing::draw_violation_reason(const Scene& scene) {
  const PropertyState* violated = alone ? nullptr : recent_violation(scene);
  if (violated == nullptr || violated->witness.nodes.empty()) return;
  const auto index = static_cast<std::size_t>(violated->witness.nodes.front().value);
  if (index >= scene.network.nodes.size()) return;
  const ImVec2 node = scene.network.nodes[index];
  const std::string reason = translated(violated->witness.why_phrase());
  const float padding = px(6);
  constexpr int places = 12;  // tried in each direction
  Rect best;
  for (const float width : {px(150), px(220), whole_.w - px(28)}) {
    const float text = std::min(width, draw::text_width(Type::caption, reason) + 1);
    Rect rect{0, 0, text + 2 * padding, 2 * padding};
    rect.h += draw::paragraph(nullptr, 0, 0, text, Type::caption, 0, reason);
    for (int across = 0; across <= places; ++across) {
      for (int down = 0; down <= places; ++down) {
        rect.x =
            whole_.x + px(6) + (whole_.w - px(12) - rect.w) * static_cast<float>(across) / places;
        rect.y = open_.y + 1 + (open_.h - 2 - rect.h) * static_cast<float>(down) / places;
        const bool nearer =
            best.w == 0 || length(rect.center() - node) < length(best.center() - node);
        if (nearer && room_for(rect) && !crosses_link(scene, rect.grown(px(8)))) best = rect;
      }
    }
  }
  if (best.w == 0) return;
  const Palette& p = palette();
  draw::card(surface_, best, p.vermilion, mix(p.ground, p.vermilion, 0.1f), px(6));
  draw::paragraph(surface_, best.x + padding, best.y + padding, best.w - 2 * padding, Type::caption,
                  p.text, reason);
  taken_.push_back(best);
}

}  // namespace netsplit::ui
