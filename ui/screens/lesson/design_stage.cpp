#include "ui/screens/lesson/design_stage.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/scenario/lessons/design_lesson.h"
#include "core/scenario/registry.h"
#include "ui/diagrams/sequence/sequence_captions.h"
#include "ui/screens/lesson/evidence.h"
#include "ui/text/translation.h"
#include "ui/workspace/explained_run.h"

namespace netsplit::ui {
namespace {

// At its smallest type, a listing of 50 columns is this wide.
constexpr float listing_width_css = 385;

const PropertyState* highlighted_violation(const Scene& scene) {
  for (const auto& [index, state] : scene.violations()) {
    if (points_at(scene, Highlight::Kind::property, state.name)) return &state;
  }
  return nullptr;
}

// A node that the code names has its column before it is called, so that the columns rarely move.
void arrange_design_columns(Explanation& explanation, const Session& session) {
  const std::vector<std::string> involved = std::exchange(explanation.nodes, {});
  std::vector<std::size_t> columns(std::max<std::size_t>(involved.size(), 1));
  for (std::int32_t id = 0; id < session.node_count(); ++id) {
    const std::string name = session.node_name(NodeId{id});
    const auto names_node = [&](const SourceLine& line) { return line.text.contains(name + "."); };
    const auto found = std::find(involved.begin(), involved.end(), name);
    if (found != involved.end())
      columns[static_cast<std::size_t>(found - involved.begin())] = explanation.nodes.size();
    else if (std::none_of(explanation.code.begin(), explanation.code.end(), names_node))
      continue;
    explanation.nodes.push_back(name);
  }
  for (ExplainedStep& step : explanation.steps) {
    step.node = columns[step.node];
    step.sender = columns[step.sender];
  }
  for (ExplainedHandler& handler : explanation.handlers) handler.node = columns[handler.node];
}

// An explanation has a row for a message in flight only if that message is held up. This copy of
// the trace therefore ends at the cursor, with a delay of every such message.
Trace trace_with_messages_held(const Timeline& timeline) {
  Trace trace = timeline.trace();
  trace.truncate(trace.first_after_step(timeline.cursor_step()));
  for (const MessageView& message : timeline.session().messages()) {
    Event& delay = trace.add();
    delay.index = trace.size() - 1;
    delay.step = timeline.cursor_step();
    delay.at_us = timeline.session().now_us();
    delay.kind = EventKind::tampered;
    delay.label = static_cast<std::uint16_t>(Action::delay);
    delay.message = message.id;
    trace.stamp({});
  }
  return trace;
}

// The acknowledgements that follow a violation's last change would push its cause out of view.
void drop_final_acknowledgements(Explanation& explanation) {
  const auto is_acknowledgement = [](const ExplainedStep& step) {
    return step.is_response && step.line == 0 && step.fate.empty() && step.changes.empty() &&
           !step.is_evidence && step.message.english().ends_with("→ ok");
  };
  std::vector<ExplainedStep>& steps = explanation.steps;
  while (steps.size() > 1 && is_acknowledgement(steps.back())) steps.pop_back();
  for (ExplainedHandler& handler : explanation.handlers) {
    handler.last_step = std::min(handler.last_step, steps.size() - 1);
    handler.first_step = std::min(handler.first_step, handler.last_step);
  }
}

// Whether a fault has struck the event's message by the time of the cursor.
bool is_message_struck(const Timeline& timeline, EventIndex event) {
  const Trace& trace = timeline.trace();
  const EventIndex end = trace.first_after_step(timeline.cursor_step());
  for (EventIndex i = trace.first(); i < end; ++i) {
    if (trace[i].kind == EventKind::tampered && trace[i].message == trace[event].message)
      return true;
  }
  return false;
}

// The reader sees only some of the code, and a run that may still continue.
void adapt_steps_to_lesson(Explanation& explanation, const Timeline& timeline) {
  ExplainedStep* last_change = nullptr;
  for (ExplainedStep& step : explanation.steps) {
    if (std::none_of(explanation.code.begin(), explanation.code.end(),
                     [&](const SourceLine& line) { return line.number == step.line; })) {
      step.line = 0;
      step.place = {};
    }
    if (step.kind == ExplainedStep::Kind::in_flight && explanation.property.empty()) {
      step.is_fault = is_message_struck(timeline, step.event);
      step.fate =
          step.is_response ? phrase("the response is still in flight") : phrase("still in flight");
      step.sentence = explanation.nodes[step.sender] + ": " + step.message + " [" + step.fate + "]";
    }
    if (step.line > 0 && !step.changes.empty()) last_change = &step;
  }
  // No single step violates a liveness property, so the last change stands for the outcome.
  if (!explanation.ending.empty() && last_change != nullptr) last_change->is_evidence = true;
  explanation.ending = {};
}

// A violation needs no strip, because the diagram ends with it. Returns the height.
float draw_verdict_strip(const Scene& scene, const std::vector<Evidence>& verdicts, Rect room) {
  if (scene.stage.transition.is_moving || highlighted_violation(scene) != nullptr) return 0;
  Column column(room.x + px(8), room.y + px(4), room.w - px(16));
  room.h = std::min(room.h, std::ceil(evidence_height(verdicts, column.width())));
  begin_region("lesson verdict", room, palette().ground);
  draw_evidence(verdicts, column);
  end_region();
  return room.h;
}

}  // namespace

bool has_design_stage(const Scene& scene) {
  return is_design_lesson(scene.scenario) && scene.lesson.page <= scene.scenario.lesson.size() &&
         is_design_step(scene.scenario.lesson[step_index(scene)]);
}

Explanation explain_design_step(const Scene& scene) {
  const Timeline& timeline = *scene.timeline;
  // A step with a verdict is about the outcome, so its diagram ends with the last effect.
  const Trace trace =
      evidence_of(scene).empty() ? trace_with_messages_held(timeline) : timeline.trace();
  Explanation explanation =
      explain_timeline(timeline, trace, highlighted_violation(scene), timeline.cursor_step());
  explanation.left_out = {};
  explanation.code.clear();
  for (const Highlight& highlight : scene.scenario.lesson[step_index(scene)].highlight) {
    for (ListedLine& line :
         function_listing(*scene.scenario.setup.code.text, highlighted_function(highlight)))
      explanation.code.push_back({{}, line.number, std::move(line.text)});
  }
  arrange_design_columns(explanation, scene.session());
  adapt_steps_to_lesson(explanation, timeline);
  if (!explanation.property.empty()) drop_final_acknowledgements(explanation);
  return explanation;
}

float draw_design_code(Surface surface, const std::vector<SourceLine>& code, int marked_line,
                       const Rect& area) {
  Rect row = area;
  for (const SourceLine& line : code) {
    row.h = draw_code_line(nullptr, line, row);
    if (surface && line.number == marked_line) {
      draw::fill(surface, row, with_alpha(palette().sky, 0.16f));
      draw::fill(surface, {row.x, row.y, px(3), row.h}, palette().sky);
    }
    row.y += draw_code_line(surface, line, row);
    if (line.text == "}") row.y += px(8);
  }
  return row.y - area.y;
}

std::vector<std::string> design_step_text(const Explanation& explanation) {
  std::vector<std::string> lines(1);
  for (const SourceLine& line : explanation.code) lines.front() += line.text + "\n";
  for (const ExplainedStep& step : explanation.steps) {
    std::vector<Phrase> parts = step_details(explanation, step);
    parts.insert(parts.begin(), step.sentence);
    lines.push_back(translated(joined(parts, "; ")));
  }
  return lines;
}

const Explanation& DesignStage::explanation(const Scene& scene) {
  const std::tuple now{scene.generation(), scene.timeline->cursor_step(), scene.lesson.page,
                       scene.stage.transition.is_moving};
  if (std::exchange(explained_for_, now) != now || !explanation_) {
    explanation_ = std::make_shared<const Explanation>(explain_design_step(scene));
    const std::vector<ExplainedStep>& steps = explanation_->steps;
    focus_ = {.row = std::max<std::size_t>(steps.size(), 1) - 1, .prefers_end = true};
    // The last call of the listed code is selected, or else the oldest message in flight.
    for (std::size_t i = steps.size(); i-- > 0;) {
      if (steps[i].kind == ExplainedStep::Kind::in_flight) focus_.row = i;
    }
    for (std::size_t i = 0; i < steps.size(); ++i) {
      if (steps[i].line > 0) focus_.row = i;
    }
  }
  return *explanation_;
}

// Above the diagram, the panel is only as high as it must be, and a step with a verdict leaves all
// the room to the calls. Returns the panel's height.
float DesignStage::draw_code_panel(const Scene& scene, const Rect& room, bool is_stacked) const {
  const std::vector<Evidence> verdicts = evidence_of(scene);
  if (is_stacked && !verdicts.empty()) return draw_verdict_strip(scene, verdicts, room);
  const std::vector<SourceLine>& code = explanation_->code;
  const std::vector<ExplainedStep>& steps = explanation_->steps;
  const Zoom zoom(std::clamp(room.w / px(listing_width_css), 1.f, is_stacked ? 1.2f : 1.6f));
  const float margin = px(is_stacked ? 4 : 14);
  const float height = std::ceil(draw_design_code(nullptr, code, 0, room));
  Rect panel = room;
  if (is_stacked) panel.h = std::min(room.h, height + margin + px(2));
  begin_region("lesson code", panel, palette().panel, Region::scrolls);
  const float top = panel.y + margin - ImGui::GetScrollY();
  draw_design_code(ImGui::GetWindowDrawList(), code, steps.empty() ? 0 : steps[focus_.row].line,
                   {panel.x, top, panel.w, height});
  Column column(panel.x + margin, top + height, panel.w - 2 * margin);
  if (!scene.stage.transition.is_moving) draw_evidence(verdicts, column);
  end_scrolling_region(column.y() - px(4));
  return panel.h;
}

Rect DesignStage::draw(const Scene& scene, Controls& controls, Rect rect) {
  const std::size_t row_count = explanation(scene).steps.size();
  rect.h -= px(44);
  const bool is_stacked = rect.w < px(rect.h > px(300) ? 720 : 440);
  Rect code = rect;
  if (is_stacked)
    code.h = std::round(std::max(rect.h / 2, rect.h - px(row_count == 0 ? 40 : 140)));
  else
    code.w = std::round(rect.w * 0.48f);
  code.h = draw_code_panel(scene, code, is_stacked);
  const Rect calls = Rect::between(
      is_stacked ? ImVec2(rect.x, code.bottom()) : ImVec2(code.right(), rect.y), rect.max());

  begin_region("lesson calls", calls, palette().ground);
  if (row_count == 0) {
    draw::text_in(ImGui::GetWindowDrawList(), calls, Type::body, palette().muted,
                  t("Nothing has happened yet."), Align::center);
  } else {
    const Zoom zoom(std::clamp(calls.w / px(425), 1.f, 1.4f));
    const auto clicked = rows_.frame(controls, "lesson.calls", explanation_, focus_, calls);
    if (clicked && *clicked < row_count) focus_ = {*clicked};
  }
  end_region();
  return {rect.x, rect.bottom(), rect.w, px(44)};
}

}  // namespace netsplit::ui
