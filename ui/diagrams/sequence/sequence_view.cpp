#include "ui/diagrams/sequence/sequence_view.h"

#include <algorithm>
#include <memory>
#include <string>

#include "ui/diagrams/sequence/sequence_captions.h"
#include "ui/text/translation.h"
#include "ui/toolkit/sliders.h"
#include "ui/workspace/explained_run.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {
namespace {

constexpr float button_gap_css = 6;
constexpr float heading_share_max = 0.3f;

float sequence_margin(const Rect& view) { return px(view.w < px(480) ? 8 : 16); }

float sequence_button_height(const Workspace& workspace) {
  return px(workspace.touch || workspace.places.form == Form::narrow ? 44 : 36);
}

// Controls that are laid out from both ends of a row.
class ButtonRow {
 public:
  ButtonRow(Workspace& workspace, const Rect& view, float y)
      : workspace_(workspace),
        free_{view.x + sequence_margin(view), y, view.w - 2 * sequence_margin(view),
              sequence_button_height(workspace)} {}

  float width_of(const ButtonLook& look) const {
    return std::max(free_.h, button_width(look)) + px(button_gap_css);
  }
  Rect take(Align side, float width) {
    const float own = width - px(button_gap_css);
    const Rect rect{side == Align::left ? free_.x : free_.right() - own, free_.y, own, free_.h};
    if (side == Align::left) free_.x += width;
    free_.w -= width;
    return rect;
  }
  void add(Align side, std::string_view name, const ButtonLook& look, std::string_view command) {
    if (button(workspace_.controls, name, take(side, width_of(look)), look))
      workspace_.command(command, {});
  }
  const Rect& rest() const { return free_; }

 private:
  Workspace& workspace_;
  Rect free_;
};

// The bottom row. Where it is too wide, Back and Next become arrows, and then it takes two rows.
class SequenceFooter {
 public:
  SequenceFooter(Workspace& workspace, const Explanation& explanation, const Rect& view)
      : workspace_(workspace), explanation_(explanation), view_(view) {
    const std::size_t row = workspace.sequence.row;
    back_ = {.label = t("Back"), .enabled = row > 0};
    next_ = {.label = t("Next"), .enabled = row + 1 < sequence_row_count(explanation)};
    copy_ = {.label = t("Copy for an issue"), .type = type_};
    if (workspace.is_figure || fits()) return;
    back_ = {.icon = Icon::chevron_left, .tip = t("Back"), .enabled = back_.enabled};
    next_ = {.icon = Icon::chevron_right, .tip = t("Next"), .enabled = next_.enabled};
    has_two_rows_ = !fits();
  }

  float height() const { return row_height() * (has_two_rows_ ? 2.f : 1.f) + px(button_gap_css); }

  void frame() {
    const Surface surface = ImGui::GetWindowDrawList();
    const float top = view_.bottom() - height();
    draw::line(surface, {view_.x, top}, {view_.right(), top}, palette().line, px(1));
    ButtonRow first(workspace_, view_, top + px(button_gap_css));
    ButtonRow second(workspace_, view_, top + px(button_gap_css) + row_height());
    first.add(Align::left, "sequence.back", back_, "sequence_step:back");
    first.add(Align::left, "sequence.next", next_, "sequence_step:next");
    if (!workspace_.is_figure) {
      if (switch_control(workspace_.controls, "sequence.every_message",
                         first.take(Align::left, labelled_switch_width()),
                         workspace_.sequence.shows_every_message, t("Every message")))
        workspace_.command("every_message", {});
      (has_two_rows_ ? second : first).add(Align::right, "sequence.copy", copy_, "copy_for_issue");
    }
    const std::size_t row = workspace_.sequence.row;
    const std::size_t count = explanation_.steps.size();
    const std::string place =
        translated(row < count ? phrase("Step {} of {}", {row + 1, count})
                               : plural(count, "After {} step", "After {} steps"));
    const Rect& rest = (has_two_rows_ ? second : first).rest();
    if (draw::text_width(type_, place) + px(16) <= rest.w)
      draw::text_in(surface, rest, type_, palette().muted, place, Align::center);
  }

 private:
  float row_height() const { return sequence_button_height(workspace_) + px(button_gap_css); }
  static float labelled_switch_width() {
    return switch_width() + px(10 + button_gap_css) +
           draw::text_width(Type::body, t("Every message"));
  }
  bool fits() const {
    const ButtonRow row(workspace_, view_, 0);
    return row.width_of(back_) + row.width_of(next_) + labelled_switch_width() +
               row.width_of(copy_) <=
           row.rest().w + px(button_gap_css);
  }

  Workspace& workspace_;
  const Explanation& explanation_;
  Rect view_;
  Type type_ = view_.w < px(480) ? Type::caption : Type::body;
  ButtonLook back_, next_, copy_;
  bool has_two_rows_ = false;
};

// Returns the room that is left for the headline: beside the buttons, or in a narrow view below.
Rect add_lab_buttons(Workspace& workspace, const Rect& view, Rect heading) {
  ButtonRow row(workspace, view, view.y + px(8));
  const bool is_narrow = view.w < px(640);
  const std::string_view play = t("Play from here");
  row.add(Align::right, "sequence.network",
          {.label = t("Network"), .tip = t("Show the network at the selected step")},
          "sequence:off");
  const bool has_label = is_narrow || view.w >= px(900);
  row.add(Align::right, "sequence.play",
          {.icon = Icon::play, .label = has_label ? play : std::string_view(), .tip = play},
          "play");
  if (workspace.host.copy_picture) {
    row.add(Align::right, "sequence.copy_picture",
            {.icon = Icon::picture, .tip = t("Copy the picture")}, "copy_picture");
  }
  if (is_narrow) heading.y = row.rest().bottom() + px(6);
  if (!is_narrow) heading.w = row.rest().w - px(8);
  return heading;
}

}  // namespace

float draw_steps_heading(Workspace& workspace, const Explanation* explanation, const Rect& rect,
                         SequenceView::Buttons buttons) {
  using Buttons = SequenceView::Buttons;
  const float margin = sequence_margin(rect) + px(4);
  Rect heading{rect.x + margin, rect.y + px(12), rect.w - 2 * margin,
               std::min(rect.h * heading_share_max, px(170))};
  float buttons_bottom = 0;
  if (buttons == Buttons::lab) heading = add_lab_buttons(workspace, rect, heading);
  if ((buttons == Buttons::design || buttons == Buttons::cards) && !workspace.is_picture) {
    ButtonRow row(workspace, rect, rect.y + px(8));
    const std::string_view command = buttons == Buttons::cards ? "design:sequence" : "design:cards";
    const std::string_view diagram = rect.w < px(560) ? t("Sequence") : t("Sequence diagram");
    row.add(Align::right, command, {.label = buttons == Buttons::cards ? diagram : t("Cards")},
            command);
    heading.w = row.rest().w - px(8);
    buttons_bottom = row.rest().bottom();
  }
  if (explanation == nullptr || sequence_row_count(*explanation) == 0) return heading.y;
  const float height = draw_sequence_heading(ImGui::GetWindowDrawList(), *explanation, heading);
  return std::max(heading.y + height + px(6), buttons_bottom);
}

void SequenceView::frame(Workspace& workspace, const Rect& rect, Buttons buttons) {
  const std::shared_ptr<const Explanation> explanation = workspace.sequence.explanation;
  frame(workspace, rect,
        [&] { return draw_steps_heading(workspace, explanation.get(), rect, buttons); });
}

void SequenceView::frame(Workspace& workspace, const Rect& rect,
                         const std::function<float()>& draw_heading) {
  begin_region("sequence", rect, palette().ground);
  // A copy, because a button may discard the workspace's explanation.
  const std::shared_ptr<const Explanation> explanation = workspace.sequence.explanation;
  const float top = draw_heading();
  if (!explanation || sequence_row_count(*explanation) == 0) {
    draw::text_in(ImGui::GetWindowDrawList(), rect, Type::body, palette().muted,
                  explanation ? t("Nothing has happened yet.") : t("Simulating the run…"),
                  Align::center);
    return end_region();
  }
  SequenceFooter footer(workspace, *explanation, rect);
  const Rect body = Rect::between({rect.x, top}, {rect.right(), rect.bottom() - footer.height()});
  const auto row =
      rows_.frame(workspace.controls, "sequence.rows", explanation, {workspace.sequence.row}, body);
  if (row && workspace.sequence.explanation == explanation) select_sequence_row(workspace, *row);
  footer.frame();
  end_region();
}

}  // namespace netsplit::ui
