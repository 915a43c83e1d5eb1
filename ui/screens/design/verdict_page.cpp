#include "ui/screens/design/verdict_page.h"

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include "core/base/names.h"
#include "ui/panels/checks.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {
namespace {

using fuzz::CallOutcome;

constexpr std::array<std::pair<CallOutcome, const char*>, 5> outcome_columns{{
    {CallOutcome::succeeded, translatable("succeeds")},
    {CallOutcome::request_lost, translatable("request lost")},
    {CallOutcome::response_lost, translatable("response lost")},
    {CallOutcome::took_effect_late, translatable("takes effect late")},
    {CallOutcome::crash_after, translatable("crash after it")},
}};

// The user's own properties, and `no_fault` unless it merely holds beside them.
std::vector<std::size_t> listed_findings(const JobResult& result) {
  std::vector<std::size_t> listed;
  for (std::size_t i = 0; i < result.findings.size(); ++i) {
    const JobFinding& finding = result.findings[i];
    if (finding.is_varied()) continue;
    if (finding.name.english() != "no_fault" || finding.standing != PropertyStatus::holds ||
        result.findings.size() == 1)
      listed.push_back(i);
  }
  std::stable_partition(listed.begin(), listed.end(), [&](std::size_t index) {
    return result.findings[index].standing == PropertyStatus::violated;
  });
  return listed;
}

// A row of the table, for a screen reader.
std::string outcomes_text(const JobCall& call) {
  std::vector<Phrase> names;
  for (const auto& [outcome, title] : outcome_columns) {
    if (std::count(call.happened.begin(), call.happened.end(), outcome) > 0)
      names.emplace_back(std::string(t(title)));
  }
  return call.has_run ? translated(joined(names, ", ")) : std::string(t("never ran"));
}

// A pass is not green if the code has changed since, or if a run is known that contradicts it.
bool is_verdict_doubtful(const Workspace& workspace, const DesignLoop& loop) {
  return loop.current_verdict(workspace) == nullptr || loop.is_replaying() ||
         (loop.contradicts_verdict() &&
          loop.state().verdict->result.standing != PropertyStatus::violated);
}

class VerdictPage {
 public:
  VerdictPage(Workspace& workspace, const DesignLoop& loop, Column& column)
      : workspace_(workspace),
        loop_(loop),
        result_(loop.state().verdict->result),
        column_(column),
        surface_(ImGui::GetWindowDrawList()),
        is_doubtful_(is_verdict_doubtful(workspace, loop)),
        is_green_(verdict_sign(result_, is_doubtful_).ink == palette().green),
        is_narrow_(column.width() < px(520)),
        is_pass_(result_.standing == PropertyStatus::holds &&
                 result_.outcome != VerifyOutcome::not_tested),
        shows_details_(loop.state().shows_details || !is_pass_) {}

  void draw() {
    headline();
    properties();
    if (!shows_details_ && result_.outcome != VerifyOutcome::only_as_written) {
      prominent_gaps();
      if (!result_.start_times.empty()) {
        signed_line(Icon::dot, palette().muted, Type::body, palette().muted,
                    capitalized(translated(result_.start_times)) + ".", column_.width());
        column_.skip(12);
      }
    }
    const std::optional<DesignNotice> replay = replay_notice(workspace_, loop_);
    if (replay && !loop_.is_variation_replayed()) notice_card(workspace_, column_, *replay);
    if (is_pass_) buttons();
    if (shows_details_) details();
  }

 private:
  void text(float indent, float width, Type type, ImU32 ink, std::string_view words) {
    column_.advance(
        draw::paragraph(surface_, column_.x() + indent, column_.y(), width, type, ink, words));
    workspace_.controls.add_text(type == Type::title ? OutlineRole::heading : OutlineRole::text,
                                 words);
  }

  void signed_line(Icon icon, ImU32 icon_ink, Type type, ImU32 ink, std::string_view words,
                   float width) {
    draw_icon(surface_, icon, {column_.x() + px(7), column_.y() + face(type).line / 2}, px(13),
              icon_ink);
    text(px(22), width - px(22), type, ink, words);
  }

  void heading(std::string_view words) {
    column_.skip(14);
    text(0, column_.width(), Type::title, palette().text, words);
    column_.skip(8);
  }

  void headline() {
    const Zoom larger(is_narrow_ ? 1.1f : 1.3f);
    const DesignNotice line = verdict_headline(workspace_, loop_);
    signed_line(line.icon, line.ink, Type::title, line.ink, line.title, column_.width());
    text(px(22), column_.width() - px(22), Type::caption, palette().text, line.text);
    column_.skip(8);
  }

  Rect place_of_button(std::string_view label) const {
    const float width = button_width({.label = label});
    return {column_.x() + column_.width() - width, column_.y(), width,
            px(workspace_.touch || is_narrow_ ? 44 : 32)};
  }

  void show_button(std::size_t finding, const Rect& place) {
    const std::string number = std::to_string(finding);
    if (button(workspace_.controls, "check.open." + number, place, {.label = t("Show the run")}))
      workspace_.command("check_open", number);
    column_.advance(std::max(0.f, place.bottom() - column_.y()));
  }

  // The variations under which the property fails. Its assumptions wait until the code is fixed.
  std::vector<std::size_t> varied_findings(const JobFinding& property) const {
    const bool hides_assumptions =
        result_.outcome == VerifyOutcome::only_as_written && !shows_details_;
    std::vector<std::size_t> varied;
    for (std::size_t i = 0; i < result_.findings.size(); ++i) {
      const JobFinding& finding = result_.findings[i];
      if (finding.is_varied() && finding.name == property.name &&
          !(hides_assumptions && finding.consequence == Variation::Consequence::assumption))
        varied.push_back(i);
    }
    return varied;
  }

  void varied_finding(std::size_t index) {
    const JobFinding& finding = result_.findings[index];
    const bool is_assumption = finding.consequence == Variation::Consequence::assumption;
    const Rect place = place_of_button(t("Show the run"));
    const float width = column_.width() - place.w - px(32);
    text(px(22), width, Type::body, palette().text, capitalized(translated(finding.verdict)) + ".");
    if (!is_assumption) text(px(22), width, Type::body, palette().text, translated(finding.why));
    if (!is_assumption || shows_details_)
      text(px(22), width, Type::caption, palette().muted, translated(finding.advice));
    show_button(index, place);
    column_.skip(8);
  }

  // Code that never ran, or a wait that was never simulated, can make a pass worthless.
  void prominent_gaps() {
    column_.skip(8);
    for (const Gap& gap : result_.gaps) {
      if (!gap.is_prominent) continue;
      signed_line(Icon::warning, palette().orange, Type::body, palette().text,
                  translated(gap.label + ": " + gap.what), column_.width());
      column_.skip(8);
    }
  }

  void buttons() {
    Rect place = column_.take(px(workspace_.touch || is_narrow_ ? 44 : 32));
    const auto add = [&](const char* command, const ButtonLook& look) {
      place.w = button_width(look);
      if (button(workspace_.controls, command, place, look)) workspace_.command(command);
      place.x += place.w + px(8);
    };
    add("design:details",
        {.icon = shows_details_ ? Icon::chevron_up : Icon::chevron_down, .label = t("Details")});
    const bool is_unfinished = result_.outcome == VerifyOutcome::unfinished;
    if (!is_doubtful_ && (is_unfinished || result_.outcome == VerifyOutcome::sampled))
      add("design:longer",
          {.icon = Icon::search, .label = t("Search longer"), .loud = is_unfinished});
  }

  void details() {
    if (!result_.calls.empty()) tried_calls();
    if (!result_.gaps.empty()) gaps();
    column_.skip(12);
    for (const CoverageLine& line : result_.coverage) {
      const auto is_line = [&](const Gap& gap) { return gap.line().text == line.text; };
      if (std::any_of(result_.gaps.begin(), result_.gaps.end(), is_line)) continue;
      text(0, column_.width(), Type::caption, palette().muted,
           translated(line.label + ": " + line.text));
      column_.skip(4);
    }
  }

  // Properties with the same details share them.
  void properties() {
    const std::vector<std::size_t> listed = listed_findings(result_);
    for (std::size_t i = 0; i < listed.size(); ++i) {
      const JobFinding& finding = result_.findings[listed[i]];
      const bool is_violated = finding.standing == PropertyStatus::violated;
      const Rect place = place_of_button(t("Show the run"));
      const float width = column_.width() - (is_violated ? place.w + px(10) : 0);
      VerdictSign sign =
          verdict_sign(finding.standing, finding.expected, finding.is_sampled,
                       is_doubtful_ || (!is_green_ && result_.standing == PropertyStatus::holds));
      const std::vector<std::size_t> varied = varied_findings(finding);
      for (const std::size_t index : varied) {
        if (result_.findings[index].consequence == Variation::Consequence::workload)
          sign = verdict_sign(result_.findings[index], is_doubtful_);
      }
      signed_line(sign.icon, sign.ink, Type::strong, palette().text,
                  capitalized(translated_name(finding.name.english())), width);
      for (const std::size_t index : varied) varied_finding(index);
      if (!shows_details_) {
        column_.skip(4);
        continue;
      }
      text(px(22), width - px(22), Type::body, palette().text,
           capitalized(translated(is_violated ? finding.why : finding.verdict)));
      const bool shares_remark =
          i + 1 < listed.size() && result_.findings[listed[i + 1]].remark == finding.remark;
      if (is_violated) {
        show_button(listed[i], place);
      } else if (!shares_remark && !finding.remark.empty()) {
        text(px(22), width - px(22), Type::caption, palette().muted, translated(finding.remark));
      }
      column_.skip(10);
    }
  }

  void outcome_cell(const Rect& cell, const JobCall& call, CallOutcome outcome) {
    const auto has = [&](const std::vector<CallOutcome>& outcomes) {
      return std::count(outcomes.begin(), outcomes.end(), outcome) > 0;
    };
    if (has(call.happened)) {
      draw_icon(surface_, Icon::check, cell.center(), px(11),
                is_green_ ? palette().green : palette().muted);
    } else {
      const bool is_missing = has(call.missing);
      draw::text_in(surface_, cell, Type::caption, is_missing ? palette().orange : palette().muted,
                    is_missing ? t("never") : "–", Align::center);
    }
  }

  // On a phone, a call's name has a line of its own above its outcomes.
  void tried_calls() {
    heading(t("What was tried"));
    const float name_w = is_narrow_ ? 0 : column_.width() * 0.28f;
    const float cell_w = (column_.width() - name_w) / outcome_columns.size();
    const auto cell = [&](const Rect& row, std::size_t index) {
      return Rect{row.x + name_w + cell_w * static_cast<float>(index), row.y, cell_w, row.h};
    };
    const Type type = is_narrow_ ? Type::small : Type::caption;
    std::vector<std::vector<std::string_view>> titles;
    std::size_t lines = 0;
    for (const auto& [outcome, title] : outcome_columns) {
      titles.push_back(draw::lines(type, t(title), cell_w - px(10)));
      lines = std::max(lines, titles.back().size());
    }
    const Rect head = column_.take(static_cast<float>(lines) * face(type).line + px(6));
    if (!is_narrow_) {
      draw::text_in(surface_, {head.x, head.y, name_w, face(type).line}, type, palette().muted,
                    t("line and call"));
    }
    for (std::size_t i = 0; i < titles.size(); ++i) {
      Rect line{cell(head, i).x, head.y, cell_w, face(type).line};
      for (const std::string_view words : titles[i]) {
        draw::text_in(surface_, line, type, palette().muted, words, Align::center);
        line.y += line.h;
      }
    }
    for (const JobCall& call : result_.calls) {
      const Rect row = column_.take(px(is_narrow_ ? 26 : 30));
      draw::line(surface_, row.min(), {row.right(), row.y}, palette().line, px(1));
      const std::string place =
          (call.file.empty() ? "" : call.file + ":") + std::to_string(call.line);
      draw::text_in(surface_, {row.x, row.y, is_narrow_ ? row.w : name_w, row.h}, Type::mono,
                    call.has_run ? palette().text : palette().orange, place + " " + call.code);
      workspace_.controls.add_text(OutlineRole::text,
                                   place + " " + call.code + ": " + outcomes_text(call));
      const Rect cells = is_narrow_ ? column_.take(px(24)) : row;
      if (!call.has_run) {
        draw::text_in(surface_, Rect::between(cell(cells, 0).min(), cells.max()), Type::caption,
                      palette().orange, t("never ran"), Align::center);
      }
      for (std::size_t i = 0; call.has_run && i < outcome_columns.size(); ++i)
        outcome_cell(cell(cells, i), call, outcome_columns[i].first);
    }
  }

  void gaps() {
    heading(t("What was not tried"));
    for (const Gap& gap : result_.gaps) {
      const bool repeats_heading = gap.label == phrase("Not tried");
      text(0, column_.width(), Type::body, palette().text,
           translated(repeats_heading ? gap.what : gap.label + ": " + gap.what));
      if (!gap.setting.empty())
        text(px(14), column_.width() - px(14), Type::mono, palette().sky, gap.setting);
      column_.skip(6);
    }
  }

  Workspace& workspace_;
  const DesignLoop& loop_;
  const JobResult& result_;
  Column& column_;
  Surface surface_;
  bool is_doubtful_;
  bool is_green_;
  bool is_narrow_;
  bool is_pass_;
  bool shows_details_;  // a pass hides its counts until the user asks for them
};

}  // namespace

DesignNotice verdict_headline(const Workspace& workspace, const DesignLoop& loop) {
  if (loop.current_verdict(workspace) == nullptr) {
    return {Icon::warning, palette().orange,
            std::string(workspace.code_error.empty() ? t("Not verified: the design has changed")
                                                     : t("Not verified: the code has an error")),
            std::string(t("The results below are about an earlier version."))};
  }
  const JobResult& result = loop.state().verdict->result;
  const VerdictSign sign = verdict_sign(result, is_verdict_doubtful(workspace, loop));
  const bool is_contradicted =
      loop.contradicts_verdict() && result.standing == PropertyStatus::holds;
  if (is_contradicted)
    return {sign.icon, sign.ink, std::string(t("Not done: a known run still fails"))};
  return {sign.icon, sign.ink, headline_text(result.headline)};
}

void verdict_page(Workspace& workspace, const DesignLoop& loop, const Rect& rect) {
  begin_region("verdict", rect, palette().ground, Region::scrolls);
  const bool is_narrow = rect.w < px(560);
  const Zoom larger(is_narrow ? 1.f : 1.12f);
  const float margin = px(is_narrow ? 12 : 22);
  Column column(rect.x + margin, rect.y + px(16) - ImGui::GetScrollY(),
                std::min(rect.w - 2 * margin, px(820)));
  VerdictPage(workspace, loop, column).draw();
  end_scrolling_region(column.y() + px(8));
}

}  // namespace netsplit::ui
