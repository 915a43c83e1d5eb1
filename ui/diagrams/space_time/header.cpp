// The header of the space-time diagram: axis, lines, branches, and what the shades mean.
#include <algorithm>
#include <array>
#include <cmath>
#include <cstdint>

#include "core/run/input_words.h"
#include "core/scenario/lessons/lesson.h"
#include "ui/diagrams/space_time/space_time.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/toolkit/symbols.h"
#include "ui/workspace/commands.h"

namespace netsplit::ui {

void SpaceTime::draw_header(RunDocument& document) {
  const Palette& p = palette();
  const bool narrow = document.places.form == Form::narrow;
  const float baseline = whole_.y + px(narrow ? 24 : 19);
  const float touch_h = px(narrow ? 44 : 26);
  const float touch_y = baseline - px(4) - touch_h / 2;
  float x = whole_.x + px(14);
  const bool shading = cone_->chosen() != no_event;
  const auto tab = [&](std::string_view name, std::string_view label, Type type, bool on) {
    const float w = draw::text_width(type, label);
    const Touch touch =
        touch_area(document.controls, name, {x - px(7), touch_y, w + px(14), touch_h});
    draw::text(surface_, x, baseline, type, on ? p.sky : touch.hovered ? p.text : p.muted, label);
    if (on) draw::fill(surface_, {x, baseline + px(5), w, px(2)}, p.sky, px(1));
    x += w + px(16);
    return touch;
  };
  // On a phone the diagram's two axes are its tabs.
  if (document.feed.has_clients() || shows_clients_) {
    if (tab("chart.clients", t("Clients"), Type::caption_strong, shows_clients_).pressed)
      document.chart = LowerChart::clients;
  }
  if (!narrow) {
    if (tab("chart.space_time", t("Space-time"), Type::caption_strong, !shows_clients_).pressed)
      document.chart = LowerChart::space_time;
    x += px(10);
  }
  for (const Axis axis : {Axis::real, Axis::logical}) {
    const bool real = axis == Axis::real;
    if (shows_clients_ && (!narrow || !real)) break;
    const std::string_view label = shows_clients_ ? t("Space-time")
                                   : real         ? t("real time")
                                                  : t("logical");
    const Touch touch = tab(real ? "axis.real" : "axis.logical", label, Type::caption,
                            !shows_clients_ && view_->axis == axis);
    const bool own_clocks = document.views.shown().own_logical_clocks;
    if (touch.hovered)
      tip(real         ? t("Simulated time: a steeper arrow is a faster message")
          : own_clocks ? t("Causal order: every event is drawn to the right of its causes")
                       : t("Lamport timestamps: the axis shows only order, and a message arrives "
                           "at least one tick after it is sent"));
    if (!touch.pressed) continue;
    document.chart = LowerChart::space_time;
    view_->switch_axis(axis);
  }
  // From the right: fit, lines, branches.
  float right = whole_.right() - px(12);
  const auto right_button = [&](std::string_view name, Icon icon, std::string_view label,
                                std::string_view about, std::string key = {}) {
    const ButtonLook look{.icon = icon,
                          .label = label,
                          .tip = about,
                          .tip_key = std::move(key),
                          .plain = true,
                          .type = Type::caption};
    const float w = std::max(button_width(look), narrow ? px(44) : 0.f);
    right -= w;
    const bool pressed = button(document.controls, name, {right, touch_y, w, touch_h}, look);
    right -= px(2);
    return pressed;
  };
  if (document.sequence.explanation && !document.is_live() &&
      right_button("time.sequence", Icon::none, t("Sequence"), t("Sequence diagram"),
                   key_of("sequence"))) {
    document.sequence.is_open = true;
    document.stop();
  }
  if (document.seeks_long() && right_button("time.cancel", Icon::none, t("Cancel"),
                                            t("Stop simulating and stay at the time shown.")))
    document.stop_seek();
  if (!view_->whole() &&
      right_button("time.fit", Icon::none, t("Fit"), t("Show the whole run"), key_of("time_fit")))
    view_->fit();
  if (!shows_clients_ && view_->node_count > 1 && view_->node_count <= detailed_nodes_max) {
    const std::string label = view_->hides_some()
                                  ? t("{} of {} nodes", {view_->order.size(), view_->node_count})
                                  : std::string(narrow ? std::string_view{} : t("Nodes"));
    if (right_button("time.lines", Icon::list, label,
                     t("Choose which nodes the diagram shows, and in which order")))
      ImGui::OpenPopup("lines");
    rows_menu(document);
  }
  if (!shows_clients_ && !narrow && index_.has_heartbeats()) {
    const std::string label =
        translated(hides_heartbeats_ ? phrase("Show heartbeats") : phrase("Hide heartbeats"));
    if (right_button("time.heartbeats", Icon::none, label, {}))
      document.heartbeats_shown = hides_heartbeats_;
  }
  if (document.timeline->branches().size() > 1) {
    const std::string count = std::to_string(document.timeline->branches().size());
    if (right_button("time.branches", Icon::branch, narrow ? count : t("{} branches", {count}),
                     t("Name, switch, compare and delete branches"))) {
      ImGui::OpenPopup("branches");
    }
    branches_menu(document);
  }
  if (hidden_stamps_ > 0 &&
      right_button("time.stamps", Icon::none, hidden_stamps_text(),
                   stamp_fit_.rowless > 0 ? t("Show fewer nodes to make room for the timestamps")
                                          : t("Zoom in until every timestamp fits")))
    document.zoom_time(0.95 / static_cast<double>(stamp_fit_.stretch));
  const auto note = [&](ImU32 ink, std::string_view text) {
    if (x < right - px(60))
      draw::text_in(surface_, {x, baseline - px(13), right - x - px(8), px(18)}, Type::small, ink,
                    text);
  };
  if (document.pending_seek) {
    note(p.orange, document.seek_text());
  } else if (shows_clients_) {
    const std::string_view brief =
        std::string_view(clients_summary_).substr(0, clients_summary_.find(" · "));
    const bool fits = draw::text_width(Type::small, clients_summary_) <= right - x - px(8);
    note(p.text, fits ? clients_summary_ : brief);
  } else if (shading) {
    draw_shades(x + px(4), right, baseline);
  } else if (document.timeline->trace().truncated()) {
    note(p.orange, t("The first {} events were discarded.",
                     {std::to_string(document.timeline->trace().first())}));
  } else if (stride_ > 1) {
    note(p.muted, t("showing 1 in {} messages", {stride_}));
  }
}

// The three shades, each with its mark and how many events it holds.
void SpaceTime::draw_shades(float x, float right, float baseline) const {
  const Palette& p = palette();
  const std::array<std::string, 3> words{t("past: {}", {cone_->past_count()}),
                                         t("future: {}", {cone_->future_count()}),
                                         std::string(t("concurrent"))};
  const std::array<ImU32, 3> inks{p.sky, p.green, p.muted};
  for (std::size_t i = 0; i < words.size(); ++i) {
    const float w = px(13) + draw::text_width(Type::small, words[i]);
    if (x + w > right - px(4)) return;
    const ImVec2 c{x + px(4), baseline - px(4)};
    if (i == 0) surface_.disc(c, px(4), inks[i]);
    if (i == 1) surface_.ring(c, px(3.5f), inks[i], px(1.6f));
    if (i == 2) surface_.disc(c, px(2.2f), inks[i]);
    draw::text(surface_, x + px(13), baseline, Type::small, inks[i], words[i]);
    x += w + px(14);
  }
}

// A menu of the header grows upwards, whatever comes to stand in it.
void SpaceTime::place_menu() const {
  ImGui::SetNextWindowPos({whole_.right() - px(12), whole_.y + px(2)}, ImGuiCond_Always, {1, 1});
}

// Which nodes have a line, and in which order.
void SpaceTime::rows_menu(RunDocument& document) {
  place_menu();
  if (!begin_popup("lines")) return;
  const float h = px(document.touch ? 44 : 30);
  const float w = px(250);
  ImDrawList* list = ImGui::GetWindowDrawList();
  const ImVec2 at = ImGui::GetCursorScreenPos();
  Column column(at.x, at.y, w);
  const auto line = [&](NodeId id, bool on) {
    const Rect row = column.take(h);
    const NodeShown& node = document.moment.nodes[static_cast<std::size_t>(id.value)];
    const auto place = std::find(view_->order.begin(), view_->order.end(), id);
    const auto line_number = static_cast<std::int32_t>(place - view_->order.begin());
    if (button(document.controls, "line.show." + node.name, {row.x, row.y, w - 2 * h, h},
               {.icon = on ? Icon::check : Icon::none,
                .label = node.name,
                .plain = true,
                .enabled = !on || view_->order.size() > 1,
                .left = true})) {
      on ? view_->hide(id) : view_->show(id);
    }
    if (!on) return;
    if (button(document.controls, "line.up." + node.name, {row.right() - 2 * h, row.y, h, h},
               {.icon = Icon::chevron_up, .plain = true, .enabled = line_number > 0}))
      view_->move(id, line_number - 1);
    if (button(document.controls, "line.down." + node.name, {row.right() - h, row.y, h, h},
               {.icon = Icon::chevron_down,
                .plain = true,
                .enabled = line_number + 1 < std::ssize(view_->order)}))
      view_->move(id, line_number + 1);
  };
  draw::text_in(list, {at.x + px(11), at.y, w, px(24)}, Type::caption_strong, palette().muted,
                t("Nodes in the diagram"));
  column.skip(26);
  const std::vector<NodeId> order = view_->order;
  for (const NodeId id : order) line(id, true);
  for (std::int32_t i = 0; i < view_->node_count; ++i) {
    if (std::find(order.begin(), order.end(), NodeId{i}) == order.end()) line({i}, false);
  }
  if (index_.has_heartbeats() && button(document.controls, "line.heartbeats", column.take(h),
                                        {.icon = hides_heartbeats_ ? Icon::none : Icon::check,
                                         .label = t("Show heartbeats"),
                                         .plain = true,
                                         .left = true}))
    document.heartbeats_shown = hides_heartbeats_;
  if (view_->hides_some()) {
    column.advance(
        px(12) + draw::paragraph(list, at.x + px(11), column.y() + px(6), w - px(22), Type::small,
                                 palette().muted,
                                 t("Dashed arrows show messages relayed through a hidden node.")));
  }
  ImGui::SetCursorScreenPos({at.x, column.y()});
  ImGui::Dummy({w, 0});
  ImGui::EndPopup();
}

}  // namespace netsplit::ui
