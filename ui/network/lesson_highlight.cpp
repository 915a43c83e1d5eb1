#include "ui/network/lesson_highlight.h"

#include <algorithm>

#include "core/scenario/highlights.h"
#include "ui/network/link_routes.h"
#include "ui/toolkit/symbols.h"
#include "ui/workspace/playback.h"

namespace netsplit::ui {

void draw_lesson_marks(const Scene& scene, Surface surface, const std::vector<float>& reach,
                       const LinkRoutes& routes) {
  const LessonStep* step = step_told(scene);
  if (step == nullptr || scene.network.nodes.empty()) return;
  const ImU32 color = palette().orange;
  const auto place = [&](const std::string& name) -> const ImVec2* {
    const NodeId id = scene.session().find_node(name);
    const auto index = static_cast<std::size_t>(id.value);
    return id == nobody || index >= scene.network.nodes.size() ? nullptr
                                                               : &scene.network.nodes[index];
  };
  for (const Highlight& highlight : step->highlight) {
    const ImVec2* at = place(highlight.node);
    if (highlight.kind == Highlight::Kind::node || highlight.kind == Highlight::Kind::field) {
      if (at == nullptr || scene.guide.open) continue;  // the lesson view dims the other nodes
      const auto index = static_cast<std::size_t>(at - scene.network.nodes.data());
      const float outer = index < reach.size() ? reach[index] + px(4.5f) : 0;
      symbols::spoken_of(surface, *at, std::max(scene.network.node_radius + px(13), outer));
    } else if (highlight.kind == Highlight::Kind::link) {
      const ImVec2* other = place(highlight.other);
      if (at == nullptr || other == nullptr) continue;
      const Route::Bend bend = routes.bend(scene.session().find_node(highlight.node),
                                           scene.session().find_node(highlight.other));
      surface.path(Route(*at, *other, 0, bend, 0).points(), with_alpha(color, 0.3f), px(9));
    } else if (highlight.kind == Highlight::Kind::message) {
      if (scene.guide.open && step->wait) continue;  // a ring would invite a click
      const auto& messages = scene.moment.messages;
      const std::size_t count = std::min(messages.size(), scene.network.messages.size());
      const auto is_meant = [&](const MessageView& message) {
        return highlights_message(highlight, scene.session(), message.kind, message.from,
                                  message.to);
      };
      constexpr std::ptrdiff_t rings_max = 4;  // more would hide the messages
      if (std::count_if(messages.begin(), messages.end(), is_meant) > rings_max) continue;
      for (std::size_t i = 0; i < count; ++i) {
        if (is_meant(messages[i])) surface.ring(scene.network.messages[i].at, px(15), color, px(2));
      }
    }
  }
}

void panel_heading(const Scene& scene, Column& column, std::string_view panel,
                   std::string_view text, std::string_view aside) {
  if (points_at(scene, Highlight::Kind::panel, panel)) {
    column.pointed_at = column.y();
    draw_lesson_bar(ImGui::GetWindowDrawList(),
                    {column.x() - px(2), column.y() - px(1), column.width(), px(22)});
  }
  column.heading(text, aside);
}

void bring_into_view(Playback& playback, const Column& column) {
  constexpr float panel_css = 200;
  if (!playback.lesson.panel_due || !column.pointed_at) return;
  playback.lesson.panel_due = false;
  const float y = *column.pointed_at;
  const float top = ImGui::GetWindowPos().y;
  const bool seen = y >= top && y + px(panel_css) <= top + ImGui::GetWindowHeight();
  if (seen) return;
  // No further than it takes: the verdicts above stay in view where there is room.
  if (y < top)
    ImGui::SetScrollFromPosY(y - top, 0.05f);
  else
    ImGui::SetScrollFromPosY(y - top + px(panel_css), 1);
  playback.touched_s = playback.now_s;  // it is drawn there in the next frame
}

void draw_lesson_bar(Surface surface, const Rect& rect) {
  draw::fill(surface, rect, with_alpha(palette().orange, 0.1f), px(4));
  draw::fill(surface, {rect.x - px(5), rect.y + px(2), px(3), rect.h - px(4)}, palette().orange,
             px(1.5f));
}

}  // namespace netsplit::ui
