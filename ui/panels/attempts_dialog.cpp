// Lists the saved attempts at the open challenge or drawing board, each with a summary.
#include <algorithm>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include "core/base/names.h"
#include "core/library/challenge/answer.h"
#include "core/library/challenge/rules.h"
#include "core/scenario/node_names.h"
#include "core/scenario/registry.h"
#include "ui/panels/panels.h"
#include "ui/text/strings.h"
#include "ui/text/translation.h"

namespace netsplit::ui {
namespace {

using SummaryLines = std::vector<std::string>;

SummaryLines answer_summary(const Scenario& reference, const Scenario& attempt) {
  const Interview& problem = attempt.challenge->interview;
  const auto steps = challenge::placed_steps(problem, problem.answer);
  if (!steps) return {translated(steps.error_phrase())};
  SummaryLines lines;
  for (const challenge::PlacedStep& one : steps.value()) {
    const std::string text = challenge::step_sentence(translated(reference, one.step->text),
                                                      translated(reference, one.option->text));
    lines.push_back(std::to_string(lines.size() + 1) + ". " + text);
  }
  return lines;
}

SummaryLines moves_summary(const Scenario& reference, const Scenario& attempt) {
  if (attempt.challenge->answered_impossible) return {std::string(t("It's impossible"))};
  const challenge::Replay replay = challenge::replay(reference, attempt.setup);
  if (!replay.rejection.empty()) return {translated(replay.rejection)};
  SummaryLines lines;
  for (const challenge::PlayedMove& move : replay.moves)
    lines.push_back(clock_text(move.input.at_us, 2) + "  " + translated(move.text));
  return lines;
}

// The lines of `edited` that `original` lacks, without their indentation.
SummaryLines added_code_lines(const std::string& original, const std::string& edited) {
  std::set<std::string> known;
  std::istringstream original_lines(original);
  for (std::string line; std::getline(original_lines, line);) known.insert(line);
  SummaryLines lines;
  std::istringstream edited_lines(edited);
  for (std::string line; std::getline(edited_lines, line);) {
    const std::size_t start = line.find_first_not_of(" \t\r");
    if (start != std::string::npos && !known.contains(line)) lines.push_back(line.substr(start));
  }
  return lines;
}

SummaryLines fix_summary(const Scenario& reference, const Attempt& attempt) {
  const Setup& setup = attempt.content.scenario.setup;
  const Result<ProtocolEntry> protocol = protocol_of(reference.setup);
  SummaryLines lines;
  for (const ParameterInfo& info : protocol.value().info->parameters) {
    const std::int64_t value = setting_value(setup, info);
    if (value != setting_value(reference.setup, info))
      lines.push_back(translated_name(info.name) + ": " + format_parameter(info, value));
  }
  if (reference.setup.code.text == nullptr || setup.code.text == nullptr) return lines;
  const std::string unfinished = attempt.unfinished_code();
  const std::string& code = unfinished.empty() ? *setup.code.text : unfinished;
  const SummaryLines added = added_code_lines(*reference.setup.code.text, code);
  lines.insert(lines.end(), added.begin(), added.end());
  if (added.empty() && code != *reference.setup.code.text)
    lines.emplace_back(t("Lines of code were removed or moved."));
  return lines;
}

SummaryLines drawing_summary(const Setup& drawing) {
  const NodeIndex nodes(drawing.nodes);
  SummaryLines lines;
  for (const Input& input : drawing.script) {
    if (input.action != Action::request) continue;
    const std::string sender = capitalized(nodes.name(input.groups.front().front()));
    const std::string event =
        input.arguments.empty()
            ? t("Local event at {}", {sender})
            : t("{} sends to {}", {sender, capitalized(input.arguments.front().second)});
    lines.push_back(clock_text(input.at_us, 1) + "  " + event);
  }
  return lines;
}

SummaryLines full_summary(const Scenario& reference, const Attempt& attempt) {
  const Scenario& scenario = attempt.content.scenario;
  if (!reference.challenge) return drawing_summary(scenario.setup);
  const ChallengeKind kind = reference.challenge->kind;
  if (kind == ChallengeKind::interview) return answer_summary(reference, scenario);
  if (kind == ChallengeKind::break_it) return moves_summary(reference, scenario);
  return fix_summary(reference, attempt);
}

SummaryLines attempt_summary(const Scenario& reference, const Attempt& attempt) {
  constexpr std::size_t lines_max = 7;
  SummaryLines lines = full_summary(reference, attempt);
  if (lines.size() <= lines_max) return lines;
  const std::size_t hidden = lines.size() - (lines_max - 1);
  lines.resize(lines_max - 1);
  lines.push_back(t("and {} more", {hidden}));
  return lines;
}

std::string attempt_label(const Attempt& attempt) {
  const Scenario& scenario = attempt.content.scenario;
  if (!scenario.challenge) {
    const std::int64_t count = NodeIndex(scenario.setup.nodes).count();
    return translated(plural(count, "{} process", "{} processes"));
  }
  std::string label(attempt.is_accepted ? t("Accepted") : t("Unfinished"));
  if (scenario.challenge->kind == ChallengeKind::interview)
    label += " · " + t("Round {}", {scenario.challenge->interview.answer.round});
  return label;
}

std::string attempt_title(const Attempts& attempts, const Attempt& attempt) {
  std::string title = attempt_label(attempt);
  if (attempt.is_shared) title += " · " + std::string(t("from a link"));
  if (attempts.is_shown(attempt)) title += " · " + std::string(t("on the screen"));
  return title;
}

void draw_attempt_card(Workspace& workspace, std::size_t number, const SummaryLines& summary,
                       Column& column) {
  const Palette& p = palette();
  const Attempt& attempt = workspace.attempts.listed()[number - 1];
  const std::string title = attempt_title(workspace.attempts, attempt);
  const float padding = px(10);
  const float width = column.width() - 2 * padding;
  float height = draw::paragraph(nullptr, 0, 0, width, Type::strong, 0, title) + 2 * padding;
  std::string spoken = title;
  for (const std::string& line : summary) {
    height += draw::paragraph(nullptr, 0, 0, width, Type::body, 0, line);
    spoken += ". " + line;
  }
  const Rect card = column.take(std::max(height, px(44)));
  column.skip(8);

  const std::string name = "attempts.open." + std::to_string(number);
  const bool is_shown = workspace.attempts.is_shown(attempt);
  const Touch touch = touch_area(workspace.controls, name, card);
  workspace.controls.describe(name, spoken, {}, is_shown);
  if (touch.pressed) workspace.command("challenge:open=" + std::to_string(number));

  draw::card(ImGui::GetWindowDrawList(), card, is_shown ? p.sky : p.strong_line,
             touch.hovered ? p.hover : p.raised, px(8));
  Column inner(card.x + padding, card.y + padding, width);
  inner.paragraph(Type::strong, attempt.is_accepted ? p.green : p.text, title);
  for (const std::string& line : summary) inner.paragraph(Type::body, p.text, line);
}

}  // namespace

void attempts_overlay(Workspace& workspace, AttemptsState& state, float width, float height) {
  const Dialog dialog = begin_dialog(workspace, "attempts",
                                     {px(520), std::max(px(120), state.height)}, {width, height});
  if (dialog.appears) {
    state.summaries.clear();  // the language may have changed
    ImGui::SetScrollY(0);
  }
  const std::string_view title =
      workspace.attempts.reference().challenge ? t("My attempts") : t("My drawings");
  draw::text_in(ImGui::GetWindowDrawList(), dialog.title, Type::title, palette().text, title);
  workspace.controls.add_text(OutlineRole::heading, title);
  Column column(dialog.title.x, dialog.title.bottom() + px(2), dialog.title.w);
  const std::vector<Attempt>& listed = workspace.attempts.listed();
  column.paragraph(Type::body, palette().muted,
                   listed.empty() ? t("You have no attempts yet.")
                   : workspace.attempts.reference().challenge
                       ? t("The latest is first. Opening one keeps the others.")
                       : t("The latest drawing is first. Opening one keeps the others."));
  column.skip(10);
  for (std::size_t i = 0; i < listed.size(); ++i) {
    const auto [summary, is_new] = state.summaries.try_emplace(listed[i].link);
    if (is_new) summary->second = attempt_summary(workspace.attempts.reference(), listed[i]);
    draw_attempt_card(workspace, i + 1, summary->second, column);
  }
  state.height = end_dialog(dialog, column.y() - px(8));
}

}  // namespace netsplit::ui
