#include "ui/panels/share.h"

#include <algorithm>
#include <array>
#include <cmath>

#include "ui/panels/panels.h"
#include "ui/text/strings.h"
#include "ui/toolkit/host_letters.h"
#include "ui/toolkit/inputs.h"

namespace netsplit::ui {
namespace {

ImU32 ink(picture::Color color) {
  return IM_COL32(color.rgb >> 16 & 255, color.rgb >> 8 & 255, color.rgb & 255,
                  static_cast<int>(std::clamp(color.alpha, 0.f, 1.f) * 255));
}

// The picture in little: what will be saved, drawn from the same shapes.
void preview(ImDrawList* list, const picture::Picture& picture, const Rect& rect) {
  const float by = std::min(rect.w / picture.width, rect.h / picture.height);
  const ImVec2 from{rect.x + (rect.w - picture.width * by) / 2, rect.y};
  const auto at = [&](picture::Point p) { return ImVec2(from.x + p.x * by, from.y + p.y * by); };
  const ImVec2 corner = at({picture.width, picture.height});
  list->AddRectFilled(from, corner, ink(picture.ground), px(4));
  list->PushClipRect(from, corner, true);
  for (const picture::Item& item : picture.items) {
    const ImU32 fill = ink(item.style.fill);
    const ImU32 stroke = ink(item.style.stroke);
    const float line = std::max(item.style.width * by, 0.5f);
    switch (item.kind) {
      case picture::Item::Kind::path:
        for (const picture::Point& point : item.points) list->PathLineTo(at(point));
        if (item.closed && item.style.fill.alpha > 0) list->PathFillConcave(fill);
        for (const picture::Point& point : item.points) list->PathLineTo(at(point));
        list->PathStroke(stroke, item.closed ? ImDrawFlags_Closed : ImDrawFlags_None, line);
        break;
      case picture::Item::Kind::circle:
        if (item.style.fill.alpha > 0)
          list->AddCircleFilled(at(item.points[0]), item.radius * by, fill);
        list->AddCircle(at(item.points[0]), item.radius * by, stroke, 0, line);
        break;
      case picture::Item::Kind::box: {
        const ImVec2 low = at({item.box.x, item.box.y});
        const ImVec2 high = at({item.box.right(), item.box.bottom()});
        if (item.style.fill.alpha > 0) list->AddRectFilled(low, high, fill, item.radius * by);
        list->AddRect(low, high, stroke, item.radius * by, 0, line);
        break;
      }
      case picture::Item::Kind::text: {
        const Face f = face(item.font == picture::Font::mono     ? Type::mono
                            : item.font == picture::Font::strong ? Type::strong
                                                                 : Type::body);
        const float size = std::max(item.size * by * 1.2f, 2.f);
        const std::string glyphs(as_glyphs(item.text));
        const float w = f.font->CalcTextSizeA(size, FLT_MAX, 0, glyphs.c_str()).x;
        ImVec2 place = at(item.points[0]);
        place.x -= item.anchor == picture::Anchor::start    ? 0
                   : item.anchor == picture::Anchor::middle ? w / 2
                                                            : w;
        list->AddText(f.font, size, {place.x, place.y - size * 0.8f}, fill, glyphs.c_str());
        break;
      }
    }
  }
  list->PopClipRect();
  list->AddRect(from, corner, palette().line, px(4));
}

void draw_anew(Workspace& workspace, ShareState& state) {
  const std::uint64_t step = workspace.timeline->cursor_step();
  if (state.generation == workspace.generation() && state.step == step &&
      state.drawn_theme == state.theme)
    return;
  state.generation = workspace.generation();
  state.step = step;
  state.drawn_theme = state.theme;
  const Theme before = theme();
  if (state.theme != 0) apply_theme(state.theme == 1 ? Theme::light : Theme::dark);
  state.picture = workspace.draw_run(workspace);
  apply_theme(before);
}

// A heading, a line that shows what will be copied, and the button that does it.
bool copied(Workspace& workspace, Column& column, std::string_view name, std::string_view heading,
            const std::string& text) {
  column.heading(heading);
  const ButtonLook look{.icon = Icon::duplicate, .label = t("Copy")};
  const float w = button_width(look);
  const Rect r = column.take(px(workspace.touch ? 44 : 34));
  const Rect shown{r.x, r.y, r.w - w - px(8), r.h};
  ImDrawList* list = ImGui::GetWindowDrawList();
  draw::card(list, shown, palette().line, palette().ground, px(7));
  draw::text_in(list, {shown.x + px(10), shown.y, shown.w - px(20), shown.h}, Type::mono_small,
                palette().muted, text);
  const bool pressed = button(workspace.controls, name, {r.right() - w, r.y, w, r.h}, look);
  if (pressed && workspace.host.copy_text) workspace.host.copy_text(text);
  column.skip(14);
  return pressed;
}

void picture_part(Workspace& workspace, ShareState& state, Column& column) {
  column.heading(t("Picture"));
  draw_anew(workspace, state);
  const float h = std::round(column.width() * 0.4f);
  const Rect at = column.take(h);
  const float w = std::round(h * state.picture.width / std::max(state.picture.height, 1.f));
  preview(ImGui::GetWindowDrawList(), state.picture, {at.x, at.y, std::min(w, at.w), h});
  // Beside the picture where there is room for it.
  const bool beside = at.w - w > px(150);
  if (!beside) column.skip(8);
  Column choices = beside ? Column(at.x + w + px(14), at.y, at.w - w - px(14)) : column;
  const float row = px(workspace.touch ? 44 : 30);
  const std::array<std::string, 3> themes{std::string(t("Current")), std::string(t("Light")),
                                          std::string(t("Dark"))};
  const std::array<std::string, 2> formats{"SVG", "PNG"};
  const auto choose = [&](const char* name, auto& options, std::size_t& chosen) {
    chosen = segments(workspace.controls, name, choices.take(row), options, chosen);
    choices.skip(8);
  };
  choose("share.theme", themes, state.theme);
  choose("share.format", formats, state.format);
  const ButtonLook save{.icon = Icon::save, .label = t("Save")};
  if (button(workspace.controls, "share.save", choices.take(row), save)) {
    const Theme before = theme();
    if (state.theme != 0) apply_theme(state.theme == 1 ? Theme::light : Theme::dark);
    workspace.save_picture(state.format == 1);
    apply_theme(before);
  }
  if (!beside) column.advance(choices.y() - column.y());
  column.skip(14);
}

void recording_part(Workspace& workspace, Column& column) {
  if (!workspace.host.record) return;
  column.heading(t("Video"));
  column.paragraph(
      Type::body, mix(palette().muted, palette().text, 0.6f),
      t("Plays the run from here and saves a video of the window when playback stops."));
  column.skip(6);
  const ButtonLook look{.icon = Icon::play, .label = t("Record a video")};
  const Rect r = column.take(px(workspace.touch ? 44 : 34));
  if (!button(workspace.controls, "share.record", {r.x, r.y, button_width(look), r.h}, look))
    return;
  workspace.overlay = Overlay::none;
  workspace.command("record", {});
}

}  // namespace

void share_overlay(Workspace& workspace, ShareState& state, float width, float height) {
  const Dialog dialog = begin_dialog(
      workspace, "share", {px(640), state.height > 0 ? state.height : px(560)}, {width, height});
  if (dialog.appears) state.maker.note.clear();
  draw::text_in(ImGui::GetWindowDrawList(), dialog.title, Type::title, palette().text, t("Share"));
  Column column(dialog.title.x, dialog.title.bottom() + px(4), dialog.title.w);
  const std::string page = workspace.host.page_address ? workspace.host.page_address() : "";
  copied(workspace, column, "share.link", t("Share link to this point (copied)"),
         page + workspace.shared_link);
  if (workspace.host.draw_slot)
    workspace.host.draw_slot(HostSlot::share, workspace.controls, column);
  if (!page.empty())
    copied(workspace, column, "share.embed", t("Embed code for your page"),
           "<iframe src=\"" + page + "?embed" + workspace.shared_link +
               "\" width=\"800\" height=\"450\" title=\"Netsplit\"></iframe>");
  if (!page.empty() && !workspace.scenario.lesson.empty() && !workspace.lesson.left)
    copied(workspace, column, "share.lesson", t("Embed the lesson with its questions"),
           "<iframe src=\"" + page + "?lesson" + workspace.shared_link +
               "\" width=\"100%\" height=\"640\" title=\"Netsplit\"></iframe>");
  picture_part(workspace, state, column);
  recording_part(workspace, column);
  if (workspace.host.record) column.skip(14);
  challenge_maker(workspace, state.maker, column);
  state.height = end_dialog(dialog, column.y());
}

}  // namespace netsplit::ui
