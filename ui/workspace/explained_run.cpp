#include "ui/workspace/explained_run.h"

#include <algorithm>
#include <memory>
#include <tuple>
#include <utility>

#include "core/base/printable_text.h"
#include "core/report/explanation_text.h"
#include "ui/analysis/frame_budget.h"
#include "ui/analysis/shown_violation.h"
#include "ui/text/translation.h"
#include "ui/workspace/sharing.h"
#include "ui/workspace/workspace.h"

namespace netsplit::ui {
namespace {

constexpr std::uint64_t steps_ahead_at_once = 200;

// Simulates for part of a frame. Returns whether the run has reached what is to be explained.
bool reach_explained_event(Scene& scene) {
  const FrameBudget budget(frame_budget_ms);
  while (!scene.is_live() && scene.simulate_ahead(steps_ahead_at_once)) {
    if (!budget.has_time_after(steps_ahead_at_once)) return false;
  }
  return true;
}

}  // namespace

// The property that the user asked about comes first. The others rank as in the scenario's
// `expect`, and then by time.
const PropertyState* explained_violation(const Scene& scene) {
  const std::vector<Expectation>& expect = scene.scenario.expect;
  const auto rank = [&](const PropertyState& state) {
    const auto expected = std::find_if(expect.begin(), expect.end(), [&](const Expectation& one) {
      return one.property == state.name;
    });
    return std::tuple(state.name != scene.sequence.property, state.kind != PropertyKind::always,
                      expected - expect.begin(), state.first_step);
  };
  const PropertyState* best = nullptr;
  for (const auto& [index, state] : scene.violations(VerdictReach::simulated)) {
    if (state.kind != PropertyKind::sometimes && is_watched(scene.scenario, state) &&
        (best == nullptr || rank(state) < rank(*best)))
      best = &state;
  }
  return best;
}

Explanation explanation_of(const Scene& scene) {
  return explanation_of(scene, explained_violation(scene), {});
}

Explanation explanation_of(const Scene& scene, const PropertyState* violated,
                           ExplainOptions options) {
  const Timeline& timeline = *scene.timeline;
  // While the cursor is at its start, a run without a violation is explained as a whole.
  const bool is_whole = !scene.is_live() && timeline.cursor_us() == 0;
  const std::uint64_t last_step = is_whole ? timeline.head().steps() : timeline.cursor_step();
  if (scene.sequence.shows_every_message) options.detail = ExplainOptions::Detail::every_message;
  return explain_timeline(timeline, timeline.trace(), violated, last_step, options);
}

Explanation explain_timeline(const Timeline& timeline, const Trace& trace,
                             const PropertyState* violated, std::uint64_t last_step,
                             const ExplainOptions& options) {
  const auto session_before = [&](Time time_us) {
    return time_us > 0 ? timeline.at(time_us - 1) : make_session(timeline.setup()).value();
  };
  return explain_run(timeline.head(), trace, violated, last_step, session_before, options);
}

void open_sequence(Workspace& workspace) {
  workspace.sequence.is_open = true;
  workspace.sequence.explanation.reset();
  workspace.stop();
}

bool is_counterexample(const Scenario& scenario) {
  const bool expects_violation =
      std::any_of(scenario.expect.begin(), scenario.expect.end(),
                  [](const Expectation& one) { return one.standing == PropertyStatus::violated; });
  return scenario.id.empty() && !scenario.playground && scenario.lesson.empty() &&
         expects_violation;
}

void open_on_violation(Workspace& workspace) {
  const Scenario& scenario = workspace.scenario;
  if (!scenario.lesson.empty() || workspace.shows_network_alone() || workspace.stage.is_simplified)
    return;
  if (!is_counterexample(scenario) && !workspace.is_recording()) return;
  open_sequence(workspace);
  workspace.sequence.needs_violation = true;
}

void follow_sequence(Workspace& workspace) {
  SequenceState& sequence = workspace.sequence;
  if (workspace.is_playing() || workspace.stage.is_simplified) sequence.is_open = false;
  if (!sequence.is_open || sequence.is_frozen || workspace.pending_seek) return;
  const SequenceState::RunKey run = workspace.run_key();
  if (run != sequence.run && sequence.explanation) {
    sequence.explanation.reset();
    // Editing the code discards a finding. The user's own run would then look like its repair.
    sequence.needs_violation = sequence.is_of_finding && workspace.found_from() < 0;
  }
  if (sequence.explanation || !reach_explained_event(workspace)) return;
  if (std::exchange(sequence.needs_violation, false) && explained_violation(workspace) == nullptr) {
    sequence.is_open = false;
    return;
  }
  sequence.run = run;
  sequence.explained_step = workspace.timeline->cursor_step();
  sequence.is_of_finding = workspace.found_from() >= 0;
  sequence.explanation = std::make_shared<const Explanation>(explanation_of(workspace));
  const std::size_t rows = sequence_row_count(*sequence.explanation);
  sequence.row = 0;
  if (rows > 0) select_sequence_row(workspace, rows - 1);
}

std::size_t sequence_row_count(const Explanation& explanation) {
  return explanation.steps.size() + (explanation.property.empty() ? 0 : 1);
}

void select_sequence_row(Workspace& workspace, std::size_t row) {
  const Explanation& explanation = *workspace.sequence.explanation;
  workspace.sequence.row = row;
  if (workspace.sequence.is_frozen) return;
  if (row >= explanation.steps.size() && !explanation.ending.empty()) {
    workspace.selected_event = no_event;
    workspace.to_end();
  } else if (!explanation.steps.empty()) {
    workspace.seek_event(explanation.steps[std::min(row, explanation.steps.size() - 1)].event);
  }
}

namespace actions {

Status show_sequence(Workspace& workspace, std::string_view argument) {
  if (argument == "off" || (argument.empty() && workspace.sequence.is_open)) {
    workspace.sequence.is_open = false;
    workspace.selected_event = no_event;
    workspace.show_panel(Panel::time);
    return Done{};
  }
  workspace.sequence.property = argument == "on" ? std::string_view() : argument;
  workspace.sequence.needs_violation = false;
  open_sequence(workspace);
  return Done{};
}

Status show_every_message(Workspace& workspace, std::string_view argument) {
  SequenceState& sequence = workspace.sequence;
  sequence.shows_every_message =
      argument.empty() ? !sequence.shows_every_message : argument != "off";
  if (!sequence.is_open || !sequence.explanation) return Done{};
  // Stepping has moved the cursor, which is where the explanation of a passing run ends.
  if (const std::size_t rows = sequence_row_count(*sequence.explanation); rows > 0)
    select_sequence_row(workspace, rows - 1);
  if (sequence.explanation->property.empty() && !workspace.is_live()) workspace.to_end();
  sequence.explanation.reset();
  return Done{};
}

Status go_to_sequence_step(Workspace& workspace, std::string_view argument) {
  const SequenceState& sequence = workspace.sequence;
  if (!sequence.is_open || !sequence.explanation)
    return Error{phrase("The sequence diagram is not open.")};
  const std::size_t rows = sequence_row_count(*sequence.explanation);
  if (argument == "next" || argument == "back") {
    const std::size_t row = argument == "next" ? sequence.row + 1 : sequence.row - 1;
    if (row < rows) select_sequence_row(workspace, row);
    return Done{};
  }
  const Result<std::int64_t> number = parse_integer(argument, 1, static_cast<std::int64_t>(rows));
  if (!number) return number.failure();
  select_sequence_row(workspace, static_cast<std::size_t>(number.value() - 1));
  return Done{};
}

Status copy_for_issue(Workspace& workspace, std::string_view) {
  const Result<std::string> link = workspace.share_link();
  const SequenceState& sequence = workspace.sequence;
  const std::string markdown = markdown_text(
      sequence.is_open && sequence.explanation ? *sequence.explanation : explanation_of(workspace),
      translated(workspace.scenario, workspace.scenario.title),
      link ? workspace.url_of(link.value()) : "",
      [](const Phrase& text) { return translated(text); });
  copy_to_clipboard(workspace, printable_text(markdown),
                    phrase("Copied the steps and the diagram as Markdown."));
  return Done{};
}

}  // namespace actions
}  // namespace netsplit::ui
