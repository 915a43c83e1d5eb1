#include "ui/screens/history/history_screen.h"

#include <algorithm>
#include <cmath>
#include <cstdio>

#include "core/base/names.h"
#include "ui/panels/top_bar.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/commands.h"
#include "ui/workspace/work_file.h"

namespace netsplit::ui {
namespace {

struct Verdict {
  std::string_view word;
  Icon icon;
  ImU32 ink;
};

Verdict verdict_of(check::Ruling ruling) {
  if (ruling == check::Ruling::linearizable) return {t("Valid"), Icon::check, palette().green};
  if (ruling == check::Ruling::unknown) return {t("Unknown"), Icon::question, palette().orange};
  return {t("Invalid"), Icon::cross, palette().vermilion};
}

std::string_view headline_of(const OpenHistory& history) {
  if (history.job.is_running()) return t("Checking the history …");
  return history.view ? verdict_of(history.view->ruling).word : t("This history cannot be checked");
}

// Line by line, each as far to the right as it was indented.
void sentences(Controls& controls, Column& column, std::string_view text) {
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(text.size(), line.size() + 1));
    const std::size_t indent = std::min(line.find_first_not_of(' '), line.size());
    if (indent == line.size()) {
      column.skip(6);
      continue;
    }
    const float left = px(6) * static_cast<float>(std::min<std::size_t>(indent, 6));
    const ImU32 ink = indent == 0 ? palette().text : mix(palette().muted, palette().text, 0.6f);
    column.paragraph(Type::body, ink, line.substr(indent), left);
    column.skip(2);
    controls.add_text(OutlineRole::text, line.substr(indent));
  }
}

}  // namespace

Status open_any_file(Workspace& workspace, std::string_view bytes, std::string_view name) {
  Result<std::string> text = text_of_file(std::string(bytes), std::string(name));
  if (!text) return text.failure();
  switch (kind_of_file(text.value())) {
    case FileKind::scenario:
      return workspace.open_file(text.value(), name);
    case FileKind::link:
      return workspace.open_link(text.value());
    case FileKind::saved_work:
      return restore_work_file(workspace, text.value(), name);
    case FileKind::trace:
      return Error{
          phrase("{} is a trace: it records a run's events and cannot be run. Open the scenario or "
                 "share link that produced it.",
                 {name})};
    case FileKind::script:
      return Error{
          phrase("{} is a schedule: it lists faults and requests, but no protocol or nodes. Put it "
                 "under \"script\" in a scenario file, or pass it to netsplit run with --script.",
                 {name})};
    case FileKind::sweep:
      return Error{
          phrase("{} is a sweep result. Read it with netsplit merge, and open its seeds through "
                 "their share links.",
                 {name})};
    case FileKind::unknown:
      return Error{
          phrase("{} has an unknown format. Netsplit opens scenarios, protocols, share links, and "
                 "histories recorded by Jepsen, Maelstrom, Porcupine or etcd tests.",
                 {name})};
    case FileKind::history:
      break;
  }
  const std::string_view file = name.substr(name.find_last_of("/\\") + 1);
  workspace.go_to(to::History{std::move(text).value(),
                              std::string(file.empty() ? t("Recorded history") : file)});
  return Done{};
}

void HistoryScreen::enter(Workspace& workspace) {
  PageScreen::enter(workspace);
  history_.open(*workspace.host.jobs, std::move(file_.text), file_.name);
}

void HistoryScreen::advance(Workspace& workspace, double /*dt_s*/) {
  history_.follow(*workspace.host.jobs);
}

std::string HistoryScreen::short_address(const Workspace& /*workspace*/) const {
  return std::string(history_address);
}

void HistoryScreen::choose_next(Workspace& workspace, bool back) {
  history_.choose_next_misfit(*workspace.host.jobs, back);
}

void HistoryScreen::keyboard(Workspace& workspace) {
  if (!has_plain_keys(workspace) || !workspace.controls.focus.empty()) return;
  const auto hit = [&](ImGuiKey key) {
    const bool pressed = ImGui::IsKeyPressed(key);
    if (pressed) workspace.touched_s = workspace.now_s;
    return pressed;
  };
  if (hit(ImGuiKey_Escape)) {
    if (history_.chosen < 0) return workspace.command("back");
    history_.choose(*workspace.host.jobs, -1);
  }
  if (hit(ImGuiKey_RightArrow)) choose_next(workspace, false);
  if (hit(ImGuiKey_LeftArrow)) choose_next(workspace, true);
  if (hit(ImGuiKey_UpArrow)) history_.time.zoom(TimeView::zoom_notch, 0.5);
  if (hit(ImGuiKey_DownArrow)) history_.time.zoom(1 / TimeView::zoom_notch, 0.5);
}

void HistoryScreen::draw(Workspace& workspace, const Rect& window) {
  const bool narrow = window.w < px(700);
  workspace.places = {};
  workspace.places.form = narrow ? Form::narrow : Form::wide;
  workspace.places.canvas = window;
  keyboard(workspace);
  const Rect head{window.x, window.y, window.w, top_bar_height()};
  top_bar(workspace, head, {.title = history_.request.source});
  const Rect rest = Rect::between({window.x, head.bottom()}, window.max());
  if (!history_.view) {
    results(workspace, rest);
  } else if (narrow) {
    const float h = std::round(rest.h * 0.48f);
    diagram(workspace, {rest.x, rest.y, rest.w, h});
    results(workspace, {rest.x, rest.y + h, rest.w, rest.h - h});
  } else {
    const float w = std::round(std::clamp(rest.w * 0.32f, px(280), px(420)));
    diagram(workspace, {rest.x, rest.y, rest.w - w, rest.h});
    results(workspace, {rest.right() - w, rest.y, w, rest.h});
  }
}

// --- The diagram -----------------------------------------------------------------------------

void HistoryScreen::diagram(Workspace& workspace, const Rect& rect) {
  begin_region("history", rect, mix(palette().ground, palette().panel, 0.5f));
  arrange(rect);
  if (in_view_ != history_.chosen && history_.chosen >= 0) reveal_chosen();
  in_view_ = history_.chosen;
  act(workspace);
  arrange(rect);
  ImDrawList* list = ImGui::GetWindowDrawList();
  draw_history_overview(list, overview_, history_.chart, drawing_.from, drawing_.to);
  drawing_.draw(history_.chart, list);
  explain();
  end_region();
}

void HistoryScreen::arrange(const Rect& rect) {
  drawing_.names_width = lane_names_width(history_.chart, px(rect.w < px(600) ? 74 : 110));
  const float left = rect.x + px(10) + drawing_.names_width;
  overview_ = {left, rect.y + px(10), rect.right() - left - px(12), px(26)};
  const float top = overview_.bottom() + px(26);  // room for the names of faults
  drawing_.plot = {left, top, overview_.w, std::max(px(20), rect.bottom() - top - px(10))};
  const auto rows = static_cast<float>(std::max(1, history_.chart.row_count));
  drawing_.row_height = std::clamp(drawing_.plot.h / rows, px(24), px(46));
  drawing_.scroll =
      std::clamp(drawing_.scroll, 0.f, std::max(0.f, drawing_.row_height * rows - drawing_.plot.h));
  drawing_.from = history_.time.from;
  drawing_.to = history_.time.to;
  drawing_.chosen = history_.chosen;
}

// Scrolls to the chosen operation's row.
void HistoryScreen::reveal_chosen() {
  const Rect& plot = drawing_.plot;
  const Rect bar = drawing_.rect_of(history_.chart.bars[static_cast<std::size_t>(history_.chosen)]);
  if (bar.y < plot.y) drawing_.scroll -= plot.y - bar.y + px(8);
  if (bar.bottom() > plot.bottom()) drawing_.scroll += bar.bottom() - plot.bottom() + px(8);
}

void HistoryScreen::act(Workspace& workspace) {
  const ImGuiIO& io = ImGui::GetIO();
  const Rect all{drawing_.plot.x, overview_.y, drawing_.plot.w,
                 drawing_.plot.bottom() - overview_.y};
  workspace.controls.add("history.overview", overview_);
  workspace.controls.add("history.diagram", drawing_.plot);
  ImGui::SetCursorScreenPos(all.min());
  ImGui::InvisibleButton("##history", {std::max(all.w, 1.f), std::max(all.h, 1.f)});
  TimeView& time = history_.time;
  const bool hovered = ImGui::IsItemHovered();
  drawing_.hovered = hovered && !moved_ ? drawing_.bar_at(history_.chart, io.MousePos,
                                                          px(workspace.touch ? 14 : 5))
                                        : -1;
  if (hovered)
    time.turn_wheel(io.MouseWheel, io.MouseWheelH, io.KeyShift, (io.MousePos.x - all.x) / all.w);
  if (ImGui::IsItemActivated()) {
    moved_ = false;
    on_overview_ = io.MousePos.y < overview_.bottom() + px(4);
  }
  if (ImGui::IsItemActive() && on_overview_) {
    const auto part = static_cast<double>((io.MousePos.x - all.x) / all.w);
    const double half = time.width() / 2;
    time.show_range(part * time.end - half, part * time.end + half);
  } else if (ImGui::IsItemActive() && (moved_ || ImGui::IsMouseDragging(0, px(4)))) {
    moved_ = true;
    time.pan(-static_cast<double>(io.MouseDelta.x / all.w) * time.width());
    drawing_.scroll -= io.MouseDelta.y;
  }
  if (!ImGui::IsItemDeactivated()) return;
  if (!moved_ && !on_overview_) {
    const std::int64_t bar =
        drawing_.bar_at(history_.chart, io.MousePos, px(workspace.touch ? 14 : 5));
    in_view_ = bar;  // it is in view, and nothing jumps
    history_.choose(*workspace.host.jobs, bar == history_.chosen ? -1 : bar);
  }
  moved_ = on_overview_ = false;
}

void HistoryScreen::explain() const {
  if (drawing_.hovered < 0 || ImGui::IsMouseDown(0)) return;
  const HistoryBar& bar = history_.view->bars[static_cast<std::size_t>(drawing_.hovered)];
  tip(translated_operation(bar.label) + "\n" + std::string(style_of(look_of(bar.look)).word));
}

// --- What was found --------------------------------------------------------------------------

void HistoryScreen::results(Workspace& workspace, const Rect& rect) {
  begin_region("history results", rect, palette().panel, Region::scrolls);
  const float margin = px(16);
  const float width = std::min(rect.w - 2 * margin, px(560));
  Column column(rect.x + margin, rect.y + px(14) - ImGui::GetScrollY(), width);
  workspace.controls.add_text(OutlineRole::heading, headline_of(history_));
  if (history_.job.is_running()) {
    column.paragraph(Type::body, palette().text, headline_of(history_));
  } else if (!history_.view) {
    column.paragraph(Type::title, palette().vermilion, headline_of(history_));
    column.skip(8);
    sentences(workspace.controls, column, translated(history_.error));
  } else {
    verdict(workspace, column);
  }
  end_scrolling_region(column.y() + px(6));
}

void HistoryScreen::verdict(Workspace& workspace, Column& column) {
  const HistoryView& view = *history_.view;
  const Verdict said = verdict_of(view.ruling);
  const Rect line = column.take(px(26));
  draw_icon(ImGui::GetWindowDrawList(), said.icon, {line.x + px(9), line.y + line.h / 2}, px(14),
            said.ink);
  draw::text_in(ImGui::GetWindowDrawList(), {line.x + px(24), line.y, line.w - px(24), line.h},
                Type::title, said.ink, said.word);
  column.skip(8);
  misfits(workspace, column);
  chosen(workspace.controls, column);
  sentences(workspace.controls, column, translated(view.text));
  const float h = px(workspace.places.form == Form::narrow ? 44 : 32);
  if (!view.first_value.empty()) {
    column.skip(8);
    const std::string label = t("Use initial value {}", {view.first_value});
    if (button(workspace.controls, "history.first_value", column.take(h), {.label = label}))
      return history_.take_first_value(*workspace.host.jobs);
  }
  if (view.left_out > 0) {
    column.skip(8);
    column.paragraph(Type::caption, palette().muted,
                     t("{} earlier and later operations are not shown.", {view.left_out}));
  }
  column.skip(12);
  column.advance(draw_history_legend(ImGui::GetWindowDrawList(), {column.x(), column.y()},
                                     history_.chart, false));
}

void HistoryScreen::misfits(Workspace& workspace, Column& column) {
  const std::size_t count = history_.view->misfits.size();
  if (count == 0) return;
  const float h = px(workspace.places.form == Form::narrow ? 44 : 32);
  const Rect row = column.take(h);
  draw::text_in(
      ImGui::GetWindowDrawList(), {row.x, row.y, row.w - 2 * h - px(8), row.h}, Type::strong,
      palette().text,
      count == 1 ? std::string(t("1 anomalous operation")) : t("{} anomalous operations", {count}));
  if (button(workspace.controls, "history.previous", {row.right() - 2 * h - px(4), row.y, h, h},
             {.icon = Icon::chevron_up, .tip = t("Previous"), .enabled = count > 1}))
    choose_next(workspace, true);
  if (button(workspace.controls, "history.next", {row.right() - h, row.y, h, h},
             {.icon = Icon::chevron_down, .tip = t("Next")}))
    choose_next(workspace, false);
  column.skip(8);
}

void HistoryScreen::chosen(Controls& controls, Column& column) const {
  if (history_.chosen < 0) {
    column.paragraph(Type::caption, palette().muted,
                     t("Click an operation to see which results it could have returned."));
    column.skip(10);
    return;
  }
  const HistoryBar& bar = history_.view->bars[static_cast<std::size_t>(history_.chosen)];
  const OperationStyle style = style_of(look_of(bar.look));
  controls.add_text(OutlineRole::text,
                    translated_operation(bar.label) + ": " + std::string(style.word));
  column.begin_card(with_alpha(style.ink, 0.7f));
  column.paragraph(Type::strong, palette().text, translated_operation(bar.label));
  column.paragraph(Type::caption, style.ink, style.word);
  if (bar.number > 0) {
    column.paragraph(Type::caption, palette().muted,
                     t("Position {} in the linearization.", {bar.number}));
  }
  column.skip(4);
  if (history_.asking.is_running()) {
    column.paragraph(Type::body, palette().muted, t("Computing the possible results …"));
  } else {
    sentences(controls, column, translated(history_.answer));
  }
  column.end_card();
}

// A history is too large for a share link, so Share copies the checker's report.
std::optional<std::string> HistoryScreen::shared_text() const {
  if (!history_.view) return "";
  return history_.request.source + ": " + std::string(verdict_of(history_.view->ruling).word) +
         "\n\n" + translated(history_.view->text);
}

void HistoryScreen::write_mirror(JsonBuilder& out, Workspace& /*workspace*/) {
  out.key("history").open('{').key("source").text(history_.request.source);
  out.key("verdict").text(headline_of(history_));
  out.key("working").flag(is_working()).key("error").text(translated(history_.error));
  if (history_.view) {
    out.key("ruling").text(enumerator_name_of(history_.view->ruling));
    out.key("text").text(history_.view->text.english());
    out.key("misfits").number(std::ssize(history_.view->misfits));
    if (history_.chosen >= 0)
      out.key("chosen").text(history_.view->bars[static_cast<std::size_t>(history_.chosen)].label);
    out.key("answer").text(history_.answer.english());
  }
  out.close('}');
}

}  // namespace netsplit::ui
