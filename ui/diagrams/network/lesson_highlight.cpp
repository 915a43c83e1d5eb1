#include "ui/diagrams/network/lesson_highlight.h"

#include "core/scenario/lessons/highlights.h"
#include "ui/workspace/playback.h"

namespace netsplit::ui {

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
