// Draws the design screen: two columns, or on a phone two tabs.
#include <algorithm>
#include <cmath>
#include <utility>

#include "ui/screens/design/design_notice.h"
#include "ui/screens/design/design_screen.h"
#include "ui/screens/design/verdict_page.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

// The result in one line, for a phone that shows the code.
std::optional<DesignNotice> result_summary(const Workspace& workspace, const DesignLoop& loop) {
  if (loop.state().page == ResultPage::verdict) return verdict_headline(workspace, loop);
  if (std::optional<DesignNotice> notice = steps_notice(workspace, loop)) return notice;
  const Explanation* explanation = workspace.sequence.explanation.get();
  if (explanation == nullptr) return std::nullopt;
  return DesignNotice{Icon::cross, palette().vermilion, translated(explanation->headline)};
}

}  // namespace

float DesignScreen::own_controls(Workspace& workspace, const Rect& room) {
  if (workspace.is_picture || (workspace.is_figure && !state_.shows_run)) return room.right();
  const bool is_narrow = workspace.places.top.w < px(700);
  const float right = state_.shows_run ? LabScreen::own_controls(workspace, room) : room.right();
  const std::string_view to_lab = is_narrow        ? t("Lab")
                                  : state_.finding ? t("Open in the lab")
                                                   : t("Break it by hand");
  const ButtonLook look{.label = state_.shows_run ? t("Result") : to_lab,
                        .tip = state_.shows_run ? t("Return to the finding or the verdict")
                                                : t("Play the design, and inject faults yourself"),
                        .plain = is_narrow};
  const float height = px(is_narrow || workspace.touch ? 44 : 34);
  const float width = std::max(height, button_width(look));
  const Rect place{right - width - px(state_.shows_run && !is_narrow ? 8 : 0),
                   std::round(room.center().y - height / 2), width, height};
  const std::string_view command = state_.shows_run ? "design:result" : "design:run";
  if (button(workspace.controls, command, place, look)) workspace.command(command);
  return place.x;
}

void DesignScreen::draw_result(Workspace& workspace, const Rect& rect) {
  workspace.places.canvas = rect;
  const Zoom large_screen(rect.w >= px(1000) && rect.h >= px(860) ? 1.2f : 1.f);
  if (state_.page == ResultPage::verdict) return verdict_page(workspace, loop_, rect);
  if (state_.page == ResultPage::comparison) {
    if (comparison_.frame(workspace, *state_.finding, rect))
      workspace.command("design",
                        loop_.current_verdict(workspace) != nullptr ? "verdict" : "steps");
    return;
  }
  Rect steps = rect;
  if (const std::optional<DesignNotice> notice = steps_notice(workspace, loop_)) {
    const Zoom larger(rect.w < px(560) ? 1.f : 1.08f);
    const float margin = px(rect.w < px(560) ? 8 : 14);
    const float height = notice_height(workspace, *notice, rect.w - 2 * margin) + margin;
    begin_region("notice", {rect.x, rect.y, rect.w, height}, palette().ground);
    Column column(rect.x + margin, rect.y + margin, rect.w - 2 * margin);
    notice_card(workspace, column, *notice);
    end_region();
    steps = Rect::between({rect.x, rect.y + height}, rect.max());
  }
  draw_steps(workspace, steps);
}

void DesignScreen::draw_steps(Workspace& workspace, const Rect& rect) {
  const std::shared_ptr<const Explanation> explanation = workspace.sequence.explanation;
  if (!shows_cards() || !explanation) {
    const bool offers_cards = storyline_.has_cards() || (workspace.sequence.shows_every_message &&
                                                         explain::is_design(workspace.session()));
    return steps_.frame(
        workspace, rect,
        offers_cards ? SequenceView::Buttons::design : SequenceView::Buttons::basic);
  }
  storyline_.draw(workspace, rect, [&] {
    return draw_steps_heading(workspace, explanation.get(), rect, SequenceView::Buttons::cards);
  });
}

void DesignScreen::draw_code(Workspace& workspace, const Rect& rect) {
  const bool is_covered =
      workspace.covers_editor() ||
      (workspace.places.form == Form::narrow && ImGui::IsPopupOpen("", ImGuiPopupFlags_AnyPopup));
  const bool shows_editor = workspace.stage.has_code_editor && !is_covered;
  if (shows_editor) workspace.places.code = rect;
  // A video does not include the editor, so it gets the listing beneath.
  if (!shows_editor || workspace.filming != Filming::off)
    listing_.frame(*code_of(workspace), workspace.stage.code_marks, rect);
}

void DesignScreen::verify_button(Workspace& workspace, const Rect& rect) {
  if (is_project(workspace)) return;  // a saved finding has only its own run
  const CheckerTask& task = workspace.checker.task(JobKind::verify);
  if (!task.job.is_running()) {
    const ButtonLook look{.label = t("Verify"), .loud = true, .type = Type::title};
    if (button(workspace.controls, "check", rect, look)) workspace.command("verify");
    return;
  }
  if (button(workspace.controls, "check.cancel", rect, {.label = t("Cancel")}))
    workspace.command("check_cancel:verify");
  const float done = static_cast<float>(task.progress.elapsed_ms) /
                     static_cast<float>(std::max<std::int64_t>(task.request.time_ms_max, 1));
  draw::fill(
      ImGui::GetWindowDrawList(),
      {rect.x + px(6), rect.bottom() - px(5), (rect.w - px(12)) * std::min(done, 1.f), px(3)},
      palette().sky, px(1.5f));
}

void DesignScreen::draw_columns(Workspace& workspace, const Rect& rect) {
  const float width = std::round(std::clamp(rect.w * 0.41f, px(300), px(820)));
  const float margin = px(rect.h < px(460) ? 6 : 16);
  const float footer_h = px(44) + 2 * margin;
  const Rect footer{rect.x, rect.bottom() - footer_h, width, footer_h};
  draw_code(workspace, {rect.x, rect.y, width, rect.h - footer_h});

  begin_region("verify", footer, palette().panel);
  const Rect place{footer.x + margin, footer.y + margin, std::min(px(200), width * 0.4f), px(44)};
  verify_button(workspace, place);
  const float hint_x = is_project(workspace) ? place.x : place.right() + px(16);
  const Rect rest = Rect::between({hint_x, place.y}, {footer.right() - px(8), place.bottom()});
  const bool is_verifying = workspace.checker.task(JobKind::verify).job.is_running();
  const DesignVerdict* verdict = loop_.current_verdict(workspace);
  std::string_view hint;
  if (is_project(workspace))
    hint = t("The code is read-only here. To test a fix, run netsplit verify on the test file.");
  else if (is_verifying && verdict != nullptr)
    hint = t("The search continues. You can already edit.");
  else if (!workspace.stage.has_code_editor)
    hint = state_.finding ? t("Each save of the file replays this run.")
                          : t("This window follows the file as you edit it.");
  else if (state_.finding && state_.page == ResultPage::steps)
    hint = t("Each edit replays this run.");
  const float hint_h = draw::paragraph(nullptr, 0, 0, rest.w, Type::body, 0, hint);
  draw::paragraph(ImGui::GetWindowDrawList(), rest.x, rest.center().y - hint_h / 2, rest.w,
                  Type::body, palette().muted, hint);
  end_region();

  draw_result(workspace, Rect::between({rect.x + width, rect.y}, rect.max()));
}

// The tabs are at the top, where a keyboard cannot cover them.
void DesignScreen::draw_tabs(Workspace& workspace, const Rect& rect) {
  const std::optional<DesignNotice> summary =
      shows_code_tab_ ? result_summary(workspace, loop_) : std::nullopt;
  const Rect bar{rect.x, rect.y, rect.w, px(summary ? 76 : 52)};
  begin_region("tabs", bar, palette().panel);
  const Surface surface = ImGui::GetWindowDrawList();
  Rect place{bar.x + px(8), bar.y + px(4), (bar.w - px(24)) / 3, px(44)};
  for (const bool is_code : {true, false}) {
    const bool is_on = is_code == shows_code_tab_;
    if (button(workspace.controls, is_code ? "tab.code" : "tab.result", place,
               {.label = is_code ? t("Code") : t("Result"), .plain = true, .on = is_on}))
      shows_code_tab_ = is_code;
    if (is_on) {
      draw::fill(surface, {place.x + px(12), place.bottom() - px(2), place.w - px(24), px(2)},
                 palette().sky);
    }
    place.x += place.w;
  }
  verify_button(workspace, {place.x + px(8), place.y, place.w, place.h});
  if (summary) {
    const Rect line{bar.x + px(32), place.bottom() + px(2), bar.w - px(40), px(24)};
    draw_icon(surface, summary->icon, {line.x - px(12), line.center().y}, px(11), summary->ink);
    draw::text_in(surface, line, Type::caption_strong, summary->ink, summary->title);
  }
  end_region();

  const Rect body = Rect::between({rect.x, bar.bottom()}, rect.max());
  workspace.places.canvas = body;
  if (shows_code_tab_)
    draw_code(workspace, body);
  else
    draw_result(workspace, body);
}

void DesignScreen::draw(Workspace& workspace, const Rect& window) {
  if (state_.shows_run || workspace.shows_network_alone())
    return LabScreen::draw(workspace, window);
  const bool is_narrow = window.w < px(workspace.is_figure ? 960 : 700);
  // Two columns have no current tab, so the preview needs the one that restore() would choose.
  if (!is_narrow && workspace.overlay == Overlay::share) shows_code_tab_ = !has_result();
  workspace.places = {};
  workspace.places.form = is_narrow ? Form::narrow : Form::wide;
  workspace.places.top = {window.x, window.y, window.w, top_bar_height()};
  top_bar(workspace, workspace.places.top, own_top_bar(workspace));
  const Rect body = Rect::between({window.x, workspace.places.top.bottom()}, window.max());
  if (workspace.is_picture)
    draw_result(workspace, body);
  else if (is_narrow)
    draw_tabs(workspace, body);
  else
    draw_columns(workspace, body);
}

}  // namespace netsplit::ui
