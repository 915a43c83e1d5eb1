#include "ui/screens/playground/closing_controls.h"

#include <algorithm>
#include <cmath>
#include <utility>
#include <vector>

#include "ui/screens/lesson/lesson_frame.h"
#include "ui/toolkit/sliders.h"

namespace netsplit::ui {
namespace {

constexpr std::string_view slider_name = "guide.slider";

class ClosingControls {
 public:
  ClosingControls(Workspace& workspace, Column& column)
      : workspace_(workspace),
        controls_(workspace.controls),
        column_(column),
        row_height_(px(44)),
        gap_(px(6)) {}

  void draw(const ClosingStagePage& page, bool compact) {
    const StageAction& reveal = page.reveal;
    const Zoom zoom(large_type);
    main_ = page.main.value_or(StageAction{});
    if (page.has_slider) {
      slider(page);
    } else if (!page.values.empty()) {
      column_.paragraph(Type::strong, palette().text, page.setting);
      column_.advance(gap_ / 2);
      wrapped_buttons(page.values, palette().line);
    }
    if (!page.violations.empty() && page.confirmed == nullptr) {
      column_.paragraph(Type::caption, palette().vermilion, page.violations);
      column_.advance(gap_);
    }
    // A repair can be urgent, so it must not be the button that a phone scrolls away.
    const bool repairs_first = compact && page.confirmed == nullptr;
    if (repairs_first) wrapped_buttons(page.repairs, palette().green);
    wrapped_buttons(page.suggestions, palette().orange);
    if (!repairs_first) wrapped_buttons(page.repairs, palette().green);
    // These come and go by themselves, so they must not push the other buttons around.
    if (main_.name.starts_with("status.")) wrapped_buttons({main_}, palette().sky);
    if (!page.missed.empty()) {
      column_.paragraph(Type::caption, palette().text, page.missed);
      column_.advance(gap_);
    } else if (!page.tools_hint.empty()) {
      column_.paragraph(Type::caption, palette().muted, page.tools_hint);
      column_.advance(gap_);
    }
    if (compact) return;
    const ButtonLook look{
        .icon = Icon::question, .label = reveal.label, .plain = true, .left = true};
    if (button(controls_, reveal.name, column_.take(row_height_), look))
      workspace_.command(reveal.command);
    column_.advance(gap_);
  }

 private:
  void slider(const ClosingStagePage& page) {
    const std::vector<StageAction>& values = page.values;
    const auto chosen =
        std::find_if(values.begin(), values.end(), [](const StageAction& one) { return one.on; });
    const auto position = static_cast<std::size_t>(chosen - values.begin());
    const Rect head = column_.take(face(Type::strong).line);
    const SliderResult result =
        notched_slider(controls_, slider_name, column_.take(row_height_), values.size(), position);
    controls_.describe(slider_name, page.setting, values[result.shown].label);
    const Surface surface = ImGui::GetWindowDrawList();
    draw::text_in(surface, head, Type::strong, palette().text, page.setting);
    draw::text_in(surface, head, Type::strong, palette().sky, values[result.shown].label,
                  draw::Align::right);
    if (result.chosen) workspace_.command(values[result.shown].command);
    if (!is_slider_focused(controls_)) return;
    if (ImGui::IsKeyPressed(ImGuiKey_LeftArrow) && position > 0)
      workspace_.command(values[position - 1].command);
    if (ImGui::IsKeyPressed(ImGuiKey_RightArrow) && position + 1 < values.size())
      workspace_.command(values[position + 1].command);
  }

  // A chosen value is filled too, but it stands under the setting's own heading.
  ButtonLook look_of(const StageAction& action) const {
    const bool is_chosen_value = action.on && action.name.starts_with("value.");
    return {
        .label = action.label, .loud = is_chosen_value || action.name == main_.name, .on = true};
  }

  // Each row holds as many buttons as fit, and they share its spare width.
  void wrapped_buttons(const std::vector<StageAction>& actions, ImU32 border) {
    const auto width_of = [](const StageAction& action) {
      return draw::text_width(Type::strong, action.label) + px(14);
    };
    for (std::size_t first = 0, end = 0; first < actions.size(); first = end) {
      float used = width_of(actions[first]);
      for (end = first + 1; end < actions.size(); ++end) {
        if (used + gap_ + width_of(actions[end]) > column_.width()) break;
        used += gap_ + width_of(actions[end]);
      }
      const float spare = (column_.width() - used) / static_cast<float>(end - first);
      ButtonLook wide = look_of(actions[first]);
      wide.left = spare < 0;  // only such a label can wrap
      const Rect row =
          column_.take(wide.left ? button_height(wide, column_.width(), row_height_) : row_height_);
      float x = row.x;
      for (std::size_t i = first; i < end; ++i) {
        const Rect rect{std::round(x), row.y, std::round(width_of(actions[i]) + spare), row.h};
        if (button(controls_, actions[i].name, rect, i == first ? wide : look_of(actions[i])))
          workspace_.command(actions[i].name == main_.name ? main_.command : actions[i].command);
        if (!look_of(actions[i]).loud)
          draw::frame(ImGui::GetWindowDrawList(), rect, border, px(7), px(1.2f));
        x += rect.w + gap_;
      }
      column_.advance(gap_);
    }
  }

  Workspace& workspace_;
  Controls& controls_;
  Column& column_;
  float row_height_, gap_;
  StageAction main_;
};

}  // namespace

bool is_slider_focused(const Controls& controls) { return controls.focus == slider_name; }

std::string first_closing_control(const ClosingStagePage& page) {
  if (!page.suggestions.empty() && page.values.empty()) return page.suggestions.front().name;
  if (page.has_slider) return std::string(slider_name);
  return page.values.empty() ? page.reveal.name : page.values.front().name;
}

void draw_closing_controls(Workspace& workspace, const ClosingStagePage& page, Column& column,
                           bool compact) {
  ClosingControls(workspace, column).draw(page, compact);
}

}  // namespace netsplit::ui
