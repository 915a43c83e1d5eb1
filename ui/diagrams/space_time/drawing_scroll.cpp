// A diagram that is too narrow for its timestamps: on the screen it scrolls, and a picture grows.
#include <algorithm>
#include <string>
#include <utility>

#include "ui/diagrams/space_time/drawing.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/live.h"

namespace netsplit::ui {
namespace {

constexpr float scroll_strip_css = 26;

}  // namespace

// Narrows the view, which shows the whole period, until the timestamps fit.
void SpaceTimeDrawing::scroll_within_period(Scene& scene, const Rect& rect) {
  const Extent period{view_->from, view_->to};
  // The scale would otherwise change with each event that enters or leaves a playing diagram.
  const float stretch_min = scene.is_playing() && !is_recording_screen() ? scroll_.stretch : 1;
  fit_stamps(scene, period, stretch_min);
  if (is_recording_screen()) request_larger_recording(stamp_growth());
  strip_ = {};
  if (stamp_fit_.stretch > 1 || stamp_fit_.rowless > 0) {
    const float height = px(scroll_strip_css);
    arrange(scene, {rect.x, rect.y, rect.w, rect.h - height});
    strip_ = {plot_.x, rect.bottom() - height, plot_.w, height};
    fit_stamps(scene, period, stretch_min);
  }
  const bool is_board = is_drawing_board(scene.scenario);
  const Time cursor_us = scene.timeline->cursor_us();
  Scroll scroll = scroll_;
  scroll.stretch = stamp_fit_.stretch;
  // A drawing board opens at its start and follows when it grows. Other diagrams follow the cursor.
  if (is_board ? scroll.cursor_us >= 0 && cursor_us > scroll.cursor_us
               : cursor_us != scroll.cursor_us)
    scroll.from = period.to;
  scroll.cursor_us = cursor_us;
  const double width = period.width() / static_cast<double>(scroll.stretch);
  const Trace& trace = scene.timeline->trace();
  const EventIndex selected = scene.selected_event;
  const double selected_at = selected >= trace.first() && selected < trace.size()
                                 ? along_axis(index_.place(trace, selected))
                                 : -1;
  scroll.from = std::max(period.from, std::min(scroll.from, period.to - width));
  if (std::exchange(scroll.selected_at, selected_at) != selected_at && selected_at >= 0 &&
      (selected_at < scroll.from || selected_at > scroll.from + width))
    scroll.from = std::max(period.from, std::min(selected_at - width / 2, period.to - width));
  view_->fitted = false;
  view_->from = scroll.from;
  view_->to = scroll.from + width;
  if (!is_recording_screen()) scroll_ = scroll;
}

void SpaceTimeDrawing::scroll_to(double at) {
  if (at < view_->from || at > view_->to) scroll_.from = at - view_->width() / 2;
}

std::string SpaceTimeDrawing::hidden_stamps_text() const {
  return translated(plural(hidden_stamps_, "{} timestamp hidden", "{} timestamps hidden"));
}

// Enter moves on by most of a screen, and from the end back to the start.
void SpaceTimeDrawing::scroll_bar(Controls& controls, std::string_view name) {
  // The strip is empty unless the diagram has been drawn since the last call.
  const Rect strip = std::exchange(strip_, {});
  if (stamp_fit_.stretch <= 1 || strip.w <= 0) return;
  const Extent& period = stamp_fit_.extent;
  const Touch touch = touch_area(controls, name, strip);
  controls.describe(name, t("Scroll the diagram"));
  const ImGuiIO& io = ImGui::GetIO();
  const double width = view_->width();
  if (touch.held) {
    const auto part = static_cast<double>((io.MousePos.x - strip.x) / strip.w);
    scroll_.from = period.from + part * period.width() - width / 2;
  } else if (touch.pressed && !ImGui::IsItemDeactivated()) {
    const bool is_at_end = view_->to > period.to - width / 100;
    scroll_.from = is_at_end ? period.from : view_->from + width * 0.75;
  } else if (ImGui::IsWindowHovered() && whole_.contains(io.MousePos)) {
    const float notches = io.MouseWheelH + (io.KeyShift ? io.MouseWheel : 0);
    if (notches != 0) scroll_.from = view_->from - static_cast<double>(notches) * width / 10;
  }
  const Palette& p = palette();
  const Rect track{strip.x, strip.center().y - px(4), strip.w, px(8)};
  const float thumb_width = std::max(px(24), track.w / stamp_fit_.stretch);
  const auto part = static_cast<float>((view_->from - period.from) / (period.width() - width));
  draw::fill(surface_, track, p.line, px(4));
  draw::fill(surface_, {track.x + part * (track.w - thumb_width), track.y, thumb_width, track.h},
             touch.hovered || touch.held ? p.text : p.sky, px(4));
}

}  // namespace netsplit::ui
