#include "ui/screen_picture.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <string>
#include <utility>

#include "ui/diagrams/run_picture.h"
#include "ui/panels/panels.h"

namespace netsplit::ui {
namespace {

void draw_figure_notice(Workspace& workspace, ImVec2 size) {
  const std::string text = workspace.toast.text();
  const float width = std::min(size.x - px(48), draw::text_width(Type::title, text) + 1);
  const float height = draw::paragraph(nullptr, 0, 0, width, Type::title, 0, text);
  begin_region("figure notice", {0, 0, size.x, size.y}, palette().ground);
  draw::paragraph(ImGui::GetWindowDrawList(), (size.x - width) / 2, (size.y - height) / 2, width,
                  Type::title, palette().text, text);
  workspace.controls.add_text(OutlineRole::text, text);
  end_region();
}

// An author's caption stands below the figure. Returns the height that it has taken.
float draw_authors_caption(Workspace& workspace, ImVec2 size) {
  constexpr float lines_max = 4;
  const std::string& caption = workspace.figure_text.caption;
  if (!workspace.is_figure || caption.empty()) return 0;
  const float width = size.x - px(28);
  const float text = draw::paragraph(nullptr, 0, 0, width, Type::body, 0, caption);
  const float height = std::round(std::min(text, lines_max * face(Type::body).line) + px(12));
  const Rect band{0, size.y - height, size.x, height};
  begin_region("figure caption", band, palette().raised);
  draw::paragraph(ImGui::GetWindowDrawList(), px(14), band.y + px(6), width, Type::body,
                  palette().text, caption);
  workspace.controls.add_text(OutlineRole::text, caption);
  end_region();
  return height;
}

// Says how far a long seek has come, and offers to cancel it.
void draw_long_seek(Workspace& workspace, const Rect& rect) {
  const std::string text = workspace.seek_text();
  const ButtonLook look{.label = t("Cancel"),
                        .tip = t("Stop simulating and stay at the time shown.")};
  const float w = std::max(button_width(look), draw::text_width(Type::caption, text)) + px(20);
  const Rect card{std::round(rect.center().x - w / 2), rect.center().y - px(38), w, px(76)};
  begin_region("seek", card, IM_COL32(0, 0, 0, 0), Region::floats);
  const Surface surface = ImGui::GetWindowDrawList();
  draw::card(surface, card, palette().line, palette().panel, px(9));
  draw::text_in(surface, {card.x, card.y + px(4), card.w, px(22)}, Type::caption, palette().orange,
                text, draw::Align::center);
  if (button(workspace.controls, "network.cancel",
             {card.x + px(6), card.y + px(28), card.w - px(12), px(44)}, look))
    workspace.stop_seek();
  end_region();
}

// Calls `prepare`, draws the screen, and then restores the view that both have changed.
picture::Picture record_window(Workspace& workspace, ImVec2 size,
                               const std::function<void()>& prepare) {
  const ViewState view = workspace;
  StageOptions stage = workspace.stage;
  Controls controls = std::exchange(workspace.controls, {});
  workspace.controls.touch = controls.touch;
  workspace.overlay = Overlay::none;
  prepare();
  picture::Picture drawn = record_screen(size, [&] {
    workspace.controls.begin_frame();
    draw_window(workspace, size, {});
  });
  drawn.title = workspace.screen_title;
  for (const OutlineItem& item : workspace.controls.outline) {
    if (item.name.empty()) drawn.description += (drawn.description.empty() ? "" : " ") + item.label;
  }
  workspace.controls = std::move(controls);
  workspace.stage = std::move(stage);
  static_cast<ViewState&>(workspace) = view;
  return drawn;
}

picture::Picture record_figure(Workspace& workspace, float width_css, int height_css,
                               bool is_picture) {
  return record_window(workspace, {px(width_css), px(static_cast<float>(height_css))}, [&] {
    workspace.embedded = workspace.is_figure = true;
    workspace.is_picture = is_picture;
    workspace.toast = {};
    if (is_picture) return;
    // A figure opens a challenge without its editor.
    if (workspace.screen->kind() == ScreenKind::challenge) workspace.stage.has_code_editor = false;
  });
}

// A diagram takes only a part of the picture, so it may have to ask for more room several times.
picture::Picture record_grown_figure(Workspace& workspace, float width_css) {
  constexpr int attempts_max = 8;
  auto height_css = static_cast<float>(workspace.screen->figure_height_css());
  for (int attempt = 1;; ++attempt) {
    picture::Picture drawn =
        record_figure(workspace, width_css, static_cast<int>(height_css), true);
    const ImVec2 growth = requested_recording_growth();
    if ((growth.x <= 1 && growth.y <= 1) || attempt == attempts_max) return drawn;
    width_css = std::ceil(width_css * growth.x);
    height_css = std::ceil(height_css * growth.y);
  }
}

}  // namespace

void draw_window(Workspace& workspace, ImVec2 size, const std::function<void()>& draw_dialog) {
  if (workspace.awaits_figure) return draw_figure_notice(workspace, size);
  workspace.while_drawing([&] {
    const float caption_height = draw_authors_caption(workspace, size);
    workspace.screen->draw(workspace, {0, 0, size.x, size.y - caption_height});
    // The lab's time line has its own note, but on a phone it is behind a tab.
    const ScreenKind kind = workspace.screen->kind();
    const bool has_lab = kind == ScreenKind::lab || kind == ScreenKind::design;
    if (workspace.seeks_long() &&
        (kind == ScreenKind::playground || (has_lab && workspace.places.form == Form::narrow)))
      draw_long_seek(workspace, workspace.places.canvas);
    if (draw_dialog) draw_dialog();
  });
  // Over a sequence diagram, a toast stays clear of the names and the verdict.
  Rect toast_place = workspace.places.canvas;
  if (workspace.sequence.is_open) toast_place = {toast_place.x, px(120), toast_place.w, px(160)};
  if (toast_bubble(workspace, toast_place)) workspace.toast = {};
}

picture::Picture figure_picture(Workspace& workspace, float width_css) {
  return record_figure(workspace, width_css, workspace.screen->figure_height_css(), false);
}

// A design's verdict and comparison scroll. Their picture has every line, and ends below the last.
picture::Picture picture_without_buttons(Workspace& workspace, float width_css) {
  constexpr int result_height_css = 4000;
  if (workspace.screen->kind() != ScreenKind::design)
    return record_grown_figure(workspace, width_css);
  picture::Picture drawn = record_figure(workspace, width_css, result_height_css, true);
  float bottom = 0;
  for (const picture::Item& item : drawn.items) {
    if (item.kind == picture::Item::Kind::text) bottom = std::max(bottom, item.points.front().y);
  }
  drawn.height = std::min(drawn.height, std::ceil(bottom) + 28);
  return drawn;
}

picture::Picture window_picture(Workspace& workspace, ImVec2 size) {
  return record_window(workspace, size, [] {});
}

picture::Picture saved_picture(Workspace& workspace) {
  if (!workspace.screen->is_pictured_as_run()) return picture_without_buttons(workspace, 960);
  if (workspace.sequence.is_open && workspace.sequence.explanation)
    return sequence_picture(workspace, *workspace.sequence.explanation, 1200);
  const TimeView shown = workspace.time_view;  // the picture fits the diagram to its own width
  picture::Picture drawn =
      run_picture(workspace, PicturePart::both, 1200, 800, workspace.screen->compared_scenes());
  workspace.time_view = shown;
  return drawn;
}

}  // namespace netsplit::ui
