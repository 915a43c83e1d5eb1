#include "ui/panels/top_bar.h"

#include <algorithm>
#include <cmath>

#include "core/base/names.h"
#include "ui/panels/panels.h"
#include "ui/text/strings.h"
#include "ui/workspace/ways_in.h"

namespace netsplit::ui {
namespace {

class TopBarDrawing {
 public:
  TopBarDrawing(Workspace& workspace, const Rect& rect)
      : workspace_(workspace),
        rect_(rect),
        is_narrow_(rect.w < px(700)),
        height_(px(is_narrow_ || workspace.touch ? 44 : 34)),
        y_(std::round(rect.center().y - height_ / 2)),
        left_(rect.x + px(is_narrow_ ? 2 : 8)),
        right_(rect.right() - px(is_narrow_ ? 2 : 10)) {}

  void draw(const TopBar& bar) {
    workspace_.screen_title = bar.title;
    if (workspace_.is_figure) return draw_figure_head(bar);
    if (!workspace_.embedded) {
      back_button();
      logo();
    }
    const std::string_view lab_label = workspace_.embedded ? t("Open full size")
                                       : is_narrow_        ? t("Lab")
                                                           : t("Open in the lab");
    const ButtonLook lab{.label = lab_label, .plain = is_narrow_};
    const ButtonLook share{.icon = Icon::share,
                           .label = is_narrow_ ? "" : t("Share"),
                           .tip = t("Copy a link to what you see"),
                           .plain = is_narrow_};
    // The places are taken from the right, but Tab must reach the controls from the left.
    const Rect menu_rect = take_right(!workspace_.embedded, height_);
    const Rect share_rect = take_right(!workspace_.embedded, width_of(share));
    const Rect lab_rect = take_right(bar.offers_lab, width_of(lab));
    if (bar.own_controls) right_ = bar.own_controls({left_, rect_.y, right_ - left_, rect_.h});
    if (bar.shows_ways)
      ways(bar);
    else
      location(bar);
    if (lab_rect.w > 0 && button(workspace_.controls, "guide.lab", lab_rect, lab)) open_lab();
    if (share_rect.w > 0 && button(workspace_.controls, "share", share_rect, share))
      workspace_.after_drawing([&workspace = workspace_] { workspace.open_share_dialog(); });
    if (menu_rect.w > 0) main_menu(workspace_, menu_rect);
  }

 private:
  // A toast would cover the picture, so it takes the place of the title for a moment.
  void draw_figure_head(const TopBar& bar) {
    const std::string_view open = t("Open full size");
    const std::string_view again = t("Start again");
    const bool has_label = rect_.w >= px(640);
    const ButtonLook full{.icon = Icon::external,
                          .label = has_label ? open : "",
                          .tip = has_label ? "" : open,
                          .plain = true};
    const ButtonLook restart{.icon = Icon::undo,
                             .label = has_label ? again : "",
                             .tip = has_label ? "" : again,
                             .plain = true};
    const bool has_buttons = !workspace_.is_picture;
    const Rect full_rect = take_right(has_buttons, width_of(full));
    const Rect restart_rect = take_right(has_buttons, width_of(restart));
    if (bar.own_controls) right_ = bar.own_controls({left_, rect_.y, right_ - left_, rect_.h});
    const Toast& toast = workspace_.toast;
    const bool has_news =
        toast.is_shown(workspace_.now_s) && !toast.stays && !is_recording_screen();
    const std::string news = has_news ? toast.text() : "";
    left_ = rect_.x + px(4);
    std::string title = bar.title.empty() ? "Netsplit" : bar.title;
    if (!workspace_.figure_text.title.empty()) title = workspace_.figure_text.title;
    location({.title = has_news ? news : title});
    if (!has_buttons) return;
    if (button(workspace_.controls, "figure.restart", restart_rect, restart) &&
        workspace_.host.restart_figure)
      workspace_.after_drawing(workspace_.host.restart_figure);
    if (button(workspace_.controls, "full", full_rect, full)) workspace_.open_full_size();
  }

  float width_of(const ButtonLook& look) const { return std::max(height_, button_width(look)); }

  Rect take_right(bool is_shown, float width) {
    if (!is_shown) return {};
    const Rect place{right_ - width, y_, width, height_};
    right_ = place.x - px(is_narrow_ ? 0 : 6);
    return place;
  }

  Rect take_left(float width) {
    const Rect place{left_, y_, width, height_};
    left_ += width;
    return place;
  }

  void open_lab() {
    if (!workspace_.embedded)
      workspace_.command("lab");
    else
      workspace_.open_full_size();
  }

  void back_button() {
    if (!workspace_.host.can_go_back) return;
    const ButtonLook look{.icon = Icon::chevron_left,
                          .tip = t("Back"),
                          .tip_key = "Alt \u2190",
                          .plain = true,
                          .enabled = workspace_.host.can_go_back()};
    if (button(workspace_.controls, "back", take_left(height_), look)) workspace_.command("back");
  }

  // A phone has room only for the initials.
  void logo() {
    const bool is_short = rect_.w < px(workspace_.screen->kind() == ScreenKind::home ? 380 : 700);
    const std::string_view before = is_short ? "n" : "net";
    const std::string_view after = is_short ? "s" : "split";
    const auto width = [](std::string_view text) { return draw::text_width(Type::title, text); };
    const float text_width = width(before) + width("/") + width(after);
    const Rect place = take_left(std::max(height_, std::ceil(text_width) + px(20)));
    const Touch touch = touch_area(workspace_.controls, "home", place);
    workspace_.controls.describe("home", t("First screen"));
    if (touch.hovered) tip(t("Go to the first screen"));
    if (touch.pressed) workspace_.command("start");
    ImDrawList* list = ImGui::GetWindowDrawList();
    const float x = std::round(place.center().x - text_width / 2);
    const float baseline = std::round(place.center().y + face(Type::title).cap / 2);
    draw::text(list, x, baseline, Type::title, palette().text, before);
    draw::text(list, x + width(before), baseline, Type::title, palette().sky, "/");
    draw::text(list, x + width(before) + width("/"), baseline, Type::title, palette().text, after);
  }

  // A phone has the search and the manual only in its menu.
  void ways(const TopBar& bar) {
    const ButtonLook manual{.label = t("Manual"), .plain = true};
    const ButtonLook search{.icon = Icon::search, .label = t("Search"), .plain = true};
    const bool offers_search = !is_narrow_ && workspace_.screen->kind() == ScreenKind::home;
    const Rect manual_rect = take_right(!is_narrow_, width_of(manual));
    const Rect search_rect = take_right(offers_search, width_of(search));
    left_ += px(is_narrow_ ? 0 : 12);
    Controls& controls = workspace_.controls;
    way_buttons(workspace_, "way.", {left_, y_, right_ - left_, height_}, bar.section);
    if (offers_search && button(controls, "start.topics", search_rect, search))
      workspace_.command("start:topics");
    if (!is_narrow_ && button(controls, "start.docs", manual_rect, manual))
      workspace_.command("docs");
  }

  // "Way in > Title". The way in shrinks to an icon where the title needs the room.
  void location(const TopBar& bar) {
    ImDrawList* list = ImGui::GetWindowDrawList();
    const float title_width = draw::text_width(Type::strong, bar.title) + 1;
    const WayIn* way = bar.section ? way_containing(*bar.section) : nullptr;
    if (way != nullptr && !workspace_.embedded && right_ - left_ >= height_) {
      ButtonLook look{.label = t(way->title), .plain = true};
      const bool fits = !is_narrow_ && width_of(look) + px(24) + title_width <= right_ - left_;
      if (!fits) look = {.icon = Icon::list, .tip = t(way->title), .plain = true};
      if (button(workspace_.controls, "library", take_left(fits ? width_of(look) : height_), look))
        workspace_.command("start:" + std::string(enumerator_name_of(*bar.section)));
      if (fits)
        draw_icon(list, Icon::chevron_right, take_left(px(8)).center(), px(9), palette().muted);
    }
    left_ += px(is_narrow_ && !workspace_.embedded ? 2 : 10);
    const Rect room{left_, rect_.y, right_ - left_ - px(is_narrow_ ? 2 : 10), rect_.h};
    if (room.w <= px(30)) return;
    if (title_width > room.w) return wrapped_title(bar.title, room);
    draw::text_in(list, room, Type::strong, palette().text, bar.title);
    const Rect beside = Rect::between({room.x + title_width + px(10), room.y}, room.max());
    if (draw::text_width(Type::body, bar.detail) < beside.w)
      draw::text_in(list, beside, Type::body, palette().muted, bar.detail);
  }

  static void wrapped_title(std::string_view title, const Rect& room) {
    ImDrawList* list = ImGui::GetWindowDrawList();
    for (const Type type : {Type::caption_strong, Type::small}) {
      const float height = draw::paragraph(nullptr, 0, 0, room.w, type, 0, title);
      if (height > room.h) continue;
      draw::paragraph(list, room.x, room.center().y - height / 2, room.w, type, palette().text,
                      title);
      return;
    }
    draw::text_in(list, room, Type::strong, palette().text, title);
  }

  Workspace& workspace_;
  Rect rect_;
  bool is_narrow_;
  float height_;  // of the buttons
  float y_;
  float left_;  // the room between these two is still free
  float right_;
};

}  // namespace

bool way_buttons(Workspace& workspace, std::string_view prefix, Rect row,
                 std::optional<CatalogueSection> shown) {
  row.w = std::floor(std::min(px(92), row.w / ways_in.size()));
  bool is_pressed = false;
  for (const WayIn& way : ways_in) {
    const ButtonLook look{.label = t(way.title),
                          .plain = true,
                          .on = shown && way_containing(*shown) == &way,
                          .type = row.w < px(64) ? Type::caption_strong : Type::strong};
    const std::string name(way.name);
    if (button(workspace.controls, std::string(prefix) + name, row, look)) {
      workspace.command("start", name);
      is_pressed = true;
    }
    row.x += row.w;
  }
  return is_pressed;
}

float top_bar_height() { return std::round(px(48)); }

void top_bar(Workspace& workspace, const Rect& rect, const TopBar& bar) {
  // The first screen has a figure with a head of its own.
  begin_region(workspace.is_figure ? "figure head" : "top", rect, palette().panel);
  const float y = rect.bottom() - px(0.5f);
  draw::line(ImGui::GetWindowDrawList(), {rect.x, y}, {rect.right(), y}, palette().line, px(1));
  TopBarDrawing(workspace, rect).draw(bar);
  end_region();
}

}  // namespace netsplit::ui
