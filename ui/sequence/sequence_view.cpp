#include "ui/sequence/sequence_view.h"

#include <algorithm>
#include <memory>
#include <string>

#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/explained_run.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {
namespace {

constexpr float sequence_bar_css = 56;
constexpr float sequence_margin_css = 12;

// Buttons that are laid out from one end of a bar.
class SequenceBar {
 public:
  SequenceBar(Workspace& workspace, const Rect& bar)
      : workspace_(workspace),
        height_(px(workspace.touch || workspace.places.form == Form::narrow ? 44 : 34)),
        free_{bar.x + px(sequence_margin_css), bar.center().y - height_ / 2,
              bar.w - 2 * px(sequence_margin_css), height_} {}

  void add(Align side, std::string_view name, const ButtonLook& look, std::string_view command) {
    const float width = std::max(height_, button_width(look));
    const Rect rect{side == Align::left ? free_.x : free_.right() - width, free_.y, width, height_};
    if (side == Align::left) free_.x += width + px(6);
    free_.w -= width + px(6);
    if (button(workspace_.controls, name, rect, look)) workspace_.command(command, {});
  }
  const Rect& rest() const { return free_; }

 private:
  Workspace& workspace_;
  float height_;
  Rect free_;
};

void sequence_heading(Workspace& workspace, const Explanation* explanation, const Rect& rect) {
  const bool is_narrow = rect.w < px(640);
  SequenceBar bar(workspace, rect);
  const std::string_view network = t("Network");
  const std::string_view network_tip = t("Show the network at the selected step");
  bar.add(Align::right, "sequence.network", {.label = network, .tip = network_tip}, "sequence:off");
  if (explanation == nullptr) return;
  if (workspace.host.copy_picture) {
    bar.add(Align::right, "sequence.copy_picture",
            {.icon = Icon::picture, .tip = t("Copy the picture")}, "copy_picture");
  }
  bar.add(Align::right, "sequence.copy",
          {.icon = Icon::duplicate,
           .label = is_narrow ? std::string_view() : t("Copy for an issue"),
           .tip = is_narrow ? t("Copy for an issue") : std::string_view()},
          "copy_for_issue");
  const bool is_violated = !explanation->property.empty();
  const Type type = is_narrow ? Type::strong : Type::title;
  const auto height_of = [&](const Phrase& text) {
    return draw::paragraph(nullptr, 0, 0, bar.rest().w, type, 0, translated(text));
  };
  Phrase title = is_violated ? explanation->why : phrase("No violation in this run");
  if (height_of(title) > rect.h)
    title = phrase("Violated: {}", {translated_name(explanation->property)});
  const float height = height_of(title);
  draw::paragraph(ImGui::GetWindowDrawList(), bar.rest().x,
                  std::max(rect.y, rect.center().y - height / 2), bar.rest().w, type,
                  is_violated ? palette().vermilion : palette().text, translated(title));
}

void sequence_footer(Workspace& workspace, const Explanation& explanation, std::size_t rows,
                     const Rect& rect) {
  const Surface surface = ImGui::GetWindowDrawList();
  draw::line(surface, rect.min(), {rect.right(), rect.y}, palette().line, px(1));
  const std::size_t row = workspace.sequence.row;
  const bool is_narrow = rect.w < px(480);
  SequenceBar bar(workspace, rect);
  const std::string_view back = t("Back");
  const std::string_view next = t("Next");
  const std::string_view play = t("Play from here");
  bar.add(Align::left, "sequence.back", {.label = back, .enabled = row > 0}, "sequence_step:back");
  bar.add(Align::left, "sequence.next", {.label = next, .enabled = row + 1 < rows},
          "sequence_step:next");
  bar.add(Align::right, "sequence.play",
          {.icon = Icon::play, .label = is_narrow ? std::string_view() : play, .tip = play},
          "play");
  const std::size_t count = explanation.steps.size();
  const Phrase place = row < count ? phrase("Step {} of {}", {row + 1, count})
                                   : plural(count, "After {} step", "After {} steps");
  draw::text_in(surface, bar.rest(), Type::body, palette().muted, translated(place));
}

}  // namespace

void SequenceView::frame(Workspace& workspace, const Rect& rect) {
  begin_region("sequence", rect, palette().ground);
  // A copy, because a button may discard the workspace's explanation.
  const std::shared_ptr<const Explanation> explanation = workspace.sequence.explanation;
  const float bar = px(sequence_bar_css);
  sequence_heading(workspace, explanation.get(), {rect.x, rect.y, rect.w, bar});
  const Rect body{rect.x, rect.y + bar, rect.w, rect.h - 2 * bar};
  const std::size_t count = explanation ? sequence_row_count(*explanation) : 0;
  if (count == 0) {
    draw::text_in(ImGui::GetWindowDrawList(), body, Type::body, palette().muted,
                  explanation ? t("Nothing has happened yet.") : t("Simulating the run…"),
                  Align::center);
  } else {
    if (const auto row = rows_.frame(workspace.controls, "sequence.rows", explanation,
                                     {workspace.sequence.row}, body))
      select_sequence_row(workspace, *row);
    sequence_footer(workspace, *explanation, count, {rect.x, body.bottom(), rect.w, bar});
  }
  end_region();
}

}  // namespace netsplit::ui
