#include "ui/screens/design/design_notice.h"

#include <algorithm>
#include <sstream>
#include <vector>

#include "core/base/names.h"
#include "core/verify/variations/run_differences.h"
#include "ui/panels/checks.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {
namespace {

DesignNotice code_error_notice(const Workspace& workspace, const DesignLoop& loop) {
  std::string_view text = t("The result below is about the last working version.");
  if (loop.shows_faulty_version()) {
    text = workspace.code_error.empty()
               ? t("It throws even without faults. Fix that first.")
               : t("The run still uses an earlier version, which has an error too.");
  }
  return {Icon::warning, palette().orange, std::string(t("The code has an error")),
          std::string(text)};
}

std::string quoted_property(std::string_view name) {
  return t("“{}”", {capitalized(translated_name(name))});
}

DesignNotice unverified_notice(const Workspace& workspace) {
  const Explanation* explanation = workspace.sequence.explanation.get();
  if (explanation != nullptr && !explanation->property.empty())
    return {Icon::cross, palette().vermilion, std::string(t("The design's own run already fails"))};
  std::vector<Phrase> names;
  for (const PropertyState& state : workspace.session().properties()) {
    if (state.name != "no_fault" && is_verified_by_default(workspace.scenario, state))
      names.emplace_back(quoted_property(state.name));
  }
  return {Icon::question, palette().muted, std::string(t("Not verified yet")),
          names.empty()
              ? std::string(t("The code has no property yet, so Verify can only look for errors."))
              : t("Below is one run. Verify searches for faults that violate {}.",
                  {joined(names, ", ")})};
}

DesignNotice progress_notice(const JobProgress& progress) {
  std::string text = t("{} and {} so far", {plural(progress.done, "{} run", "{} runs"),
                                            plural(progress.states, "{} state", "{} states")});
  if (progress.left > 0)
    text += "; " + translated(plural(progress.left, "{} single fault is left",
                                     "{} single faults are left"));
  return {Icon::search, palette().sky, std::string(t("Verifying")), text};
}

// What a verdict adds to the failing run that is shown.
std::optional<DesignNotice> other_verdicts_notice(const DesignVerdict& verdict,
                                                  const DesignLoop& loop) {
  const std::vector<JobFinding>& findings = verdict.result.findings;
  const std::string differences =
      translated(run_differences(verdict.design, loop.current_replay()->run.setup));
  if (loop.is_variation_replayed()) {
    return DesignNotice{Icon::warning,
                        palette().orange,
                        std::string(t("This run varies what the design leaves unsaid")),
                        differences.empty()
                            ? std::string(t("Its faults go beyond the default ones."))
                            : differences,
                        t("Verdict"),
                        "design:verdict"};
  }
  const auto violations =
      std::count_if(findings.begin(), findings.end(), [](const JobFinding& one) {
        return one.standing == PropertyStatus::violated && !one.is_varied();
      });
  if (violations == 1 && differences.empty()) return std::nullopt;
  if (violations == 1)
    return DesignNotice{Icon::clock, palette().sky, std::string(t("The calls in this run")),
                        differences};
  DesignNotice notice{Icon::cross, palette().vermilion, {},
                      {},          t("All verdicts"),   "design:verdict"};
  if (violations > 1) {
    notice.title = t("{} properties are violated", {violations});
    notice.text = differences;
    return notice;
  }
  notice.title = t("This run still fails");
  notice.text =
      t("Verify found no violation. It missed this run, or the fault model rules it out.");
  return notice;
}

DesignNotice fix_notice(const FixTrial& trial) {
  if (trial.outcome == FixTrial::Outcome::pending)
    return {Icon::search, palette().muted, std::string(t("Testing a fix")), trial.fix.line};
  if (trial.outcome == FixTrial::Outcome::works) {
    return {Icon::pencil,   palette().sky,      std::string(t("The fix is one line")),
            trial.fix.line, t("Apply the fix"), "design:fix"};
  }
  return {Icon::cross,
          palette().vermilion,
          std::string(t("The one-line fix does not pass in this version")),
          std::string(t("Start again to undo your edits.")),
          t("Start again"),
          "design:restart"};
}

// Empty unless exactly one line of the edited code is new.
std::string only_new_line(const Code& before, const Code& after) {
  const std::string old_lines = "\n" + *before.text + "\n";
  std::istringstream lines(*after.text);
  std::vector<std::string> added;
  for (std::string line; std::getline(lines, line);) {
    const std::size_t start = line.find_first_not_of(" \t");
    if (start != line.npos && !old_lines.contains("\n" + line + "\n"))
      added.push_back(line.substr(start));
  }
  constexpr std::size_t length_max = 120;
  return added.size() == 1 && added.front().size() <= length_max ? added.front() : "";
}

struct NoticeLayout {
  NoticeLayout(const Workspace& workspace, const DesignNotice& notice, float width)
      : margin(px(width < px(480) ? 8 : 12)), text_w(width - 2 * margin - px(22)) {
    if (!notice.button.empty()) {
      button = {button_width({.label = notice.button}),
                px(workspace.touch || width < px(480) ? 44 : 32)};
      text_w -= button.x + margin;
    }
    title_h = draw::paragraph(nullptr, 0, 0, text_w, Type::strong, 0, notice.title);
    if (!notice.text.empty())
      body_h = draw::paragraph(nullptr, 0, 0, text_w, Type::body, 0, notice.text);
  }

  float text_height() const { return title_h + body_h; }
  float height() const { return std::max(text_height(), button.y) + px(14); }

  float margin;
  float text_w;
  float title_h = 0;
  float body_h = 0;
  ImVec2 button{0, 0};
};

}  // namespace

std::optional<DesignNotice> replay_notice(const Workspace& workspace, const DesignLoop& loop) {
  using Outcome = ReplayedFinding::Outcome;
  const Palette& p = palette();
  if (!loop.state().finding) return std::nullopt;
  if (loop.throws_by_itself() && loop.is_replaying()) return code_error_notice(workspace, loop);
  const DesignVerdict* verdict = loop.current_verdict(workspace);
  const ReplayedFinding* replayed = loop.current_replay();
  if (replayed == nullptr) {
    return DesignNotice{Icon::restart, p.muted, std::string(t("Replaying the run")),
                        std::string(t("The same faults strike the edited code."))};
  }
  switch (replayed->outcome) {
    case Outcome::as_found:
      return std::nullopt;
    case Outcome::still_fails:
      return DesignNotice{Icon::cross, p.vermilion,
                          std::string(replayed->property == loop.state().finding->property
                                          ? t("The run still fails")
                                          : t("The run now fails in another way")),
                          t("The edited code violates {} in the run below.",
                            {quoted_property(replayed->property)})};
    case Outcome::no_longer_applies:
      return DesignNotice{Icon::question, verdict != nullptr ? p.muted : p.orange,
                          std::string(t("The run no longer applies")),
                          in_plain_words(translated(replayed->reason))};
    case Outcome::now_passes:
      break;
  }
  // Only a verdict is green.
  const bool has_verdict = verdict != nullptr && verdict->is_final;
  const bool is_verified = has_verdict && verdict_sign(verdict->result, false).ink == p.green;
  const std::string new_line =
      only_new_line(loop.state().finding->design.setup.code, replayed->design.code);
  std::string text(has_verdict ? t("Its replay on this code violates no property.")
                               : t("This is only one run. Press Verify to search the others."));
  if (has_verdict && !new_line.empty()) text = t("The new line: {}", {new_line});
  return DesignNotice{Icon::restart,
                      is_verified ? p.green : p.sky,
                      std::string(t("The run that failed now passes")),
                      text,
                      t("Compare"),
                      "design:comparison"};
}

std::optional<DesignNotice> steps_notice(const Workspace& workspace, const DesignLoop& loop) {
  if (!workspace.code_error.empty() || loop.throws_by_itself())
    return code_error_notice(workspace, loop);
  const CheckerTask& task = workspace.checker.task(JobKind::verify);
  if (!task.error.empty()) {
    return DesignNotice{Icon::cross, palette().vermilion, std::string(t("Verify has failed")),
                        capitalized(translated(task.error))};
  }
  const DesignVerdict* verdict = loop.current_verdict(workspace);
  if (task.job.is_running() && verdict == nullptr) return progress_notice(task.progress);
  if (!loop.state().finding) return unverified_notice(workspace);
  const ReplayedFinding* replayed = loop.current_replay();
  if (const FixTrial* trial = loop.fix_trial()) return fix_notice(*trial);
  if (verdict != nullptr && replayed != nullptr && replayed->fails())
    return other_verdicts_notice(*verdict, loop);
  return replay_notice(workspace, loop);
}

float notice_height(const Workspace& workspace, const DesignNotice& notice, float width) {
  return NoticeLayout(workspace, notice, width).height();
}

void notice_card(Workspace& workspace, Column& column, const DesignNotice& notice) {
  const NoticeLayout layout(workspace, notice, column.width());
  const Rect card = column.take(layout.height());
  const Surface surface = ImGui::GetWindowDrawList();
  draw::card(surface, card, with_alpha(notice.ink, 0.7f), mix(palette().ground, notice.ink, 0.08f),
             px(9));
  const float x = card.x + layout.margin;
  const float y = card.center().y - layout.text_height() / 2;
  draw_icon(surface, notice.icon, {x + px(7), y + face(Type::strong).line / 2}, px(13), notice.ink);
  draw::paragraph(surface, x + px(22), y, layout.text_w, Type::strong, notice.ink, notice.title);
  draw::paragraph(surface, x + px(22), y + layout.title_h, layout.text_w, Type::body,
                  palette().text, notice.text);
  workspace.controls.add_text(OutlineRole::text, notice.title + ". " + notice.text);
  column.skip(10);
  const Rect place{card.right() - layout.margin - layout.button.x,
                   card.center().y - layout.button.y / 2, layout.button.x, layout.button.y};
  if (!notice.button.empty() &&
      button(workspace.controls, notice.command, place, {.label = notice.button}))
    workspace.command(notice.command);
}

}  // namespace netsplit::ui
