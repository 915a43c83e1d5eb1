#include "ui/desktop/prompts.h"

#include <imgui_internal.h>

#include <algorithm>
#include <cmath>
#include <utility>

#include "ui/text/strings.h"

namespace netsplit::ui {
namespace {

constexpr int settling_frames = 4;

// Key repeat is ignored, so that holding Enter does not answer the next question too.
bool is_struck(ImGuiKey key) { return ImGui::IsKeyPressed(key, false); }

void hide_keys_from_rest_of_frame(bool until_release) {
  for (int key = ImGuiKey_Keyboard_BEGIN; key < ImGuiKey_Keyboard_END; ++key) {
    ImGuiKeyOwnerData* owner =
        ImGui::GetKeyOwnerData(ImGui::GetCurrentContext(), static_cast<ImGuiKey>(key));
    owner->LockThisFrame = true;
    owner->LockUntilRelease = owner->LockUntilRelease || until_release;
  }
  ImGui::GetIO().InputQueueCharacters.resize(0);
}

}  // namespace

Prompt::Answer cancel_answer() { return {"cancel", t("Cancel")}; }

void Prompts::ask(Prompt prompt) {
  open_.push_back(std::move(prompt));
  start_afresh();
}

void Prompts::close() {
  open_.pop_back();
  start_afresh();
}

void Prompts::start_afresh() {
  frames_due_ = settling_frames;
  fields_ = {};
  controls_.focus.clear();
  if (open_.empty()) return;
  if (top()->field) {
    typed_ = top()->field.value_or("");
    fields_.asked = "path";
  } else if (!top()->answers.empty()) {
    controls_.focus_on(top()->answers.front().name);
  }
}

void Prompts::show_error(std::string text) {
  error_ = std::move(text);
  frames_due_ = settling_frames;
}

void Prompts::draw_banner() {
  const ImVec2 window = ImGui::GetIO().DisplaySize;
  const float width = std::min(window.x - px(24), px(760));
  const float text_width = width - px(44 + 48);
  const float height = draw::paragraph(nullptr, 0, 0, text_width, Type::body, 0, error_) + px(26);
  const Rect card{std::round((window.x - width) / 2), window.y - px(16) - height, width, height};
  begin_region("error banner", card, IM_COL32(0, 0, 0, 0), Region::floats);
  ImDrawList* list = ImGui::GetWindowDrawList();
  draw::card(list, card, palette().vermilion, palette().raised, px(10));
  draw_icon(list, Icon::warning, {card.x + px(23), card.y + px(22)}, px(14), palette().vermilion);
  draw::paragraph(list, card.x + px(44), card.y + px(13), text_width, Type::body, palette().text,
                  error_);
  const bool closes =
      button(controls_, "dismiss", {card.right() - px(40), card.y + px(6), px(32), px(32)},
             {.icon = Icon::close, .tip = t("Close"), .plain = true});
  end_region();
  if (closes || is_struck(ImGuiKey_Escape)) show_error({});
}

std::optional<Prompt::Answer> Prompts::draw_prompt(const Prompt& prompt) {
  const ImVec2 window = ImGui::GetIO().DisplaySize;
  begin_region("prompt", {0, 0, window.x, window.y}, IM_COL32(0, 0, 0, 120), Region::floats);
  if (!ImGui::IsWindowFocused()) ImGui::SetWindowFocus();
  const float width = std::min(window.x - px(24), px(560));
  Column column(std::round((window.x - width) / 2) + px(22), std::round(window.y * 0.22f),
                width - px(44));
  const auto height_of = [&](Type type, const std::string& text) {
    return draw::paragraph(nullptr, 0, 0, column.width(), type, 0, text);
  };
  const float height = height_of(Type::title, prompt.title) + height_of(Type::body, prompt.text) +
                       px(48) + px(prompt.field ? 46 : 0) + px(prompt.answers.empty() ? 0 : 54);
  draw::card(ImGui::GetWindowDrawList(), {column.x() - px(22), column.y() - px(20), width, height},
             palette().strong_line, palette().panel, px(12));
  column.paragraph(Type::title, palette().text, prompt.title);
  column.skip(8);
  column.paragraph(Type::body, mix(palette().muted, palette().text, 0.6f), prompt.text);
  if (prompt.field) {
    column.skip(10);
    const std::string shown = typed_;
    text_field(controls_, fields_, "path", column.take(px(36)), shown, typed_, Type::body,
               t("File path"));
  }
  column.skip(18);

  const bool enter = is_struck(ImGuiKey_Enter) || is_struck(ImGuiKey_KeypadEnter);
  const bool is_typing = prompt.field && (controls_.focus.empty() || controls_.focus == "path");
  if (is_struck(ImGuiKey_Escape)) controls_.press("cancel");
  if (is_typing && enter) controls_.press(prompt.answers.front().name);
  if (!is_typing && (enter || is_struck(ImGuiKey_Space))) controls_.press(controls_.focus);
  float x = column.x() + column.width() + px(8);
  const auto width_of = [](const Prompt::Answer& answer) {
    return std::max(px(88), button_width({.label = answer.label, .loud = true}));
  };
  for (const Prompt::Answer& answer : prompt.answers) x -= width_of(answer) + px(8);
  std::optional<Prompt::Answer> chosen;
  for (const Prompt::Answer& answer : prompt.answers) {
    const ButtonLook look{.label = answer.label, .loud = &answer == prompt.answers.data()};
    if (button(controls_, answer.name, {x, column.y(), width_of(answer), px(36)}, look))
      chosen = answer;
    x += width_of(answer) + px(8);
  }
  if (ImGui::IsKeyPressed(ImGuiKey_Tab)) {
    ImGui::ClearActiveID();
    const bool back = ImGui::GetIO().KeyShift;
    if (!controls_.move_focus(back)) controls_.move_focus(back);
    frames_due_ = settling_frames;
  }
  end_region();
  return chosen;
}

void Prompts::draw() {
  frames_due_ = std::max(frames_due_ - 1, 0);
  controls_.begin_frame();
  std::optional<Prompt::Answer> chosen;
  if (!open_.empty()) {
    chosen = draw_prompt(open_.back());
    hide_keys_from_rest_of_frame(chosen.has_value());
  } else if (!error_.empty()) {
    draw_banner();
  }
  controls_.end_frame();
  if (!chosen) return;
  close();
  if (chosen->act) chosen->act();
}

}  // namespace netsplit::ui
