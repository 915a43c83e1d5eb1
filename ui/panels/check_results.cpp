// What a check found out: the answer in one line, what it covers, and each finding with what one
// can do with it.
#include <algorithm>
#include <array>
#include <span>

#include "core/base/names.h"
#include "ui/panels/checks.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

void signed_text(Column& column, const VerdictSign& sign, Type type, std::string_view text) {
  column.signed_paragraph(sign.icon, sign.ink, type, sign.ink, text);
}

void property_row(Column& column, Icon icon, ImU32 ink, std::string_view name,
                  std::string_view verdict) {
  column.signed_paragraph(icon, ink, Type::strong, palette().text,
                          capitalized(translated_name(name)));
  column.paragraph(Type::caption, ink, capitalized(std::string(verdict)), px(19));
  column.skip(6);
}

// A label with its text beside it.
void with_label(Column& column, std::string_view label, std::string_view text) {
  ImDrawList* list = ImGui::GetWindowDrawList();
  const float label_w = px(84);
  const Palette& p = palette();
  const float left =
      draw::paragraph(list, column.x(), column.y(), label_w - px(8), Type::caption, p.muted, label);
  const float right = draw::paragraph(list, column.x() + label_w, column.y(),
                                      column.width() - label_w, Type::caption, p.text, text);
  column.advance(std::max(left, right));
  column.skip(3);
}

void coverage_card(Column& column, const JobResult& result) {
  if (result.coverage.empty()) return;  // the work goes on
  column.begin_card();
  column.paragraph(Type::caption_strong, palette().muted, t("Coverage"));
  column.skip(4);
  for (const CoverageLine& line : result.coverage) {
    with_label(column, translated(line.label), translated(line.text));
  }
  column.end_card();
}

// True when the steps are shown.
bool unfolding(Workspace& workspace, Column& column, CheckerTask& task, std::size_t index) {
  const JobFinding& finding = task.result->findings[index];
  if (finding.steps.empty()) return false;
  bool unfolded = task.unfolded.count(index) != 0;
  column.skip(4);
  const bool narrow = workspace.places.form == Form::narrow;
  const Rect foot = column.take(px(narrow ? 44 : 20));
  const std::string label = unfolded ? std::string(t("Hide the steps"))
                            : finding.steps.size() == 1
                                ? std::string(t("Show the step"))
                                : t("Show the {} steps", {finding.steps.size()});
  if (text_link(workspace.controls, "check.steps." + std::to_string(index), foot.x,
                foot.y + px(narrow ? 26 : 14), Type::caption, label)) {
    if (unfolded)
      task.unfolded.erase(index);
    else
      task.unfolded.insert(index);
    unfolded = !unfolded;
  }
  return unfolded;
}

// An arrow from the last step of a lasso back to the start of its loop.
void loop_arrow(float x, float top, float bottom) {
  const Surface surface = ImGui::GetWindowDrawList();
  const ImU32 ink = palette().orange;
  const std::array<ImVec2, 4> path{
      {{x + px(7), bottom}, {x + px(1), bottom}, {x + px(1), top}, {x + px(20), top}}};
  surface.path(path, ink, px(1.5f));
  draw::triangle(surface, {x + px(20), top - px(4)}, {x + px(27), top}, {x + px(20), top + px(4)},
                 ink);
}

// Returns true if the check was started, which discards the result.
bool small_setup_offer(Workspace& workspace, Column& column) {
  column.begin_card(with_alpha(palette().sky, 0.6f));
  column.paragraph(Type::body, palette().text,
                   t("This scenario is too large for the limit. The same protocol and parameters "
                     "can be checked exhaustively in a smaller scenario."));
  column.skip(6);
  const Rect r = column.take(px(workspace.places.form == Form::narrow ? 44 : 32));
  const bool pressed = button(workspace.controls, "check.small", r,
                              {.icon = Icon::play, .label = t("Check the small setup")});
  column.end_card();
  if (pressed) start_small_check(workspace);
  return pressed;
}

void steps_list(Column& column, const JobFinding& finding) {
  const std::vector<Phrase>& steps = finding.steps;
  ImDrawList* list = ImGui::GetWindowDrawList();
  const float indent = px(finding.loop_start < 0 ? 26 : 34);
  float loop_top = 0;
  for (std::size_t i = 0; i < steps.size(); ++i) {
    if (static_cast<std::int64_t>(i) == finding.loop_start) {
      column.skip(4);
      loop_top = column.y();
      column.paragraph(Type::caption_strong, palette().orange, t("These steps repeat forever"),
                       indent);
      column.skip(2);
    }
    const Face number = face(Type::mono_small);
    draw::text(list, column.x() + indent - px(8), column.y() + number.ascent + px(1),
               Type::mono_small, palette().muted, std::to_string(i + 1), draw::Align::right);
    column.paragraph(Type::caption, palette().text, translated(steps[i]), indent);
    if (i < finding.changes.size() && !finding.changes[i].empty())
      column.paragraph(Type::caption, palette().muted, translated(finding.changes[i]), indent);
    column.skip(2);
  }
  if (finding.loop_start >= 0) loop_arrow(column.x(), loop_top + px(8), column.y() - px(8));
}

struct Deed {
  std::string_view name;
  ButtonLook look;
  void (*act)(Workspace&, std::size_t);
};

// What one can do with a finding; true when it was done, and nothing may be read on from here.
bool deeds(Workspace& workspace, Column& column, JobKind kind, const JobFinding& finding,
           std::size_t index) {
  std::vector<Deed> all;
  if (!finding.scenario.empty()) {
    all.push_back({"open",
                   {.icon = Icon::branch,
                    .label = t("Open"),
                    .tip = t("Open as a new branch, keeping the current run")},
                   open_finding});
    if (kind == JobKind::sweep)
      all.push_back({"shrink",
                     {.label = t("Shrink"), .tip = t("Minimize this failing run")},
                     shrink_finding});
    all.push_back(
        {"share",
         {.label = t("Link"),
          .tip = finding.link.empty()
                     ? t("This run is too long for a share link. Save it as a file instead.")
                     : t("Copy a share link to this run"),
          .enabled = !finding.link.empty()},
         share_finding});
    if (workspace.host.save_file)
      all.push_back(
          {"save",
           {.label = t("Save"), .tip = t("Save as a scenario file that you can rerun as a test")},
           save_finding});
  } else if (finding.at_us >= 0) {
    all.push_back({"moment", {.icon = Icon::step, .label = t("Go to the event")}, show_finding});
  }
  if (all.empty()) return false;
  column.skip(8);
  const float gap = px(6);
  const auto width_of = [&](std::span<const Deed> buttons) {
    float total = -gap;
    for (const Deed& deed : buttons) total += button_width(deed.look) + gap;
    return total;
  };
  const std::size_t per_row = width_of(all) <= column.width() ? all.size() : 2;
  for (std::size_t first = 0; first < all.size(); first += per_row) {
    if (first > 0) column.skip(6);
    const auto buttons =
        std::span<const Deed>(all).subspan(first, std::min(per_row, all.size() - first));
    const Rect row = column.take(px(workspace.places.form == Form::narrow ? 44 : 30));
    const float more =
        std::max(0.f, row.w - width_of(buttons)) / static_cast<float>(buttons.size());
    float x = row.x;
    for (const Deed& deed : buttons) {
      const float w = std::min(button_width(deed.look) + more, row.right() - x);
      const std::string name = "check." + std::string(deed.name) + "." + std::to_string(index);
      if (button(workspace.controls, name, {x, row.y, w, row.h}, deed.look)) {
        column.end_card();
        workspace.after_drawing([&workspace, act = deed.act, index] { act(workspace, index); });
        return true;
      }
      x += w + gap;
    }
  }
  return false;
}

bool finding_card(Workspace& workspace, Column& column, JobKind kind, CheckerTask& task,
                  std::size_t index, bool is_outdated) {
  const Palette& p = palette();
  const JobFinding& finding = task.result->findings[index];
  const bool bad = finding.standing == PropertyStatus::violated && !finding.expected;
  column.begin_card(bad ? with_alpha(p.vermilion, 0.55f) : 0);
  const VerdictSign sign = verdict_sign(finding, is_outdated);
  if (kind == JobKind::verify) {
    property_row(column, sign.icon, sign.ink, finding.name.english(), translated(finding.verdict));
  } else {
    signed_text(column, sign, Type::strong, translated(finding.verdict));
    column.skip(1);
    const std::string name = in_plain_words(translated(finding.name));
    column.paragraph(Type::mono_small, p.muted,
                     finding.kind.empty() ? name : name + " \xC2\xB7 " + translated(finding.kind));
    column.skip(3);
  }
  if (kind == JobKind::verify && !finding.why.empty()) {
    column.paragraph(Type::body, p.text, translated(finding.why));
  } else if (kind == JobKind::judge && !finding.why.empty()) {
    column.paragraph(Type::body, p.text, translated(finding.why));
    column.skip(3);
    column.paragraph(Type::caption, p.muted, translated(finding.sentence));
  } else {
    column.paragraph(Type::body, p.text, in_plain_words(translated(finding.sentence)));
    if (!finding.why.empty()) {
      column.skip(3);
      column.paragraph(Type::caption, p.muted, translated(finding.why));
    }
  }
  if (unfolding(workspace, column, task, index)) steps_list(column, finding);
  if (deeds(workspace, column, kind, finding, index)) return true;
  if (!finding.remark.empty()) {
    column.skip(6);
    column.paragraph(Type::caption, p.muted,
                     translated(joined(std::array{finding.remark, finding.advice}, " ")));
  }
  column.end_card();
  return false;
}

// Properties with the same details share a card.
void verdict_rows(Column& column, const JobResult& result, bool is_outdated) {
  std::vector<const JobFinding*> rows;
  for (const JobFinding& finding : result.findings) {
    if (finding.standing != PropertyStatus::violated) rows.push_back(&finding);
  }
  std::vector<bool> is_drawn(rows.size());
  for (std::size_t first = 0; first < rows.size(); ++first) {
    if (is_drawn[first]) continue;
    column.begin_card();
    for (std::size_t i = first; i < rows.size(); ++i) {
      if (rows[i]->remark != rows[first]->remark) continue;
      is_drawn[i] = true;
      const VerdictSign sign =
          verdict_sign(rows[i]->standing, true, rows[i]->is_sampled, is_outdated);
      property_row(column, sign.icon, sign.ink, rows[i]->name.english(),
                   translated(rows[i]->verdict));
    }
    if (!rows[first]->remark.empty())
      column.paragraph(Type::caption, palette().muted, translated(rows[first]->remark));
    column.end_card();
  }
}

// Returns an empty text if the result is about the current code and setup.
std::string_view why_outdated(const Workspace& workspace, JobKind kind) {
  const CheckerTask& task = workspace.checker.task(kind);
  if (task.of_found || is_of_this_run(workspace, kind)) return {};
  if (task.request.scenario.setup.code != workspace.session().setup().code)
    return t("This result is for an earlier version of the code.");
  const bool shows_counterexample = workspace.found_from() >= 0 && kind != JobKind::verify;
  if (shows_counterexample) return {};
  return t("This result is for the run before you changed it.");
}

}  // namespace

// A headline may begin with a property's name, such as "no_stale_write".
std::string headline_text(const Phrase& headline) {
  std::string text = capitalized(translated(headline));
  std::replace(text.begin(), text.end(), '_', ' ');
  return text;
}

VerdictSign verdict_sign(PropertyStatus standing, bool expected, bool is_sampled,
                         bool is_outdated) {
  const Palette& p = palette();
  switch (standing) {
    case PropertyStatus::violated:
      return {Icon::cross, expected ? p.orange : p.vermilion};
    case PropertyStatus::holds:
      return {is_sampled ? Icon::tilde : Icon::check, is_outdated ? p.muted : p.green};
    case PropertyStatus::open:
      break;
  }
  return {Icon::question, p.orange};
}

VerdictSign verdict_sign(const JobFinding& finding, bool is_outdated) {
  if (finding.consequence == Variation::Consequence::assumption)
    return {Icon::dot, palette().muted};
  if (finding.is_varied()) return {Icon::warning, palette().orange};
  return verdict_sign(finding.standing, finding.expected, finding.is_sampled, is_outdated);
}

VerdictSign verdict_sign(const JobResult& result, bool is_outdated) {
  for (const JobFinding& finding : result.findings) {
    if (finding.consequence == Variation::Consequence::workload)
      return verdict_sign(finding, is_outdated);
  }
  const bool expected =
      std::none_of(result.findings.begin(), result.findings.end(), [](const JobFinding& one) {
        return one.standing == PropertyStatus::violated && !one.expected;
      });
  const bool is_sampled = result.kind == JobKind::sweep || result.kind == JobKind::fuzz ||
                          std::any_of(result.findings.begin(), result.findings.end(),
                                      [](const JobFinding& one) { return one.is_sampled; });
  const VerdictSign sign = verdict_sign(result.standing, expected, is_sampled, is_outdated);
  // A pass is not green before every single fault was tried, nor if the code states no property.
  if (sign.ink != palette().green || result.kind != JobKind::verify) return sign;
  if (result.outcome == VerifyOutcome::not_tested) return {Icon::question, palette().orange};
  if (result.outcome == VerifyOutcome::unfinished) return {Icon::tilde, palette().orange};
  return sign;
}

void pending_property_rows(Workspace& workspace, Column& column) {
  const CheckerTask& task = workspace.checker.task(JobKind::verify);
  if (!task.job.is_running() && task.result && !task.cancelled) return;
  const Scenario& scenario = task.job.is_running() ? task.request.scenario : workspace.scenario;
  for (const PropertyState& state : workspace.session().properties()) {
    const bool has_verdict =
        task.result &&
        std::any_of(task.result->findings.begin(), task.result->findings.end(),
                    [&](const JobFinding& one) { return one.name.english() == state.name; });
    if (has_verdict || !is_verified_by_default(scenario, state)) continue;
    property_row(column, Icon::question, palette().muted, state.name,
                 translated(task.job.is_running() ? phrase("no violation so far")
                                                  : phrase("not verified yet")));
  }
}

void checker_results(Workspace& workspace, Column& column) {
  const JobKind kind = workspace.checker.shown;
  CheckerTask& task = workspace.checker.task(kind);
  const Palette& p = palette();
  if (!task.error.empty()) {
    column.begin_card(with_alpha(p.vermilion, 0.55f));
    const std::string sentence = capitalized(translated(task.error));
    signed_text(column, {Icon::cross, p.vermilion}, Type::body, sentence);
    column.end_card();
  }
  if (!task.result) return;
  const JobResult& result = *task.result;
  column.skip(4);
  const std::string_view outdated = why_outdated(workspace, kind);
  const bool is_outdated = !outdated.empty();
  if (is_outdated)
    signed_text(column, {Icon::warning, p.orange}, Type::title, outdated);
  else
    signed_text(column, verdict_sign(result, false), Type::title, headline_text(result.headline));
  column.skip(10);
  if (task.of_found && !is_of_this_run(workspace, kind)) {
    column.paragraph(Type::caption, p.muted, t("This result is for the run that a check found."));
    column.skip(6);
  }
  if (result.offers_small_setup && small_setup_offer(workspace, column)) return;
  // What fails comes first, then what was covered, then the rest.
  const auto comes_first = [](const JobFinding& one) {
    return one.standing == PropertyStatus::violated &&
           one.consequence != Variation::Consequence::assumption;
  };
  for (std::size_t i = 0; i < result.findings.size(); ++i) {
    if (!comes_first(result.findings[i])) continue;
    if (finding_card(workspace, column, kind, task, i, is_outdated)) return;
  }
  if (kind == JobKind::verify) verdict_rows(column, result, is_outdated);
  coverage_card(column, result);
  for (std::size_t i = 0; i < result.findings.size(); ++i) {
    const JobFinding& finding = result.findings[i];
    if (comes_first(finding) || (kind == JobKind::verify && !finding.is_varied())) continue;
    if (finding_card(workspace, column, kind, task, i, is_outdated)) return;
  }
}

}  // namespace netsplit::ui
