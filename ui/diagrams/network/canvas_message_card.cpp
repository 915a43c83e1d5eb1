// The card of one message: what it says, when it was sent and arrives, and what can be done to it.
// A value is changed by a click on it.
#include <algorithm>
#include <cstring>

#include "ui/analysis/lesson_detail.h"
#include "ui/analysis/message_label.h"
#include "ui/diagrams/network/canvas.h"
#include "ui/diagrams/network/canvas_menu.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/commands.h"

namespace netsplit::ui {
namespace {

// As wide as the names need, but for half of the card, which the values have.
float name_width(const std::vector<FieldShown>& fields) {
  float width = px(92);
  for (const FieldShown& field : fields)
    width = std::max(width, draw::text_width(Type::caption, field_name(field.path)) + px(20));
  return std::min(width, px(menu_width_css / 2));
}

std::string message_title(const Scene& scene, const MessageView& message) {
  const Session& session = scene.session();
  const std::string& type = session.protocol().messages[message.kind].name;
  return t("{} from {} to {}", {drawn_label(scene.moment.detail(), type, {}).name,
                                session.node_name(message.from), session.node_name(message.to)});
}

std::string when(const MessageView& message) {
  const char* pattern =
      message.status == MessageStatus::held      ? translatable("sent {} · held at the cut")
      : message.status == MessageStatus::waiting ? translatable("sent {} · waiting in the inbox")
                                                 : translatable("sent {} · arrives {}");
  const std::string due =
      message.due_us == never_us ? std::string(t("never")) : clock_text(message.due_us);
  return t(pattern, {clock_text(message.sent_us), due});
}

// Empty where the protocol's messages have none.
std::string stamp(const Scene& scene, const MessageView& message) {
  const Trace& trace = scene.timeline->trace();
  if (message.send_event < trace.first() || message.send_event >= trace.size() ||
      !trace[message.send_event].stamped() || scene.views.shown().own_logical_clocks)
    return {};
  return t("simulator's Lamport time {}", {trace[message.send_event].lamport});
}

}  // namespace

void Canvas::message_tip(RunDocument& document, std::size_t index) {
  const Palette& p = palette();
  const MessageView& message = document.moment.messages[index];
  const Session& session = document.session();
  std::vector<TipLine> lines{{Type::caption_strong, p.text, message_title(document, message)}};
  const std::string content = field_value(session.message_content(message.id));
  if (!content.empty()) lines.push_back({Type::mono_small, p.text, content});
  lines.push_back({Type::small, p.muted, when(message)});
  if (message.status == MessageStatus::waiting && document.manual())
    lines.push_back(
        {Type::small, p.orange, std::string(t("Click to deliver; right-click for more"))});
  tip_lines(lines, px(330));
}

void Canvas::message_menu(RunDocument& document) {
  const auto found =
      std::find_if(document.moment.messages.begin(), document.moment.messages.end(),
                   [&](const MessageView& each) { return each.id == menu_message_; });
  if (found == document.moment.messages.end()) {
    // It arrived meanwhile.
    ImGui::CloseCurrentPopup();
    return;
  }
  const MessageView message = *found;
  menu_title(message_title(document, message));
  const ImVec2 at = ImGui::GetCursorScreenPos();
  float y = at.y - px(6);
  for (const std::string& line : {when(message), stamp(document, message)}) {
    if (line.empty()) continue;
    draw::text_in(ImGui::GetWindowDrawList(), {at.x + px(11), y, px(menu_width_css - 16), px(18)},
                  Type::small, palette().muted, line);
    y += px(16);
  }
  ImGui::SetCursorScreenPos({at.x, y + px(6)});
  message_fields(document, message);
  if (document.is_recording()) return;
  if (entry(document, "drop", Icon::drop, t("Drop")))
    document.on_message(Action::drop, menu_message_);
  if (entry(document, "duplicate", Icon::duplicate, t("Duplicate")))
    document.on_message(Action::duplicate, menu_message_);
  if (entry(document, "deliver", Icon::deliver, t("Deliver now")))
    document.on_message(Action::deliver, menu_message_);
  if (!document.manual()) delay_row(document);
}

// How much is set by the two buttons at the right, or with the left and right arrow.
void Canvas::delay_row(RunDocument& document) {
  const ImVec2 at = ImGui::GetCursorScreenPos();
  const float h = px(document.touch ? 44 : 30);
  const float side_css = document.touch ? 44 : 28;
  const float side = px(side_css);
  const bool focused = entries_ == focus_ && !ImGui::GetIO().WantTextInput;
  if (focused && ImGui::IsKeyPressed(ImGuiKey_RightArrow)) delay_us_ *= 2;
  if (focused && ImGui::IsKeyPressed(ImGuiKey_LeftArrow)) delay_us_ /= 2;
  const Rect less{at.x + px(menu_width_css) - 2 * side, at.y, side, h};
  const Rect more{less.right(), at.y, side, h};
  const bool down = button(document.controls, "menu.delay_less", less,
                           {.icon = Icon::minus, .tip = t("Halve the delay"), .plain = true});
  const bool up = button(document.controls, "menu.delay_more", more,
                         {.icon = Icon::plus, .tip = t("Double the delay"), .plain = true});
  if (down) delay_us_ /= 2;
  if (up) delay_us_ *= 2;
  delay_us_ = std::clamp<Time>(delay_us_, milliseconds(1), hours(1));
  ImGui::SetCursorScreenPos(at);
  const std::string label = t("Delay by {}", {duration_text(delay_us_)});
  if (entry(document, "delay", Icon::delay, label, 2 * side_css))
    document.delay_message(menu_message_, delay_us_);
}

void Canvas::message_fields(RunDocument& document, const MessageView& message) {
  const Palette& p = palette();
  ImDrawList* list = ImGui::GetWindowDrawList();
  const float h = px(document.touch ? 40 : 24);
  const std::vector<FieldShown> fields = fields_of(document.session().message_content(message.id));
  const float names = name_width(fields);
  for (const FieldShown& field : fields) {
    const ImVec2 at = ImGui::GetCursorScreenPos();
    const std::string name = field_name(field.path);
    const Rect named{at.x + px(11), at.y, names - px(16), h};
    draw::text_in(list, named, Type::caption, p.muted, name);
    const Rect box{at.x + names, at.y + px(1), px(menu_width_css - 8) - names, h - px(2)};
    const bool cut = draw::text_width(Type::caption, name) > named.w ||
                     draw::text_width(Type::mono_small, field.text) > box.w - px(12);
    const std::string control = "field." + field.path;
    const bool can_be_set =
        is_available(document, "alter") && (!field.raw.empty() || field.hint == Hint::text);
    if (edited_ == field.path) {
      ImGui::SetCursorScreenPos({box.x, box.y});
      ImGui::SetNextItemWidth(box.w);
      if (!edit_begun_) ImGui::SetKeyboardFocusHere();
      edit_begun_ = true;
      document.controls.add(control, box);
      const bool done = ImGui::InputText(
          "##alter", edit_, sizeof edit_,
          ImGuiInputTextFlags_EnterReturnsTrue | ImGuiInputTextFlags_AutoSelectAll);
      // What is refused stays to be mended.
      if (done) {
        edit_begun_ = false;
        document.after_drawing([this, &document, id = message.id, path = field.path] {
          if (document.alter_message(id, path, edit_)) edited_.clear();
        });
      }
      if (ImGui::IsKeyPressed(ImGuiKey_Escape, false)) edited_.clear();
    } else {
      const Touch touch = touch_area(document.controls, control, box, can_be_set);
      if (can_be_set) {
        draw::fill(list, box, touch.hovered ? p.hover : p.ground, px(5));
        draw::frame(list, box, touch.hovered ? p.strong_line : p.line, px(5), px(1));
      }
      draw::text_in(list, {box.x + px(7), box.y, box.w - px(12), box.h}, Type::mono_small, p.text,
                    field.text);
      if (cut && !can_be_set) {
        ImGui::SetCursorScreenPos(box.min());
        ImGui::Dummy({box.w, box.h});
        tip(name + ": " + field.text);
      }
      // What is cut is told in full.
      if (touch.hovered && cut) tip(name + ": " + field.text);
      if (touch.hovered && !cut) tip(t("Click to change this field of the message"));
      if (touch.pressed && field.hint == Hint::flag) {
        document.alter_message(message.id, field.path, field.raw == "true" ? "false" : "true");
      } else if (touch.pressed) {
        edited_ = field.path;
        edit_begun_ = false;
        const std::size_t size = std::min(field.raw.size(), sizeof edit_ - 1);
        std::memcpy(edit_, field.raw.data(), size);
        edit_[size] = 0;
      }
    }
    ImGui::SetCursorScreenPos({at.x, at.y + h});
  }
  ImGui::Dummy({1, px(2)});
}

}  // namespace netsplit::ui
