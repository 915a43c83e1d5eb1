#include "ui/diagrams/sequence/sequence_rows.h"

#include <algorithm>
#include <functional>
#include <utility>
#include <vector>

#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

constexpr float left_out_margin_css = 12;

}  // namespace

float SequenceRows::content_height(float width) const {
  return drawing_->height() + px(8) +
         draw::paragraph(nullptr, 0, 0, width - 2 * px(left_out_margin_css), Type::caption, 0,
                         translated(explanation_->left_out));
}

// The last step comes into view together with the violation below it.
void SequenceRows::reveal(Focus focus, const Rect& body) {
  const std::size_t row = focus.row;
  if (row >= drawing_->row_count()) return;
  const Rect wanted = drawing_->row_rect(row).grown(px(24));
  const float bottom = focus.prefers_end || row + 1 >= explanation_->steps.size()
                           ? content_height(body.w)
                           : wanted.bottom();
  scroll_.y = std::min(std::max(scroll_.y, bottom - body.h), wanted.y);
  scroll_.x = drawing_->focus_x(row) - body.w / 2;
}

// Scrolls back to the first fault, or without one to the first step that the violation is about.
void SequenceRows::reveal_cause(const Rect& body) {
  const std::vector<ExplainedStep>& steps = explanation_->steps;
  auto cause = std::find_if(steps.begin(), steps.end(), std::mem_fn(&ExplainedStep::is_fault));
  if (cause == steps.end())
    cause = std::find_if(steps.begin(), steps.end(), std::mem_fn(&ExplainedStep::is_evidence));
  if (cause == steps.end()) return;
  const auto row = static_cast<std::size_t>(cause - steps.begin());
  scroll_.y = std::min(scroll_.y, drawing_->row_rect(row).grown(px(24)).y);
  scroll_.x = drawing_->focus_x(row) - body.w / 2;
}

void SequenceRows::scroll(const Rect& body) {
  const ImGuiIO& io = ImGui::GetIO();
  if (ImGui::IsWindowHovered(ImGuiHoveredFlags_AllowWhenBlockedByActiveItem)) {
    scroll_ = scroll_ - ImVec2(io.MouseWheelH, io.MouseWheel) * px(64);
    if (ImGui::IsMouseDragging(ImGuiMouseButton_Left) && body.contains(io.MouseClickedPos[0]))
      scroll_ = scroll_ - io.MouseDelta;
  }
  scroll_.x = std::clamp(scroll_.x, 0.f, std::max(0.f, drawing_->width() - body.w));
  scroll_.y = std::clamp(scroll_.y, 0.f, std::max(0.f, content_height(body.w) - body.h));
}

void SequenceRows::draw_rows(Focus focus, const Rect& body) const {
  const Surface surface = ImGui::GetWindowDrawList();
  const ImVec2 origin = body.min() - scroll_;
  std::optional<std::size_t> selected;
  if (focus.is_selected) selected = focus.row;
  surface.clip(body);
  drawing_->draw_rows(surface, origin, selected, body);
  draw::paragraph(surface, body.x + px(left_out_margin_css), origin.y + drawing_->height() + px(4),
                  body.w - 2 * px(left_out_margin_css), Type::caption, palette().muted,
                  translated(explanation_->left_out));
  surface.unclip();
  if (const float share = body.h / content_height(body.w); share < 1) {
    draw::fill(surface, {body.right() - px(5), body.y + scroll_.y * share, px(4), body.h * share},
               palette().strong_line, px(2));
  }
}

std::optional<std::size_t> SequenceRows::frame(
    Controls& controls, std::string_view name,
    const std::shared_ptr<const Explanation>& explanation, Focus focus, const Rect& rect) {
  if (explanation != explanation_ || rect.w != laid_out_in_.w || rect.h != laid_out_in_.h ||
      scale() != laid_out_scale_) {
    drawing_.reset();
    explanation_ = explanation;
    laid_out_in_ = rect;
    laid_out_scale_ = scale();
    revealed_row_.reset();
    drawing_.emplace(*explanation_, rect.w);
  }
  const Rect body = Rect::between({rect.x, rect.y + drawing_->names_height()}, rect.max());
  const bool opens_at_violation = !revealed_row_ && !explanation_->property.empty() &&
                                  !focus.prefers_end && focus.row + 1 >= explanation_->steps.size();
  if (std::exchange(revealed_row_, focus.row) != focus.row && focus.row < drawing_->row_count())
    reveal(focus, body);
  if (opens_at_violation) reveal_cause(body);
  scroll(body);
  drawing_->draw_names(ImGui::GetWindowDrawList(), {rect.x - scroll_.x, rect.y});
  draw_rows(focus, body);

  const ImGuiIO& io = ImGui::GetIO();
  if (!touch_area(controls, name, body).pressed || io.MouseDragMaxDistanceSqr[0] > px(6) * px(6))
    return std::nullopt;
  for (std::size_t row = 0; row < drawing_->row_count(); ++row) {
    if (drawing_->row_rect(row).contains(io.MousePos - body.min() + scroll_)) return row;
  }
  return std::nullopt;
}

}  // namespace netsplit::ui
