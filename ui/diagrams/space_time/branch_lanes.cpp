// Branches: drawn where they leave the time line, and as a list in which they are named, switched
// to, compared and deleted.
#include <algorithm>
#include <cmath>

#include "ui/diagrams/space_time/space_time.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

constexpr std::size_t lanes_most = 4;

std::vector<BranchId> lineage(const Timeline& timeline, BranchId id) {
  std::vector<BranchId> path;
  for (; id >= 0; id = timeline.find_branch(id)->parent) path.insert(path.begin(), id);
  return path;
}

// Where two branches part: the step and the time at which the first of them left what both share.
struct Parting {
  std::uint64_t step = 0;
  Time at_us = 0;
};
Parting parting(const Timeline& timeline, BranchId a, BranchId b) {
  const std::vector<BranchId> of_a = lineage(timeline, a);
  const std::vector<BranchId> of_b = lineage(timeline, b);
  std::size_t common = 0;
  while (common < of_a.size() && common < of_b.size() && of_a[common] == of_b[common]) ++common;
  if (common == 0) return {};
  Parting found{UINT64_MAX, never_us};
  for (const auto* path : {&of_a, &of_b}) {
    if (common >= path->size()) continue;
    const BranchInfo& left = *timeline.find_branch((*path)[common]);
    if (left.fork_us < found.at_us) found = {left.fork_step, left.fork_us};
  }
  return found.at_us == never_us ? Parting{} : found;
}

std::string_view standing_word(const PropertyKind kind, PropertyStatus standing) {
  if (standing == PropertyStatus::open)
    return kind == PropertyKind::sometimes ? t("not reached yet") : t("undecided");
  return standing == PropertyStatus::violated ? t("violated") : t("holds");
}

// Two events or verdicts one above the other, each with its branch's name.
void pair_of_lines(Column& column, std::string_view name_a, std::string_view a,
                   std::string_view name_b, std::string_view b) {
  const Palette& p = palette();
  for (const auto& [name, text] : {std::pair{name_a, a}, std::pair{name_b, b}}) {
    column.skip(3);
    const float w = std::min(column.width() * 0.36f, draw::text_width(Type::small, name) + px(10));
    ImDrawList* list = ImGui::GetWindowDrawList();
    draw::text_in(list, {column.x(), column.y(), w, px(16)}, Type::small, p.pink, name);
    column.advance(draw::paragraph(list, column.x() + w, column.y(), column.width() - w,
                                   Type::small, p.text, text));
  }
}

void comparison_lines(RunDocument& document, Column& column) {
  const Palette& p = palette();
  const Timeline& timeline = *document.timeline;
  const BranchComparison& comparison = document.comparison;
  const std::string a = branch_name(timeline.find_branch(comparison.a())->name);
  const std::string b = branch_name(timeline.find_branch(comparison.b())->name);
  column.skip(8);
  if (comparison.running()) {
    column.paragraph(Type::caption, p.orange, t("Simulating both branches to the end …"));
    return;
  }
  const BranchComparison::Result& result = comparison.result();
  if (!result.difference) {
    column.paragraph(Type::caption, p.text, t("{} and {} have identical events.", {a, b}));
    return;
  }
  const std::string index = std::to_string(result.event);
  column.paragraph(
      Type::caption_strong, p.text,
      t(result.difference->or_before
            ? "First difference: event {} at {}, or an earlier event that was discarded"
            : "First difference: event {} at {}",
        {index, clock_text(result.at_us)}));
  const auto told = [&](const std::string& text, Time at_us) {
    return text.empty() ? std::string(t("no more events"))
                        : clock_text(at_us) + " \xC2\xB7 " + text;
  };
  pair_of_lines(column, a, told(result.in_a, result.in_a_us), b, told(result.in_b, result.in_b_us));
  column.skip(8);
  if (result.verdicts.empty()) {
    column.paragraph(Type::caption, p.muted, t("All properties have the same verdict."));
    return;
  }
  for (const BranchComparison::Verdicts& verdicts : result.verdicts) {
    PropertyState like;
    for (const PropertyState& state : timeline.head(comparison.a()).properties()) {
      if (state.name == verdicts.property) like = state;
    }
    column.skip(2);
    column.paragraph(Type::caption, p.muted, translated(like.sentence));
    const auto word = [&](PropertyStatus standing, Time at_us) {
      std::string text(standing_word(like.kind, standing));
      if (standing == PropertyStatus::violated) text += " " + t("at {}", {clock_text(at_us)});
      return text;
    };
    pair_of_lines(column, a, word(verdicts.a, verdicts.a_us), b, word(verdicts.b, verdicts.b_us));
  }
}

}  // namespace

void SpaceTime::draw_branches(RunDocument& document) {
  const Timeline& timeline = *document.timeline;
  const auto& infos = timeline.branches();
  if (infos.size() < 2) return;
  const Palette& p = palette();
  // The youngest others; each leaves the line where it and this one part. The list has them all.
  std::vector<BranchId> others;
  for (const BranchInfo& info : infos) {
    if (info.id != timeline.branch()) others.push_back(info.id);
  }
  if (others.size() > lanes_most)
    others.erase(others.begin(), others.end() - static_cast<std::ptrdiff_t>(lanes_most));
  float last_right = -1e9f;
  for (const BranchId id : others) {
    const BranchInfo& info = *timeline.find_branch(id);
    const Parting parted = parting(timeline, timeline.branch(), id);
    const float x = std::clamp(x_of(on_axis(document, parted.step, parted.at_us)), track_.x,
                               track_.right() - px(30));
    const double until = view_->axis == Axis::real ? static_cast<double>(info.end_us) : view_->to;
    const float end = std::clamp(x_of(until), x + px(44), std::max(x + px(44), track_.right()));
    const std::string named = branch_name(info.name);
    const float w = std::min(draw::text_width(Type::small, named), px(180));
    const float y = track_.y + px(20);
    const float label_x = std::clamp(x + px(40), track_.x, track_.right() - w);
    const Rect area{label_x - px(6), y - px(9), w + px(12), px(18)};
    if (area.x < last_right) continue;  // no room for its name: the list has it
    const Touch touch = touch_area(document.controls, "branch." + std::to_string(id), area);
    const ImU32 color = touch.hovered ? p.text : p.pink;
    const float top = track_.y + px(3);
    draw::curve(surface_, {{{x, top}, {x + px(14), top}, {x + px(8), y}, {x + px(28), y}}}, color,
                px(1.8f));
    draw::line(surface_, {x + px(28), y}, {area.x, y}, color, px(1.8f));
    if (end > area.right())
      draw::line(surface_, {area.right(), y}, {end, y}, with_alpha(color, 0.7f), px(1.8f));
    draw::text_in(surface_, {label_x, area.y, w + 1, area.h}, Type::small, color, named);
    last_right = std::max(end, area.right());
    if (touch.hovered)
      tip(t("Branched off at {}. Click to switch to this branch.", {clock_text(parted.at_us)}));
    if (touch.right) ImGui::OpenPopup("branches");
    if (touch.pressed) document.after_drawing([&document, id] { document.switch_branch(id); });
  }
}

void SpaceTime::branches_menu(RunDocument& document) {
  const Palette& p = palette();
  const float w = std::min(px(380), document.places.canvas.w - px(24));
  place_menu();
  if (begin_popup("branches", 8)) {
    const Timeline& timeline = *document.timeline;
    const ImVec2 at = ImGui::GetCursorScreenPos();
    Column column(at.x, at.y, w);
    column.heading(t("Branches"));
    const float h = px(document.touch ? 44 : 30);
    const std::vector<BranchInfo>& infos = timeline.branches();
    for (const BranchInfo& info : infos) {
      const std::string number = std::to_string(info.id);
      const std::string named = branch_name(info.name);
      const Rect row = column.take(h);
      const bool here = info.id == timeline.branch();
      const Rect name{row.x, row.y, row.w - 3 * h, h};
      if (renaming_ == info.id) {
        rename_field(document, name, named);
      } else if (button(document.controls, "branch.switch." + number, name,
                        {.icon = here ? Icon::dot : Icon::branch,
                         .label = named,
                         .tip = here ? std::string_view{}
                                     : t("Switch to this branch at the current time"),
                         .plain = true,
                         .on = here,
                         .left = true})) {
        document.after_drawing([&document, id = info.id] { document.switch_branch(id); });
      }
      if (button(document.controls, "branch.name." + number, {row.right() - 3 * h, row.y, h, h},
                 {.icon = Icon::pen, .tip = t("Rename"), .plain = true})) {
        renaming_ = info.id;
        name_field_ = {};
        name_field_.asked = "branch.new_name";
      }
      if (button(document.controls, "branch.compare." + number, {row.right() - 2 * h, row.y, h, h},
                 {.icon = Icon::compare,
                  .tip = t("Compare with the current branch"),
                  .plain = true,
                  .enabled = !here})) {
        document.comparison.start(timeline.branch(), info.id);
      }
      if (button(document.controls, "branch.delete." + number, {row.right() - h, row.y, h, h},
                 {.icon = Icon::close,
                  .tip = t("Delete this branch. Its child branches move to its parent"),
                  .plain = true,
                  .enabled = infos.size() > 1})) {
        document.after_drawing([&document, id = info.id] { document.delete_branch(id); });
      }
    }
    const BranchComparison& comparison = document.comparison;
    const bool compared = (comparison.running() || comparison.done()) &&
                          timeline.find_branch(comparison.a()) != nullptr &&
                          timeline.find_branch(comparison.b()) != nullptr;
    if (compared) comparison_lines(document, column);
    if (comparison.difference_of(timeline.branch()) &&
        comparison.result().event < timeline.trace().size()) {
      column.skip(6);
      const Rect foot = column.take(px(20));
      if (text_link(document.controls, "difference.go", foot.x, foot.y + px(13), Type::caption,
                    t("go to the first difference"))) {
        document.seek_event(comparison.result().event);
      }
    }
    if (infos.size() > 1 && !compared) {
      column.skip(6);
      column.paragraph(Type::small, p.muted,
                       t("Compare shows the first event that differs and the properties whose "
                         "verdicts differ."));
    }
    ImGui::SetCursorScreenPos({at.x, column.y() + px(4)});
    ImGui::Dummy({w, 0});
    ImGui::EndPopup();
  } else {
    renaming_ = -1;
  }
}

// The field closes when it loses the keyboard.
void SpaceTime::rename_field(RunDocument& document, const Rect& area, const std::string& name) {
  const bool was_active = !name_field_.active.empty();
  std::string entered;
  if (text_field(document.controls, name_field_, "branch.new_name", area, name, entered,
                 Type::body))
    document.after_drawing(
        [&document, id = renaming_, entered] { document.name_branch(id, entered); });
  if (was_active && name_field_.active.empty()) renaming_ = -1;
}

}  // namespace netsplit::ui
