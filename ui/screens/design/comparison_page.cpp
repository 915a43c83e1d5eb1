#include "ui/screens/design/comparison_page.h"

#include <string_view>

#include "ui/text/strings.h"
#include "ui/workspace/explained_run.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {

bool ComparisonPage::frame(Workspace& workspace, const DesignFinding& finding, const Rect& rect) {
  if (!before_ || explained_ != finding.run.setup) {
    explained_ = finding.run.setup;
    before_ = std::make_shared<const Explanation>(
        explain_run(*make_session(explained_).value(), finding.property));
  }
  begin_region("comparison", rect, palette().ground);
  const bool shows_both = rect.w >= px(720);
  const float height = px(workspace.touch || !shows_both ? 44 : 34);
  const Rect head{rect.x + px(8), rect.y + px(6), rect.w - px(16), height};
  const ButtonLook back{.icon = Icon::chevron_left, .tip = t("Back"), .plain = true};
  const bool leaves =
      button(workspace.controls, "comparison.back", {head.x, head.y, height, height}, back);
  const Rect body = Rect::between({rect.x, head.bottom() + px(4)}, rect.max());
  const auto side = [&](bool is_before) {
    const std::string_view name = is_before ? "comparison.before" : "comparison.after";
    const std::string_view title = is_before ? t("Before: fails") : t("After the edit: passes");
    const float half = (head.w - (shows_both ? 0 : height)) / 2;
    const Rect label{head.right() - (is_before ? 2 * half : half), head.y, half, head.h};
    if (shows_both) {
      draw::text_in(ImGui::GetWindowDrawList(), label, Type::title,
                    is_before ? palette().vermilion : palette().sky, title, Align::center);
    } else if (button(workspace.controls, name, label,
                      {.label = title, .plain = true, .on = is_before == shows_before_})) {
      shows_before_ = is_before;
    }
    const auto& explanation = is_before ? before_ : workspace.sequence.explanation;
    if (!explanation || sequence_row_count(*explanation) == 0 ||
        (!shows_both && is_before != shows_before_))
      return;
    const Rect place =
        shows_both ? Rect{body.x + (is_before ? 0 : body.w / 2), body.y, body.w / 2, body.h} : body;
    (is_before ? before_rows_ : after_rows_)
        .frame(workspace.controls, std::string(name) + ".rows", explanation, {0, false}, place);
  };
  side(true);
  side(false);
  if (shows_both) {
    draw::line(ImGui::GetWindowDrawList(), {body.center().x, rect.y},
               {body.center().x, rect.bottom()}, palette().line, px(1));
  }
  end_region();
  return leaves;
}

}  // namespace netsplit::ui
