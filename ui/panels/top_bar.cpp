// The top bar: what is open, the clock, and going forward and back in it.
#include <algorithm>
#include <cmath>

#include "core/library/library.h"
#include "ui/panels/lab_columns.h"
#include "ui/panels/panels.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/commands.h"

namespace netsplit::ui {
namespace {

// How much is said: the chapter's name, its number, or two numbers and no word.
enum class Wording { full, brief, least };

std::string place_in_chapter(const Scenario& scenario, Wording wording) {
  int order = 0;
  int count = 0;
  for (const Scenario& each : netsplit::catalogue()) {
    if (each.chapter != scenario.chapter) continue;
    ++count;
    if (each.id == scenario.id) order = count;
  }
  const std::string whole(translated(scenario, scenario.chapter));
  const std::size_t space = whole.find(' ');
  const std::string chapter = space == std::string::npos ? whole : whole.substr(space + 1);
  if (order == 0) return chapter;
  const std::string number = whole.substr(0, space);
  if (wording == Wording::least)
    return number + " \xC2\xB7 " + std::to_string(order) + "/" + std::to_string(count);
  return (wording == Wording::brief ? t("Chapter {}", {number}) : chapter) + " \xC2\xB7 " +
         t("{} of {}", {order, count});
}

constexpr float speed_text_css = 58;
float rail_in(float width) { return width - px(20 + speed_text_css); }

// A slider whose middle is not an average but a geometric mean: each notch is a factor.
void speed_slider(Workspace& workspace, const Rect& r) {
  const Palette& p = palette();
  ImDrawList* list = ImGui::GetWindowDrawList();
  const Touch touch = touch_area(workspace.controls, "speed", r);
  draw::card(list, r, touch.hovered || touch.held ? p.strong_line : p.line, p.raised, px(7));
  const std::string text = speed_text(workspace.speed);
  const float text_room = px(speed_text_css);
  const Rect rail{r.x + px(12), r.y + r.h / 2 - px(1.5f), rail_in(r.w), px(3)};
  const double low = std::log(speed_min);
  const double high = std::log(speed_max);
  if (touch.held && rail.w > px(10)) {
    const float part = std::clamp((ImGui::GetIO().MousePos.x - rail.x) / rail.w, 0.f, 1.f);
    double value = std::exp(low + (high - low) * static_cast<double>(part));
    // Two digits are enough, and make speeds one can say.
    const double unit = std::pow(10, std::floor(std::log10(value)));
    value = std::round(value / unit * 2) / 2 * unit;
    workspace.set_speed(value);
  }
  if (touch.hovered && ImGui::GetIO().MouseWheel != 0) {
    workspace.set_speed(workspace.speed *
                        std::pow(1.25, static_cast<double>(ImGui::GetIO().MouseWheel)));
  }
  if (rail.w > px(10)) {
    const auto part = static_cast<float>((std::log(workspace.speed) - low) / (high - low));
    draw::fill(list, rail, p.line, px(2));
    draw::fill(list, {rail.x, rail.y, rail.w * part, rail.h}, p.sky, px(2));
    list->AddCircleFilled({rail.x + rail.w * part, r.y + r.h / 2}, px(5),
                          touch.held ? p.text : p.sky);
  }
  draw::text_in(list, {r.right() - text_room - px(4), r.y, text_room, r.h}, Type::mono, p.text,
                text, draw::Align::center);
  if (touch.hovered && !touch.held)
    tip(t("Playback speed relative to real time. Drag or scroll to change it"));
}

void seed_field(Workspace& workspace, Inputs& fields, const Rect& r) {
  const float label = draw::text_width(Type::caption, t("seed")) + px(6);
  draw::text_in(ImGui::GetWindowDrawList(), {r.x, r.y, label, r.h}, Type::caption, palette().muted,
                t("seed"));
  std::string entered;
  const bool is_entered =
      text_field(workspace.controls, fields, "seed", {r.x + label, r.y, r.w - label, r.h},
                 std::to_string(workspace.session().setup().seed), entered, Type::mono, t("seed"));
  tip(t("The seed determines all random latencies, message losses and choices"));
  if (!is_entered) return;
  const Result<std::uint64_t> seed = read_seed(entered);
  if (seed) return workspace.set_seed(seed.value());
  workspace.say_toast(seed.error_phrase(), Tone::bad);
  if (fields.by_enter) fields.asked = "seed";
}

std::string time_text(Time at_us) { return "t = " + clock_text(at_us); }

void time_pill(Workspace& workspace, const Rect& r) {
  const Palette& p = palette();
  ImDrawList* list = ImGui::GetWindowDrawList();
  draw::card(list, r, p.line, p.raised, px(7));
  draw::text_in(list, r, Type::mono, p.text, time_text(workspace.timeline->cursor_us()),
                draw::Align::center);
}

struct Transport {
  std::string_view name;
  ButtonLook look;
  float width;
};

std::array<Transport, 4> play_buttons(const Scene& scene, bool labels) {
  const bool playing = scene.playing;
  std::array<Transport, 4> all{{
      {"restart",
       {.icon = Icon::restart, .tip = t("Go to the start of the run"), .tip_key = key_of("home")},
       px(38)},
      {"step_back",
       {.icon = Icon::step_back,
        .label = labels ? t("Back") : "",
        .tip = t("Step back one event"),
        .tip_key = key_of("step_back")},
       0},
      {"play",
       {.icon = playing ? Icon::pause : Icon::play,
        .label = playing ? t("Pause") : t("Play"),
        .key = labels ? t("Space") : "",
        .tip = playing ? t("Pause") : t("Play"),
        .tip_key = key_of("toggle_play"),
        .loud = true},
       0},
      {"step",
       {.icon = Icon::step,
        .label = labels ? t("Step") : "",
        .tip = t("Step forward one event"),
        .tip_key = key_of("step")},
       0},
  }};
  for (Transport& each : all) {
    if (each.width == 0) each.width = std::max(button_width(each.look), px(38));
  }
  // Play and Pause are one button that must not change its width.
  ButtonLook other = all[2].look;
  other.label = playing ? t("Play") : t("Pause");
  all[2].width = std::max(all[2].width, button_width(other));
  return all;
}

// How many properties hold, are violated, or are not decided yet: what the shut column would say.
// Ends at `right`; returns where it begins.
float verdict_counts(Workspace& workspace, float right, const Rect& row) {
  const Palette& p = palette();
  int holds = 0;
  int violated = 0;
  const std::vector<PropertyState>& states = workspace.session().properties();
  for (std::size_t i = 0; i < states.size(); ++i) {
    if (workspace.withheld.covers(i, states[i])) continue;
    holds += states[i].standing == PropertyStatus::holds;
    violated += states[i].standing == PropertyStatus::violated;
  }
  struct Count {
    Icon icon;
    ImU32 ink;
    int count;
  };
  const std::array<Count, 2> counts{
      {{Icon::cross, p.vermilion, violated}, {Icon::check, p.green, holds}}};
  float width = px(10);
  for (const Count& each : counts)
    width += px(22) + draw::text_width(Type::strong, std::to_string(each.count));
  const Rect r{right - width, row.y, width, row.h};
  const Touch touch = touch_area(workspace.controls, "verdicts", r);
  ImDrawList* list = ImGui::GetWindowDrawList();
  if (touch.hovered) draw::fill(list, r, p.hover, px(7));
  if (touch.hovered) tip(t("Properties"));
  float x = r.x + px(6);
  for (const Count& each : counts) {
    const std::string text = std::to_string(each.count);
    const ImU32 ink = each.count > 0 ? each.ink : p.muted;
    draw_icon(list, each.icon, {x + px(7), r.y + r.h / 2}, px(11), ink);
    draw::text_in(list, {x + px(16), r.y, px(40), r.h}, Type::strong, ink, text);
    x += px(22) + draw::text_width(Type::strong, text);
  }
  if (touch.pressed) workspace.drawer_open = true;
  return r.x;
}

// The experiment, and its place in the chapter beside it; below it where there is no room.
void show_title(const Scene& scene, ImDrawList* list, const Rect& room) {
  if (room.w <= px(30)) return;
  const Palette& p = palette();
  const std::string_view title = translated(scene.scenario, scene.scenario.title);
  if (draw::text_width(Type::strong, title) > room.w &&
      draw::lines(Type::caption_strong, title, room.w).size() <= 2) {
    const float height = draw::paragraph(nullptr, 0, 0, room.w, Type::caption_strong, 0, title);
    draw::paragraph(list, room.x, room.center().y - height / 2, room.w, Type::caption_strong,
                    p.text, title);
    return;
  }
  std::string place;
  const std::string protocol(translated(scene.session().protocol().title));
  for (const Wording wording : {Wording::full, Wording::brief, Wording::least}) {
    place = place_in_chapter(scene.scenario, wording);
    if (draw::text_width(Type::caption, place) <= room.w) break;
  }
  // What people know it by counts for more than its place, where there is no room for both.
  if (!title.ends_with(protocol) && !scene.scenario.playground) {
    const std::string both = protocol + " \xC2\xB7 " + place;
    place = !place.empty() && draw::text_width(Type::caption, both) <= room.w ? both : protocol;
  }
  const float title_w = std::min(room.w, draw::text_width(Type::strong, title) + 1);
  const Rect beside{room.x + title_w + px(10), room.y, room.w - title_w - px(10), room.h};
  const bool below = !place.empty() && beside.w <= draw::text_width(Type::body, place);
  const float up = below ? px(9) : 0;
  draw::text_in(list, {room.x, room.y - up, title_w, room.h}, Type::strong, p.text, title);
  if (below) {
    draw::text_in(list, {room.x, room.y + px(10), room.w, room.h}, Type::caption, p.muted, place);
  } else {
    draw::text_in(list, beside, Type::body, p.muted, place);
  }
}

}  // namespace

float draw_brand(ImDrawList* list, float x, float baseline) {
  const Palette& p = palette();
  draw::text(list, x, baseline, Type::title, p.text, "net");
  x += draw::text_width(Type::title, "net");
  draw::text(list, x, baseline, Type::title, p.sky, "/");
  x += draw::text_width(Type::title, "/");
  draw::text(list, x, baseline, Type::title, p.text, "split");
  return x + draw::text_width(Type::title, "split");
}

void top_bar(Workspace& workspace, Inputs& fields, const Rect& rect) {
  begin_region("top", rect, palette().panel);
  ImDrawList* list = ImGui::GetWindowDrawList();
  const Palette& p = palette();
  draw::line(list, {rect.x, rect.bottom() - px(0.5f)}, {rect.right(), rect.bottom() - px(0.5f)},
             p.line, px(1));
  const Form form = workspace.places.form;
  const float mid = rect.y + rect.h / 2;
  const float h = px(form == Form::narrow ? 44 : 32);
  const float y = std::round(mid - h / 2);
  const float baseline = std::round(mid + face(Type::title).cap / 2);
  const float left_end =
      rect.x > 0 ? rect.x + px(16)  // beside a network that is worth more
                 : draw_brand(list, rect.x + px(14), baseline) + px(form == Form::narrow ? 14 : 22);
  if (rect.x <= 0) {
    const Touch home = touch_area(workspace.controls, "home", {rect.x, y, left_end - px(10), h});
    workspace.controls.describe("home", t("First screen"));
    if (home.hovered) tip(t("Go to the first screen"));
    if (home.pressed) workspace.command("start", {});
  }

  // Right to left: share, menu, drawer, seed.
  float right = rect.right() - px(form == Form::narrow ? 8 : 14);
  const ButtonLook share{.icon = Icon::share,
                         .label = form == Form::narrow ? "" : t("Share"),
                         .tip = t("Copy a share link that reproduces this run exactly"),
                         .loud = true};
  const float share_w = form == Form::narrow ? px(44) : button_width(share);
  right -= share_w;
  if (button(workspace.controls, "share", {right, y, share_w, h}, share)) {
    workspace.share();  // the link is copied at once; the dialogue offers the rest
    workspace.overlay = Overlay::share;
  }
  right -= px(6) + (form == Form::narrow ? px(44) : px(34));
  main_menu(workspace, {right, y, form == Form::narrow ? px(44) : px(34), h});
  const bool fits_check = form == Form::wide || (form == Form::medium && rect.w >= px(800));
  if (fits_check && is_available(workspace, "checks")) {
    const bool running = is_checking(workspace);
    const ButtonLook look{
        .icon = Icon::branch,
        .label = form == Form::medium ? std::string_view()
                 : running            ? t("Searching")
                                      : t("Verify"),
        .tip = t("Find out whether the properties hold under faults, not only in this run"),
        .tip_key = key_of("verify"),
        .on = workspace.check_open};
    // The same width whether it works or not: what stands beside it must not move.
    ButtonLook other = look;
    other.label = running ? t("Verify") : t("Searching");
    const float w =
        form == Form::medium ? px(38) : std::max(button_width(look), button_width(other));
    right -= px(8) + w;
    if (button(workspace.controls, "check", {right, y, w, h}, look)) toggle_verify(workspace);
    if (running) {
      list->AddCircleFilled({right + w - px(7), y + px(7)}, px(3), p.sky);
    }
  }
  const bool has_drawer = form == Form::medium && has_left_column(workspace);
  if (has_drawer && !workspace.drawer_open)
    right = verdict_counts(workspace, right - px(8), {0, y, 0, h});
  if (has_drawer) {
    right -= px(6) + px(34);
    if (button(workspace.controls, "drawer", {right, y, px(34), h},
               {.icon = Icon::panel,
                .tip = t("Properties, inspector, clients"),
                .plain = true,
                .on = workspace.drawer_open})) {
      workspace.drawer_open = !workspace.drawer_open;
    }
  }
  if (form == Form::wide && is_available(workspace, "seed")) {
    const float w = px(110);
    right -= px(8) + w;
    seed_field(workspace, fields, {right, y, w, h});
  }

  float title_end = right - px(12);
  if (form != Form::narrow) {
    // These controls depend on the window's width alone, so they stay in place between runs.
    const bool wordy = rect.w >= px(1700);
    const float time_w = std::max(
        px(112), draw::text_width(Type::mono, time_text(workspace.timeline->cursor_us())) + px(12));
    const float speed_w = px(wordy ? 176 : rect.w >= px(1300) ? 120 : 66);
    const auto buttons = play_buttons(workspace, wordy);
    float total = speed_w + px(112) + px(8) * 5;
    for (const Transport& each : buttons) total += each.width;
    float x = std::min(std::round(rect.x + (rect.w - total) / 2) + px(rect.w < px(1700) ? 80 : 0),
                       right - total - px(36));
    title_end = x - px(14);
    for (const Transport& each : buttons) {
      if (button(workspace.controls, each.name, {x, y, each.width, h}, each.look)) {
        workspace.command(each.name == "play" ? "toggle_play" : each.name, {});
      }
      x += each.width + px(8);
    }
    speed_slider(workspace, {x, y, speed_w, h});
    x += speed_w + px(8);
    time_pill(workspace, {x, y, time_w, h});
  }
  Rect title{left_end, rect.y, title_end - left_end, rect.h};
  if (title.w > px(60)) {  // the title opens the library
    const Rect area{title.x - px(8), mid - px(22), title.w + px(12), px(44)};
    const Touch touch = touch_area(workspace.controls, "library", area);
    if (touch.hovered) draw::fill(list, area.grown(-px(2)), p.raised, px(7));
    if (touch.hovered) tip(t("All experiments, by chapter"));
    if (touch.pressed) workspace.command("library", {});
  }
  if (form != Form::narrow && title.w > px(60)) {
    draw_icon(list, Icon::list, {title.x + px(6), mid}, px(13), p.muted);
    title = {title.x + px(20), title.y, title.w - px(20), title.h};
  }
  show_title(workspace, list, title);
  end_region();
}

void play_row(Workspace& workspace, const Rect& rect) {
  begin_region("play row", rect, palette().panel);
  ImDrawList* list = ImGui::GetWindowDrawList();
  draw::line(list, {rect.x, rect.y + px(0.5f)}, {rect.right(), rect.y + px(0.5f)}, palette().line,
             px(1));
  auto buttons = play_buttons(workspace, false);
  const float h = px(44);
  const float y = std::round(rect.y + (rect.h - h) / 2);
  float x = rect.x + px(12);
  const auto width_of = [&](const Transport& each) {
    const bool labelled = each.name == "play" && !each.look.label.empty();
    return labelled ? std::max(px(92), each.width) : px(44);
  };
  // A rail too short to be drawn along is worth more than the word beside the sign.
  float taken = px(12) * 2;
  for (const Transport& each : buttons) taken += width_of(each) + px(6);
  if (rail_in(rect.w - taken) < px(40)) {
    for (Transport& each : buttons) each.look.label = {};
  }
  for (Transport& each : buttons) {
    const float w = width_of(each);
    if (button(workspace.controls, each.name, {x, y, w, h}, each.look)) {
      workspace.command(each.name == "play" ? "toggle_play" : each.name, {});
    }
    x += w + px(6);
  }
  const float left = rect.right() - px(12) - x;
  if (left > px(60)) speed_slider(workspace, {x, y, left, h});
  end_region();
}

}  // namespace netsplit::ui
