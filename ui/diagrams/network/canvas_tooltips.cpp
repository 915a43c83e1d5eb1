// What hovering tells.
#include <algorithm>

#include "ui/diagrams/network/canvas.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

// The last name in a field's path: "version" for "cells.0.version", and "used" for "used.0".
std::string innermost_name(std::string_view path) {
  const std::size_t end = path.find('.', path.find_last_not_of("-.0123456789"));
  path = path.substr(0, end);
  return field_name(path.substr(path.rfind('.') + 1));
}

std::string badge_text(const Badge& badge) {
  return innermost_name(badge.name) + ": " + std::to_string(badge.number);
}

std::string log_text(const LogShown& log) {
  std::string text = innermost_name(log.name) + ": " + t("{} entries", {log.last});
  if (log.committed >= 0) text += " \xC2\xB7 " + t("{} committed", {log.committed});
  return text;
}

}  // namespace

void Canvas::explain(RunDocument& document) {
  if (!hovered_ || dragging_ != Drag::none || ImGui::IsPopupOpen("", ImGuiPopupFlags_AnyPopupId))
    return;
  if (row_.is_open()) return;  // a tooltip would hide its buttons
  if (hot_.row >= 0 && hot_.message < 0) return;
  if (hot_.message >= 0) return message_tip(document, static_cast<std::size_t>(hot_.message));
  // A tooltip would cover the hand that the user is about to drag.
  if (hot_.node != nobody && !shows_clock_faces(document)) return node_tip(document, hot_.node);
}

void Canvas::node_tip(RunDocument& document, NodeId id) {
  const Palette& p = palette();
  document.moment.describe(*document.timeline, id);
  const NodeShown& node = document.moment.nodes[static_cast<std::size_t>(id.value)];
  const Session& session = document.session();
  std::vector<TipLine> lines{
      {Type::caption_strong, p.text,
       node.name + " \xC2\xB7 " + translated_name(role_info(session, id).name)}};
  const Time since_us = std::max<Time>(0, document.timeline->cursor_us() - node.since_us);
  if (node.condition == Condition::paused) {
    lines.push_back({Type::caption, p.orange, t("paused for {}", {duration_text(since_us)})});
  }
  if (node.condition == Condition::down) {
    lines.push_back({Type::caption, p.vermilion, t("down for {}", {duration_text(since_us)})});
  }
  if (!node.caption.empty()) lines.push_back({Type::caption, p.muted, node.caption});
  if (node.token) lines.push_back({Type::caption, p.yellow, badge_text(*node.token)});
  if (node.epoch) lines.push_back({Type::caption, p.text, badge_text(*node.epoch)});
  if (node.lock && node.lock->count == 1)
    lines.push_back(
        {Type::caption, p.muted, innermost_name(node.lock->name) + ": " + node.lock->owner});
  if (node.log) {
    lines.push_back({Type::caption, p.muted, log_text(*node.log)});
    for (const auto& [name, index] : node.log->marks) {
      if (name.find('.') != std::string::npos) continue;  // the inspector has the nested fields
      lines.push_back({Type::caption, p.muted, name + ": " + std::to_string(index)});
    }
  }
  for (const TimerView& timer : document.moment.timers) {
    if (timer.node != id || !shows_timer(document, timer)) continue;
    const Time left_us = std::max<Time>(0, timer.due_us - document.timeline->cursor_us());
    const std::string name = translated_name(session.protocol().timers[timer.kind].name);
    lines.push_back(
        {Type::caption, p.muted, t("timer “{}” fires in {}", {name, duration_text(left_us)})});
  }
  if (node.waiting > 0) {
    lines.push_back({Type::caption, p.orange,
                     node.waiting == 1 ? std::string(t("1 event waiting"))
                                       : t("{} events waiting", {node.waiting})});
  }
  tip_lines(lines, px(330));
}

}  // namespace netsplit::ui
