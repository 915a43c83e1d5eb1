#include "ui/challenge/challenge_diagram.h"

#include <algorithm>
#include <utility>

#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

constexpr float diagram_margin_css = 12;

// Shrinks the diagram a little if that lets all columns fit, as five do on a phone.
float diagram_zoom(const Explanation& explanation, float width) {
  const float needed = px(36 + 78 * static_cast<float>(explanation.nodes.size()));
  return width < needed && width > 0.88f * needed ? width / needed : 1;
}

}  // namespace

float ChallengeDiagram::content_height(float width) const {
  return drawing_->height() + px(8) +
         draw::paragraph(nullptr, 0, 0, width - 2 * px(diagram_margin_css), Type::caption, 0,
                         translated(explanation_->left_out));
}

// The last step comes into view together with the violation below it.
void ChallengeDiagram::reveal(std::size_t position, const Rect& body) {
  if (drawing_->row_count() == 0) return;
  const std::size_t row = std::max<std::size_t>(position, 1) - 1;
  const Rect wanted = drawing_->row_rect(row).grown(px(24));
  const float bottom =
      position >= explanation_->steps.size() ? content_height(body.w) : wanted.bottom();
  scroll_.y = std::min(std::max(scroll_.y, bottom - body.h), wanted.y);
  scroll_.x = drawing_->focus_x(row) - body.w / 2;
}

void ChallengeDiagram::scroll(const Rect& body) {
  const ImGuiIO& io = ImGui::GetIO();
  if (ImGui::IsWindowHovered(ImGuiHoveredFlags_AllowWhenBlockedByActiveItem)) {
    scroll_ = scroll_ - ImVec2(io.MouseWheelH, io.MouseWheel) * px(64);
    if (ImGui::IsMouseDragging(ImGuiMouseButton_Left) && body.contains(io.MouseClickedPos[0]))
      scroll_ = scroll_ - io.MouseDelta;
  }
  scroll_.x = std::clamp(scroll_.x, 0.f, std::max(0.f, drawing_->width() - body.w));
  scroll_.y = std::clamp(scroll_.y, 0.f, std::max(0.f, content_height(body.w) - body.h));
}

void ChallengeDiagram::draw_rows(std::optional<std::size_t> position, const Rect& body) const {
  const Palette& p = palette();
  const Surface surface = ImGui::GetWindowDrawList();
  const ImVec2 origin = body.min() - scroll_;
  std::optional<std::size_t> selected;
  if (position && *position > 0) selected = *position - 1;
  const Phrase note = drawing_->row_count() > 0
                          ? explanation_->left_out
                          : phrase("Nothing has been sent yet. Step forward.");
  surface.clip(body);
  drawing_->draw_rows(surface, origin, selected);
  draw::paragraph(surface, body.x + px(diagram_margin_css), origin.y + drawing_->height() + px(4),
                  body.w - 2 * px(diagram_margin_css),
                  drawing_->row_count() > 0 ? Type::caption : Type::body, p.muted,
                  translated(note));
  surface.unclip();
  if (const float share = body.h / content_height(body.w); share < 1) {
    draw::fill(surface, {body.right() - px(5), body.y + scroll_.y * share, px(4), body.h * share},
               p.strong_line, px(2));
  }
}

std::string ChallengeDiagram::frame(Controls& controls,
                                    const std::shared_ptr<const Explanation>& explanation,
                                    std::optional<std::size_t> position, const Rect& rect) {
  begin_region("challenge diagram", rect, palette().ground);
  const Zoom zoom(diagram_zoom(*explanation, rect.w));
  const Rect body = Rect::between({rect.x, rect.y + SequenceDrawing::names_height()}, rect.max());
  const bool is_new = explanation != explanation_ || rect.w != laid_out_in_.w ||
                      rect.h != laid_out_in_.h || scale() != laid_out_scale_;
  if (is_new) {
    drawing_.reset();
    explanation_ = explanation;
    laid_out_in_ = rect;
    laid_out_scale_ = scale();
    drawing_.emplace(*explanation_, rect.w);
  }
  const bool has_moved = std::exchange(revealed_, position) != position && position;
  if (is_new || has_moved) reveal(position.value_or(explanation_->steps.size()), body);
  scroll(body);
  drawing_->draw_names(ImGui::GetWindowDrawList(), {rect.x - scroll_.x, rect.y});
  draw_rows(position, body);
  std::string command;
  const ImGuiIO& io = ImGui::GetIO();
  if (touch_area(controls, "challenge.diagram", body).pressed && position &&
      io.MouseDragMaxDistanceSqr[0] <= px(6) * px(6)) {
    for (std::size_t row = 0; row < explanation_->steps.size(); ++row) {
      if (drawing_->row_rect(row).contains(io.MousePos - body.min() + scroll_))
        command = "challenge:row=" + std::to_string(row + 1);
    }
  }
  end_region();
  return command;
}

}  // namespace netsplit::ui
