#include "ui/sequence/sequence_view.h"

#include <algorithm>
#include <string>
#include <utility>

#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/explained_run.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {
namespace {

constexpr float sequence_bar_css = 56;
constexpr float sequence_margin_css = 12;
constexpr float wheel_notch_css = 64;

// Buttons that are laid out from one end of a bar.
class SequenceBar {
 public:
  SequenceBar(Workspace& workspace, const Rect& bar)
      : workspace_(workspace),
        height_(px(workspace.touch || workspace.places.form == Form::narrow ? 44 : 34)),
        free_{bar.x + px(sequence_margin_css), bar.center().y - height_ / 2,
              bar.w - 2 * px(sequence_margin_css), height_} {}

  void add(Align side, std::string_view name, const ButtonLook& look, std::string_view command) {
    const float width = std::max(height_, button_width(look));
    const Rect rect{side == Align::left ? free_.x : free_.right() - width, free_.y, width, height_};
    if (side == Align::left) free_.x += width + px(6);
    free_.w -= width + px(6);
    if (button(workspace_.controls, name, rect, look)) workspace_.command(command, {});
  }
  const Rect& rest() const { return free_; }

 private:
  Workspace& workspace_;
  float height_;
  Rect free_;
};

void sequence_heading(Workspace& workspace, const Explanation* explanation, const Rect& rect) {
  const bool is_narrow = rect.w < px(640);
  SequenceBar bar(workspace, rect);
  const std::string_view network = t("Network");
  const std::string_view network_tip = t("Show the network at the selected step");
  bar.add(Align::right, "sequence.network", {.label = network, .tip = network_tip}, "sequence:off");
  if (explanation == nullptr) return;
  if (workspace.host.copy_picture) {
    bar.add(Align::right, "sequence.copy_picture",
            {.icon = Icon::picture, .tip = t("Copy the picture")}, "copy_picture");
  }
  bar.add(Align::right, "sequence.copy",
          {.icon = Icon::duplicate,
           .label = is_narrow ? std::string_view() : t("Copy for an issue"),
           .tip = is_narrow ? t("Copy for an issue") : std::string_view()},
          "copy_for_issue");
  const bool is_violated = !explanation->property.empty();
  const Type type = is_narrow ? Type::strong : Type::title;
  const auto height_of = [&](const Phrase& text) {
    return draw::paragraph(nullptr, 0, 0, bar.rest().w, type, 0, translated(text));
  };
  Phrase title = is_violated ? explanation->why : phrase("No violation in this run");
  if (height_of(title) > rect.h)
    title = phrase("Violated: {}", {translated_name(explanation->property)});
  const float height = height_of(title);
  draw::paragraph(ImGui::GetWindowDrawList(), bar.rest().x,
                  std::max(rect.y, rect.center().y - height / 2), bar.rest().w, type,
                  is_violated ? palette().vermilion : palette().text, translated(title));
}

void sequence_footer(Workspace& workspace, const Explanation& explanation, std::size_t rows,
                     const Rect& rect) {
  const Surface surface = ImGui::GetWindowDrawList();
  draw::line(surface, rect.min(), {rect.right(), rect.y}, palette().line, px(1));
  const std::size_t row = workspace.sequence.row;
  const bool is_narrow = rect.w < px(480);
  SequenceBar bar(workspace, rect);
  const std::string_view back = t("Back");
  const std::string_view next = t("Next");
  const std::string_view play = t("Play from here");
  bar.add(Align::left, "sequence.back", {.label = back, .enabled = row > 0}, "sequence_step:back");
  bar.add(Align::left, "sequence.next", {.label = next, .enabled = row + 1 < rows},
          "sequence_step:next");
  bar.add(Align::right, "sequence.play",
          {.icon = Icon::play, .label = is_narrow ? std::string_view() : play, .tip = play},
          "play");
  const std::size_t count = explanation.steps.size();
  const Phrase place = row < count ? phrase("Step {} of {}", {row + 1, count})
                                   : plural(count, "After {} step", "After {} steps");
  draw::text_in(surface, bar.rest(), Type::body, palette().muted, translated(place));
}

float left_out_height(const Explanation& explanation, float width) {
  if (explanation.left_out.empty()) return 0;
  return px(12) + draw::paragraph(nullptr, 0, 0, width - 2 * px(sequence_margin_css), Type::caption,
                                  0, translated(explanation.left_out));
}

}  // namespace

void SequenceView::lay_out(const Workspace& workspace, float width) {
  if (explanation_ == workspace.sequence.explanation && width == laid_out_width_ &&
      scale() == laid_out_scale_)
    return;
  drawing_.reset();
  explanation_ = workspace.sequence.explanation;
  laid_out_width_ = width;
  laid_out_scale_ = scale();
  revealed_row_.reset();
  scroll_ = {0, 0};
  if (explanation_) drawing_.emplace(*explanation_, width);
}

// The wheel and dragging scroll, and a newly selected row comes into view.
void SequenceView::scroll(const Workspace& workspace, const Rect& body) {
  const ImGuiIO& io = ImGui::GetIO();
  if (ImGui::IsWindowHovered(ImGuiHoveredFlags_AllowWhenBlockedByActiveItem)) {
    scroll_ = scroll_ - ImVec2(io.MouseWheelH, io.MouseWheel) * px(wheel_notch_css);
    if (ImGui::IsMouseDragging(ImGuiMouseButton_Left) && body.contains(io.MouseClickedPos[0]))
      scroll_ = scroll_ - io.MouseDelta;
  }
  const float height = drawing_->height() + left_out_height(*explanation_, body.w);
  const std::size_t row = workspace.sequence.row;
  if (std::exchange(revealed_row_, row) != row && row < drawing_->row_count()) {
    const Rect wanted = drawing_->row_rect(row).grown(px(40));
    const float bottom = row + 1 == drawing_->row_count() ? height : wanted.bottom();
    scroll_.y = std::min(std::max(scroll_.y, bottom - body.h), wanted.y);
    scroll_.x = drawing_->focus_x(row) - body.w / 2;
  }
  scroll_.x = std::clamp(scroll_.x, 0.f, std::max(0.f, drawing_->width() - body.w));
  scroll_.y = std::clamp(scroll_.y, 0.f, std::max(0.f, height - body.h));
}

void SequenceView::rows(Workspace& workspace, const Rect& body) {
  const Palette& p = palette();
  const Surface surface = ImGui::GetWindowDrawList();
  const ImVec2 origin = body.min() - scroll_;
  surface.clip(body);
  drawing_->draw_rows(surface, origin, workspace.sequence.row);
  draw::paragraph(surface, body.x + px(sequence_margin_css), origin.y + drawing_->height() + px(4),
                  body.w - 2 * px(sequence_margin_css), Type::caption, p.muted,
                  translated(explanation_->left_out));
  surface.unclip();
  if (const float share = body.h / drawing_->height(); share < 1) {
    draw::fill(surface,
               {body.right() - px(5), body.y + std::min(scroll_.y * share, body.h * (1 - share)),
                px(4), body.h * share},
               p.strong_line, px(2));
  }
  const ImGuiIO& io = ImGui::GetIO();
  if (!touch_area(workspace.controls, "sequence.rows", body).pressed ||
      io.MouseDragMaxDistanceSqr[0] > px(6) * px(6))
    return;
  for (std::size_t row = 0; row < drawing_->row_count(); ++row) {
    if (drawing_->row_rect(row).contains(io.MousePos - origin)) select_sequence_row(workspace, row);
  }
}

void SequenceView::frame(Workspace& workspace, const Rect& rect) {
  begin_region("sequence", rect, palette().ground);
  lay_out(workspace, rect.w);
  const float bar = px(sequence_bar_css);
  sequence_heading(workspace, explanation_.get(), {rect.x, rect.y, rect.w, bar});
  const Rect names{rect.x, rect.y + bar, rect.w, SequenceDrawing::names_height()};
  const Rect body{rect.x, names.bottom(), rect.w, rect.bottom() - bar - names.bottom()};
  if (!drawing_ || drawing_->row_count() == 0) {
    draw::text_in(
        ImGui::GetWindowDrawList(), body, Type::body, palette().muted,
        translated(drawing_ ? phrase("Nothing has happened yet.") : phrase("Simulating the run…")),
        Align::center);
  } else {
    scroll(workspace, body);
    drawing_->draw_names(ImGui::GetWindowDrawList(), {names.x - scroll_.x, names.y});
    rows(workspace, body);
    sequence_footer(workspace, *explanation_, drawing_->row_count(),
                    {rect.x, body.bottom(), rect.w, bar});
  }
  end_region();
}

}  // namespace netsplit::ui
