#include "ui/editor/editor.h"

#include <algorithm>
#include <cmath>

#include "core/base/names.h"
#include "core/run/random_requests.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/commands.h"

namespace netsplit::ui {
namespace {

constexpr float label_share = 0.42f;

std::string as_sentence(std::string text) {
  text = capitalized(std::move(text));
  if (!text.empty() && text.back() != '.' && text.back() != '?' && text.back() != '!') text += '.';
  return text;
}

void header(Workspace& workspace, const Rect& rect, float top) {
  ImDrawList* list = ImGui::GetWindowDrawList();
  const float side = px(workspace.touch ? 44 : 32);
  draw::text_in(list, {rect.x + px(18), top, rect.w - px(120), px(48)}, Type::title, palette().text,
                t("Edit"));
  float x = rect.right() - px(10) - side;
  const float y = std::round(top + px(24) - side / 2);
  if (button(workspace.controls, "edit.close", {x, y, side, side},
             {.icon = Icon::close, .tip = t("Close"), .plain = true}))
    workspace.stage.has_scenario_editor = false;
  x -= side;
  if (button(workspace.controls, "edit.redo", {x, y, side, side},
             {.icon = Icon::redo,
              .tip = t("Redo"),
              .plain = true,
              .enabled = workspace.undo_stack.can_redo()}))
    workspace.command("redo", {});
  x -= side;
  if (button(workspace.controls, "edit.undo", {x, y, side, side},
             {.icon = Icon::undo,
              .tip = t("Undo"),
              .plain = true,
              .enabled = workspace.undo_stack.can_undo()}))
    workspace.command("undo", {});
}

void tabs(Workspace& workspace, Section& shown, const Rect& rect) {
  std::vector<std::size_t> offered;
  float total = 0;
  for (std::size_t i = 0; i < section_names.size(); ++i) {
    if (!is_available(workspace, "edit", section_names[i])) continue;
    offered.push_back(i);
    total += draw::text_width(Type::body, section_title(static_cast<Section>(i))) + px(14);
  }
  const float spare = (rect.w - total) / static_cast<float>(offered.size());
  float x = rect.x;
  for (const std::size_t i : offered) {
    const auto section = static_cast<Section>(i);
    const float w = draw::text_width(Type::body, section_title(section)) + px(14) + spare;
    const Rect r{x, rect.y, w, rect.h};
    const bool on = shown == section;
    if (button(workspace.controls, "edit." + std::string(section_names[i]), r,
               {.label = section_title(section), .plain = true, .on = on}))
      shown = section;
    if (on) {
      draw::fill(ImGui::GetWindowDrawList(), {r.x + px(6), r.bottom() - px(2), r.w - px(12), px(2)},
                 palette().sky);
    }
    x += w;
  }
}

void sections(Editing& edit, Section section) {
  switch (section) {
    case Section::parameters:
      return edit_parameters(edit);
    case Section::network:
      return edit_network(edit);
    case Section::nodes:
      return edit_nodes(edit);
    case Section::script:
      return edit_script(edit);
    case Section::lesson:
      return edit_lesson(edit);
    case Section::run:
      return edit_run(edit);
  }
}

void make_change(Editing& edit) {
  const Status done = edit.workspace.edit(std::move(*edit.changed));
  if (done) return;
  const std::string sentence = as_sentence(translated(done.error_phrase()));
  if (edit.by.empty())
    edit.workspace.say_toast(sentence, Tone::bad);
  else
    edit.fields.refuse(edit.by, edit.typed, sentence);
}

}  // namespace

Scenario& Editing::change(std::string_view field, std::string_view text) {
  by = field;
  typed = text;
  if (!changed) changed = workspace.edited();
  return *changed;
}

std::string_view section_title(Section section) {
  const std::array<std::string_view, 6> titles{t("Parameters"), t("Network"), t("Nodes"),
                                               t("Schedule"),   t("Lesson"),  t("Run")};
  return titles[static_cast<std::size_t>(section)];
}

void editor_drawer(Workspace& workspace, EditorState& state, Section& section, float width,
                   float height) {
  if (!workspace.stage.has_scenario_editor) return;
  const bool narrow = workspace.places.form == Form::narrow;
  const bool lying = workspace.places.view.w > 0;  // a phone, whose network stays in view
  const float w = lying    ? workspace.places.top.w
                  : narrow ? width
                           : std::min(px(editor_width_css), width - px(60));
  const float top = lying ? 0 : workspace.places.top.bottom();
  const Rect rect{width - w, top, w, height - top};
  const float head = px(48) + px(workspace.touch ? 46 : 38);
  begin_region("editor head", {rect.x, rect.y, rect.w, head}, palette().panel, Region::floats);
  if (ImGui::IsWindowAppearing()) ImGui::SetWindowFocus();
  header(workspace, rect, rect.y);
  tabs(workspace, section, {rect.x + px(10), rect.y + px(48), rect.w - px(20), head - px(48)});
  ImDrawList* list = ImGui::GetWindowDrawList();
  draw::line(list, {rect.x, rect.y + head - px(0.5f)}, {rect.right(), rect.y + head - px(0.5f)},
             palette().line, px(1));
  const auto left_edge = [&](float from, float to) {
    const float x = rect.x + px(0.5f);
    if (!narrow)
      draw::line(ImGui::GetWindowDrawList(), {x, from}, {x, to}, palette().strong_line, px(1));
  };
  left_edge(rect.y, rect.y + head);
  end_region();

  const Rect body{rect.x, rect.y + head, rect.w, rect.h - head};
  begin_region("editor", body, palette().panel, Region::floats_and_scrolls);
  if (ImGui::IsWindowAppearing()) ImGui::SetWindowFocus();
  Column column(body.x + px(18), body.y + px(14) - ImGui::GetScrollY(), body.w - px(36));
  Editing edit{workspace, state.fields, state, column, workspace.session().protocol(), {}, {}, {}};
  sections(edit, section);
  left_edge(body.y, body.bottom());
  end_scrolling_region(column.y() + px(24));
  if (edit.changed) workspace.after_drawing([edit]() mutable { make_change(edit); });
}

Rect labelled(Editing& edit, std::string_view label) {
  const Rect r = edit.column.take(edit.row_height());
  const float split = std::round(r.w * label_share);
  draw::text_in(ImGui::GetWindowDrawList(), {r.x, r.y, split - px(8), r.h}, Type::body,
                palette().text, label);
  return {r.x + split, r.y + px(1), r.w - split, r.h - px(2)};
}

bool text_row(Editing& edit, const std::string& name, std::string_view label,
              std::string_view shown, std::string& entered, std::string_view hint) {
  const Rect box = labelled(edit, label);
  const bool changed =
      text_field(edit.workspace.controls, edit.fields, name, box, shown, entered, Type::mono, hint);
  refusal(edit.fields, name, edit.column);
  edit.column.skip(4);
  return changed;
}

std::optional<std::int64_t> value_row(Editing& edit, const ValueRow& row) {
  const ParameterInfo& info = row.info;
  const Rect box = labelled(edit, row.label);
  std::optional<std::int64_t> result;
  if (info.unit == Unit::flag) {
    const bool on = toggle(edit.workspace.controls, row.name, box, row.value != 0);
    if (on != (row.value != 0)) result = on ? 1 : 0;
  } else if (info.unit == Unit::choice) {
    const auto now = static_cast<std::size_t>(row.value - info.low);
    float needed = 0;
    std::vector<std::string> choices;
    for (const std::string& choice : info.choices) choices.push_back(translated_name(choice));
    for (const std::string& choice : choices)
      needed += draw::text_width(Type::caption, choice) + px(16);
    const std::size_t chosen = needed <= box.w
                                   ? segments(edit.workspace.controls, row.name, box, choices, now)
                                   : dropdown(edit.workspace.controls, row.name, box, choices, now);
    if (chosen != now) result = info.low + static_cast<std::int64_t>(chosen);
  } else {
    std::string entered;
    if (text_field(edit.workspace.controls, edit.fields, row.name, box, field_text(info, row.value),
                   entered)) {
      const auto value = read_field(info, entered);
      if (value && value.value() != row.value)
        result = value.value();
      else if (!value)
        edit.fields.refuse(row.name, entered, value.error_phrase());
    }
    refusal(edit.fields, row.name, edit.column);
  }
  if (!row.explained) return edit.column.skip(3), result;
  edit.column.skip(2);
  std::string about(translated(info.sentence));
  const bool ranged = info.unit != Unit::flag && info.unit != Unit::choice;
  if (ranged) {
    about += (about.empty() ? "" : " ") +
             t("Range: {} to {}.", {told_text(info, info.low), told_text(info, info.high)});
  }
  if (row.value != info.usual) about += " " + t("Default: {}.", {told_text(info, info.usual)});
  edit.column.paragraph(Type::caption, palette().muted, about);
  edit.column.skip(10);
  return result;
}

bool wide_button(Editing& edit, const std::string& name, Icon icon, std::string_view label) {
  const Rect r = edit.column.take(edit.row_height());
  const bool pressed = button(edit.workspace.controls, name, r, {.icon = icon, .label = label});
  edit.column.skip(8);
  return pressed;
}

void edit_parameters(Editing& edit) {
  const auto& infos = edit.protocol.parameters;
  if (infos.empty())
    return edit.column.paragraph(Type::body, palette().muted,
                                 t("This protocol has no parameters."));
  for (std::size_t i = 0; i < infos.size(); ++i) {
    const ParameterInfo& info = infos[i];
    const std::int64_t value = edit.workspace.session().parameter(static_cast<std::int64_t>(i));
    const std::string name = "parameter." + std::string(info.name) + ".value";
    const auto wanted = value_row(edit, {name, translated_name(info.name), info, value});
    if (wanted) set_setting(edit.change(name, field_text(info, *wanted)).setup, info, *wanted);
  }
}

void edit_run(Editing& edit) {
  const Setup& setup = edit.setup();
  std::string entered;
  if (text_row(edit, "run.title", t("Title"), edit.workspace.scenario.title, entered))
    edit.change("run.title", entered).title = entered;
  edit.column.skip(6);
  if (text_row(edit, "run.seed", t("Seed"), std::to_string(setup.seed), entered)) {
    if (const Result<std::uint64_t> seed = read_seed(entered))
      set_seed(edit.change("run.seed", entered).setup, seed.value());
    else
      edit.fields.refuse("run.seed", entered, seed.error_phrase());
  }
  edit.column.paragraph(
      Type::caption, palette().muted,
      as_sentence(
          std::string(t("The seed determines all random latencies, message losses and choices"))));
  edit.column.skip(10);
  const ParameterInfo until = value_info(Unit::time, t("The run ends at this time."), 1,
                                         time_max_us / 1000, setup.until_us);
  if (const auto value =
          value_row(edit, {"run.until", std::string(t("Ends at")), until, setup.until_us}))
    edit.change("run.until", field_text(until, *value)).setup.until_us = *value;
  const ParameterInfo manual = value_info(
      Unit::flag, t("Messages are delivered and timers fire only when the schedule says so."), 0, 1,
      setup.manual);
  if (const auto value = value_row(
          edit, {"run.manual", std::string(t("Manual mode")), manual, setup.manual ? 1 : 0}))
    edit.change("run.manual").setup.manual = *value != 0;
}

}  // namespace netsplit::ui
