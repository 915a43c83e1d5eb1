#include "ui/screens/challenge/challenge_text.h"

#include <algorithm>

#include <cmath>

#include "ui/screens/challenge/attempt_choice.h"
#include "ui/screens/lesson/lesson_frame.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {
namespace {

void framed_button(Workspace& workspace, const ChallengeButton& one, const Rect& rect,
                   const ButtonLook& look) {
  if (button(workspace.controls, one.name, rect, look)) workspace.command(one.command);
  if (one.on) draw::frame(ImGui::GetWindowDrawList(), rect, palette().sky, px(7), px(2));
}

class ChallengeColumn {
 public:
  ChallengeColumn(Workspace& workspace, Column& column, bool compact)
      : workspace_(workspace), column_(column), compact_(compact) {}

  void draw(const ChallengePage& page, bool lists_steps) {
    // A phone has room for a result, the steps or the tools' targets only if the task follows them.
    const bool goal_follows = compact_ && (page.result || lists_steps);
    const bool summary_follows =
        page.result || lists_steps || (compact_ && !page.tools.empty() && !page.is_at_start);
    const ImU32 summary_ink = mix(palette().muted, palette().text, 0.7f);
    if (page.is_shared) {
      draw_shared_notice(workspace_, column_, {.side = px(44), .gap = px(6)});
      gap();
    }
    if (!goal_follows) goal(page.goal);
    if (!summary_follows) text(page.summary, summary_ink);
    if (!goal_follows) gap();
    if (!page.earlier_success.empty()) result({Tone::good, page.earlier_success, {}, {}});
    if (page.result) {
      ChallengeResult shown = *page.result;
      // Without the quoted requirement, the card leaves room for the steps.
      if (lists_steps && page.result_has_diagram) shown.text = translated(page.diagram->why);
      result(shown);
    }
    if (page.is_solved) options(page.options);
    if (page.result && !page.result->details.empty()) {
      text(page.result->details, summary_ink);
      gap();
    }
    if (lists_steps) list(page.pane_title, page.pane_lines, "", 1);
    if (!page.tools.empty() && !compact_) label(t("Moves left"));
    row(page.tools);
    text(page.prompt, mix(palette().muted, palette().text, 0.5f));
    targets(page.targets);
    if (goal_follows) goal(page.goal);
    if (summary_follows) text(page.summary, summary_ink);
    if (!page.tools.empty() || summary_follows) gap();
    list(page.moves_heading, page.moves, "");
    parameter_sentences(page.parameters);
    if (!page.requirements_heading.empty())
      list(page.requirements_heading, page.requirements, "•  ");
    for (std::size_t i = 0; i < page.hints.size(); ++i) {
      draw_lesson_card(column_, Icon::none, palette().sky, t("Hint {}", {i + 1}), page.hints[i]);
    }
    if (!page.is_solved) options(page.options);
    if (page.requirements_heading.empty()) remarks(page.requirements);
  }

  // A parameter's name stands beside its values if they fit in one line, and above them otherwise.
  void draw_parameters(const std::vector<ChallengeParameter>& parameters) {
    float indent = 0;
    for (const ChallengeParameter& parameter : parameters)
      indent = std::max(indent, draw::text_width(Type::strong, parameter.label) + px(10));
    for (const ChallengeParameter& parameter : parameters) {
      const bool is_beside = indent + row_width(parameter.values) <= column_.width();
      const Rect name{column_.x(), column_.y(), column_.width(), px(is_beside ? 44 : 20)};
      draw::text_in(ImGui::GetWindowDrawList(), name, Type::strong,
                    mix(palette().muted, palette().text, 0.6f), parameter.label);
      if (!is_beside) column_.advance(name.h);
      row(parameter.values, is_beside ? indent : 0);
    }
  }

  void draw_rules(const ChallengePage& page) {
    if (!page.lines_are_code)
      return list("", page.pane_lines, "•  ", compact_ ? 1.12f : 1.3f, compact_ ? 6 : 14);
    for (const std::string& line : page.pane_lines) {
      const std::size_t spaces = std::min(line.find_first_not_of(' '), line.size());
      const float indent =
          std::min(draw::text_width(Type::mono, line.substr(0, spaces)), column_.width() / 2);
      column_.advance(std::max(face(Type::mono).line,
                               draw::paragraph(ImGui::GetWindowDrawList(), column_.x() + indent,
                                               column_.y(), column_.width() - indent, Type::mono,
                                               palette().text, line.substr(spaces))));
    }
  }

 private:
  float text_zoom() const { return compact_ ? 1.12f : large_type; }
  void gap() { column_.skip(compact_ ? 6 : 16); }

  void text(std::string_view words, ImU32 ink) {
    if (words.empty()) return;
    const Zoom zoom(text_zoom());
    column_.skip(2);
    column_.paragraph(Type::body, ink, words);
  }

  void goal(std::string_view words) {
    const Zoom zoom(compact_ ? 1.1f : 1.45f);
    column_.paragraph(Type::title, palette().text, words);
  }

  void remarks(const std::vector<std::string>& all) {
    for (const std::string& remark : all) {
      column_.paragraph(Type::body, mix(palette().muted, palette().text, 0.3f), remark);
      column_.skip(6);
    }
  }

  void parameter_sentences(const std::vector<ChallengeParameter>& parameters) {
    std::vector<std::string> sentences;
    sentences.reserve(parameters.size());
    for (const ChallengeParameter& one : parameters)
      sentences.push_back(one.label + ": " + one.sentence);
    list(t("Parameters"), sentences, "•  ");
  }

  void options(std::vector<ChallengeButton> buttons) {
    std::erase_if(buttons, [](const ChallengeButton& one) { return one.is_tab; });
    row(buttons);
  }

  void label(std::string_view words) {
    const Zoom zoom(1.1f);
    column_.paragraph(Type::strong, mix(palette().muted, palette().text, 0.4f), words);
    column_.skip(2);
  }

  void list(std::string_view heading, const std::vector<std::string>& items,
            std::string_view bullet, float item_zoom = 1.12f, float spacing_css = 2) {
    if (items.empty()) return;
    if (!heading.empty()) label(heading);
    for (const std::string& item : items) {
      const Zoom zoom(item_zoom);
      const float indent = draw::text_width(Type::body, bullet);
      draw::paragraph(ImGui::GetWindowDrawList(), column_.x(), column_.y(), indent + 1, Type::body,
                      palette().muted, bullet);
      column_.paragraph(Type::body, palette().text, item, indent);
      column_.skip(spacing_css);
    }
    gap();
  }

  void result(const ChallengeResult& shown) {
    const Palette& p = palette();
    if (shown.tone == Tone::good)
      draw_lesson_card(column_, Icon::check, p.green, shown.heading, shown.text);
    else if (shown.tone == Tone::bad)
      draw_lesson_card(column_, Icon::cross, p.orange, shown.heading, shown.text);
    else
      draw_lesson_card(column_, Icon::none, p.sky, shown.heading, shown.text);
  }

  static float row_width(const std::vector<ChallengeButton>& buttons) {
    const float side = px(44);
    const float space = px(6);
    const Zoom zoom(1.12f);
    float width = -space;
    for (const ChallengeButton& one : buttons)
      width += std::max(button_width({.icon = one.icon, .label = one.label}), side) + space;
    return width;
  }

  void row(const std::vector<ChallengeButton>& buttons, float indent = 0) {
    const ButtonFlow flow{.side = px(44), .gap = px(6)};
    const Zoom zoom(1.12f);
    Column rest(column_.x() + indent, column_.y(), column_.width() - indent);
    draw_button_flow(workspace_, rest, buttons, flow);
    column_.advance(rest.y() - column_.y());
  }

  // Short labels share a line, and long ones wrap.
  void targets(const std::vector<ChallengeButton>& buttons) {
    const bool are_short =
        std::all_of(buttons.begin(), buttons.end(),
                    [](const ChallengeButton& one) { return one.label.size() < 24; });
    if (!buttons.empty()) column_.skip(4);
    if (are_short) return row(buttons);
    for (const ChallengeButton& one : buttons) wide_button(one);
  }

  void wide_button(const ChallengeButton& one) {
    const float least = px(44);
    const Zoom zoom(1.12f);
    const ButtonLook look{.icon = Icon::hand, .label = one.label, .on = true, .left = true};
    const Rect rect = column_.take(button_height(look, column_.width(), least));
    framed_button(workspace_, one, rect, look);
    column_.skip(4);
  }

  Workspace& workspace_;
  Column& column_;
  bool compact_;
};

}  // namespace

void draw_button_flow(Workspace& workspace, Column& column,
                      std::span<const ChallengeButton> buttons, const ButtonFlow& flow) {
  Flow rows(column, flow.side, flow.gap);
  for (const ChallengeButton& one : buttons) {
    const ButtonLook look{
        .icon = one.icon, .label = one.label, .on = one.on, .enabled = one.enabled};
    const float width = std::max(flow.side, std::min(button_width(look), column.width()));
    framed_button(workspace, one, rows.take(width), look);
    if (!flow.spoken_prefix.empty())
      workspace.controls.describe(one.name, flow.spoken_prefix + one.label);
  }
}

void draw_main_buttons(Workspace& workspace, std::span<const ChallengeButton> buttons,
                       const Rect& row, float width_min, bool ignores_press) {
  Rect place = row;
  for (const ChallengeButton& one : buttons) {
    const bool is_main = &one == &buttons.back();
    const ButtonLook look{
        .label = one.label, .loud = is_main && one.enabled, .enabled = one.enabled};
    place.w = std::round(is_main ? row.right() - place.x : std::max(button_width(look), width_min));
    if (button(workspace.controls, one.name, place, look) && !ignores_press)
      workspace.command(one.command);
    place.x += place.w + px(6);
  }
}

void draw_challenge_text(Workspace& workspace, const ChallengePage& page, Column& column,
                         bool compact, bool lists_steps) {
  ChallengeColumn(workspace, column, compact).draw(page, lists_steps);
}

void draw_challenge_parameters(Workspace& workspace, const ChallengePage& page, Column& column,
                               bool compact) {
  ChallengeColumn(workspace, column, compact).draw_parameters(page.parameters);
}

void draw_challenge_rules(Workspace& workspace, const ChallengePage& page, Column& column,
                          bool compact) {
  ChallengeColumn(workspace, column, compact).draw_rules(page);
}

}  // namespace netsplit::ui
