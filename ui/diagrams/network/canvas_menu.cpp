// The small menus of nodes, requests, links, partitions, clocks and inboxes. A message has a card
// of its own (canvas_message_card.cpp). All open from a click, a long press or the Enter key.
#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include "ui/diagrams/network/canvas.h"
#include "ui/diagrams/network/canvas_menu.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

constexpr std::array<const char*, 8> popup_names{
    "",           "node menu", "link menu", "message menu", "requests menu", "island menu",
    "clock menu", "inbox menu"};

}  // namespace

void menu_title(std::string_view title) {
  const ImVec2 at = ImGui::GetCursorScreenPos();
  draw::text_in(ImGui::GetWindowDrawList(), {at.x + px(11), at.y, px(menu_width_css - 20), px(24)},
                Type::caption_strong, palette().muted, title);
  ImGui::SetCursorScreenPos({at.x, at.y + px(26)});
}

// The popup itself opens inside the network's region, later in this frame or in the next.
void Canvas::ask_for(Menu menu, ImVec2 anchor, bool by_key) {
  asked_ = menu;
  anchor_ = anchor;
  focus_ = by_key ? 0 : -1;
  edited_.clear();
}

void Canvas::open_menu(RunDocument& document, const Hit& at, ImVec2 anchor, bool by_key) {
  menu_node_ = at.node;
  menu_link_ = at.link;
  menu_message_ = 0;
  if (at.message >= 0) {
    menu_message_ = document.moment.messages[static_cast<std::size_t>(at.message)].id;
    document.selected_message = menu_message_;
    document.play(false);  // it must not arrive while the reader chooses
    delay_us_ = document.usual_delay_us();
    return ask_for(Menu::message, anchor, by_key);
  }
  if (at.row >= 0) return;
  if (at.node != nobody) return ask_for(Menu::node, anchor, by_key);
  if (document.is_recording()) return;  // the menus of links and partitions have only faults
  if (at.link >= 0) return ask_for(Menu::link, anchor, by_key);
  menu_island_ = island_at(anchor);
  if (menu_island_ >= 0) ask_for(Menu::island, anchor);
}

void Canvas::menus(RunDocument& document) {
  constexpr std::array<void (Canvas::*)(RunDocument&), popup_names.size()> menu_contents{
      nullptr,
      &Canvas::node_menu,
      &Canvas::link_menu,
      &Canvas::message_menu,
      &Canvas::requests_menu,
      &Canvas::island_menu,
      &Canvas::clock_menu,
      &Canvas::inbox_menu};
  if (asked_ != Menu::none) {
    document.controls.focus.clear();  // a menu has its own focus
    ImGui::OpenPopup(popup_names[static_cast<std::size_t>(asked_)]);
    pivot_ = pivot_for(document);
    // A guess, until it has been laid out; that is before it is seen.
    menu_size_ = {px(menu_width_css + 12), px(asked_ == Menu::message ? 250 : 200)};
    shown_ = std::exchange(asked_, Menu::none);
  }
  const bool is_open = begin_menu(document);
  if (std::exchange(was_menu_open_, is_open) || is_open) document.is_held = is_open;
  if (!is_open) return;
  (this->*menu_contents[static_cast<std::size_t>(shown_)])(document);
  ImGui::Dummy({px(menu_width_css), 0});
  // ImGui does not know the popup's size in its first frame.
  menu_size_ = ImGui::GetItemRectMax() - ImGui::GetWindowPos() + ImVec2(px(6), px(6));
  ImGui::EndPopup();
}

// The corner of the menu that lies at what it belongs to: so that it covers few nodes and stays in
// the window.
ImVec2 Canvas::pivot_for(const Scene& scene) const {
  const float width = px(menu_width_css + 26);
  const float height = px(asked_ == Menu::message ? 250 : 200);
  ImVec2 best{0, 0};
  float least = 1e9f;
  for (const ImVec2 pivot : {ImVec2(0, 0), {1, 0}, {0, 1}, {1, 1}}) {
    const Rect card{anchor_.x - pivot.x * width, anchor_.y - pivot.y * height, width, height};
    float cost = 0;
    for (const ImVec2 node : scene.network.nodes) {
      if (card.grown(scene.network.node_radius * 0.7f).contains(node)) cost += 2;
    }
    cost += std::max(0.f, whole_.x - card.x) + std::max(0.f, card.right() - whole_.right());
    // Below the network lies the time line: better covered than a node, but not much of it.
    cost += std::max(0.f, whole_.y - card.y);
    cost += std::max(0.f, card.bottom() - whole_.bottom()) / px(60);
    if (cost >= least) continue;
    least = cost;
    best = pivot;
  }
  return best;
}

// Arrow keys move through the entries, Enter takes one, Escape closes. All of it lies in the
// window, and none over the column at its right.
bool Canvas::begin_menu(const Scene& scene) {
  const char* name = popup_names[static_cast<std::size_t>(shown_)];
  if (shown_ == Menu::none || !ImGui::IsPopupOpen(name)) return false;
  const ImVec2 off{pivot_.x > 0 ? -px(14) : px(14), pivot_.y > 0 ? px(10) : -px(10)};
  const Rect& bounds = scene.places.canvas;
  const float below = ImGui::GetIO().DisplaySize.y - px(6) - menu_size_.y;
  const float beside = bounds.right() - px(6) - menu_size_.x;
  ImVec2 at = anchor_ + off - ImVec2(pivot_.x * menu_size_.x, pivot_.y * menu_size_.y);
  const float x = std::clamp(at.x, bounds.x + px(6), std::max(bounds.x + px(6), beside));
  // Pushed aside, it would lie on what it belongs to.
  if (std::abs(x - at.x) > px(4))
    at.y = anchor_.y + (pivot_.y > 0 ? -px(18) - menu_size_.y : px(18));
  const float y = std::clamp(at.y, bounds.y + px(6), std::max(bounds.y + px(6), below));
  ImGui::SetNextWindowPos({x, y}, ImGuiCond_Always);
  if (!begin_popup(name)) return false;
  const std::int32_t count = std::max(1, entries_);
  take_focused_ = false;
  if (!ImGui::GetIO().WantTextInput) {
    if (ImGui::IsKeyPressed(ImGuiKey_DownArrow)) focus_ = (focus_ + 1) % count;
    if (ImGui::IsKeyPressed(ImGuiKey_UpArrow)) focus_ = (std::max(focus_, 0) + count - 1) % count;
    const bool enter = ImGui::IsKeyPressed(ImGuiKey_Enter, false) ||
                       ImGui::IsKeyPressed(ImGuiKey_KeypadEnter, false);
    take_focused_ = enter && focus_ >= 0 && !ImGui::IsWindowAppearing();
    close_on_escape();
  }
  entries_ = 0;
  return true;
}

bool Canvas::entry(RunDocument& document, std::string_view name, Icon icon, std::string_view label,
                   float less_css) {
  const ImVec2 at = ImGui::GetCursorScreenPos();
  const float h = px(document.touch ? 44 : 30);
  const Rect r{at.x, at.y, px(menu_width_css - less_css), h};
  const bool focused = entries_++ == focus_;
  bool pressed = button(document.controls, std::string("menu.") + std::string(name), r,
                        {.icon = icon, .label = label, .plain = true, .left = true});
  if (focused) {
    draw::frame(ImGui::GetWindowDrawList(), r.grown(-px(1)), palette().sky, px(7), px(1.6f));
    pressed = pressed || take_focused_;
  }
  ImGui::SetCursorScreenPos({at.x, at.y + h});
  if (pressed) ImGui::CloseCurrentPopup();
  return pressed;
}

void Canvas::request_entries(RunDocument& document) {
  for (const std::string& name : requests_of(document, menu_node_)) {
    if (entry(document, "request." + name, Icon::play, t("Request: {}", {translated_name(name)})))
      document.ask(menu_node_, name);
  }
}

void Canvas::requests_menu(RunDocument& document) {
  menu_title(document.session().node_name(menu_node_));
  request_entries(document);
}

void Canvas::node_menu(RunDocument& document) {
  const Session& session = document.session();
  menu_title(session.node_name(menu_node_));
  if (entry(document, "select", Icon::pointer, t("Inspect"))) {
    document.selected_node = menu_node_;
    wants_inspector_ = true;
  }
  if (document.is_recording()) return;
  request_entries(document);
  const Condition condition = session.node_condition(menu_node_);
  if (condition == Condition::up && entry(document, "pause", Icon::pause_bars, t("Pause")))
    document.toggle_pause(menu_node_);
  if (condition == Condition::paused && entry(document, "resume", Icon::play, t("Resume")))
    document.toggle_pause(menu_node_);
  if (condition == Condition::down) {
    if (entry(document, "restart", Icon::restart, t("Restart"))) document.toggle_crash(menu_node_);
  } else if (condition != Condition::absent && entry(document, "crash", Icon::cross, t("Crash"))) {
    document.toggle_crash(menu_node_);
  }
  if (entry(document, "clock", Icon::clock, t("Adjust clock")))
    ask_for(Menu::clock, anchor_, focus_ >= 0);
  if (entry(document, "isolate", Icon::isolate, t("Isolate from all others")))
    document.isolate(menu_node_);
  bool any_cut = false;
  for (const LinkShown& link : document.moment.links) any_cut |= link.cut_ab || link.cut_ba;
  if (any_cut && entry(document, "heal_all", Icon::link, t("Heal all cuts"))) document.heal_all();
}

void Canvas::link_menu(RunDocument& document) {
  if (menu_link_ >= 0 && menu_link_ < static_cast<std::int64_t>(document.moment.links.size())) {
    const LinkShown link = document.moment.links[static_cast<std::size_t>(menu_link_)];
    const std::string a = document.session().node_name(link.a);
    const std::string b = document.session().node_name(link.b);
    menu_title(a + " \xE2\x80\x93 " + b);
    const bool cut = link.cut_ab || link.cut_ba;
    if (entry(document, "link", cut ? Icon::link : Icon::scissors,
              cut ? t("Heal this link") : t("Cut this link"))) {
      document.cut_link(link.a, link.b, !cut);
    }
    const auto one_way = [&](NodeId from, NodeId to, std::string_view name) {
      const std::string label = t("Cut {} to {} only", {document.session().node_name(from),
                                                        document.session().node_name(to)});
      if (!entry(document, name, Icon::scissors, label)) return;
      Input input = on_link(Action::cut, 0, from, to);
      input.one_way = true;
      document.apply(input);
    };
    if (!link.cut_ab) one_way(link.a, link.b, "cut_forth");
    if (!link.cut_ba) one_way(link.b, link.a, "cut_back");
  }
}

void Canvas::island_menu(RunDocument& document) {
  if (menu_island_ >= 0 &&
      menu_island_ < static_cast<std::int64_t>(document.moment.islands.size())) {
    const Island island = document.moment.islands[static_cast<std::size_t>(menu_island_)];
    menu_title(island.caption);
    if (entry(document, "heal_island", Icon::link, t("Heal this partition")))
      document.heal_around(island.nodes);
    const auto variant = [&](std::string_view name, Icon icon, std::string_view label,
                             Apart apart) {
      if (!entry(document, name, icon, label)) return;
      // A partition only adds cuts, so the direction that it leaves open is healed first.
      if (apart == Apart::not_heard || apart == Apart::deaf) document.heal_around(island.nodes);
      document.partition(island.nodes, apart);
    };
    if (island.one_way)
      variant("apart", Icon::scissors, t("Partition both ways"), Apart::both_ways);
    variant("not_heard", Icon::deliver, t("Block outgoing only"), Apart::not_heard);
    variant("deaf", Icon::drop, t("Block incoming only"), Apart::deaf);
    if (island.nodes.size() > 1)
      variant("each_alone", Icon::isolate, t("Isolate each of them"), Apart::each_alone);
    if (entry(document, "heal_all", Icon::link, t("Heal all cuts"))) document.heal_all();
  }
}

// Steps in a row of buttons, drift and NTP below.
void Canvas::clock_menu(RunDocument& document) {
  document.moment.describe(*document.timeline, menu_node_);
  const NodeShown& node = document.moment.nodes[static_cast<std::size_t>(menu_node_.value)];
  const std::int64_t drift = node.drift_ppm;
  const bool ntp = node.ntp;
  menu_title(t("Clock of {}", {document.session().node_name(menu_node_)}) + " \xC2\xB7 " +
             with_decimal_sign(format_wall_clock(node.wall_us)));
  struct Step {
    std::string_view name, label;
    Time by_us;
  };
  constexpr std::array<Step, 6> steps{{{"back_minute", "\u221260 s", -minutes(1)},
                                       {"back_second", "\u22121 s", -seconds(1)},
                                       {"back_tenth", "\u22120.1 s", -milliseconds(100)},
                                       {"on_tenth", "+0.1 s", milliseconds(100)},
                                       {"on_second", "+1 s", seconds(1)},
                                       {"on_minute", "+60 s", minutes(1)}}};
  const ImVec2 at = ImGui::GetCursorScreenPos();
  const float h = px(document.touch ? 44 : 28);
  const float w = px(menu_width_css) / static_cast<float>(steps.size());
  for (std::size_t i = 0; i < steps.size(); ++i) {
    const Rect r{at.x + w * static_cast<float>(i), at.y, w, h};
    const std::string label = with_decimal_sign(std::string(steps[i].label));
    if (button(document.controls, "menu.step." + std::string(steps[i].name), r,
               {.label = label, .plain = true, .type = Type::small}))
      document.step_clock(menu_node_, steps[i].by_us);
  }
  ImGui::SetCursorScreenPos({at.x, at.y + h + px(2)});
  struct Drift {
    std::string_view name;
    std::int64_t ppm;
  };
  for (const Drift& each : {Drift{"fast", 10'000}, Drift{"slow", -10'000}, Drift{"right", 0}}) {
    if (each.ppm == drift) continue;
    const std::string label = t("From now on: clock {}", {drift_text(each.ppm)});
    if (entry(document, "drift." + std::string(each.name), Icon::clock, label))
      document.set_drift(menu_node_, each.ppm);
  }
  if (entry(document, "ntp", Icon::link, ntp ? t("Stop NTP") : t("Synchronize with NTP")))
    document.set_ntp(menu_node_, !ntp);
}

// All that waits for one node, where its inbox has no room for it.
void Canvas::inbox_menu(RunDocument& document) {
  constexpr std::int32_t listed_max = 14;
  const Session& session = document.session();
  menu_title(t("Inbox of {}", {session.node_name(menu_node_)}));
  std::int32_t listed = 0;
  for (std::size_t i = 0; i < document.moment.messages.size() && listed < listed_max; ++i) {
    const MessageView message = document.moment.messages[i];
    if (message.to != menu_node_ || message.status != MessageStatus::waiting) continue;
    ++listed;
    const std::string label =
        document.moment.message_text(session, i) + " \xC2\xB7 " + session.node_name(message.from);
    if (!entry(document, "inbox." + std::to_string(message.id), Icon::deliver, label)) continue;
    press_waiting_message(document, i, anchor_);
    break;
  }
  std::size_t own = 0;
  for (const TimerView& timer : std::vector<TimerView>(document.moment.timers)) {
    if (!document.manual() || timer.node != menu_node_) continue;
    const std::size_t number = own++;
    if (listed++ >= listed_max) break;
    if (entry(document, "fire." + std::to_string(number), Icon::delay,
              translated_name(session.protocol().timers[timer.kind].name))) {
      document.fire_timer(menu_node_, number);
      break;
    }
  }
}

}  // namespace netsplit::ui
