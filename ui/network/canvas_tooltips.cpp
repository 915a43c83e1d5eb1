// What hovering tells.
#include <algorithm>

#include "ui/network/canvas.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

struct TipLine {
  Type type;
  ImU32 color;
  std::string text;
};

std::string badge_text(const Badge& badge) {
  return field_name(badge.name) + " " + std::to_string(badge.number);
}

std::string log_text(const LogShown& log) {
  std::string text = field_name(log.name) + ": " + t("{} entries", {log.last});
  if (log.committed >= 0) text += " \xC2\xB7 " + t("{} committed", {log.committed});
  return text;
}

void tip_card(const std::vector<TipLine>& lines) {
  if (begin_bubble()) {
    const ImVec2 at = ImGui::GetCursorScreenPos();
    float y = at.y;
    float width = 0;
    for (const TipLine& line : lines) {
      const float w = std::min(px(330), draw::text_width(line.type, line.text) + 1);
      y += draw::paragraph(ImGui::GetWindowDrawList(), at.x, y, px(330), line.type, line.color,
                           line.text);
      width = std::max(width, w);
    }
    ImGui::Dummy({width, y - at.y});
    end_bubble();
  }
}

}  // namespace

void Canvas::explain(Workspace& workspace) {
  if (!hovered_ || dragging_ != Drag::none || ImGui::IsPopupOpen("", ImGuiPopupFlags_AnyPopupId))
    return;
  if (hot_.row >= 0 && hot_.message < 0) return;
  if (hot_.message >= 0) return message_tip(workspace, static_cast<std::size_t>(hot_.message));
  if (hot_.node != nobody) return node_tip(workspace, hot_.node);
}

void Canvas::node_tip(Workspace& workspace, NodeId id) {
  const Palette& p = palette();
  workspace.moment.describe(*workspace.timeline, id);
  const NodeShown& node = workspace.moment.nodes[static_cast<std::size_t>(id.value)];
  const Session& session = workspace.session();
  const auto role = static_cast<std::size_t>(session.node_role(id));
  std::vector<TipLine> lines;
  lines.push_back(
      {Type::caption_strong, p.text,
       node.name + " \xC2\xB7 " + translated_name(session.protocol().roles[role].name)});
  const Time since_us = std::max<Time>(0, workspace.timeline->cursor_us() - node.since_us);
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
        {Type::caption, p.muted, field_name(node.lock->name) + ": " + node.lock->owner});
  if (node.log) {
    lines.push_back({Type::caption, p.muted, log_text(*node.log)});
    for (const auto& [name, index] : node.log->marks)
      lines.push_back({Type::caption, p.muted, name + " " + std::to_string(index)});
  }
  for (const TimerView& timer : workspace.moment.timers) {
    if (timer.node != id || timer.due_us == never_us) continue;
    const Time left_us = std::max<Time>(0, timer.due_us - workspace.timeline->cursor_us());
    lines.push_back({Type::caption, p.muted,
                     translated_name(session.protocol().timers[timer.kind].name) + " in " +
                         duration_text(left_us)});
  }
  if (node.waiting > 0) {
    lines.push_back({Type::caption, p.orange,
                     node.waiting == 1 ? std::string(t("1 event waiting"))
                                       : t("{} events waiting", {node.waiting})});
  }
  tip_card(lines);
}

void Canvas::message_tip(Workspace& workspace, std::size_t index) {
  const Palette& p = palette();
  const MessageView& message = workspace.moment.messages[index];
  const Session& session = workspace.session();
  const std::string& kind = session.protocol().messages[message.kind].name;
  std::vector<TipLine> lines;
  lines.push_back({Type::caption_strong, p.text,
                   t("{} from {} to {}", {message_name(kind), session.node_name(message.from),
                                          session.node_name(message.to)})});
  const std::string content = field_value(session.message_content(message.id));
  if (!content.empty()) lines.push_back({Type::mono_small, p.text, content});
  const std::string sent = clock_text(message.sent_us);
  const char* pattern =
      message.status == MessageStatus::held      ? translatable("sent {} · held at the cut")
      : message.status == MessageStatus::waiting ? translatable("sent {} · waiting in the inbox")
                                                 : translatable("sent {} · arrives {}");
  const std::string due =
      message.due_us == never_us ? std::string(t("never")) : clock_text(message.due_us);
  lines.push_back({Type::small, p.muted, t(pattern, {sent, due})});
  if (message.status == MessageStatus::waiting && workspace.manual())
    lines.push_back(
        {Type::small, p.orange, std::string(t("Click to deliver; right-click for more"))});
  tip_card(lines);
}

}  // namespace netsplit::ui
